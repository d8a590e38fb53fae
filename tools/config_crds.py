"""Builds the CRDs of NodeConfig, ClusterConfig and ConfigFragment from the settings' schema, and that of Network.

``tools/docs.py`` writes them to ``deploy/crds``.
"""

import json

import yaml
from settings_schema import HOST_ONLY, schema_of, settings_schema, spellings

from dragoman.reload.fragments import fragment
from dragoman.settings.cluster_config import ClusterConfigSpec
from dragoman.settings.kinds import API_VERSION, CLUSTER_CONFIG, NODE_CONFIG
from dragoman_hookspecs import JsonObject
from dragoman_network import spec as network_spec

_KEEP_UNKNOWN = {"x-kubernetes-preserve-unknown-fields": True}
_APPLIED = '.status.conditions[?(@.type=="Applied")]'
_HEALTHY = '.status.conditions[?(@.type=="Healthy")]'


def node_config() -> str:
    """Return ``deploy/crds/nodeconfigs.yaml``."""
    status = {
        "devices": _object(_typed("integer", "discovered published inUse unhealthy")),
        "pools": _list(_typed("string", "name") | _typed("integer", "devices inUse unhealthy percentUsed")),
        "problems": _list(_typed("string", "reason message advice")),
    }
    columns = [
        ("Source", "string", r".metadata.annotations.dragoman\.dev/cluster-config"),
        ("Devices", "integer", ".status.devices.published"),
        ("In-use", "integer", ".status.devices.inUse"),
    ]
    return _crd(NODE_CONFIG, "dnc", "Settings of the node of the same name.", settings_schema(), status, columns)


def cluster_config() -> str:
    """Return ``deploy/crds/clusterconfigs.yaml``."""
    spec = schema_of(ClusterConfigSpec)
    spec["properties"]["spec"] = settings_schema() | {"description": spec["properties"]["spec"]["description"]}
    columns = [("Nodes", "integer", ".status.nodes"), ("Applied", "integer", ".status.appliedNodes")]
    return _crd(CLUSTER_CONFIG, "dcc", spec["description"], spec, _typed("integer", "nodes appliedNodes"), columns)


def config_fragment() -> str:
    """Return ``deploy/crds/configfragments.yaml``. Each node judges a fragment for itself, so it has no status."""
    spec = schema_of(fragment.FragmentSpec)
    root = {"description": spec["description"]} | _object({"spec": _structural(spec)})
    return _definition(fragment.KIND, "dcf", {"schema": {"openAPIV3Schema": root}})


def network() -> str:
    """Return ``deploy/crds/networks.yaml``."""
    spec = _structural(schema_of(network_spec.NetworkSpec))
    spec["required"] = ["type"]
    for kind in ("node", "namespace"):
        selector = spec["properties"][f"{kind}Selector"]["properties"]
        selector["matchLabels"]["description"] = f"The labels that a {kind} must have."
        selector["matchExpressions"]["description"] = (
            f"Further conditions on a {kind}'s labels, all of which must hold."
        )
    meaning = "`Ready` says whether pods can use the Network, or else why not. `Stalled`: its spec is refused."
    conditions = _conditions() | {"description": meaning}
    counts = {
        "observedGeneration": "The generation of the spec that this status describes.",
        "nodes": "How many nodes offer a healthy device on which the MTU fits.",
        "selectedNodes": "How many nodes have an agent, and match `nodeSelector`.",
        "freeAddresses": "How many addresses of `ranges` are neither used nor reserved.",
    }
    fields: JsonObject = {
        key: {"type": "integer", "format": "int64", "description": text} for key, text in counts.items()
    }
    fields["nodesShown"] = {"type": "string", "description": "`nodes` of `selectedNodes`, such as `2/3`."}
    lost = "Up to three of the selected nodes that have stopped offering the Network."
    fields["lostNodes"] = {"type": "array", "items": {"type": "string"}, "description": lost}
    status = {"description": "What the controller has observed."} | _object(fields | {"conditions": conditions})
    # Helm and Flux take an object without a status for ready, and would not wait for the controller's verdict.
    status["default"] = {"observedGeneration": 0}
    root = {"description": spec["description"], "required": ["spec"]} | _object({"spec": spec, "status": status})

    ready = '.status.conditions[?(@.type=="Ready")]'
    columns = [
        ("Type", "string", ".spec.type"),
        ("Parent", "string", ".spec.parent"),
        ("Nodes", "string", ".status.nodesShown"),
        ("Free", "integer", ".status.freeAddresses"),
        ("Ready", "string", f"{ready}.status"),
        ("Age", "date", ".metadata.creationTimestamp"),
        ("Message", "string", f"{ready}.message"),
    ]
    return _definition(network_spec.KIND, "dnet", _with_status(root, columns))


def _structural(schema: JsonObject) -> JsonObject:
    """Convert a JSON schema to what a CRD accepts.

    Unknown keys are kept, for the agent and the controller to report. Clients without strict validation would otherwise
    lose them silently, and a misspelt nodeSelector would select every node. There are no defaults, because they would
    override the node's settings files.
    """
    result = _scalar(schema)
    if "description" in schema:
        result["description"] = schema["description"]
    if "items" in schema:
        return result | {"items": _structural(schema["items"])}
    if "properties" in schema:
        # A ``HOST_ONLY`` setting is allowed only in a node's own files or environment.
        allowed = {key: child for key, child in schema["properties"].items() if HOST_ONLY not in child}
        properties = {key: _structural(child) | {"nullable": True} for key, child in allowed.items()}
        return result | _KEEP_UNKNOWN | {"properties": properties}
    if schema.get("additionalProperties"):
        return result | {"additionalProperties": _structural(schema["additionalProperties"])}
    is_free_form = schema.get("type", "object") == "object"
    return result | _KEEP_UNKNOWN if is_free_form else result


def _scalar(schema: JsonObject) -> JsonObject:
    """Return the keywords for the spellings of a setting's value, such as ``60`` and ``1m``.

    Texts get no pattern, because the CRD must not refuse what an earlier release has stored.
    """
    keywords = spellings(schema)
    if schema.get("type") == "string" and "enum" not in schema:
        keywords = {"type": keywords["type"]}
    types = keywords.get("type")
    if not isinstance(types, list):
        return keywords

    # A structural schema has one type, or integer and string, or none.
    del keywords["type"]
    if types == ["integer", "string"]:
        return keywords | {"x-kubernetes-int-or-string": True}
    return keywords | _KEEP_UNKNOWN


def _crd(
    kind: str, short: str, description: str, spec: JsonObject, status: JsonObject, columns: list[tuple[str, str, str]]
) -> str:
    """Return the CRD of a kind with a status. Each of the ``columns`` has its name, type and JSON path."""
    fields = _typed("integer", "observedGeneration") | {"conditions": _conditions()} | status
    root = _object({"spec": _structural(spec), "status": _object(fields)})

    columns = [
        *columns,
        ("State", "string", f"{_APPLIED}.reason"),
        ("Healthy", "string", f"{_HEALTHY}.status"),
        ("Age", "date", ".metadata.creationTimestamp"),
        ("Message", "string", '.status.conditions[?(@.status=="False")].message'),
    ]
    return _definition(kind, short, _with_status({"description": description} | root, columns))


def _conditions() -> JsonObject:
    conditions = _list(
        _typed("string", "type status reason message lastTransitionTime") | _typed("integer", "observedGeneration")
    )
    conditions["items"]["required"] = ["type", "status", "reason", "lastTransitionTime"]
    return conditions | {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]}


def _with_status(root: JsonObject, columns: list[tuple[str, str, str]]) -> JsonObject:
    return {
        "subresources": {"status": {}},
        "additionalPrinterColumns": [{"name": name, "type": type_, "jsonPath": path} for name, type_, path in columns],
        "schema": {"openAPIV3Schema": root},
    }


def _definition(kind: str, short: str, content: JsonObject) -> str:
    group, version = API_VERSION.split("/")
    plural = f"{kind.lower()}s"
    served = {"name": version, "served": True, "storage": True} | content
    names = {
        "kind": kind,
        "plural": plural,
        "singular": kind.lower(),
        "shortNames": [short],
        "categories": ["dragoman"],
    }
    crd = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {"group": group, "scope": "Cluster", "names": names, "versions": [served]},
    }

    # Through JSON, so that shared objects do not become YAML anchors.
    text = yaml.safe_dump(json.loads(json.dumps(crd)), sort_keys=False, width=120, allow_unicode=True)
    return f"# Generated from the settings classes by tools/docs.py. Do not edit.\n{text}"


def _typed(type_: str, names: str) -> JsonObject:
    """Return properties that all have this type. ``names`` are separated by spaces."""
    return {name: {"type": type_} for name in names.split()}


def _object(properties: JsonObject) -> JsonObject:
    return {"type": "object", "properties": properties}


def _list(properties: JsonObject) -> JsonObject:
    return {"type": "array", "items": _object(properties)}
