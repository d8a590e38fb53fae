"""Reads a node from outside, through /proc and iproute2: its containers, network namespaces, links and files."""

import contextlib
import json
import os
import shutil
import sqlite3
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

DRIVER = "net.dragoman.dev"
STATE, CDI = "var/lib/dragoman", "run/cdi"
STARTS = "/var/log/chaos"
"""The folder on a node in which containers record the links that they see when they start."""
WIRE = "-wire"
"""A link that pods borrow is one end of a veth pair. The other end has this suffix and stays on the host."""

_NAMESPACES = os.stat("/proc/self/ns/net").st_dev  # noqa: PTH116  # a constant
_TAG = "dragoman:"


@dataclass(frozen=True, kw_only=True)
class Link:
    """``device``: its name in a ResourceSlice, if it is one. A created link also names its ``claim`` and ``share``."""

    name: str
    index: int = 0
    up: bool = True
    mtu: int = 1500
    mac: str = field(default="", compare=False)
    addresses: tuple[str, ...] = ()
    device: str = ""
    claim: str = ""
    share: str = ""


@dataclass(frozen=True, kw_only=True)
class Namespace:
    """A pod's network namespace. If ``pod`` is set, its container ran both before and after the links were read.

    ``wanted``: the links that the container references. ``open_in_agent``: an agent has a file descriptor of it.
    """

    inode: int
    links: tuple[Link, ...] = ()
    pod: str = ""
    wanted: tuple[str, ...] = ()
    open_in_agent: bool = False


@dataclass(frozen=True, kw_only=True)
class Reading:
    """One node at about one time. ``boot`` differs between boots; ``nri`` identifies the connections to its runtime."""

    node: str
    boot: int = 0
    host: tuple[Link, ...] = ()
    namespaces: tuple[Namespace, ...] = ()
    nri: frozenset[str] = frozenset()
    agents: int = 1


def read(node: str, init: int) -> Reading:
    """Read the node whose first process is ``init``. Raises ``OSError`` if it is switched off meanwhile."""
    root = Path(f"/proc/{init}/root")
    found = list(processes(root))
    containers = {process: pod for process, _ in found if (pod := _workload(process))}
    agents = [process for process, command in found if role(command) == "agent"]
    held = [path for process in agents for path in _open_namespaces(process)]
    with contextlib.ExitStack() as stack:
        host = _open(stack, Path(f"/proc/{init}/ns/net"))
        mounted = list((root / "run/netns").iterdir())
        if host is None:
            raise ProcessLookupError(f"{node} is off")
        opened = {path: _open(stack, path) for path in (*(each / "ns/net" for each in containers), *mounted, *held)}
        handles = dict([host, *filter(None, opened.values())])
        described = {inode: _ip(handle) for inode, handle in handles.items()}
    on_host = described.pop(host[0])
    wires = {each["ifindex"]: each["ifname"] for each in on_host if each["ifname"].endswith(WIRE)}
    # Only a container that is still there has run all the time while its links were read.
    pods = {
        opened[p / "ns/net"][0]: pod for p, pod in containers.items() if opened[p / "ns/net"] and _workload(p) == pod
    }
    in_agent = {opened[path][0] for path in held if opened[path]}
    namespaces = []
    for inode, links in described.items():
        pod, wanted = pods.get(inode, ("", ()))
        inside = tuple(_link(each, wires) for each in links)
        namespaces.append(Namespace(inode=inode, links=inside, pod=pod, wanted=wanted, open_in_agent=inode in in_agent))
    return Reading(
        node=node,
        boot=init,
        # A peer on the host is named. One that has only an index is in another namespace, where indexes repeat.
        host=tuple(_link(each, {}) for each in on_host),
        namespaces=tuple(namespaces),
        nri=_nri_connections(init),
        agents=len(agents),
    )


def processes(root: Path) -> Iterator[tuple[Path, list[str]]]:
    """Yield the folder in /proc and the command line of each process of a node."""
    for process in (root / "proc").iterdir():
        if process.name.isdigit():
            try:
                yield process, (process / "cmdline").read_text(errors="replace").split("\0")
            except OSError:
                continue  # it has exited


def role(command: list[str]) -> str:
    """Return ``agent`` or ``controller`` for the command lines of Dragoman's pods."""
    return command[2] if len(command) > 2 and command[1].endswith("/bin/dragoman") else ""


def files(root: Path) -> list[str]:
    """List the CDI specs, metadata files and ledger rows of the node with that root folder."""
    specs = [f"CDI spec {path.name}" for path in (root / CDI).iterdir()]
    metadata = [f"metadata {path.name}" for path in (root / STATE).glob("plugins/metadata/claims/*")]
    rows = [f"ledger row in {table}: {' '.join(row)}" for table, *row in _ledger_rows(root / STATE)]
    return [*specs, *metadata, *rows]


def interrupted_attaches(root: Path) -> set[str]:
    """Return the claims whose attach is unfinished in the ledger, with no CDI guard to show that it has ended."""
    with contextlib.suppress(FileNotFoundError, sqlite3.DatabaseError):
        claims = {claim for _, claim, _, state in _ledger_rows(root / STATE) if state == "ATTACHING"}
        return {each for each in claims if not any((root / CDI).glob(f"*-guard_{each}_*"))}
    return set()


def _ledger_rows(state: Path) -> list[tuple[str, ...]]:
    """Return the table, claim, device and state of each row."""
    # A copy, so that the agent's locks and its log stay untouched.
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(state / "ledger.db", folder)
        with contextlib.suppress(FileNotFoundError):
            shutil.copy(state / "ledger.db-wal", folder)
        with contextlib.closing(sqlite3.connect(Path(folder, "ledger.db"))) as ledger:
            return [
                (table, *row)
                for table in ("allocations", "attachments")
                for row in ledger.execute(f"SELECT claim_uid, device, state FROM {table}")
            ]


def _workload(process: Path) -> tuple[str, tuple[str, ...]] | None:
    """Return the pod of a workload's process and the links that it references. A process that has exited has none."""
    env = _environment(process)
    return (env["CHAOS_POD"], tuple(env["CHAOS_LINKS"].split())) if {"CHAOS_POD", "CHAOS_LINKS"} <= set(env) else None


def _environment(process: Path) -> dict[str, str]:
    try:
        entries = (process / "environ").read_text(errors="replace").split("\0")
    except OSError:
        return {}
    return dict(entry.partition("=")[::2] for entry in entries)


def _open_namespaces(process: Path) -> Iterator[Path]:
    with contextlib.suppress(OSError):
        for path in (process / "fd").iterdir():
            with contextlib.suppress(OSError):
                if path.stat().st_dev == _NAMESPACES and not str(path.readlink()).startswith("mnt:"):
                    yield path


def _open(stack: contextlib.ExitStack, path: Path) -> tuple[int, int] | None:
    """Return a namespace's inode and a descriptor, or None if the path is gone or is no namespace (any more)."""
    try:
        handle = os.open(path, os.O_PATH)
    except OSError:
        return None
    stack.callback(os.close, handle)
    status = os.fstat(handle)
    return (status.st_ino, handle) if status.st_dev == _NAMESPACES else None


def _ip(handle: int) -> list[dict]:
    command = ["nsenter", f"--net=/proc/{os.getpid()}/fd/{handle}", "ip", "-json", "-details", "address"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    # iproute2 warns of a dump that a change has interrupted, which may lack a link.
    if done.returncode or "interrupted" in done.stderr:
        raise OSError(f"ip address: {done.stderr.strip()}")
    return json.loads(done.stdout)


def _link(described: dict, wires: Mapping[int, str]) -> Link:
    device = claim = share = ""
    if (alias := described.get("ifalias", "")).startswith(_TAG):
        _, claim, _, device, share, *_ = [*alias.split("/"), "", "", "", ""]
    elif described.get("linkinfo", {}).get("info_kind") == "veth":
        peer = described.get("link") or wires.get(described.get("link_index"), "")
        device = f"nic-{peer.removesuffix(WIRE)}" if peer.startswith("lender") and peer.endswith(WIRE) else ""
    return Link(
        name=described["ifname"],
        index=described["ifindex"],
        up="UP" in described["flags"],
        mtu=described["mtu"],
        mac=described.get("address", ""),
        addresses=tuple(each["local"] for each in described["addr_info"] if each.get("scope") == "global"),
        device=device,
        claim=claim,
        share=share,
    )


def _nri_connections(init: int) -> frozenset[str]:
    sockets = (line.split() for line in Path(f"/proc/{init}/net/unix").read_text(errors="replace").splitlines())
    connected = "03"
    return frozenset(fields[6] for fields in sockets if fields[-1].endswith("/nri.sock") and fields[5] == connected)
