"""Notes the stored objects whose pods get another default in this release. A note never fails the check.

Each function in ``_CHANGES`` is one changed default, and yields the objects that it affects. To announce another, add a
function. Remove it in the release after, since users upgrade one release at a time.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from ipaddress import ip_network
from typing import Final, NamedTuple

from dragoman_check._check.results import Results
from dragoman_hookspecs import InvalidConfig, JsonObject, values
from dragoman_kit import namespace_access
from dragoman_kit.annotations import GeneratedAnnotations, PoolAnnotations
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.networks import stays_on_link
from dragoman_kit.pools.fixed import FixedItem, first_match
from dragoman_kit.pools.kinds import PROVIDER
from dragoman_kit.pools.spec import read_spec

RELEASE: Final = "0.1.11"

type _Notes = Iterator[tuple[Manifest, str]]


class _Class(NamedTuple):
    """A DeviceClass that is no Network's."""

    source: Manifest
    """What the user wrote: the class itself, or its Multus definition."""
    parameters: JsonObject

    @property
    def is_definition(self) -> bool:
        return text_at(self.source.body, "kind") == kinds.NETWORK_DEFINITIONS.kind

    @property
    def pool(self) -> str:
        return text_at(self.parameters, "addressFrom", PROVIDER)


@dataclass(frozen=True)
class _Stored:
    """The objects of a cluster, which need not be valid."""

    objects: Sequence[Manifest]
    drivers: Collection[str]

    def of_kind(self, kind: str) -> list[Manifest]:
        return [manifest for manifest in self.objects if manifest.body.get("kind") == kind]

    @cached_property
    def pools(self) -> list[Manifest]:
        """The hand-written AddressPools."""
        marked = ((pool, GeneratedAnnotations(pool.body)) for pool in self.of_kind(kinds.ADDRESS_POOLS.kind))
        return [pool for pool, marks in marked if not (marks.network or marks.definition)]

    @cached_property
    def classes(self) -> list[_Class]:
        """The classes with parameters for our drivers. A definition that is left to Multus has none."""
        definitions = {
            f"{text_at(each.body, 'metadata', 'namespace')}/{_name(each)}": each
            for each in self.of_kind(kinds.NETWORK_DEFINITIONS.kind)
        }
        classes = []
        for manifest in self.of_kind(kinds.DEVICE_CLASSES.kind):
            parameters: JsonObject = {}
            for entry in objects_at(manifest.body, "spec", "config"):
                if text_at(entry, "opaque", "driver") in self.drivers:
                    parameters |= object_at(entry, "opaque", "parameters")

            marks = GeneratedAnnotations(manifest.body)
            source = definitions.get(marks.definition) if marks.definition else manifest
            if parameters and source and not marks.network:
                classes.append(_Class(source, parameters))
        return classes

    @cached_property
    def fixed(self) -> dict[str, tuple[FixedItem, ...]]:
        """The items of ``fixed``, by the name of each valid pool that has any."""
        by_pool = {}
        for pool in self.of_kind(kinds.ADDRESS_POOLS.kind):
            with suppress(InvalidConfig):  # The check of pools reports that.
                if items := read_spec(_spec(pool)).fixed:
                    by_pool[_name(pool)] = PoolAnnotations(pool.body).record.with_failover(items)
        return by_pool

    def with_fixed_address(self, *workload_kinds: str) -> Iterator[tuple[Manifest, PodTemplate, FixedItem]]:
        """Yield the workloads of these kinds, with each item that their pods match."""
        workloads = (each for kind in workload_kinds for each in self.of_kind(kind)) if self.fixed else ()
        for workload in workloads:
            namespace = text_at(workload.body, "metadata", "namespace")
            for template in pod_templates(workload.body):
                labels = object_at(template.body, "metadata", "labels")
                matches = (first_match(items, namespace, labels, None) for items in self.fixed.values())
                yield from ((workload, template, item) for item in matches if item)


def add(results: Results, objects: Sequence[Manifest]) -> None:
    """Add the notes on the objects of a cluster."""
    stored = _Stored(objects, results.drivers)
    for change in _CHANGES:
        for manifest, text in change(stored):
            results.note(manifest, f"from {RELEASE} on, {text}")


def _default_probe(stored: _Stored) -> _Notes:
    change = "new pods probe for their address, and use none that another machine has; if they share one on purpose"
    decided = {_name(pool) for pool in stored.of_kind(kinds.ADDRESS_POOLS.kind) if _detects(_spec(pool)) is not None}
    for pool in stored.pools:
        if _name(pool) not in decided:
            yield pool, f"{change}, set spec.detectConflicts to false"

    for each in stored.classes:
        if not each.pool or each.pool in decided or _detects(each.parameters) is not None:
            continue
        if each.is_definition:
            yield each.source, f'{change}, annotate it with multus.dragoman.dev/detect-conflicts: "false"'
        else:
            yield each.source, f"{change}, set the parameter detectConflicts to false"


def _requested_probe(stored: _Stored) -> _Notes:
    change = "a new pod exchanges a taken address of a range, and starts 15 to 30 s after any other has become free"
    yield from ((pool, change) for pool in stored.pools if _detects(_spec(pool)))
    yield from ((each.source, change) for each in stored.classes if _detects(each.parameters))


def _routing(stored: _Stored) -> _Notes:
    # The links of a class with reportAs keep the routing of Multus.
    reported = {each.pool for each in stored.classes if each.parameters.get("reportAs")}
    reported -= {each.pool for each in stored.classes if not each.parameters.get("reportAs")}
    for pool in stored.pools:
        if _name(pool) not in reported:
            yield from ((pool, change) for change in _routing_changes(_spec(pool)))


def _routing_changes(spec: JsonObject) -> Iterator[str]:
    ranges, routes = objects_at(spec, "ranges"), objects_at(spec, "routes")
    if any(":" in text_at(each, "cidr") for each in ranges):
        yield "new pods send from their assigned IPv6 address, and not from an autoconfigured one of its subnet"
    elif not any(text_at(route, "destination") in ("default", "0.0.0.0/0") for route in routes):
        yield (
            "new pods without a default route over the link take none from IPv6 routers either; to keep that route, "
            "set the parameter interfaceSysctlIPv6.accept_ra_defrtr to 1"
        )
    if any(_is_multicast(text_at(route, "destination")) and not route.get("gateway") for route in routes):
        yield "the multicast routes of new pods stay on the link; if one is meant for the router, write its gateway"
    if any(values.BOOLEAN.normalise(item.get("forwarding")) is True for item in objects_at(spec, "fixed")):
        yield (
            "a new router pod forwards nothing into the cluster; if machines are to reach Services through it, give "
            "it the sysctl net.ipv4.ip_forward"
        )


def _named_claims(stored: _Stored) -> _Notes:
    for each in stored.classes:
        if not each.is_definition and any(key in each.parameters for key in namespace_access.KEYS):
            yield each.source, "a named claim passes to no further pod of a namespace that the class no longer admits"


def _closed_vlans(stored: _Stored) -> _Notes:
    change = (
        "untagged links of definitions and hand-written classes on its parent cannot send its VLAN tag either, "
        "even in running pods; let a pod that needs the tag join the Network, or give it NET_ADMIN"
    )
    for network in stored.of_kind("Network") if stored.classes else ():
        spec = _spec(network)
        has_vlan = spec.get("vlan") or "." in text_at(spec, "parent")
        if has_vlan and any(key in spec for key in namespace_access.KEYS):
            yield network, change


def _updates(stored: _Stored) -> _Notes:
    for deployment, template, item in stored.with_fixed_address("Deployment"):
        if not item.allows_standby:
            continue
        address, rolls = item.slots[0], text_at(_spec(deployment), "strategy", "type") != "Recreate"
        if rolls and not (template.keeps_old or item.fails_over):
            overlap = f"an update's new pod stands by for {address} while the old one is still ending"
            yield deployment, f"{overlap}; if the two must not run at once, use the strategy Recreate"
        init_containers = objects_at(template.body, "spec", "initContainers")
        if (rolls or item.fails_over) and any(map(_sets_up_network, init_containers)):
            change = f"its init container no longer keeps a pod from standing by for {address}, so two pods can run"
            yield deployment, f"{change} at once; recreate the pod that has the address, so that it can give way"


def _jobs(stored: _Stored) -> _Notes:
    for job, _, item in stored.with_fixed_address("Job", "CronJob"):
        if item.fails_over:
            yield job, f"its pods never stand by for {item.slots[0]}, despite failoverSeconds"
        elif len(item.slots) > 1:
            yield job, "its pods use the ranges only if workloads have had all addresses of their item of fixed"


def _witness(stored: _Stored) -> _Notes:
    for network in stored.of_kind("Network"):
        fails_over = any(item.fails_over for item in stored.fixed.get(_name(network), ()))
        if fails_over and not _spec(network).get("gateways"):
            yield network, "an address can leave a dead node within seconds; add gateways, and recreate the standbys"


_CHANGES: Final[Sequence[Callable[[_Stored], _Notes]]] = (
    _default_probe,
    _requested_probe,
    _routing,
    _named_claims,
    _closed_vlans,
    _updates,
    _jobs,
    _witness,
)


def _name(manifest: Manifest) -> str:
    return text_at(manifest.body, "metadata", "name")


def _spec(manifest: Manifest) -> JsonObject:
    return object_at(manifest.body, "spec")


def _detects(fields: JsonObject) -> bool | None:
    written = fields.get("detectConflicts")
    return None if written is None else values.BOOLEAN.normalise(written) is True


def _sets_up_network(init_container: JsonObject) -> bool:
    """Return whether an init container may configure links, and ends before the program starts."""
    security = object_at(init_container, "securityContext")
    may_configure = security.get("privileged") is True or "NET_ADMIN" in list_at(security, "capabilities", "add")
    return may_configure and init_container.get("restartPolicy") != "Always"


def _is_multicast(destination: str) -> bool:
    try:
        return stays_on_link(ip_network(destination, strict=False))
    except ValueError:
        return False
