"""The fake kubelet's connection to a driver."""

import socket
import tempfile
from pathlib import Path

import grpc
import pytest

from dragoman_testkit.sandbox.kubelet.connection import dra_channel


async def test_a_call_waits_for_a_driver_that_is_slow_to_accept():
    # pytest's folders are too long for a socket.
    with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as driver:
        driver.bind(f"{folder}/dra.sock")
        driver.listen()
        async with dra_channel(Path(folder, "dra.sock")) as channel:
            with pytest.raises(grpc.aio.AioRpcError) as raised:
                await channel.unary_unary("/any/Call")(b"", timeout=0.5)
    assert raised.value.code() == grpc.StatusCode.DEADLINE_EXCEEDED
