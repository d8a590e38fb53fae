"""Lets urllib3 reach an API server that listens on a Unix socket (``Access.socket``)."""

from __future__ import annotations

import socket
from pathlib import Path

from urllib3 import HTTPConnectionPool, PoolManager
from urllib3.connection import HTTPConnection
from urllib3.exceptions import NewConnectionError


def redirect(manager: PoolManager, path: Path) -> None:
    """Send the manager's ``http://`` requests to the socket, whatever host they name."""

    class Connection(HTTPConnection):
        def connect(self) -> None:
            self.sock = connection = socket.socket(socket.AF_UNIX)
            connection.settimeout(self.timeout if isinstance(self.timeout, int | float) else None)
            try:
                connection.connect(str(path))
            except OSError as error:
                self.close()
                raise NewConnectionError(self, f"cannot connect to {path}: {error}") from error

    class Pool(HTTPConnectionPool):
        ConnectionCls = Connection

    manager.pool_classes_by_scheme = {**manager.pool_classes_by_scheme, "http": Pool}
