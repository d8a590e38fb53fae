"""Counts the bytes that one client gets from the API server, as they are on the wire."""

import contextlib
import socket
import threading
from urllib.parse import urlsplit

from tests.cluster.harness.machines.spaces import Spaces
from tests.cluster.harness.nodes import files


class Meter:
    """A TCP relay at ``url``, in the network namespace of the machine with the API server."""

    def __init__(self, spaces: Spaces) -> None:
        self.received = 0
        self._lock = threading.Lock()
        with spaces.network():  # a thread inherits the namespace
            self._listener = socket.create_server(("127.0.0.1", 0))
            threading.Thread(target=self._accept, daemon=True).start()
        self.url = f"https://127.0.0.1:{self._listener.getsockname()[1]}"

    def close(self) -> None:
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                threading.Thread(target=self._serve, args=[client], daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        address = (files.ADDRESS, urlsplit(files.SERVER).port)
        with contextlib.suppress(OSError), client, socket.create_connection(address) as server:
            requests = threading.Thread(target=self._forward, args=[client, server], daemon=True)
            requests.start()
            self._forward(server, client, count=True)
            requests.join()

    def _forward(self, source: socket.socket, sink: socket.socket, *, count: bool = False) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 20):
                if count:
                    with self._lock:
                        self.received += len(data)
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)
