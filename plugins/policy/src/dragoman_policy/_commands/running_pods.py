"""Finds in a dump of a cluster the running pods that would not start again, for ``dragoman config check``.

A refusal applies from a pod's next sandbox, so such a pod runs until its node reboots or it is recreated. The module
also finds the policies that are not enforced, and would cut their pods' connections once they are, and the policies
that hold back new pods.
"""

import contextlib
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property, partial
from typing import Final

import msgspec

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, RegisterChecks, values
from dragoman_kit.claims import ReportedDevice, StatusData
from dragoman_kit.commands import kinds
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.wording import some
from dragoman_policy import _bypass, _findings
from dragoman_policy._commands.new_pods import NewPods
from dragoman_policy._commands.objects import Objects
from dragoman_policy._grants import selecting
from dragoman_policy._names import API_VERSION, KIND
from dragoman_policy._policy import Policy, read_policy
from dragoman_policy._source_check.parameters import TYPE
from dragoman_policy._source_check.plan import DROP_NET_RAW, Plan
from dragoman_policy._topology import Endpoint

_MALFORMED: Final = (KeyError, TypeError, AttributeError, ValueError)
"""What reading a malformed object raises. Other checks report such an object."""
_CLAIM: Final = kinds.pattern(kinds.RESOURCE_CLAIMS, kinds.CLAIM_TEMPLATES, kinds.DEVICE_CLASSES)
_REFUSED: Final = "would not start again"


class RunningPods:
    """The checks, with the objects that earlier ones keep for later ones."""

    def __init__(self) -> None:
        self._objects = Objects(driver="", source="the dump")
        self._policy_bodies: list[JsonObject] = []
        self._unfiltered: defaultdict[str, set[str]] = defaultdict(set)
        """The names of the selected pods that have an unfiltered link, by the policy's key."""
        self._new_pods = NewPods()
        self._definitions: set[str] = set()
        self._has_stored_classes = False
        """Whether classes or Networks are from a cluster. Only then is one that the input lacks known to be missing."""
        self._refuses = True
        self._has_claims = False
        self._has_pods_with_claims = False

    def register(self, request: RegisterChecks) -> None:
        """Add the checks in the order in which they need each other."""
        request.add_settings("policy", self._keep_settings)
        request.add(API_VERSION, KIND, self._keep_policies)
        request.add_matching(_CLAIM, self._keep_claims)
        for kind, keep in ((kinds.NETWORKS, self._keep_network), (kinds.NETWORK_DEFINITIONS, self._keep_definition)):
            request.add(kind.api_version, kind.kind, partial(_keep_each, keep))
        request.add("*", "*", lambda bodies: [self._check_workload(body) for body in bodies])
        request.add(API_VERSION, KIND, lambda bodies: [list(self._check_policy(body)) for body in bodies])
        request.add_notes(self._notes)

    def _keep_settings(self, sections: Sequence[JsonObject]) -> None:
        self._refuses = {section.get("unenforceable") for section in sections} != {"report"}

    def _keep_claims(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        for body in bodies:
            self._new_pods.add(body)
            self._has_stored_classes |= body.get("kind") == "DeviceClass" and bool(text_at(body, "metadata", "uid"))
            if body.get("kind") == "ResourceClaim":
                self._has_claims = True
                self._keep_links(body)
        return [[] for _ in bodies]

    def _keep_links(self, claim: JsonObject) -> None:
        """Keep a claim's links if a policy or the source check may concern them. Reading all would be slow."""
        configs = objects_at(claim, "status", "allocation", "devices", "config")
        is_checked = any(TYPE in object_at(entry, "opaque", "parameters", "linkPlugins") for entry in configs)
        entries = objects_at(claim, "status", "devices")
        if not entries or not (is_checked or text_at(claim, "metadata", "namespace") in self._policies):
            return

        # The driver may have any name, so it is known by the form of its status.
        if own := next((entry for entry in entries if StatusData.decode(entry.get("data"))), None):
            self._objects.driver = text_at(own, "driver")
            with contextlib.suppress(*_MALFORMED):
                self._objects.add(claim)

    def _keep_network(self, body: JsonObject) -> None:
        self._new_pods.add_network(text_at(body, "metadata", "name"))
        self._has_stored_classes |= bool(text_at(body, "metadata", "uid"))

    def _keep_definition(self, body: JsonObject) -> None:
        namespace = text_at(body, "metadata", "namespace") or "default"
        self._definitions.add(f"{namespace}/{text_at(body, 'metadata', 'name')}")

    def _keep_policies(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        self._policy_bodies += bodies
        return [[] for _ in bodies]

    @cached_property
    def _policies(self) -> dict[str, list[Policy]]:
        """The policies by namespace. Reading them is costly, and needless for files without pods."""
        policies = defaultdict(list)
        for policy in map(read_policy, self._policy_bodies):
            policies[policy.namespace].append(policy)
        return policies

    @cached_property
    def _holding(self) -> dict[str, list[Policy]]:
        """The policies that hold back new pods on Networks, by namespace."""
        return {namespace: list(filter(self._holds_back, policies)) for namespace, policies in self._policies.items()}

    def _holds_back(self, policy: Policy) -> bool:
        return policy.holds_back(
            lambda network: (
                not self._has_stored_classes or network in self._definitions or self._new_pods.serves(network)
            )
        )

    def _check_workload(self, body: JsonObject) -> list[Fault]:
        phase = text_at(body, "status", "phase") if body.get("kind") == "Pod" else ""
        faults = self._check_pod(body) if phase else []
        # A pending pod may have no link yet, and is then checked like a template.
        is_like_template = not faults and phase in ("", "Pending")

        namespace = text_at(body, "metadata", "namespace") or "default"
        for template in pod_templates(body) if phase not in ("Succeeded", "Failed") else ():
            with contextlib.suppress(*_MALFORMED):
                faults += self._new_pods.held_back(template, namespace, self._holding.get(namespace, ()))
                if is_like_template:
                    policies = self._policies.get(namespace, ()) if self._refuses else ()
                    faults += self._new_pods.warnings(template, namespace, policies)
        return faults

    def _check_pod(self, body: JsonObject) -> list[Fault]:
        self._has_pods_with_claims |= bool(object_at(body, "spec").get("resourceClaims"))
        try:
            self._objects.add(body)
            links = self._objects.topology.of_pod("{namespace}/{name}".format(**body["metadata"]))
        except _MALFORMED:
            return []
        messages = [*self._refusals_by_policies(links), *self._refusals_by_source_check(body, links)]
        return [Fault("", message) for message in dict.fromkeys(messages)]

    def _refusals_by_policies(self, links: Sequence[Endpoint]) -> Iterator[str]:
        """Yield why policy would refuse the pod of these links, and record the policies that it ignores."""
        selected, names = [], set[str]()
        for link in links:
            if policies := selecting(self._policies.get(link.pod.namespace, ()), link.pod, link.networks):
                selected.append(link)
                names.update(policy.name for policy in policies)
            is_unfiltered = link.device and not (link.device.filtered or link.device.bypass)
            for policy in policies if is_unfiltered else ():
                self._unfiltered[policy.key].add(link.pod.name)

        for finding in _findings.of_pods(selected):
            if self._refuses and finding.reason == _findings.BYPASSED:
                yield (
                    f"{_REFUSED}: it is selected by {KIND} {some(sorted(names))}, but {finding.message}; "
                    f"{finding.advice}, or set the chart value plugins.policy.unenforceable to report"
                )

    def _refusals_by_source_check(self, body: JsonObject, links: Sequence[Endpoint]) -> Iterator[str]:
        for link in links:
            device = self._objects.links.get((link.pod.uid, link.interface))
            if device and _refuses_net_raw(device) and (net_raw := _bypass.raw_sockets(body)):
                yield f"{_REFUSED}: its link {link.interface} has the source check, but {net_raw}; {DROP_NET_RAW}"

    def _check_policy(self, body: JsonObject) -> Iterator[Fault]:
        if self._unfiltered and (pods := self._unfiltered.get(read_policy(body).key)):
            yield ConfigWarning(
                "",
                f"is not enforced on pod {some(sorted(pods))}; once it is, it cuts the connections that it forbids, "
                "which 'dragoman policy check' shows",
            )

    def _notes(self) -> Iterator[str]:
        if self._has_pods_with_claims and self._policy_bodies and not self._has_claims:
            yield "what the policies mean for running pods is not checked, because the files lack their ResourceClaims"


def _keep_each(keep: Callable[[JsonObject], None], bodies: Sequence[JsonObject]) -> list[list[Fault]]:
    """Pass each object to ``keep``, as a check that finds nothing."""
    for body in bodies:
        keep(body)
    return [[] for _ in bodies]


def _refuses_net_raw(device: ReportedDevice) -> bool:
    """Return whether a link has the source check, and takes no new pod that has ``NET_RAW``."""
    parameters = device.parameters
    check = object_at(parameters, "linkPlugins").get(TYPE)
    if not isinstance(check, dict) or check.get("netRaw") is not None:
        return False  # with "refuse", the pod would never have started

    plans = objects_at(device.data, "attachment", "linkPlugins")
    stored = next((object_at(entry, "plan") for entry in plans if entry.get("type") == TYPE), {})
    features = object_at(parameters, "ethtool", "features")
    try:
        plan = msgspec.convert(stored, Plan)
    except msgspec.ValidationError:
        return True
    return not plan.can_bind_raw_sockets({name: values.BOOLEAN.normalise(on) for name, on in features.items()})
