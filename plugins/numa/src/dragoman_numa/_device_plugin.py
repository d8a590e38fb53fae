"""A gRPC server that offers the kubelet the tokens of one resource, through the device plugin API.

A token is a placeholder device whose only purpose is its NUMA node: the kubelet takes a pod's CPUs from that node.
The server's socket is in the kubelet's ``plugins_registry``, where a restarted kubelet finds it by itself.
"""

import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import grpc
from google.protobuf.message import Message

from dragoman_hookspecs import DragomanError
from dragoman_numa._proto import kubelet_pb2 as messages

_COUNT: Final = 1000
"""How many tokens a resource has.

It is the claims that limit the number of pods, so the tokens must never run out before the real devices do.
The kubelet rejects a pod whose token has gone.
"""


@dataclass(frozen=True, slots=True)
class Tokens:
    """The tokens to offer for one resource."""

    numa_node: int | None
    """The NUMA node of all tokens. With None, they let a pod start and leave the choice of its CPUs to the kubelet."""


class DevicePlugin:
    """The device plugin for one resource's tokens. It serves from its creation until ``close``.

    ``on_connect`` is called when the kubelet begins to watch. Raises ``DragomanError``.
    """

    def __init__(self, name: str, socket: Path, tokens: Tokens | None, on_connect: Callable[[], None]) -> None:
        self.refusal = ""
        """The kubelet's answer to a failed registration."""
        self._name = name
        self._socket = socket
        self._tokens = tokens
        self._on_connect = on_connect
        self._changed = threading.Condition()
        self._watchers = 0
        self._last_watched = time.monotonic()

        self._threads = ThreadPoolExecutor(max_workers=4, thread_name_prefix="numa")
        self._server = grpc.server(self._threads, self._services())
        try:
            self._server.add_insecure_port(f"unix:{socket}")
        except RuntimeError as error:
            raise DragomanError(f"cannot create a socket in {socket.parent}") from error
        self._server.start()

    @property
    def is_watched(self) -> bool:
        """Whether the kubelet is connected."""
        return self._watchers > 0

    def unwatched_seconds(self) -> float:
        """Return for how long the kubelet has not been connected."""
        with self._changed:
            return 0 if self.is_watched else time.monotonic() - self._last_watched

    def offer(self, tokens: Tokens | None) -> None:
        """Send the kubelet these tokens, or none."""
        with self._changed:
            self._tokens = tokens
            self._changed.notify_all()

    def close(self) -> None:
        """End the calls. gRPC removes the socket."""
        self._server.stop(grace=None).wait()
        self._threads.shutdown()

    def _services(self) -> list[grpc.GenericRpcHandler[Any, Any]]:
        info = messages.PluginInfo(
            type="DevicePlugin", name=self._name, endpoint=str(self._socket), supported_versions=["v1beta1"]
        )
        registration = {
            "GetInfo": _unary(messages.Empty, lambda _: info),
            "NotifyRegistrationStatus": _unary(messages.RegistrationStatus, self._registered),
        }
        plugin = {
            "GetDevicePluginOptions": _unary(messages.Empty, lambda _: messages.Empty()),
            "ListAndWatch": grpc.unary_stream_rpc_method_handler(self._list_and_watch),
            "Allocate": _unary(messages.Containers, _allocate),
        }
        return [
            grpc.method_handlers_generic_handler("pluginregistration.Registration", registration),
            grpc.method_handlers_generic_handler("v1beta1.DevicePlugin", plugin),
        ]

    def _registered(self, status: messages.RegistrationStatus) -> Message:
        self.refusal = status.error
        return messages.Empty()

    def _list_and_watch(self, _request: bytes, call: grpc.ServicerContext) -> Iterator[bytes]:
        """Send the list of tokens, and send it again after each change, until the call ends."""
        with self._changed:
            if not call.add_callback(self._watch_ended):
                return
            self._watchers += 1
        self._on_connect()

        while call.is_active():
            sent = self._tokens
            yield _device_list(sent).SerializeToString()
            with self._changed:
                while self._tokens == sent and call.is_active():
                    self._changed.wait()

    def _watch_ended(self) -> None:
        with self._changed:
            self._watchers -= 1
            self._last_watched = time.monotonic()
            self._changed.notify_all()


def _unary(request_type: type[Message], answer: Callable[[Any], Message]) -> grpc.RpcMethodHandler[Any, Any]:
    def handle(request: bytes, _call: grpc.ServicerContext) -> bytes:
        return answer(request_type.FromString(request)).SerializeToString()

    return grpc.unary_unary_rpc_method_handler(handle)


def _allocate(request: messages.Containers) -> Message:
    """Answer the kubelet's ``Allocate``. A token adds nothing to its container."""
    return messages.Containers(containers=[messages.Empty() for _ in request.containers])


def _device_list(tokens: Tokens | None) -> Message:
    if tokens is None:
        return messages.DeviceList()
    topology = None if tokens.numa_node is None else messages.Topology(nodes=[messages.NumaNode(id=tokens.numa_node)])
    devices = [messages.Device(id=f"token-{index}", health="Healthy", topology=topology) for index in range(_COUNT)]
    return messages.DeviceList(devices=devices)
