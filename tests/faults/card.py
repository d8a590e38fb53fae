"""Gives the agent's SR-IOV manager a simulated card that lives in the test's process, where rows can break it."""

import asyncio
import pickle
import socket
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import dragoman_sriov
from dragoman_hookspecs import Context
from dragoman_sriov.manager import Sriov
from dragoman_testkit.sriov import IGB, Profile, SimulatedCard
from tests.e2e import thirdparty

if TYPE_CHECKING:
    from tests.faults.node import Node


class RemoteCard:
    """A ``SriovKernel`` that passes each call to the card at a socket."""

    def __init__(self, path: Path) -> None:
        self._path = path

    @property
    def sys(self) -> Path:
        return self._call("sys")

    def __getattr__(self, method: str) -> Any:
        return partial(self._call, method)

    def _call(self, *call: object) -> Any:
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as answer:
            connection.connect(str(self._path))
            connection.sendall(pickle.dumps(call))
            connection.shutdown(socket.SHUT_WR)
            result = pickle.load(answer)
        if isinstance(result, OSError):
            raise result
        return result


def _manager(context: Context, settings: Any) -> Sriov:
    return Sriov(context, settings, kernel=RemoteCard(context.host.sys.with_name("card.sock")))


plugin = replace(dragoman_sriov.plugin, create=_manager)


async def plug_in(node: Node, profile: Profile = IGB, vfs: int = 1) -> SimulatedCard:
    """Restart the agent on a node with this card, and offer its VFs."""
    folder = node.node.folder
    card = node.resources.enter_context(SimulatedCard(folder / "sys", profile, vfs))

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer):
            method, *arguments = pickle.loads(await reader.read())
            try:
                result = card.sys if method == "sys" else getattr(card, method)(*arguments)
            except OSError as error:
                result = error
            writer.write(pickle.dumps(result))

    node.resources.callback((await asyncio.start_unix_server(answer, folder / "card.sock")).close)
    thirdparty.install(folder / "site", "simulated", f"from {__name__} import plugin\n")
    await node.agent.close()
    node.managers(sriov={"ifaces": [{"selectors": [{"pciAddrs": ["0000:01:00.0"]}]}]})
    node.configure(blockedPlugins=["sriov"], paths=node.paths(sys=card.sys))
    await node.start()
    return card
