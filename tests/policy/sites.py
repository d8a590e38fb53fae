"""A sandbox node with the controller, three macvlan networks, and a host outside the cluster on each."""

import asyncio
import contextlib
import json
import re
import shutil
import subprocess
import sys
import time

from dragoman_policy import _sandbox
from dragoman_testkit import netns, objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.policy import packets
from tests.policy.reference import POLICY_FOR, Cluster, Flow, Pod
from tests.support import forks

KINDS = [Resource(**{key: value for key, value in each.items() if key != "short_names"}) for each in _sandbox.KINDS]
POLICIES = "multi-networkpolicies"
LAN, WAN, ADMIN = "default/lan", "infra/wan", "default/admin"
_UPLINKS = {LAN: UPLINK, WAN: "uplink1", ADMIN: UPLINK}
_WIRES = {UPLINK: "lan", "uplink1": "wan"}
"""The outside host's link to each parent."""
_PREFIXES = {
    LAN: ("192.0.2.", "2001:db8:1::"),
    WAN: ("198.51.100.", "2001:db8:2::"),
    ADMIN: ("203.0.113.", "2001:db8:3::"),
}
OUTSIDE = (1, 130)
"""The host numbers of the outside host."""


def addresses(host, network=LAN):
    """Return the IPv4 and the IPv6 address of a host number."""
    ipv4, ipv6 = _PREFIXES[network]
    return [f"{ipv4}{host}", f"{ipv6}{host:x}"]


def _cidrs(of_link):
    return [f"{each}/{64 if ':' in each else 24}" for each in of_link]


def flows(source, destination, port, protocol="TCP", network=LAN):
    """Return the flows of both IP versions between two host numbers."""
    pairs = zip(addresses(source, network), addresses(destination, network), strict=True)
    return [Flow(network, *pair, protocol, port) for pair in pairs]


def policy(name, spec, namespace="default", networks="lan"):
    metadata = {"namespace": namespace, "name": name, "annotations": {POLICY_FOR: networks}}
    return {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata, "spec": spec}


def app(name):
    return {"podSelector": {"matchLabels": {"app": name}}}


def pod(name, host, label=None, links=None):
    """Return a pod whose label ``app`` is its name by default. ``links`` has a link name for each of its networks."""
    own = {network: addresses(host, network) for network in links or [LAN]}
    return Pod("default", name, {"app": label or name}, [], own, links or {})


def _short(network):
    return network.partition("/")[2]


class Site:
    """``cluster`` follows what a test does, so the reference implementation can say what must happen."""

    def __init__(self, harness, outside):
        self.harness, self.api, self.outside = harness, harness.api, outside
        self.cluster = Cluster(namespaces={"default": {}})
        self.program = harness.node.folder / "nft"
        self._controller = None
        self.wrap_nft()

    def wrap_nft(self, shell=""):
        """Put some shell code before the agent's ``nft``, such as a command and a pipe."""
        draft = self.program.with_suffix(".new")
        draft.write_text(f'#!/bin/sh\n{shell} exec {shutil.which("nft")} "$@"\n')
        draft.chmod(0o755)
        draft.replace(self.program)

    async def start_controller(self, python=sys.executable):
        node, arguments = self.harness.node, ["controller", "--listen", "off"]
        start = forks.spawn_daemon if self.harness.agent.forked else spawn
        self._controller = await start(python, node.settings_file, arguments, node.folder / "control.log", {})

    @property
    def controller_pid(self):
        return self._controller.pid

    async def stop_controller(self):
        if self._controller and self._controller.returncode is None:
            self._controller.terminate()
            await self._controller.wait()

    def put(self, body):
        """Create or replace a policy."""
        self.cluster.policies = [each for each in self.cluster.policies if _key(each) != _key(body)] + [body]
        self._put(POLICIES, body)

    def remove(self, *bodies):
        for body in bodies:
            self.cluster.policies.remove(body)
            self.api.delete(POLICIES, *_key(body))

    def label_namespace(self, name, labels):
        self.cluster.namespaces[name] = {**labels, "kubernetes.io/metadata.name": name}
        metadata = {"name": name, "labels": self.cluster.namespaces[name]}
        self._put("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})

    def label(self, pod, labels):
        body = self.api.get("pods", pod.name, pod.namespace)
        pod.labels = body["metadata"]["labels"] = labels
        self.api.update(body)

    def _put(self, plural, body):
        try:
            self.api.get(plural, *_key(body))
        except StatusError:
            self.api.create(body)
        else:
            self.api.update(body)

    def create(self, pod, parameters=(), **container):
        """Create a pod with a link for each of its networks."""
        requests, configs = [], []
        for network, own in pod.addresses.items():
            name = _short(network)
            link = {"podIfName": _link(pod, network), **({"addresses": _cidrs(own)} if own else {})}
            requests.append(objects.request(name, name))
            configs.append(objects.config(link | dict(parameters), name))
        template = objects.template(pod.name, objects.devices(requests, configs))
        body = objects.pod(pod.name, templates={"nic": pod.name})
        body["metadata"]["labels"] = pod.labels
        body["spec"]["containers"][0] |= {"ports": pod.ports, **container}
        for each in (template, body):
            each["metadata"]["namespace"] = pod.namespace
        self._put("resourceclaimtemplates", template)
        self.api.create(body)
        self.cluster.pods.append(pod)

    async def start(self, *pods, **options):
        for each in pods:
            self.create(each, **options)
        await self.running(*pods)

    async def running(self, *pods):
        def phases():
            return {self.api.get("pods", each.name, each.namespace).get("status", {}).get("phase") for each in pods}

        await self.harness.until(lambda: phases() == {"Running"}, "the pods run")

    async def held_back(self, name, reason):
        """Check that a pod waits without a link. Its event can come before the runtime has returned its sandbox."""

        def has_sandbox():
            with contextlib.suppress(LookupError):
                return bool(self.harness.node.pods.sandbox(name))
            return False

        await self.harness.until(lambda: reason in str(self.harness.events(name)), "the pod says why")
        await eventually(has_sandbox, "the pod has a sandbox")
        assert (self.harness.phase(name), self.harness.pod_links(name)) == ("Pending", {})

    async def delete(self, *pods):
        for each in pods:
            self.cluster.pods.remove(each)
            self.api.delete("pods", each.name, each.namespace, grace_seconds=None)
        await self.harness.ended(*(each.name for each in pods))

    async def clean(self):
        self.api.faults.clear()
        self.wrap_nft()
        await self.delete(*self.cluster.pods)
        self.remove(*self.cluster.policies)
        for wire in _WIRES.values():
            packets.run(self.outside, "ip", "neighbour", "flush", "dev", wire, "nud", "all")
        for each in self.api.list("events"):
            self.api.delete("events", *_key(each))

    def netns(self, pod):
        return self.harness.node.pods.netns(pod.name, pod.namespace)

    def misdirect(self, pod, network, other):
        """Make the outside host send packets for a pod's addresses on ``network`` to its link on ``other``.

        Both are on one parent. ARP has that effect by chance, since Linux answers for each address on each link.
        """
        wire, inside = _WIRES[_UPLINKS[network]], self.netns(pod)
        _pin(self.outside, wire, pod.addresses[network], _mac(inside, _link(pod, other)))
        # The answers to the pod's neighbour solicitations would arrive on the wrong link too.
        outside = [each for host in OUTSIDE for each in addresses(host, network)]
        _pin(inside, _link(pod, network), outside, _mac(self.outside, wire))

    @property
    def namespaces(self):
        """The network namespace of each address."""
        found = {each: self.outside for host in OUTSIDE for network in _UPLINKS for each in addresses(host, network)}
        for pod in self.cluster.pods:
            found |= {each: self.netns(pod) for of_link in pod.addresses.values() for each in of_link}
        return found

    async def differences(self, flows, seconds=0.3):
        """Send the flows once, and return those whose outcome is not the reference implementation's."""
        allowed = set(filter(self.cluster.allows, flows))
        outcomes = await asyncio.to_thread(packets.probe, self.namespaces, flows, allowed, seconds)
        return {
            flow: each
            for flow, each in outcomes.items()
            if each != (packets.OPEN if flow in allowed else packets.CLOSED)
        }

    async def settle(self, flows, seconds=30):
        """Wait until one pass over all flows shows no difference. Return those that remain after ``seconds``."""
        deadline = time.monotonic() + seconds
        while wrong := await self.differences(flows, seconds=0):
            while wrong := await self.differences(list(wrong), seconds=0.05):
                if time.monotonic() > deadline:
                    return wrong
                await asyncio.sleep(0.02)
            if time.monotonic() > deadline:
                return await self.differences(flows)
        return {}

    async def expect(self, *, allowed=(), forbidden=(), now=False):
        """Check both the reference implementation and the packets against a test's own expectation."""
        assert list(filter(self.cluster.allows, [*allowed, *forbidden])) == list(allowed)
        wrong = await (self.differences([*allowed, *forbidden], 5) if now else self.settle([*allowed, *forbidden]))
        assert not wrong, "\n".join(self.harness.agent.log_tail())

    def describe(self):
        """Return the cluster and the end of the agent's log, for a failure's message."""
        return json.dumps([vars(self.cluster), self.harness.agent.log_tail(10)], default=vars)

    async def dropped(self, pod):
        """Return the metric of dropped packets by direction."""
        pattern = rf'dragoman_policy_dropped_packets_total{{direction="(\w+)",[^}}]*pod="{pod.name}"}} (\S+)'
        return {key: float(value) for key, value in re.findall(pattern, await self.harness.agent.ask("metrics"))}

    async def problems(self):
        return {each["reason"] for each in (await self.harness.agent.ask("overview"))["problems"]}


def _link(pod, network):
    return pod.links.get(network, _short(network))


def _mac(namespace, link):
    return next(each.mac for each in kernel.links(namespace) if each.name == link)


def _pin(namespace, link, neighbours, mac):
    for each in neighbours:
        packets.run(namespace, "ip", "neighbour", "replace", each, "lladdr", mac, "dev", link)


def _key(body):
    return body["metadata"]["name"], body["metadata"].get("namespace", "")


@contextlib.asynccontextmanager
async def make_site(*, kinds=KINDS, blocked=(), **settings):
    """Neither the agent nor the controller is started. ``settings`` are the link plugin's."""
    async with workplace() as make:
        kernel.create_uplinks([_UPLINKS[WAN]])
        parents = [{"parentIfName": each, "count": 16, "shared": True} for each in _WIRES]
        managers = {"macvlan": {"ifaces": parents}}
        harness = await make(api=ApiServer(extra=kinds), deviceManagerConfigs=managers, logging={"level": "info"})
        with netns.pod() as outside:
            site = Site(harness, outside.netns.path)
            harness.configure(
                blockedPlugins=list(blocked), pluginConfigs={"policy": {"nft": str(site.program), **settings}}
            )
            _connect(site.outside)
            for network, uplink in _UPLINKS.items():
                name, selector = _short(network), f'device.attributes["{DRIVER}"].parentIfName == "{uplink}"'
                harness.apply(objects.device_class(name, selector, {"reportAs": {"name": network}}))
            try:
                yield site
            finally:
                await site.stop_controller()


def _connect(outside):
    for uplink, wire in _WIRES.items():
        subprocess.run(["ip", "link", "set", f"{uplink}-wire", "netns", outside, "name", wire, "up"], check=True)
    commands = (
        f"address add {each} dev {_WIRES[uplink]}{' nodad' * (':' in each)}"
        for network, uplink in _UPLINKS.items()
        for host in OUTSIDE
        for each in _cidrs(addresses(host, network))
    )
    packets.run(outside, "ip", "-batch", "-", text="\n".join(commands))
