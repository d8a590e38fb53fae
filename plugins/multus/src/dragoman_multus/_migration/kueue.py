"""Advice in the migration report for clusters with the job queue Kueue. See ``docs/workloads/kueue.md``.

Kueue admits a pod with a claim only if its configuration maps the claim's classes to resources that have a quota. This
module finds Kueue and the queued workloads, in files or in a cluster, and words what must change before they move.

The input is the conversion's ``Result`` for each object, with the translated network or the generated claim templates.
A *mapping* is one entry of ``deviceClassMappings`` in Kueue's configuration. The advice is one ``Row`` of the report.
A *NUMA token* is an extended resource that a converted pod may get to keep its CPUs near its VFs.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit import documents
from dragoman_kit.commands.manifests import title
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import NUMA_TOKEN_PREFIX
from dragoman_kit.wording import as_utf8, some
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import Network
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._migration.cluster_objects import Absent, Survey
from dragoman_multus._migration.convert import Result
from dragoman_multus._migration.kueue_mappings import MAX_CLASSES, MAX_LENGTH, MAX_MAPPINGS, VF_COUNT_RESOURCE, Mappings
from dragoman_multus._migration.programs import running
from dragoman_multus._migration.row import Row
from dragoman_multus._pod import vf_count

_GROUP: Final = "kueue.x-k8s.io"
_QUEUE_LABEL: Final = f"{_GROUP}/queue-name"
_CONFIG_MAP, _CONFIG_KEY = "kueue-manager-config", "controller_manager_config.yaml"

_UNMAPPED: Final = (
    "Since 0.18, Kueue admits no queued pod whose claim has a DeviceClass that its configuration does not map."
)
_REPLACE: Final = "Before the move, replace its mappings with those below, which include them. Then restart Kueue."
_MERGE: Final = (
    "Its configuration was not read. Before the move, merge the mappings below into it, so that no name or class "
    "appears twice. Then restart Kueue."
)
_MAPPED: Final = "Its configuration has the mappings. Restart Kueue if you have not done so since they were added."
_LIMITS: Final = (
    "Each new definition needs a mapping and a restart too. Kueue always refuses resourceClaimName, allocationMode: "
    "All and firstAvailable, which a bond of VFs has. Use Kueue 0.18.2 or later: where an earlier one checks claims, "
    "it refuses those of all moved pods for their parameters."
)
_NO_RETRY: Final = (
    "0.18.2 lacks Kueue's fix 15888 of September 2026. Without it, an annotated pod that had to wait can stay queued "
    "although quota is free, until you recreate it or restart Kueue."
)
_VF_COUNT: Final = (
    f"In a namespace with a LocalQueue, one node with too few free VFs can block an annotated pod with {vf_count.MANY} "
    f"or more. To prevent that, map the class {vf_count.NAME} to {VF_COUNT_RESOURCE}, give each ClusterQueue a "
    "quota for that, and restart Kueue. Then set the chart value multus.countVfs=always."
)
_TOPOLOGY: Final = (
    "Topology-aware scheduling never admits a Job whose template has a limit for {} once the device plugin is gone, "
    "because no node has that resource. Convert such Jobs with -f first, which replaces the limit with a claim. Kueue "
    "ignores claims when it chooses nodes, so it may then choose one without free VFs."
)
_TOKENS: Final = (
    f"If pods get NUMA tokens (--numa-aligned, plugins.numa.resources), add {NUMA_TOKEN_PREFIX} to "
    "resources.excludeResourcePrefixes in its configuration, or it demands a quota for them."
)


@dataclass(frozen=True, slots=True)
class _Installation:
    """What is known of Kueue."""

    config: JsonObject | None
    """Its configuration, or None if that was not read."""
    queues: Sequence[JsonObject]
    """Its ClusterQueues, LocalQueues and ResourceFlavors."""
    namespace: str
    """The namespace of objects that name none."""

    @property
    def demands_quotas(self) -> bool:
        """Whether Kueue admits a pod only if each resource that it asks for has a quota."""
        return object_at(self.config or {}, "resources").get("quotaCheckStrategy") != "IgnoreUndeclared"

    @property
    def excludes_tokens(self) -> bool:
        """Whether the configuration tells Kueue to ignore NUMA tokens."""
        prefixes = object_at(self.config or {}, "resources").get("excludeResourcePrefixes")
        return isinstance(prefixes, list) and any(NUMA_TOKEN_PREFIX.startswith(str(prefix)) for prefix in prefixes)

    @property
    def has_topology(self) -> bool:
        """Whether a ResourceFlavor uses topology-aware scheduling."""
        return any(object_at(flavor, "spec").get("topologyName") for flavor in self.queues)

    def is_queued(self, workload: JsonObject) -> bool:
        """Return whether Kueue manages a workload: by a global setting, by its label, or by a default LocalQueue."""
        if self.config and self.config.get("manageJobsWithoutQueueName") is True:
            return True
        if any(_QUEUE_LABEL in object_at(part, "labels") for _, part in nested_objects(workload)):
            return True
        defaults = (queue for queue in self.queues if queue.get("kind") == "LocalQueue" and _name(queue) == "default")
        return self._namespace_of(workload) in map(self._namespace_of, defaults)

    def _namespace_of(self, body: JsonObject) -> str:
        return str(object_at(body, "metadata").get("namespace") or self.namespace)


def of_files(results: Sequence[Result], namespace: str) -> Row | None:
    """Return the advice if the files have objects of Kueue, or a workload in a queue."""
    bodies = [result.manifest.body for result in results]
    queues = [body for body in bodies if str(body.get("apiVersion")).startswith(f"{_GROUP}/")]
    kueue_objects = [*filter(_configuration, bodies), *queues]
    return _row(kueue_objects, _Installation(_first_configuration(bodies), queues, namespace), results)


def of_cluster(survey: Survey, results: Sequence[Result]) -> Row | None:
    """Return the advice if the cluster has Kueue, or a workload in a queue."""
    deployments = list(running(survey, "kueue"))
    config_maps = [config_map for deployment in deployments for config_map in _mounted(survey, deployment)]
    config_maps += survey.config_maps(_CONFIG_MAP)
    queues = [*survey.optional_list("ClusterQueue"), *survey.optional_list("LocalQueue")]
    queues += survey.optional_list("ResourceFlavor")
    kueue_objects = [*filter(_configuration, config_maps), *deployments, *queues]
    return _row(kueue_objects, _Installation(_first_configuration(config_maps), queues, ""), results)


def section(row: Row | None) -> list[str]:
    """Return the mappings as a part of Kueue's configuration file, if that has to change."""
    if row is None or not row.mappings:
        return []
    text = documents.to_yaml({"resources": {"deviceClassMappings": list(row.mappings)}})
    return [f"# For Kueue's configuration, {_CONFIG_KEY}:\n{text}"]


def _row(kueue_objects: Sequence[JsonObject], kueue: _Installation, results: Sequence[Result]) -> Row | None:
    """Return the advice, unless no network needs a mapping.

    ``kueue_objects`` show that Kueue is installed. The row is named after the first, or else after a queued workload.
    """
    queued = [result for result in results if _claim_parts(result) and kueue.is_queued(result.manifest.body)]
    used, unused = _networks_by_use(results, queued)
    # If Kueue is installed, map every network, because a later job may use any. The number of mappings is limited, so
    # the networks that queued workloads use now come first.
    wanted = [*used, *unused] if kueue_objects else used
    if not wanted:
        return None

    mappings = Mappings.of(wanted, _existing_mappings(kueue.config) or ())
    # A claim for many VFs can have an additional request that counts them. Its class needs a mapping too.
    if any(part.get("deviceClassName") == vf_count.NAME for result in queued for part in _claim_parts(result)):
        mappings.add_vf_count()

    notes = list(_notes(kueue, wanted, mappings, queued))
    body = kueue_objects[0] if kueue_objects else queued[0].manifest.body
    row = Row(str(body.get("kind")), object_at(body, "metadata").get("namespace"), _name(body), "Kueue", notes=notes)
    return replace(row, mappings=mappings.entries) if mappings.added else row


def _networks_by_use(results: Sequence[Result], queued: Sequence[Result]) -> tuple[list[Network], list[Network]]:
    """Return the networks that the queued workloads use, and the others."""
    classes = {request.get("deviceClassName") for result in queued for request in _claim_parts(result)}
    networks = {class_name(result.network.name): result.network for result in results if result.network}
    used, unused = [], []
    for name, network in networks.items():
        if name in classes:
            used.append(network)
        else:
            unused.append(network)
    return used, unused


def _notes(
    kueue: _Installation, networks: Sequence[Network], mappings: Mappings, queued: Sequence[Result]
) -> Iterator[str]:
    yield _UNMAPPED
    if queued:
        yield f"In a queue: {some([title(result.manifest.body) for result in queued], 10)}."
    yield from _quota_notes(mappings, kueue)

    resources = sorted({network.link.resource_name for network in networks} - {""})
    if resources:
        yield _VF_COUNT
    if resources and (kueue.has_topology or any(_asks_for_topology(result.manifest.body) for result in queued)):
        yield _TOPOLOGY.format(some(resources))
    if resources and kueue.demands_quotas and not kueue.excludes_tokens:
        yield _TOKENS

    if mappings.added:
        yield _MERGE if _existing_mappings(kueue.config) is None else _REPLACE
    elif mappings.names:
        yield _MAPPED
    yield from _refusals(mappings, queued)
    yield _LIMITS
    yield _NO_RETRY


def _quota_notes(mappings: Mappings, kueue: _Installation) -> Iterator[str]:
    names = list(dict.fromkeys(mappings.names.values()))
    if not (names and kueue.demands_quotas):
        return

    cluster_queues = [queue for queue in kueue.queues if queue.get("kind") == "ClusterQueue"]
    if not cluster_queues:
        yield f"Each ClusterQueue of such pods needs a quota for {', '.join(names)}."
    for queue in cluster_queues:
        parts = nested_objects(object_at(queue, "spec"))
        with_quota = [part.get("name") for _, part in parts if "nominalQuota" in part]
        if missing := [name for name in names if name not in with_quota]:
            yield f"ClusterQueue {_name(queue)} needs a quota for {', '.join(missing)} to admit such pods."


def _refusals(mappings: Mappings, queued: Sequence[Result]) -> Iterator[str]:
    if mappings.too_long:
        yield (
            f"Kueue maps no name above {MAX_LENGTH} characters, so queued pods need a definition with a shorter name "
            f"in place of {some(mappings.too_long, 10)}."
        )
    if mappings.too_many:
        yield (
            f"Kueue takes {MAX_MAPPINGS} mappings of {MAX_CLASSES} classes each, which leaves no room for "
            f"{some(mappings.too_many, 10)}. Map only the classes that queued pods use."
        )
    for result in queued:
        if any("firstAvailable" in part for part in _claim_parts(result)):
            yield (
                f"{title(result.manifest.body)} has a bond of VFs, whose claim Kueue refuses whatever is mapped. "
                "Write its claim with exactly in place of firstAvailable, or leave it with Multus."
            )


def _claim_parts(result: Result) -> list[JsonObject]:
    """Return the requests of the claims that were generated for a workload, and all objects inside them."""
    generated = result.objects if result.concerns_multus and not result.errors else ()
    templates = [body for body in generated if body.get("kind") == "ResourceClaimTemplate"]
    requests = [object_at(template, "spec", "spec", "devices").get("requests") for template in templates]
    return [part for _, part in nested_objects(requests)]


def _asks_for_topology(workload: JsonObject) -> bool:
    keys = (str(key) for _, part in nested_objects(workload) for key in object_at(part, "annotations"))
    return any(key.startswith(f"{_GROUP}/podset-") and "-topology" in key for key in keys)


def _name(body: JsonObject) -> str:
    return str(object_at(body, "metadata").get("name") or "")


def _mounted(survey: Survey, deployment: JsonObject) -> Iterator[JsonObject]:
    """Yield the ConfigMaps that a Deployment mounts."""
    # Kueue's ConfigMap cannot be found by name alone, because a Helm release names it after itself.
    for volume in object_at(deployment, "spec", "template", "spec").get("volumes") or ():
        if name := object_at(volume, "configMap").get("name"):
            config_map = survey.optional("ConfigMap", deployment["metadata"]["namespace"], name)
            if not isinstance(config_map, Absent):
                yield config_map


def _first_configuration(bodies: Iterable[JsonObject]) -> JsonObject | None:
    return next(filter(None, map(_configuration, bodies)), None)


def _configuration(body: JsonObject) -> JsonObject | None:
    """Return Kueue's configuration if the object is one, or is a ConfigMap with one."""
    candidates = [body]
    text = object_at(body, "data").get(_CONFIG_KEY)
    if isinstance(text, str):
        with suppress(documents.DocumentError):
            candidates += [part for part in documents.parse(as_utf8(text).encode()) if isinstance(part, dict)]
    for candidate in candidates:
        if str(candidate.get("apiVersion")).startswith(f"config.{_GROUP}/"):
            return candidate
    return None


def _existing_mappings(config: JsonObject | None) -> list[JsonObject] | None:
    """Return the mappings in the configuration, or None if they are unknown or malformed."""
    if not config:
        return None
    entries = object_at(config, "resources").get("deviceClassMappings") or []
    return entries if isinstance(entries, list) and all(map(_is_mapping, entries)) else None


def _is_mapping(entry: object) -> bool:
    match entry:
        case {"name": str(), "deviceClassNames": list()}:
            return True
    return False
