"""Builds the manifests that a controller generates from one network: a ConfigFragment, an AddressPool and a class.

The fragment makes nodes offer a device, the pool has the addresses, and the DeviceClass selects the device and holds
its parameters. Nothing here talks to a cluster; ``dragoman_kit.controllers.GeneratedObjects`` stores the results.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at

__all__ = [
    "API_VERSION",
    "COLLECTIONS",
    "DIGEST_ANNOTATION",
    "DRA_VERSION",
    "LINK_ANNOTATION",
    "ORIGIN_ANNOTATION",
    "PRECEDENCE_ANNOTATION",
    "RETIRED_ANNOTATION",
    "address_pool",
    "annotated",
    "annotation",
    "config_fragment",
    "device_class",
    "fragment_entries",
    "is_as_generated",
    "label",
    "link_of",
    "selectors",
    "with_digest",
    "with_link",
]

API_VERSION: Final = "dragoman.dev/v1alpha1"
DRA_VERSION: Final = "resource.k8s.io/v1"
COLLECTIONS: Final = {
    "AddressPool": f"/apis/{API_VERSION}/addresspools",
    "ConfigFragment": f"/apis/{API_VERSION}/configfragments",
    "DeviceClass": f"/apis/{DRA_VERSION}/deviceclasses",
}
"""The API paths of the generated kinds."""
DIGEST_ANNOTATION: Final = "dragoman.dev/addresses-digest"
"""On a pool: a hash of the fields that decide which addresses it keeps, as its controller wrote them."""
ORIGIN_ANNOTATION: Final = "dragoman.dev/origin"
"""On a fragment or pool: the text that messages show instead of its generated name, such as ``network lan``."""
PRECEDENCE_ANNOTATION: Final = "dragoman.dev/precedence"
"""On a fragment: a text that begins with a timestamp. Nodes rank fragments by it, in place of their creation times."""
RETIRED_ANNOTATION: Final = "dragoman.dev/retired"
"""On a pool: ``true`` if its network no longer has it, so that it is only kept for the claims that use it.

Any other pool or fragment with a record has it with an empty value. See ``dragoman_kit.annotations``."""
LINK_ANNOTATION: Final = "dragoman.dev/link"
"""On a pool: its network's parent and VLAN, such as ``eth1/0``. The parent is empty if only the nodes know it."""


def label(*parts: str, shown: int = 2) -> str:
    """Return a DNS label of up to 40 characters: the first ``shown`` parts as far as they fit, and a hash of all."""
    digest = hashlib.sha256(json.dumps(parts).encode()).hexdigest()[:10]
    readable = re.sub("[^a-z0-9]+", "-", "-".join(parts[:shown]).lower())[:29]
    return f"{readable.strip('-')}-{digest}".lstrip("-")


def config_fragment(name: str, settings: JsonObject, node_selector: JsonObject | None = None) -> JsonObject:
    """Return a ConfigFragment for the nodes that a label selector matches, or for all nodes."""
    spec = ({"nodeSelector": node_selector} if node_selector else {}) | {"spec": settings}
    return {"apiVersion": API_VERSION, "kind": "ConfigFragment", "metadata": {"name": name}, "spec": spec}


def fragment_entries(fragment: JsonObject) -> dict[str, list[JsonObject]]:
    """Return the entries of a ConfigFragment, by the settings key of their manager."""
    sections = object_at(fragment, "spec", "spec", "deviceManagerConfigs")
    return {
        manager: [item for key in object_at(sections, manager) for item in objects_at(sections, manager, key)]
        for manager in sections
    }


def address_pool(name: str, spec: JsonObject) -> JsonObject:
    """Return an AddressPool."""
    return {"apiVersion": API_VERSION, "kind": "AddressPool", "metadata": {"name": name}, "spec": spec}


def with_link(pool: JsonObject, parent: str, vlan: int) -> JsonObject:
    """Return a copy of a pool that names the link of its pods. VLAN 0 is the untagged network."""
    return annotated(pool, LINK_ANNOTATION, f"{parent}/{vlan}")


def link_of(pool: JsonObject) -> tuple[str, int] | None:
    """Return the parent and the VLAN that ``with_link`` has stored, or None."""
    named = re.fullmatch(r"(.*)/([0-9]{1,4})", annotation(pool, LINK_ANNOTATION))
    return (named[1], int(named[2])) if named else None


def device_class(name: str, spec: JsonObject) -> JsonObject:
    """Return a DeviceClass."""
    return {"apiVersion": DRA_VERSION, "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}


def selectors(
    required: Mapping[str, str | Sequence[str]],
    optional: Mapping[str, str],
    driver: str,
    *,
    at_least: Iterable[tuple[str, int]] = (),
) -> list[JsonObject]:
    """Return a class's CEL selector for devices with these attributes. A list has alternative values.

    A device may lack the ``optional`` ones, and the numbers that ``at_least`` sets a minimum for. The scheduler runs
    the selector on every device, so the first term rejects nearly all of them with one lookup.
    """
    domain = json.dumps(driver)  # A JSON string is a CEL string with the same text.

    def equals(key: str, wanted: str | Sequence[str], default: str = "") -> str:
        texts = [wanted] if isinstance(wanted, str) else list(wanted)
        test = f"== {json.dumps(texts[0])}" if len(texts) == 1 else f"in {json.dumps(texts)}"
        return f"device.attributes[{domain}].?{key}.orValue({json.dumps(default)}) {test}"

    # ``deviceManager`` is sorted last, because it rejects fewer devices than the other attributes.
    terms = [equals(key, required[key]) for key in sorted(required, key=lambda key: key == "deviceManager")]
    terms += [equals(key, text, default=text) for key, text in optional.items()]
    terms += [f"device.attributes[{domain}].?{key}.orValue({least}) >= {least}" for key, least in at_least]
    return [{"cel": {"expression": " && ".join([*terms, f"device.driver == {domain}"])}}]


def with_digest(pool: JsonObject) -> JsonObject:
    """Return a copy of a pool in which ``is_as_generated`` notices an edit."""
    fields = {key: pool["spec"].get(key) for key in ("ranges", "routes", "network", "stable")}
    if fixed := pool["spec"].get("fixed"):  # A pool without them keeps the digest that it was stored with.
        fields["fixed"] = fixed
    digest = hashlib.sha256(json.dumps(fields, sort_keys=True).encode()).hexdigest()[:16]
    return annotated(pool, DIGEST_ANNOTATION, digest)


def is_as_generated(pool: JsonObject) -> bool:
    """Return whether a pool has a digest, and nobody has edited its addresses since."""
    return annotation(pool, DIGEST_ANNOTATION) == annotation(with_digest(pool), DIGEST_ANNOTATION)


def annotation(body: JsonObject, key: str) -> str:
    """Return an annotation of an object, or ""."""
    return str(object_at(body, "metadata", "annotations").get(key, ""))


def annotated(body: JsonObject, key: str, value: str) -> JsonObject:
    """Return a copy with this annotation, or without it if the value is empty."""
    annotations = {name: kept for name, kept in (body["metadata"].get("annotations") or {}).items() if name != key}
    if value:
        annotations[key] = value
    return body | {"metadata": body["metadata"] | {"annotations": annotations}}
