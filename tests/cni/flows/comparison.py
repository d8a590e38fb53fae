"""Runs one scenario under the CNI plugins, release 0.1.4 and today's code, each in a new pod."""

import contextlib
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass
from ipaddress import ip_address, ip_network
from pathlib import Path

from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import DhcpServer, serving
from tests.cni.flows import probe, rules, topology, workload
from tests.cni.flows.probe import Flow
from tests.cni.flows.scenarios import Link, Scenario
from tests.cni.flows.topology import Machines, ip
from tests.cni.reference import Plugins
from tests.compat import commits, releases

_RETRY_SECONDS = (0.1, 1.2, 3, 10)
"""The kernel repeats a lost neighbour solicitation after a second."""


@dataclass(frozen=True, slots=True)
class Working:
    """The flows that work with all links, and after the loss of one."""

    attached: set[Flow]
    lost: set[Flow]


@dataclass(frozen=True, slots=True)
class Comparison:
    machines: Machines
    dhcp: DhcpServer
    programs: Path
    current: Callable
    released: Callable
    quiet_seconds: float = 0.015

    def violations(
        self, scenario: Scenario, *, planted: Sequence[str] = (), retries: Sequence[float] = _RETRY_SECONDS
    ) -> list[str]:
        """Return the flows that break a rule. ``planted`` are ``ip`` commands that spoil today's routes."""
        cni, released = self._under_cni(scenario), self._under_release(scenario)
        with self.own_pod(scenario) as (pod, notes):
            attached = rules.required(scenario, notes, cni.attached, released.attached)
            lost = rules.required(scenario, notes, cni.lost, released.lost)

            def check(phase: str, required: dict[Flow, str]) -> Iterator[str]:
                result = self._probe(pod, scenario)
                missing = self._retried(pod, required.keys() - result.working, retries)
                yield from (f"{phase}: works only under {required[flow]}: {flow}" for flow in sorted(missing))
                yield from (f"{phase}: leaks: {flow}" for flow in rules.leaks(scenario, notes, result.over_eth0))

            ip(pod, *planted)
            found = list(check("attached", attached))
            ip(pod, f"link delete {scenario.lost}")
            found += check("lost while the agent is down", rules.without_agent(scenario, lost))
            self.current("detach", scenario.lost, pod.netns.path)
            found += check("lost", lost)
            self.current("attach", scenario.lost, pod.netns.path)
            return [*found, *check("repaired", rules.after_repair(scenario, attached))]

    def violations_after_step(self, scenario: Scenario, *, planted: Sequence[str] = ()) -> list[str]:
        """Return the flows that break a rule once the workload has changed its routes."""
        with self.cni_pod(scenario) as pod:
            if pod is None:
                return []
            reliable = _without_chance(pod, scenario, set(probe.flows_of(pod, scenario)))
            accepted = self._take_step(pod, scenario, scenario.commands)
            cni = self.reliable_flows(pod, scenario)
            cni.working &= reliable
        with self.own_pod(scenario) as (pod, notes):
            ip(pod, *planted)
            refused = set(accepted) - set(self._take_step(pod, scenario, accepted))
            if refused and scenario.step == "delete":
                return []  # Under CNI that was an IPv6 route merged with eth0's, and both have gone.
            if refused:
                return [f"works only under CNI: ip {line}" for line in sorted(refused)]
            found = self.differences(pod, scenario, notes, cni)
            if cni.tunnelled:
                self.repair(pod, scenario)
                found += [f"repaired: {line}" for line in self.leaks(pod, scenario, cni)]
            return found

    def failing(self, scenario: Scenario, names: Sequence[str]) -> list[str]:
        """Return those of the named flows that do not work with today's code."""
        with self.own_pod(scenario) as (pod, _):
            topology.forget_neighbours(self.machines)
            by_name = {str(flow): flow for flow in probe.flows_of(pod, scenario)}
            return sorted(map(str, self._retried(pod, {by_name[name] for name in names}, _RETRY_SECONDS)))

    def lost_in_upgrade(self, scenario: Scenario) -> list[str]:
        """Return the flows that stop working when today's code attaches a lost link to a pod of the release."""
        with self._pod(scenario) as pod:
            _attach(self.released, scenario, pod)
            before = self._probe(pod, scenario).working
            ip(pod, f"link delete {scenario.lost}")
            self.released("detach", scenario.lost, pod.netns.path)
            self.current("prepare", asdict(scenario)["links"], topology.CLUSTER_NETWORKS)
            self.current("attach", scenario.lost, pod.netns.path)
            topology.forget_neighbours(self.machines)
            return sorted(map(str, self._retried(pod, before, _RETRY_SECONDS)))

    def reliable_flows(self, pod: netns.Pod, scenario: Scenario) -> probe.Result:
        result = self._probe(pod, scenario)
        chance = (result.working | result.tunnelled) - _without_chance(pod, scenario, result.working | result.tunnelled)
        return probe.Result(working=result.working - chance, tunnelled=result.tunnelled - chance)

    def differences(self, pod: netns.Pod, scenario: Scenario, notes: str, cni: probe.Result) -> list[str]:
        """Return what fails or leaks in a pod whose workload has done the same as under the CNI plugins."""
        topology.forget_neighbours(self.machines)
        required = rules.after_step(scenario, notes, cni.working - cni.tunnelled)
        missing = self._retried(pod, required, (self.quiet_seconds, *_RETRY_SECONDS))
        return [f"works only under CNI: {flow}" for flow in sorted(missing)] + self.leaks(pod, scenario, cni)

    def leaks(self, pod: netns.Pod, scenario: Scenario, cni: probe.Result) -> list[str]:
        missing = rules.must_be_tunnelled(scenario, cni.tunnelled)
        result = probe.attempt(self.machines, pod, missing, self.quiet_seconds)
        # A request that a reverse-path filter drops has no reply that could leak.
        sent = {flow for flow in missing if flow.direction == "out" or flow in result.working}
        return [f"goes round the tunnel: {flow}" for flow in sorted(sent - result.tunnelled)]

    def repair(self, pod: netns.Pod, scenario: Scenario) -> None:
        """Lose a link, and attach it again."""
        ip(pod, f"link delete {scenario.lost}")
        self.current("detach", scenario.lost, pod.netns.path)
        self.current("attach", scenario.lost, pod.netns.path)

    @contextlib.contextmanager
    def own_pod(self, scenario: Scenario) -> Iterator[tuple[netns.Pod, str]]:
        """Yield a pod of today's code, and the notes about its changed flows."""
        with self._pod(scenario) as pod:
            yield pod, _attach(self.current, scenario, pod)

    @contextlib.contextmanager
    def cni_pod(self, scenario: Scenario) -> Iterator[netns.Pod | None]:
        """Yield a pod of the CNI plugins, or None if it would not start."""
        with self._pod(scenario) as pod, tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
            stack.enter_context(self.machines["host"].entered())
            plugins = Plugins(self.programs, Path(folder))
            if any(link.ipam["type"] == "dhcp" for link in scenario.links):
                stack.enter_context(plugins.dhcp_daemon())
            if scenario.moves_default:
                _delete_defaults(pod, "eth0")
            for link in scenario.links:
                pooled = [address.partition("/")[0] for address in link.pooled]
                plugins.add(link.config, link.entry, Path(pod.netns.path), pooled)
                if scenario.moves_default and not _set_defaults(pod, link):
                    yield None
                    return
            _separate_defaults(pod)
            yield pod

    def _take_step(self, pod: netns.Pod, scenario: Scenario, commands: Sequence[str]) -> list[str]:
        if scenario.step in workload.TUNNEL_STEPS:
            workload.create_tunnel(pod, self.machines["host"])
        return workload.run(pod, commands)

    def _retried(self, pod: netns.Pod, missing: set[Flow], retries: Sequence[float]) -> set[Flow]:
        """Return the flows that never work."""
        for seconds in retries:
            if missing:
                missing = missing - probe.attempt(self.machines, pod, missing, seconds).working
        return missing

    def _under_cni(self, scenario: Scenario) -> Working:
        with self.cni_pod(scenario) as pod:
            if pod is None:
                return Working(set(), set())
            attached = self.reliable_flows(pod, scenario).working
            ip(pod, f"link delete {scenario.lost}")
            for link in scenario.links:
                # An IPv6 default route escapes its removal while the kernel has merged it with the lost link's.
                if scenario.moves_default and link.name != scenario.lost and "default-route" not in link.entry:
                    _delete_defaults(pod, link.name)
            return Working(attached, self.reliable_flows(pod, scenario).working)

    def _under_release(self, scenario: Scenario) -> Working:
        with self._pod(scenario) as pod:
            _attach(self.released, scenario, pod)
            attached = self._probe(pod, scenario).working
            ip(pod, f"link delete {scenario.lost}")
            self.released("detach", scenario.lost, pod.netns.path)
            return Working(attached, self._probe(pod, scenario).working)

    def _pod(self, scenario: Scenario) -> contextlib.AbstractContextManager[netns.Pod]:
        return topology.pod(self.machines["node"], scenario.versions, scenario.rp_filter)

    def _probe(self, pod: netns.Pod, scenario: Scenario) -> probe.Result:
        topology.forget_neighbours(self.machines)
        return probe.attempt(self.machines, pod, probe.flows_of(pod, scenario), self.quiet_seconds)


@contextlib.contextmanager
def started(programs: Path, folder: Path) -> Iterator[Comparison]:
    python = releases.create_environment(commits.V0_1_4, folder / "release")
    with (
        topology.machines() as machines,
        running_attacher(machines["host"], sys.executable, folder / "leases") as current,
        running_attacher(machines["host"], python, folder / "released-leases") as released,
        contextlib.ExitStack() as stack,
    ):
        with machines["lan0-1"].entered():
            dhcp = stack.enter_context(serving("wire", topology.LEASE))
        yield Comparison(machines, dhcp, programs, current, released)


@contextlib.contextmanager
def running_attacher(host: netns.Pod, python: str | Path, folder: Path) -> Iterator[Callable]:
    def call(*request):
        process.stdin.write(json.dumps(request) + "\n")
        process.stdin.flush()
        answer = process.stdout.readline()
        assert answer, f"{python} has failed at {request}"
        return json.loads(answer)

    command = [python, "-I", Path(__file__).with_name("attacher.py"), folder]
    with host.entered():
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    with process:
        yield call


def _attach(attacher: Callable, scenario: Scenario, pod: netns.Pod) -> str:
    """Return the notes about changed flows."""
    notes = attacher("prepare", asdict(scenario)["links"], topology.CLUSTER_NETWORKS)["notes"]
    for link in scenario.links:
        attacher("attach", link.name, pod.netns.path)
    return "\n".join(notes)


def _delete_defaults(pod: netns.Pod, name: str) -> None:
    """Once an entry has ``default-route``, Multus does this to every link, for both families."""
    for everything in ("0.0.0.0/0", "::/0"):
        with pod.entered():
            version = ip_network(everything).version
            subprocess.run(["ip", f"-{version}", "route", "flush", "exact", everything, "dev", name], check=True)


def _set_defaults(pod: netns.Pod, link: Link) -> bool:
    """Imitate Multus's step after a network's plugins, and return whether it works. After sbr, it does not."""
    _delete_defaults(pod, link.name)
    try:
        ip(pod, *(f"route add default via {via} dev {link.name}" for via in link.entry.get("default-route", ())))
    except subprocess.CalledProcessError:
        return False
    return True


def _routes(pod: netns.Pod, version: int) -> list[dict]:
    with pod.entered():
        return json.loads(subprocess.check_output(["ip", f"-{version}", "-json", "route"]))


def _separate_defaults(pod: netns.Pod) -> None:
    """Of equal default routes IPv4 takes the first, but tries the others while it waits for ARP. Keep the order."""
    defaults = [route for route in _routes(pod, 4) if route["dst"] == "default"]
    for position, route in enumerate(defaults[1:], 1):
        text, metric = f"default via {route['gateway']} dev {route['dev']}", route.get("metric", 0)
        ip(pod, f"route delete {text} metric {metric}", f"route add {text} metric {metric + position}")


def _without_chance(pod: netns.Pod, scenario: Scenario, flows: set[Flow]) -> set[Flow]:
    """Leave out the IPv6 flows that work only sometimes.

    The kernel balances between equal routes by a random hash. Without any route, it takes the source address of any
    link, and with it that link's table.
    """
    routes = [(ip_network(route["dst"].replace("default", "::/0")), route) for route in _routes(pod, 6)]
    balanced, unrouted = set(), set()
    has_choice = len({flow.address for flow in flows if ":" in flow.address}) > 1
    for peer in topology.PEERS:
        covering = [(network, route) for network, route in routes if ip_address(peer.address) in network]
        longest = max((network.prefixlen for network, _ in covering), default=0)
        if any("nexthops" in route for network, route in covering if network.prefixlen == longest):
            balanced.add(peer)
        elif has_choice and ":" in peer.address and not covering:
            unrouted.add(peer)
    if any("nexthops" in route for _, route in routes):
        # A socket that is bound to a device skips the other links' routes, and so may reach a balanced one.
        flows = {flow for flow in flows if (flow.version, flow.binding) != (6, "device")}
    with_sbr = {link.name for link in scenario.links if link.has_sbr}
    for network, route in routes:
        # sbr overlooks a route that the kernel has merged with another link's, so its table has the wrong router.
        links = with_sbr & {hop["dev"] for hop in route.get("nexthops", ())}
        flows = flows - {flow for flow in flows if flow.link in links and ip_address(flow.peer.address) in network}
    return {flow for flow in flows if flow.peer not in balanced and (flow.has_source or flow.peer not in unrouted)}
