"""One history: its parents, its network and its pods, and the random steps that change them."""

import itertools
import random
from dataclasses import dataclass
from unittest import mock

from dragoman.devices.health import debounce
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.histories import observed, openings
from tests.e2e.histories.network import Network
from tests.e2e.setups import multus
from tests.support.iproute import ip

PATIENCE = 300
"""Seconds for one pod to start or end, while those of all other histories do too."""
_PODS = ("db", "cache", "web")
_WITH_NAMED_CLAIM = ("db", "cache")
_MTUS = (1300, 1500, 9000)


def shorten_flapping():
    """Run in the agent. A parent that vanishes twice is flapping, and all histories would wait five minutes for it."""
    mock.patch.multiple(debounce, MIN_HOLD=15.0, MAX_HOLD=15.0).start()


@dataclass(frozen=True)
class Pod:
    """A running pod, with the network and the link that it started with."""

    network: Network
    link: observed.Link
    has_named_claim: bool


class History:
    """The steps depend on the seed alone. ``log`` has those that were taken."""

    def __init__(self, harness, seed):
        self.harness = harness
        self.log = []
        self.pods = {}
        self.parents = {}
        """The MTU of each parent that exists."""
        self.kept = {}
        """The stable addresses that pods have had, by pod."""
        self._dice = random.Random(seed)
        self._probes = itertools.count()
        self._applied = {}
        self._dipped = []
        """A parent with the MTU that it gets back in the next step."""
        opening = openings.of(seed)
        self._planned = list(opening.steps) if opening else []
        self.network = Network(seed, **opening.network) if opening else Network.random(seed, self._dice)

    def begin(self):
        for parent in "ab":
            self._create_parent(self.network.full(parent), 9000)
        self.log.append(str(self.network))
        self._apply()

    def change(self):
        """Take a step that changes the network or a parent."""
        if self._planned and self._planned[0].parent_mtu:
            self._set_mtu(self.network.full(self.network.parent), self._planned[0].parent_mtu)
        elif self._planned:
            self._edit(self._planned[0].edit)
        elif self._dipped:
            self._set_mtu(*self._dipped.pop())
        elif self._dice.random() < 0.35:
            self._change_parent()
        else:
            self._edit(self.network.edit(self._dice))

    def _edit(self, change):
        self.log.append(f"edit {change}")
        before, self.network = self.network, self.network.edited(change)
        if before.stable_pool != self.network.stable_pool:
            self.kept.clear()
        self._apply()

    def turnover(self):
        """Return the pods to end, and those to start afterwards."""
        if self._planned:
            step = self._planned.pop(0)
            return list(map(self.network.full, step.ending)), list(map(self.network.full, step.starting))

        pod = self.network.full(self._dice.choice(_PODS))
        action = self._dice.choice(["nothing", "start", "start", "recreate", "end"] if self.pods else ["start"])
        ending = [pod] if pod in self.pods and action in ("recreate", "end") else []
        is_starting = action == "recreate" or (action == "start" and pod not in self.pods)
        return ending, [pod] if is_starting and not self.network.obstacles(self.parents) else []

    def follows_advice(self):
        return not self._planned and self._dice.random() < 0.4

    def links(self, *probes):
        """Read the link of each running pod from the kernel."""
        return {pod: observed.link_of(self.harness, pod) for pod in (*self.pods, *probes)}

    async def start(self, name):
        self.log.append(f"start {name}")
        has_named_claim = not self.network.is_definition and name.endswith(_WITH_NAMED_CLAIM)
        self._create_pod(name, has_named_claim=has_named_claim)
        await self._poll(lambda: self.harness.phase(name) == "Running", f"pod {name} runs")
        self.pods[name] = Pod(self.network, observed.link_of(self.harness, name), has_named_claim)

    async def end(self, name):
        self.log.append(f"end {name}")
        del self.pods[name]
        await self.delete(name)

    async def probe(self):
        """Create a further pod, and return its name once it has been tried.

        Without obstacles, the scheduler and the runtime refuse a pod only for a moment, and that is waited out.
        """
        name, is_blocked = self.network.full(f"probe{next(self._probes)}"), self.network.obstacles(self.parents)
        self._create_pod(name, has_named_claim=False)

        async def is_tried():
            return (is_blocked and self.refusal(name)) or await self.is_decided(name)

        await self._poll(is_tried, f"pod {name} is tried")
        return name

    async def is_decided(self, name):
        """Return whether the node has prepared or refused a pod, which then keeps the network as it was."""
        if self.harness.phase(name) == "Running" or self.harness.events(name, "FailedPrepareDynamicResources"):
            return True
        # A pod that is scheduled before an edit and prepared after it may be stuck, but must then be told what to do.
        is_refused_by_runtime = self.harness.events(name, "Failed")
        return (
            bool(is_refused_by_runtime) and "recreate the pod" in (await self.harness.run("explain", "pod", name)).out
        )

    def refusal(self, name):
        """Return what the scheduler and the kubelet say about a pod that does not start."""
        events = self.harness.api.stored("events", field_selector=f"involvedObject.name={name}")
        failures = [event["message"] for event in events if event["reason"].startswith("Failed")]
        return " ".join([self.harness.scheduling(name), *failures]).strip()

    async def delete(self, name):
        self.harness.delete_pod(name)
        await self._poll(
            lambda: not self.harness.api.stored("pods", field_selector=f"metadata.name={name}"), f"{name} ends"
        )

    async def _poll(self, condition, what):
        await eventually(condition, what, PATIENCE, pause=0.2)

    def _create_pod(self, name, *, has_named_claim):
        network = self.network.full(self.network.name)
        if self.network.is_definition:
            body = multus.pod(network)
            body["metadata"]["name"] = name
            self.harness.apply(multus.admitted(body))
            return

        spec = objects.devices([objects.request("net", network)])
        plural, owner = ("resourceclaims", name) if has_named_claim else ("resourceclaimtemplates", network)
        existing = self.harness.api.stored(plural, field_selector=f"metadata.name={owner}")
        if has_named_claim and existing and self._class_of(existing[0]) != network:
            self.harness.api.delete(plural, owner, "default")
            existing = []
        if not existing:
            self.harness.apply((objects.claim if has_named_claim else objects.template)(owner, spec))
        self.harness.apply(objects.pod(name, **{"claims" if has_named_claim else "templates": {"nic": owner}}))

    @staticmethod
    def _class_of(claim):
        return claim["spec"]["devices"]["requests"][0]["exactly"]["deviceClassName"]

    def _apply(self):
        """Prune and apply the network's objects, as a GitOps tool does."""
        api, wanted = self.harness.api, self.network.objects()
        namespace = "default" if self.network.is_definition else ""
        for plural, name in sorted(self._applied.keys() - wanted.keys()):
            api.delete(plural, name, namespace)
        for key, body in wanted.items():
            if key not in self._applied:
                api.create(body)
            elif body != self._applied[key]:
                api.update(api.get(*key, namespace) | {"spec": body["spec"]})
        self._applied = wanted

    def _change_parent(self):
        """Mostly the network's own parent changes."""
        parent = self.network.full(self._dice.choice([self.network.parent] * 3 + ["a", "b"]))
        mtu = self._dice.choice([each for each in _MTUS if each != self.parents.get(parent)])
        action = self._dice.choice(["set", "set", "dip", "delete", "recreate"]) if parent in self.parents else "create"

        if action in ("delete", "recreate"):
            self.log.append(f"delete {parent}")
            ip(*(f"link delete {name}" for name in sorted({parent, self._nic(parent)})))
            del self.parents[parent]
        if action in ("create", "recreate"):
            self._create_parent(parent, mtu)
        if action == "dip":
            self._dipped.append((parent, self.parents[parent]))
        if action in ("set", "dip"):
            self._set_mtu(parent, mtu)

    def _set_mtu(self, parent, mtu):
        self.log.append(f"set the MTU of {parent} to {mtu}")
        ip(f"link set {self._nic(parent)} mtu {mtu}")
        self.parents[parent] = mtu

    def _nic(self, parent):
        """Return the link on which the MTU is set. A bridge follows its uplink, a veth that is named like a NIC."""
        return f"en-{parent}" if self.network.manager == "bridge" else parent

    def _create_parent(self, parent, mtu):
        self.log.append(f"create {parent} with MTU {mtu}")
        nic = self._nic(parent)
        ip(f"link add {nic} mtu {mtu} up type veth peer name {parent}-wire", f"link set {parent}-wire up")
        if nic != parent:
            ip(f"link add {parent} type bridge", f"link set {nic} master {parent}", f"link set {parent} up")
        self.parents[parent] = mtu
