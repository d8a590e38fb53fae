"""Converts a set of Multus and SR-IOV manifests into Dragoman's, and returns a ``Result`` for each.

Resources and definitions go first, because the workloads and quotas that use them need their translations. An object
that cannot be converted stays as it is, with its errors, and does not stop the others.

A *resource* is an extended resource of the SR-IOV device plugin: a pool of VFs, named ``prefix/name``. A node policy or
the device plugin's ConfigMap defines it, and it becomes a ConfigFragment. An *error* keeps an object from being
converted, and a *note* only informs the user.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.manifests import Manifest, same
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import NetworkState, NetworkStatus
from dragoman_multus._controller.conflicts import Footprint, Footprints, footprint, is_contested, with_footprint
from dragoman_multus._definition import extended_resources, generated, sharing, sriov_networks
from dragoman_multus._definition.names import NETWORKS_ANNOTATION, network_of
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.translate import located, name_of, translate
from dragoman_multus._json.go_json import Fields, Findings
from dragoman_multus._migration import pod_notes, policies, quota_check, vf_notes
from dragoman_multus._migration.needed_values import needed_values
from dragoman_multus._pod import doubled, longhorn, numa, workloads
from dragoman_multus._pod.quotas import Quota

DEFINITION, POLICY, QUOTA = "NetworkAttachmentDefinition", "SriovNetworkNodePolicy", "ResourceQuota"
NETWORK_POLICY = "MultiNetworkPolicy"
KINDS = (DEFINITION, *sriov_networks.PLUGINS, POLICY)
"""The kinds that are converted, besides ConfigMaps and whatever has pods."""

DEFAULT_PREFIX = "openshift.io"
_GENERATORS = ("MacvlanNetwork", "HostDeviceNetwork", "IPoIBNetwork", "OVSNetwork", "SpiderMultusConfig")
"""The kinds from which other operators generate definitions."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """The options of a conversion. Most are those of ``dragoman multus convert``."""

    driver: str
    namespace: str = "default"
    """The namespace of objects that name none."""
    resource_prefix: str | None = None
    """The prefix of the SR-IOV operator's resources, if known."""
    keep_cluster_routes: bool = False
    numa_aligned: Sequence[str] = ()
    trunks: sharing.Trunks = field(default_factory=dict)
    count_vfs: bool = False
    in_cluster: bool = False
    """Whether the objects are those of a cluster, where the controller's rules apply to them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """What became of one object. One that has errors or does not concern Multus stays as it is in ``objects``."""

    manifest: Manifest
    objects: Sequence[JsonObject]
    concerns_multus: bool = True
    errors: Sequence[Fault] = ()
    notes: Sequence[Fault] = ()
    network: Network | None = None
    """The translation of a definition."""


type _Step = Callable[[JsonObject, Findings], Sequence[JsonObject]]
"""Converts one object: records errors and notes, and returns the objects that replace it."""


def convert(manifests: Sequence[Manifest], options: Options) -> list[Result]:
    """Return a result for each manifest, in their order."""
    converter = _Converter(manifests, options)
    # Resources come first, then networks, then all other kinds. A definition goes before the SriovNetwork that
    # generated it, because only the definition has the resource's prefix.
    first_kinds = (POLICY, "ConfigMap", DEFINITION, *sriov_networks.PLUGINS)

    def rank(index: int) -> int:
        kind = _kind(manifests[index].body)
        return first_kinds.index(kind) if kind in first_kinds else len(first_kinds)

    results = {}
    for index in sorted(range(len(manifests)), key=rank):
        results[index] = _run(converter.step(manifests[index].body), manifests[index])
    return [converter.with_conflicts(results[index]) for index in sorted(results)]


def _kind(body: JsonObject) -> str:
    """Return an object's kind, in its proper spelling if it is one of ``KINDS`` in any case."""
    kind = Fields(body, Findings()).text("kind").strip()
    return next((known for known in KINDS if known.lower() == kind.lower()), kind)


def _run(step: _Step | None, manifest: Manifest) -> Result:
    if step is None:
        return Result(manifest=manifest, objects=[manifest.body], concerns_multus=False)
    findings = Findings()
    try:
        result = Result(manifest=manifest, objects=step(manifest.body, findings), notes=findings.check())
    except InvalidConfig as error:
        result = Result(manifest=manifest, objects=[manifest.body], errors=error.faults)
    if _kind(manifest.body) != DEFINITION:
        return result
    # The paths of a definition's faults are relative to its CNI configuration. Locate them in the manifest.
    return replace(result, errors=tuple(map(located, result.errors)), notes=tuple(map(located, result.notes)))


class _Converter:
    """Chooses the step for each object, and remembers the networks and resources that earlier steps have converted."""

    def __init__(self, manifests: Sequence[Manifest], options: Options) -> None:
        self._options = options
        self._networks: dict[NetworkName, Network] = {}
        self._blocked: dict[NetworkName, str] = {}
        """For each definition seen, what to tell its workloads if it is not among ``_networks``."""
        self._unserved: list[Network] = []
        """The cluster's networks that have no status from the controller."""
        self._fragments: dict[str, JsonObject] = {}
        """The ConfigFragments of the resources, by name, to detect a resource that is defined twice."""
        self._resources: set[str] = set()
        """The names of the converted resources. A name may lack its prefix."""
        self._footprints: dict[NetworkName, Footprint] = {}
        """What each definition occupies, such as its parent link and addresses."""
        self._neighbours = Footprints()
        """The same footprints, indexed for finding conflicts."""
        self._limits = {name for manifest in manifests for name in workloads.limits(manifest.body)}
        """The resources for which any container in the input has a limit."""
        self._quotas = [
            _quota(manifest.body, options.namespace) for manifest in manifests if _kind(manifest.body) == QUOTA
        ]
        self._other_drivers = doubled.OtherDrivers([manifest.body for manifest in manifests])
        self._alignment = numa.Alignment(options.numa_aligned)
        self._workloads = workloads.Workloads(
            self._networks,
            self._why_missing,
            options.driver,
            options.namespace,
            self._alignment,
            count_vfs=options.count_vfs or options.in_cluster,
        )

    def step(self, body: JsonObject) -> _Step | None:
        """Return the function that converts an object, or None if the object does not concern Multus."""
        kind = _kind(body)
        if kind in sriov_networks.PLUGINS:
            return partial(self._sriov_network, sriov_networks.PLUGINS[kind])
        if kind == POLICY:
            return partial(self._resource, extended_resources.of_policy)
        if kind == "ConfigMap" and extended_resources.is_device_plugin_config(body):
            return partial(self._resource, extended_resources.of_config_map)
        if kind == DEFINITION:
            return self._definition
        if kind == QUOTA:
            # A quota for a resource does not count the claims that replace that resource, so it may need a companion.
            networks = quota_check.by_resource(self._networks.values())
            lost = quota_check.lost_limits(_quota(body, self._options.namespace), self._quotas, networks)
            return partial(_add_replacements, lost) if lost else None
        return self._policy_step(body) if kind == NETWORK_POLICY else self._workload_step(body)

    def _workload_step(self, body: JsonObject) -> _Step | None:
        if reason := why_unconvertible(body):
            return partial(_refuse, reason)
        notes = list(
            pod_notes.find(body, self._options.namespace, self._networks, self._is_replaced, self._other_drivers)
        )
        return partial(self._workload, notes) if notes or workloads.mentions_multus(body) else None

    def _workload(self, notes: Sequence[Fault], body: JsonObject, findings: Findings) -> Sequence[JsonObject]:
        findings.notes += notes
        return self._workloads.convert(body, findings)

    def _is_replaced(self, resource: str) -> bool:
        """Return whether claims replace an extended resource, because it was converted or a network uses it."""
        if "/" not in resource:
            return False
        if self._is_defined(resource):
            return True
        return any(network.link.resource_name == resource for network in self._networks.values())

    def _is_defined(self, resource: str) -> bool:
        """Return whether a converted node policy or ConfigMap defines the resource, with or without its prefix."""
        return resource in self._resources or _bare(resource) in self._resources

    def _policy_step(self, body: JsonObject) -> _Step | None:
        named = [name for name in policies.networks(body, self._options.namespace) if name in self._networks]
        return partial(policies.convert, named) if named or policies.has_other_version(body) else None

    def _why_missing(self, name: NetworkName) -> str:
        if name in self._blocked:
            return self._blocked[name]
        reason = "does not exist" if self._options.in_cluster else "is not among the definitions"
        if namesake := next((known for known in self._networks if known.name == name.name), None):
            return f"{reason}; did you mean {namesake}?"
        return reason if self._options.in_cluster else f"{reason}; add its file, or check the namespace"

    def _definition(self, body: JsonObject, findings: Findings) -> Sequence[JsonObject]:
        name = name_of(body, self._options.namespace)
        # The reason in ``_blocked`` is stored before each step that can raise. It is unused if all of them succeed.
        self._blocked.setdefault(name, "cannot be translated")
        network = translate(body, self._options.namespace, keep_cluster_routes=self._options.keep_cluster_routes)
        if self._options.in_cluster:
            self._blocked[name] = "is refused"
            self._check_status(body, network)
        first_version = self._networks.setdefault(name, network)
        if replace(first_version, notes=()) != replace(network, notes=()):
            raise InvalidConfig.at("", f"{name} is defined twice, differently; convert the two separately")

        findings.notes += network.notes
        own = self._footprints.setdefault(name, footprint(network, body))
        self._neighbours.add(own)

        resource = network.link.resource_name
        if resource and not self._is_defined(resource):
            advice = "convert its node policy or the device plugin's ConfigMap too"
            findings.notes.append(Fault("", f"nothing here defines the devices of {resource}; {advice}"))
        findings.notes += vf_notes.network_notes(network, self._options.driver)
        findings.notes += numa.definition_notes(network, self._alignment)
        return self._objects(network, own)

    def _objects(self, network: Network, own: Footprint) -> list[JsonObject]:
        return [with_footprint(body, own) for body in generated.objects(network, self._options.driver)]

    def with_conflicts(self, result: Result) -> Result:
        """Complete a definition's result, now that all definitions are known.

        Add its network and its conflicts, and move it to the device that a trunk's VLANs share if that is possible.
        """
        # Find the definition by the name of its generated class. Results without such a class stay as they are.
        if result.errors or not result.concerns_multus:
            return result
        classes = [body["metadata"]["name"] for body in result.objects if body.get("kind") == "DeviceClass"]
        name = network_of(classes[0]) if classes else None
        if name is None or name not in self._footprints:
            return result
        own = self._footprints[name]

        notes = (*self._needed_values.get(name, ()), *result.notes, *self._neighbours.conflicts(own))
        shared = sharing.shared_form(self._networks[name], self._options.trunks)
        # It cannot share if another definition wants its parent link for an incompatible use.
        if shared and not is_contested(own, self._neighbours.beside(own)):
            result = replace(result, objects=self._objects(shared, own))
        return replace(result, notes=notes, network=self._networks[name])

    def _check_status(self, body: JsonObject, network: Network) -> None:
        """Raise the controller's refusal, or remember that it has not looked at the definition."""
        status = NetworkStatus.of(body)
        if status.state is NetworkState.REFUSED:
            raise InvalidConfig.at("", str(status))
        if status.state is None:
            self._unserved.append(network)

    @cached_property
    def _needed_values(self) -> dict[NetworkName, list[Fault]]:
        """For each network that the controller does not serve yet, notes on the chart values that it needs."""
        return needed_values(self._unserved, self._workloads.users)

    def _sriov_network(self, plugin: str, body: JsonObject, findings: Findings) -> Sequence[JsonObject]:
        fields = Fields(body, findings)
        resource = fields.section("spec").text("resourceName")

        # The object does not name its resource's prefix. Take it from the option, or else from the pods' limits, or
        # else from the definition that the operator has generated.
        prefixes = {name.rpartition("/")[0] for name in self._limits if "/" in name and _bare(name) == resource}
        prefix = self._options.resource_prefix
        if not prefix and len(prefixes) == 1:
            prefix = prefixes.pop()
        definition = sriov_networks.definition(fields, plugin, prefix or DEFAULT_PREFIX)

        known = self._networks.get(name_of(definition, self._options.namespace))
        known_resource = known.link.resource_name if known else ""
        if not prefix and known_resource and _bare(known_resource) == resource:
            prefix = known_resource.rpartition("/")[0]
            definition = sriov_networks.definition(fields, plugin, prefix)

        if not prefix:
            message = f"taken to be {DEFAULT_PREFIX}/{resource}; --resource-prefix sets the operator's own prefix"
            findings.notes.append(Fault("spec.resourceName", message))
        return self._definition(definition, findings)

    def _resource(
        self, read: Callable[[Fields], Sequence[extended_resources.Resource]], body: JsonObject, findings: Findings
    ) -> Sequence[JsonObject]:
        resources = read(Fields(body, findings))
        for resource in resources:
            earlier = self._fragments.setdefault(resource.fragment["metadata"]["name"], resource.fragment)
            if not same(earlier, resource.fragment):
                raise InvalidConfig.at("", f"{resource.name} is defined twice, differently; convert the two separately")

        self._resources.update(resource.name for resource in resources)
        self._alignment.known.extend(resources)
        return [resource.fragment for resource in resources]


def _bare(resource: str) -> str:
    """Return a resource's name without its prefix."""
    return resource.rpartition("/")[2]


def generates_networks(body: JsonObject) -> bool:
    """Return whether a controller creates definitions from the object."""
    of_openshift = _kind(body) == "Network" and Fields(body, Findings()).section("spec").raw("additionalNetworks")
    nested = (_kind(inner) in KINDS for inner in workloads.nested(body))
    return bool(of_openshift) or _kind(body) in _GENERATORS or any(nested)


def why_unconvertible(body: JsonObject) -> str:
    """Return why an object cannot be converted whatever its networks are, or ""."""
    if longhorn.uses_multus(body):
        return longhorn.NEEDS_MULTUS
    annotations = object_at(body, "metadata", "annotations")
    if "kubernetes.io/config.mirror" in annotations and annotations.get(NETWORKS_ANNOTATION):
        return "a static pod cannot have claims, so it needs Multus; to move it, run it from a DaemonSet"
    if generates_networks(body):
        return "generates networks; convert what it generates, as kubectl get -o yaml shows it"
    return ""


def _refuse(reason: str, _body: JsonObject, _findings: Findings) -> Sequence[JsonObject]:
    raise InvalidConfig.at("", reason)


def _quota(body: JsonObject, namespace: str) -> Quota:
    """Read a manifest, which may be malformed or name no namespace."""
    metadata, spec = object_at(body, "metadata"), object_at(body, "spec")
    names = {"name": str(metadata.get("name") or "quota"), "namespace": str(metadata.get("namespace") or namespace)}
    sections = {key: object_at(spec, key) for key in ("hard", "scopeSelector")}
    return Quota.of({"metadata": names, "spec": {**spec, **sections}})


def _add_replacements(
    lost: Sequence[quota_check.LostLimit], body: JsonObject, findings: Findings
) -> Sequence[JsonObject]:
    """Return a ResourceQuota, followed by new quotas that limit claims as its ``lost`` limits did resources."""
    added = []
    for limit in lost:
        if quota := limit.replacement:
            if not object_at(body, "metadata").get("namespace"):
                del quota["metadata"]["namespace"]
            message = f"does not count claims, so the quota {quota['metadata']['name']} was added."
            findings.notes.append(Fault(f"requests.{limit.resource}", " ".join([message, *limit.caveats])))
            added.append(quota)
    return [body, *added]
