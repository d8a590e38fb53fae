"""Reads what ``dragoman connectivity`` needs to know about a NetworkAttachmentDefinition of Multus."""

import contextlib
import json
from dataclasses import dataclass
from typing import Any, Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.networks import NetworkState, NetworkStatus

_NODE_SELECTOR: Final = "k8s.v1.cni.cncf.io/nodeSelector"


@dataclass(frozen=True, slots=True, kw_only=True)
class Definition:
    """A NetworkAttachmentDefinition."""

    name: str
    """Its ``namespace/name``."""
    status: NetworkStatus
    """What Dragoman's controller reports about it. It has no state if the controller has written none."""
    node_label: tuple[str, str] | None
    """The key and value of the label that it requires of nodes."""
    is_static: bool
    """Whether it has the IPAM type ``static``."""
    names_gateway: bool
    """Whether its configuration names a gateway."""

    @property
    def is_refused(self) -> bool:
        """Whether new pods cannot use it. That its DeviceClass exists proves nothing: the class stays for old pods."""
        return self.status.state in (NetworkState.REFUSED, NetworkState.LEFT_TO_MULTUS)


def class_name(name: str) -> str:
    """Return the DeviceClass of the definition ``namespace/name``, as docs/reference/multus.md specifies it."""
    return f"multus.{name.replace('/', '.')}"


def read(body: JsonObject) -> Definition:
    """Read the object."""
    metadata = body["metadata"]
    annotations = metadata.get("annotations") or {}
    key, _, value = annotations.get(_NODE_SELECTOR, "").partition("=")
    sections = _sections(str((body.get("spec") or {}).get("config", "")))
    return Definition(
        name=f"{metadata['namespace']}/{metadata['name']}",
        status=NetworkStatus.of(body),
        node_label=(key.strip(), value.strip()) if key else None,
        is_static=any(section.get("type") == "static" for section in sections),
        names_gateway=any(section.get("gateway") for section in sections),
    )


def _sections(config: str) -> list[JsonObject]:
    """Return the objects of a CNI configuration at any depth. CNI plugins ignore the case of keys."""
    sections: list[JsonObject] = []

    # The parser calls this for each JSON object.
    def collect(pairs: list[tuple[str, Any]]) -> None:
        sections.append({key.lower(): value for key, value in pairs})

    with contextlib.suppress(ValueError, RecursionError):  # the controller refuses such a definition
        json.loads(config, object_pairs_hook=collect)
    return sections
