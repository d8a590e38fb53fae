"""Counts the work of one claim from prepare to unprepare, with all standard plugins and default settings.

As in the comparison with dranet, the pod takes a veth link of the host, with a name and an address. The counts include
the scans and reports that the claim causes. Unlike times, they hardly depend on the machine.
"""

import asyncio
import subprocess
from collections import Counter
from pathlib import Path

from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from tests.bench.figures import Figure
from tests.bench.node import NotMeasured

_LINK = "work0"
_SETTINGS = {
    "deviceManagerConfigs": {"netdev": {"selectors": [{"ifNames": [_LINK], "drivers": ["veth"]}]}},
    "pools": [{"name": "work", "filter": {"deviceManagers": ["netdev"]}}],
    "logging": {"level": "info"},
}
_CLAIMS = 3
_SETTLE_SECONDS = 3.0
"""Time after which a change of links has caused its scans and reports."""
_PERIODIC = ("verify_devices", "verify_links", "disk_error")
"""Work that a timer starts, whatever the claim does."""
_KINDS = {
    "hooks": "hook calls",
    "threads": "other hand-offs to a thread",
    "netlink": "netlink requests",
    "host": "readings of what the host needs",
    "commits": "ledger commits",
    "records": "encoded records",
}


async def work_of_a_claim() -> list[Figure]:
    """Count each kind of work. Raises ``NotMeasured``."""
    kernel.create_uplinks([_LINK])
    folder = make_folder()
    log = folder / "work.log"
    try:
        async with SandboxNode(folder, settings=_SETTINGS) as node:
            node.api.create(samples.device_class("work"))
            node.api.create(samples.template("work", "work", {"podIfName": "net1", "addresses": ["192.0.2.10/24"]}))
            node.agent.environ |= {"PYTHONPATH": str(Path(__file__).with_name("counter")), "BENCH_WORK_LOG": str(log)}
            await node.agent.start(180)
            claims = [await _one_claim(node, log) for _ in range(_CLAIMS)]
    finally:
        remove_folder(folder)
        await asyncio.to_thread(subprocess.run, ["ip", "link", "delete", _LINK], check=True)

    # What all claims have in common leaves out what only the first one needs, and reports that came by chance.
    common = claims[0]
    for claim in claims[1:]:
        common &= claim
    return [_figure(kind, common) for kind in _KINDS]


async def _one_claim(node: SandboxNode, log: Path) -> Counter[str]:
    await asyncio.to_thread(log.write_text, "")
    node.api.create(samples.pod("pod", "work"))
    await node.until(lambda: node.api.list("pods")[0].get("status", {}).get("phase") == "Running", "the pod runs", 60)
    await asyncio.sleep(_SETTLE_SECONDS)
    await node.drain(60)
    await asyncio.sleep(_SETTLE_SECONDS)
    lines = (await asyncio.to_thread(log.read_text)).splitlines()
    return Counter(line for line in lines if not line.endswith(_PERIODIC))


def _figure(kind: str, lines: Counter[str]) -> Figure:
    counts = {line.partition("\t")[2]: count for line, count in lines.items() if line.startswith(f"{kind}\t")}
    if not counts:
        raise NotMeasured(f"no {_KINDS[kind]} were counted; see whether counter/sitecustomize.py still fits the agent")
    note = ", ".join(f"{count} {what}" for what, count in counts.items())
    return Figure(key=f"work.{kind}", name=f"{_KINDS[kind]} of a claim", value=sum(counts.values()), note=note)
