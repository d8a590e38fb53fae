"""nftables in a pod's network namespace. Everything here raises ``FileNotFoundError`` once the namespace is gone."""

from __future__ import annotations

import errno
import json
import os
import shutil
import subprocess
from collections.abc import Iterable, Sequence
from typing import Final

import msgspec

from dragoman_hookspecs import DeviceError, JsonObject, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import NLM_F_ACK, NLM_F_CREATE, NLM_F_DUMP, nlattr
from dragoman_policy._netlink import NETFILTER, connected, descend, nested, netfilter_attributes, netfilter_message

_TIMEOUT_SECONDS: Final = 30
_FAMILIES: Final = {"inet": 1, "arp": 3, "netdev": 5, "bridge": 7}
# linux/netfilter/nf_tables.h
_SUBSYSTEM, _BATCH_BEGIN, _BATCH_END = 10, 16, 17
_GET_TABLES, _NEW_ELEMENTS, _GET_ELEMENTS, _DELETE_ELEMENTS, _GET_GENERATION, _GET_OBJECTS = (
    _SUBSYSTEM << 8 | each for each in (1, 12, 13, 14, 16, 19)
)
_GEN_ID = _TABLE = _LIST_ITEM = _ELEMENT_KEY = _DATA_VALUE = 1
_OBJ_NAME = _COUNTER_PACKETS = _SET = 2
_ELEMENTS, _OBJ_DATA = 3, 4
_NAME_BYTES: Final = 16


class Nftables:
    """Changes go through the program, as JSON. What is read every few seconds comes from netlink, without a process."""

    def __init__(self, program: str, *, needed_because: str = "a network policy selects the pod") -> None:
        self._program = program
        self._needed_because = needed_because

    def run(self, namespace: Netns, commands: Sequence[JsonObject]) -> None:
        """Run commands as one transaction. Raises ``DeviceError``."""
        self._call(namespace, ["--file", "-"], msgspec.json.encode({"nftables": commands}).decode())

    def list(self, namespace: Netns, family: str, table: str) -> Sequence[JsonObject]:
        """Return a table's objects. Raises ``DeviceError``."""
        listing: Sequence[JsonObject] = json.loads(self._call(namespace, ["list", "table", family, table]))["nftables"]
        return listing

    def generation(self, namespace: Netns) -> int:
        """Return a number that each transaction in the namespace increases by one; 0 if the kernel has no nftables."""
        replies = _ask(namespace, (_GET_GENERATION, NLM_F_ACK, netfilter_message(0)))
        return int.from_bytes(replies[0][_GEN_ID]) if replies else 0

    def counters(self, namespace: Netns, table: str) -> dict[str, int]:
        """Return the packets of a table's counters by name. A table that does not exist has none."""
        replies = _ask(namespace, (_GET_OBJECTS, NLM_F_DUMP, netfilter_message(_FAMILIES["inet"])))
        return {
            _text(each[_OBJ_NAME]): int.from_bytes(descend(each, _OBJ_DATA).get(_COUNTER_PACKETS, b""))
            for each in replies
            if _text(each[_TABLE]) == table
        }

    def has_table(self, namespace: Netns, family: str, table: str) -> bool:
        """Return whether a table exists."""
        replies = _ask(namespace, (_GET_TABLES, NLM_F_DUMP, netfilter_message(_FAMILIES[family])))
        return any(_text(each[_TABLE]) == table for each in replies)

    def link_names(self, namespace: Netns, family: str, table: str, set_: str) -> frozenset[str]:
        """Return the elements of a set of the type ``ifname``. A listing does not show every name as it is."""
        replies = _ask(namespace, (_GET_ELEMENTS, NLM_F_DUMP, _about_set(family, table, set_)))
        items = (dict(nlattr.split(item)) for each in replies for _, item in nlattr.split(each.get(_ELEMENTS, b"")))
        return frozenset(_text(descend(each, _ELEMENT_KEY)[_DATA_VALUE]) for each in items)

    def set_link_name(self, namespace: Netns, families: Iterable[str], table: str, set_: str, name: str) -> None:
        """Make a name the only element of such a set, in one transaction. nft has no way to quote every name."""
        key = nested(_ELEMENT_KEY, nlattr.pack(_DATA_VALUE, name.encode().ljust(_NAME_BYTES, b"\0")))
        elements, requests = nested(_ELEMENTS, nested(_LIST_ITEM, key)), []
        for family in families:
            requests.append((_DELETE_ELEMENTS, NLM_F_ACK, _about_set(family, table, set_)))
            requests.append((_NEW_ELEMENTS, NLM_F_ACK | NLM_F_CREATE, _about_set(family, table, set_, elements)))
        batch = netfilter_message(0, subsystem=_SUBSYSTEM)
        with connected(namespace, NETFILTER) as netlink:
            try:
                netlink.exchange((_BATCH_BEGIN, 0, batch), *requests, (_BATCH_END, 0, batch))
            except OSError as error:
                raise DeviceError(f"cannot put the link's name into the pod's filter rules: {error}") from error

    def _call(self, namespace: Netns, arguments: Sequence[str], text: str = "") -> str:
        # An ordinary user's PATH lacks the folders in which distributions install it.
        path = shutil.which(self._program, path=os.pathsep.join([*os.get_exec_path(), "/usr/sbin", "/sbin"]))
        if path is None:
            raise DeviceError(f"{self._needed_because}, but the agent has no program {self._program}; install nftables")
        with netns.opened(namespace) as handle, netns.entered(handle):
            try:
                done = subprocess.run(  # noqa: S603 - only the table's name, a hash, is an argument
                    [path, "--json", *arguments],
                    input=text,
                    capture_output=True,
                    errors="replace",
                    timeout=_TIMEOUT_SECONDS,
                    check=False,
                )
            except (OSError, subprocess.TimeoutExpired) as error:
                raise DeviceError(f"{path} cannot be run: {error}") from error
        if done.returncode:
            reason = next((line for line in done.stderr.splitlines() if line.strip()), f"status {done.returncode}")
            raise DeviceError(f"{path} failed on the pod's filter rules: {reason.removeprefix('internal:0:0-0: ')}")
        return done.stdout


def _ask(namespace: Netns, request: tuple[int, int, bytes]) -> Sequence[dict[int, bytes]]:
    """Return the attributes of each reply. Raises ``DeviceError``."""
    try:
        with connected(namespace, NETFILTER) as netlink:
            return list(map(netfilter_attributes, netlink.exchange(request)))
    except OSError as error:
        if isinstance(error, FileNotFoundError) and not netns.same(namespace):
            raise
        if error.errno in (errno.EPROTONOSUPPORT, errno.EINVAL, errno.ENOENT):  # no nfnetlink, nf_tables or such set
            return []
        raise DeviceError(f"cannot read the pod's filter rules: {error}") from error


def _about_set(family: str, table: str, set_: str, *attributes: bytes) -> bytes:
    names = (nlattr.pack(key, value.encode(), b"\0") for key, value in ((_TABLE, table), (_SET, set_)))
    return netfilter_message(_FAMILIES[family], *names, *attributes)


def _text(value: bytes) -> str:
    return value.rstrip(b"\0").decode(errors="replace")
