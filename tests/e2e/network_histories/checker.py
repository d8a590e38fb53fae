"""Checks one history after each step. The package's docstring has the rules that the messages number.

What must never happen is asserted for every pod that starts. What must happen is tried again until a deadline.
"""

import asyncio
import itertools
import random
from dataclasses import replace

from tests.e2e.histories.settling import attempts
from tests.e2e.network_histories.model import NAMESPACES
from tests.e2e.network_histories.pods import Link, replica_of

_MOST_RUNNING = 3


class Checker:
    """Has the pods of a history. Its methods raise ``AssertionError``."""

    def __init__(self, api, pods, history):
        self.history = history
        self._api = api
        self._pods = pods
        self._dice = random.Random(f"pods {history.seed}")
        self._numbers = itertools.count()
        self._running = []
        self._waiting = None
        self._claim_dice = random.Random(f"claims {history.seed}")
        self._holder = None
        """The running pod that has a named claim during this step. The claim has the pod's name."""
        self._before = []
        """The history's outcomes before its step."""
        self._was_in_conflict = False
        self._stable = {}
        """The address that each Network's replica must get again."""

    async def before_step(self):
        """Start a pod with a named claim, and place a pod that is prepared only after the step."""
        history = self.history
        self._before, self._was_in_conflict = history.outcomes, history.is_in_conflict
        # A whole NIC has room for one pod, and the check needs that.
        names = [name for name in history.written if name != history.loser and self._namespaces(name)]
        names = [name for name in names if not history.versions(name)[0].is_whole_nic]
        # The opening episodes edit the first Network, and mostly remove the last namespace.
        is_opening = history.log.count("step") == 1
        if names and not history.is_in_conflict and (is_opening or self._claim_dice.random() < 0.4):
            await self._start_holder(names[0] if is_opening else self._claim_dice.choice(names))
        if names and self._dice.random() < 0.6:
            name = self._dice.choice(names)
            self._waiting = self._create(self._pod_name(), self._namespaces(name)[0], name)
            history.log.append(f"place {self._waiting.name} on {name}")
            await _eventually(lambda: not self._pods.is_placed(self._waiting) and "rule 4: a pod is not placed")

    async def after_step(self):
        if self._waiting and self._dice.random() < 0.3:
            self._waiting.released.set()  # It races with the controller.
        await _eventually(self._status_error)
        if self._waiting:
            await self._check_waiting_pod(self._waiting)
            self._waiting = None
        await self._check_named_claim()
        await self._check_reservations()
        for name in self.history.written:
            # Pods are the cost of this test, so none is spent on a Network that the step has not concerned.
            is_edited = self.history.versions(name) != self._versions_before(name)
            if is_edited or self.history.is_in_conflict or self._was_in_conflict:
                await self._check_new_pods(name)
            if is_edited and not self.history.is_in_conflict:
                await self._check_fixed_address(name)

        for pod in self._running:
            assert (link := self._pods.link(pod)) == pod.link, f"running pod {pod.name} had {pod.link}, and has {link}"
        for pod in self._running.copy():
            if pod.link.shape.is_whole_nic or len(self._running) > _MOST_RUNNING or self._dice.random() < 0.3:
                await self._end(pod)
        if len(self.history.outcomes) == 1:
            await _eventually(self._fragment_error)

    def _status_error(self):
        history = self.history
        for name in (body["metadata"]["name"] for body in self._api.stored("deviceclasses")):
            if name.startswith(history.prefix) and name not in history.written:
                return f"network {name} is deleted, and its class is left"

        for name, written in history.written.items():
            if not written.is_valid:
                expected = {"InvalidSpec"}
            elif len(history.outcomes) > 1:
                expected = {"Ready", "Refused", "NameTaken", "AddressesRefused"}
            elif history.versions(name) != [written]:
                expected = {"AddressesRefused"}
            else:
                expected = {"NotOffered" if name == history.loser else "Ready"}

            body = self._api.stored_object("networks", name)
            ready = next(iter(body.get("status", {}).get("conditions", ())), {})
            if ready.get("observedGeneration") != body["metadata"]["generation"] or ready["reason"] not in expected:
                return f"rules 2 and 4: network {name} should be one of {expected}, and is {ready}"
        return None

    async def _check_waiting_pod(self, pod):
        old, new = self._versions_before(pod.network), self.history.versions(pod.network)
        has_access = all(pod.namespace in version.allowed for version in new)
        only_adds = bool(new) and all(_only_adds_addresses(*pair) for pair in itertools.product(old, new))

        def error():
            told = self._pods.refusal(pod)
            is_excused = told and (not has_access or ("recreate the pod" in told and not only_adds))
            return not (self._pods.is_running(pod) or is_excused) and f"rule 1: {pod.name} waits, and is told {told!r}"

        pod.released.set()
        await _eventually(error)
        if self._pods.is_running(pod):
            self._check_started(pod)
        await self._end(pod)

    async def _start_holder(self, network):
        name = self._pod_name()
        pod = self._pods.create_with_claim(name, self._namespaces(network)[-1], network, name)
        self.history.log.append(f"try {pod.namespace}/{name} on {network} with a named claim")
        await self._pods.tried(pod)
        if self._pods.is_running(pod):
            self._check_started(pod)
            self._holder = pod
        else:
            await self._end(pod)

    async def _check_named_claim(self):
        """Replace the claim's pod as a rolling update does, until the new pod fares as the Network's access says."""
        holder, self._holder = self._holder, None
        if holder is None:
            return
        history, claim, network, namespace = self.history, holder.name, holder.network, holder.namespace
        is_removed = network in history.written and namespace not in history.written[network].allowed
        has_access = network not in history.written or namespace in self._namespaces(network)
        is_edited = history.versions(network) != self._versions_before(network)

        for is_last in attempts() if is_removed or (has_access and is_edited) else ():
            pod = self._pods.create_with_claim(self._pod_name(), namespace, network, claim)
            history.log.append(f"pass the claim {claim} to {pod.name}")
            await self._pods.tried(pod)
            await self._end(holder)

            def error(pod=pod):
                told = self._pods.refusal(pod) + self._pods.why_not_attached(pod)
                is_decided = self._pods.is_running(pod) or (is_removed and "may not use" in told)
                return not is_decided and f"rule 1: {pod.name} waits for its named claim, and is told {told!r}"

            await _eventually(error)
            link, holder = holder.link, pod
            if not self._pods.is_running(pod):
                break
            pod.link = self._pods.link(pod)
            assert pod.link == link, f"rule 1: the claim {claim} had {link}, and has {pod.link}"
            if not is_removed:
                break
            assert not is_last, f"rule 3: {namespace}/{pod.name} gets {link} through a named claim"
            await asyncio.sleep(1)
        await self._end(holder)

    async def _check_reservations(self):
        for name, address in self._stable.copy().items():

            def is_reserved(name=name, address=address):
                specs = (body["spec"] for body in self._api.stored("addressreservations"))
                return any(spec["pool"] == name and str(address) in spec.get("addresses", ()) for spec in specs)

            inside = [version.contains(address) for version in self.history.versions(name)]
            if all(inside):
                assert is_reserved(), f"rule 7: {address} of {name} is no longer reserved"
                continue
            del self._stable[name]
            # A reservation of an address that has become fixed may stay until that is needed.
            if not any(inside) and all(version.fixed_address != address for version in self.history.versions(name)):
                for pod in [pod for pod in self._running if pod.name == replica_of(name)]:
                    await self._end(pod)
                kept = f"rule 7: {address} has left {name}, and stays reserved"
                await _eventually(lambda is_reserved=is_reserved, kept=kept: is_reserved() and kept)

    async def _check_new_pods(self, name):
        history, versions = self.history, self.history.versions(name)
        if not versions:
            pod = self._pods.create(self._pod_name(), "default", name)
            await self._pods.tried(pod)
            assert not self._pods.is_placed(pod), f"rule 2: a pod is placed on {name}, which has had no valid version"
            await self._end(pod)
            return

        had_access = {namespace for version in self._versions_before(name) for namespace in version.allowed}
        for namespace in sorted(had_access - history.written[name].allowed):
            await self._expect_pod(name, namespace, versions=[], rule="rule 3")
        if namespaces := self._namespaces(name):
            offered = [] if name == history.loser else versions
            await self._expect_pod(name, namespaces[0], offered, rule="rules 2, 4, 6, 8 and 9")

    async def _check_fixed_address(self, name):
        (version,) = self.history.versions(name)
        if version.fixed and "default" in version.allowed and not version.is_whole_nic:
            for _ in range(self._dice.choice((1, 1, 2))):  # A second pod replaces the first.
                await self._expect_hub(name, Link(version.hub_shape, (version.fixed_address,)))

    async def _expect_hub(self, network, expected):
        """Create pods until one gets the fixed address. A pod that has the address ends once the new one is refused."""
        for is_last in attempts():
            pod = self._create(self._pod_name(), "default", network, is_hub=True)
            pod.released.set()
            await self._pods.tried(pod)
            holder = next((each for each in self._running if each.link.addresses == expected.addresses), None)
            if holder and self._pods.is_placed(pod) and not self._pods.is_running(pod):
                await self._end(holder)

                def error(pod=pod):
                    return not self._pods.is_running(pod) and f"rule 9: {pod.name} waits: {self._pods.refusal(pod)}"

                await _eventually(error)
            if self._pods.is_running(pod):
                self._check_started(pod)
            if pod.link == expected:
                return
            got = pod.link or self._pods.refusal(pod)
            await self._end(pod)
            assert not is_last, f"rule 9: {pod.name} should get {expected}, and gets {got}"
            await asyncio.sleep(1)

    async def _expect_pod(self, network, namespace, versions, rule):
        """Create pods until one gets one of the versions, and leave that running. Without any, one must be refused."""
        shapes = [version.shape for version in versions]
        replica, is_stable = replica_of(network), self.history.written[network].is_stable
        is_replica = shapes and is_stable and namespace == "default" and all(p.name != replica for p in self._running)
        name = replica if is_replica else self._pod_name()
        self.history.log.append(f"try {namespace}/{name} on {network}")

        for is_last in attempts():
            pod = self._create(name, namespace, network)
            pod.released.set()
            await self._pods.tried(pod)
            if self._pods.is_running(pod):
                self._check_started(pod)
            if pod.link and any(_fits(pod, version) for version in versions):
                break
            got = pod.link or self._pods.refusal(pod)
            await self._end(pod)
            if not (shapes or pod.link):
                return
            assert not is_last, f"{rule}: {namespace}/{name} should get {shapes or 'no link'}, and gets {got}"
            await asyncio.sleep(1)

        (address,) = pod.link.addresses
        # An address that only one of two outcomes contains may be freed at any time.
        is_safe = all(version.contains(address) for version in self.history.versions(network))
        if is_replica and (is_safe or network in self._stable):
            assert self._stable.setdefault(network, address) == address, f"rule 7: {name} has another address"

    def _check_started(self, pod):
        pod.link = link = self._pods.link(pod)
        self.history.log.append(f"{pod.name} has {link.addresses[0]} on {link.shape.parent}")
        versions = self._versions_before_and_after(pod.network)
        mixed = f"rules 1, 2, 4, 8 and 9: {pod.name} has {link}, which fits none of {versions}"
        assert any(_fits(pod, version) for version in versions), mixed
        for other in self._running:
            assert link.addresses != other.link.addresses, f"rules 6 and 9: {pod.name} has the address of {other.name}"
        self._running.append(pod)

    def _fragment_error(self):
        """Each version of a fragment has another parent or type, and running pods are all on macvlan links."""
        history = self.history
        needed = {
            (name, _manager(version), nodes.parent)
            for name, version in history.outcomes[0].items()
            for nodes in (version, version.other_nodes or version)
        }
        needed |= {(pod.network, "macvlan", pod.link.shape.parent) for pod in self._running}
        stored = {
            (body["metadata"]["name"].split(".")[1], manager, link)
            for body in self._api.stored("configfragments")
            if body["metadata"]["name"].startswith(f"network.{history.prefix}")
            for manager, settings in body["spec"]["spec"]["deviceManagerConfigs"].items()
            for link in history.links
            if repr(link) in str(settings)
        }
        return (
            stored != needed and f"rule 5: the fragments {needed - stored} are missing, and {stored - needed} are left"
        )

    def _versions_before(self, name):
        return [outcome[name] for outcome in self._before if name in outcome]

    def _versions_before_and_after(self, name):
        return [*self._versions_before(name), *self.history.versions(name)]

    def _create(self, name, namespace, network, *, is_hub=False):
        """Create a pod. Some repeat the limit, unless that would ask for two NICs."""
        is_shared = not any(version.is_whole_nic for version in self._versions_before_and_after(network))
        containers = self._dice.choice((1, 1, 2)) if is_shared else 1
        if is_hub or containers > 1:
            self.history.log.append(f"create {name} on {network}: {containers=}, {is_hub=}")
        return self._pods.create(name, namespace, network, containers=containers, is_hub=is_hub)

    def _namespaces(self, name):
        """Return the namespaces that have access in every outcome."""
        versions = self.history.versions(name)
        return sorted(NAMESPACES.intersection(*(version.allowed for version in versions))) if versions else []

    def _pod_name(self):
        return f"{self.history.prefix}p{next(self._numbers)}"

    async def _end(self, pod):
        if pod in self._running:
            self.history.log.append(f"end {pod.name}")
            self._running.remove(pod)
        await self._pods.delete(pod)


def _manager(version):
    return "netdev" if version.is_whole_nic else "macvlan"


def _fits(pod, version):
    if pod.is_hub and version.fixed:
        return pod.link == Link(version.hub_shape, (version.fixed_address,))
    return pod.link.shape == version.shape and all(map(version.contains, pod.link.addresses))


def _only_adds_addresses(old, new):
    has_same_link = replace(old, prefix=new.prefix).shape == new.shape and old.has_two_subnets == new.has_two_subnets
    return new.prefix <= old.prefix and has_same_link


async def _eventually(find_error):
    for is_last in attempts():
        if not (error := find_error()):
            return
        assert not is_last, error
        await asyncio.sleep(0.2)
