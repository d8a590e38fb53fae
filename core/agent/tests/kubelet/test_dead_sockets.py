"""Sockets that killed agents leave in the kubelet's folders."""

import socket
import tempfile
from contextlib import ExitStack
from pathlib import Path

import pytest

from dragoman.kubelet.sockets import dra_socket, registration_socket, remove_dead_sockets

DEAD, ALIVE = (f"{digit * 8}-0000-4000-8000-000000000000" for digit in "12")


@pytest.mark.parametrize("driver", ["net.dragoman.dev", "a-much-longer-name.of-a-driver.example.com"])
def test_only_dead_sockets_of_this_driver_are_removed(driver):
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, ExitStack() as stack:
        root = Path(folder)

        def bind(driver, uid):
            paths = (
                dra_socket(root / "plugins", driver, uid),
                registration_socket(root / "plugins_registry", driver, uid),
            )
            for path in paths:
                path.parent.mkdir(parents=True, exist_ok=True)
                server = stack.enter_context(socket.socket(socket.AF_UNIX))
                server.bind(str(path))
                server.listen() if uid == ALIVE else server.close()
            return paths

        bind(driver, DEAD)
        bind(driver, "")
        kept = {*bind(driver, ALIVE), *bind(f"{driver}-2", ""), *bind("gpu.example.com", DEAD)}
        remove_dead_sockets(root, driver)
        assert set(root.rglob("*.sock")) == kept
