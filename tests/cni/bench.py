"""Gives one network to a sandbox node's agent and to the CNI plugins, each in a pod of that node."""

import asyncio
import contextlib
import json
import signal
from collections.abc import AsyncIterator, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

from dragoman_hookspecs import JsonObject
from dragoman_multus._definition import generated, translate
from dragoman_multus._pod import annotation, claims
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.objects import DRIVER
from tests.cni import intended, observe
from tests.cni.observe import Facts, sh
from tests.cni.reference import Plugins
from tests.e2e.harness import Harness

_LAN_MAC, _NIC_MAC = "02:00:00:00:aa:01", "02:00:00:00:aa:02"
_LEASE = Offer(routes=(("10.20.0.0/16", "192.0.2.1"), ("0.0.0.0/0", "192.0.2.1")), seconds=3600)


@dataclass(frozen=True, slots=True)
class Case:
    """``config`` is a definition's. ``entries`` are the annotation's, without their name and interface.

    ``differs`` names the intended differences that it shows, besides those that any network may.
    """

    name: str
    config: JsonObject
    entries: Sequence[JsonObject] = ({},)
    differs: Sequence[str] = ()


@contextlib.contextmanager
def cabled() -> Iterator[None]:
    """Add ``lan0`` with the node's default route, ``nic0``, and ``br-node`` with an uplink, all on one switch."""
    with netns.pod() as switch, contextlib.ExitStack() as stack:
        far = f"netns {switch.netns.path}"
        stack.callback(sh, "for link in lan0 nic0 uplink br-node; do ip link delete $link || true; done")
        sh(f"""
            ip link add lan0 up address {_LAN_MAC} mtu 9000 type veth peer name port0 mtu 9000 {far}
            ip link add nic0 address {_NIC_MAC} type veth peer name port1 {far}
            ip link add br-node up type bridge
            ip link add uplink up master br-node mtu 9000 type veth peer name port2 mtu 9000 {far}
            ip address add 203.0.113.2/24 dev lan0
            ip route add default via 203.0.113.1
        """)
        with switch.entered():
            sh("ip link add switch up type bridge; ip address add 192.0.2.1/24 dev switch")
            sh("for port in port0 port1 port2; do ip link set $port up master switch; done")
            stack.enter_context(serving("switch", _LEASE))
        yield


async def compare(harness: Harness, programs: Path, folder: Path, case: Case) -> None:
    """Assert that the two pods differ in exactly the intended ways."""
    entries = [{"name": case.name, "interface": f"net{n}"} | each for n, each in enumerate(case.entries, 1)]
    config = {"cniVersion": "1.0.0", "name": case.name} | case.config
    macs = json.dumps([_LAN_MAC, _NIC_MAC, config, entries])

    async with _running(harness, _translated(harness, config, entries)) as pod:
        ours = await asyncio.to_thread(observe.observe, pod, macs)
        pooled = [await asyncio.to_thread(observe.addresses, pod, each["interface"]) for each in entries]

    def with_plugins(pod: Path) -> Facts:
        plugins = Plugins(programs, folder)
        with _host_restored(), contextlib.ExitStack() as stack:
            if '"dhcp"' in macs:
                stack.enter_context(plugins.dhcp_daemon())
            for entry, addresses in zip(entries, pooled, strict=True):
                stack.enter_context(plugins.attached(config, entry, pod, addresses))
            return observe.observe(pod, macs)

    async with _running(harness, objects.pod(f"{case.name}-cni")) as pod:
        theirs = await asyncio.to_thread(with_plugins, pod)
    assert any(key.startswith("link net1") for key in theirs)
    mismatches = intended.mismatches(theirs, ours, case.differs)
    assert not mismatches, "\n".join(["fact: with the CNI plugins | with Dragoman", *mismatches])


@contextlib.asynccontextmanager
async def _running(harness: Harness, pod: JsonObject) -> AsyncIterator[Path]:
    """Run a pod, and yield its network namespace."""
    name = pod["metadata"]["name"]
    harness.apply(pod)
    try:
        await harness.running(name)
        yield harness.node.pods.netns(name)
    finally:
        harness.delete_pod(name)
        await harness.ended(name)


def _translated(harness: Harness, config: JsonObject, entries: Sequence[JsonObject]) -> JsonObject:
    """Apply the translation of a network, and return a pod that uses it."""
    name = entries[0]["name"]
    network = translate.translate({"metadata": {"name": name}, "spec": {"config": json.dumps(config)}})
    attachments = annotation.parse_annotation(json.dumps(entries), "default")
    claim = claims.claim_spec(attachments, {network.name: network}, DRIVER)
    # The controller would append the fragment to the node's settings.
    settings = harness.settings() | generated.fragment(network)["spec"]["spec"]
    harness.write_settings(yaml.safe_dump(settings))
    harness.agent.send(signal.SIGHUP)
    harness.apply(*filter(None, [generated.pool(network), generated.device_class(network, DRIVER)]))
    harness.apply(objects.template(name, claim.spec))
    return objects.pod(name, templates={"nic": name})


@contextlib.contextmanager
def _host_restored() -> Iterator[None]:
    """Undo what the bridge plugin leaves behind: bridges, gateway links and forwarding."""
    files = [Path("/proc/sys/net", each) for each in ("ipv4/ip_forward", "ipv6/conf/all/forwarding")]
    forwarding = {file: file.read_text() for file in files}
    before = {link["ifname"] for link in json.loads(sh("ip -json link"))}
    try:
        yield
    finally:
        for link in json.loads(sh("ip -json link")):
            if link["ifname"] not in before:
                sh(f"ip link delete {link['ifname']} || true")
        sh("ip address flush dev br-node scope global; ip link set br-node promisc off")
        for file, value in forwarding.items():
            file.write_text(value)
