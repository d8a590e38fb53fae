"""``dragoman multus clean``: removes what the controller has written, once Dragoman is uninstalled."""

import re
from collections.abc import Iterator
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, ObjectKind, api_path
from dragoman_kit.claims import allocated_devices
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.generated import annotated, annotation
from dragoman_kit.networks import STATUS_ANNOTATION
from dragoman_multus._controller.definitions import DRIVER_LABEL

_GENERATED: Final = (kinds.CLAIM_TEMPLATES, kinds.DEVICE_CLASSES, kinds.CONFIG_FRAGMENTS)
"""The kinds to delete. AddressPools hold reserved addresses, so they stay until the user deletes them."""
_GENERATED_NAME: Final = re.compile(r"multus\..+|multus-[0-9]+")
"""The label alone does not mark a generated object, because a user's copy has it too."""
_MAX_WRITES: Final = 5


def clean(cluster: Cluster, driver: str) -> Iterator[str]:
    """Delete the generated objects and the definitions' statuses, and yield each change. Raises ``DragomanError``."""
    reader = CompactReader(cluster)
    _require_no_claims(reader, driver)

    for kind in _GENERATED:
        for body in reader.require(kind, labels={DRIVER_LABEL: driver}):
            if _GENERATED_NAME.fullmatch(body["metadata"]["name"]):
                cluster.delete(_path(kind, body), uid=body["metadata"]["uid"])
                yield f"deleted {kind.kind} {_name(body)}"

    for body in reader.require(kinds.NETWORK_DEFINITIONS):
        if annotation(body, STATUS_ANNOTATION):
            _remove_status(cluster, _path(kinds.NETWORK_DEFINITIONS, body))
            yield f"removed the status of NetworkAttachmentDefinition {_name(body)}"


def _require_no_claims(reader: CompactReader, driver: str) -> None:
    for claim in reader.require(kinds.RESOURCE_CLAIMS):
        if allocated_devices(claim, driver):
            raise DragomanError(
                f"nothing was removed: claim {_name(claim)} holds a device of {driver}. "
                "Run this command once Dragoman is uninstalled and its claims are deleted"
            )


def _remove_status(cluster: Cluster, path: str) -> None:
    """Remove the status annotation of a definition. Retry if somebody changes it meanwhile; it may also be gone."""
    for attempt in range(1, _MAX_WRITES + 1):
        try:
            cluster.update(path, annotated(cluster.get(path), STATUS_ANNOTATION, ""))
        except ApiRefused as error:
            if error.status == HTTPStatus.CONFLICT and attempt < _MAX_WRITES:
                continue
            if error.status != HTTPStatus.NOT_FOUND:
                raise
        return


def _path(kind: ObjectKind, body: JsonObject) -> str:
    metadata = body["metadata"]
    return api_path(kinds.collection_paths(kind, metadata.get("namespace", ""))[body["apiVersion"]], metadata["name"])


def _name(body: JsonObject) -> str:
    metadata = body["metadata"]
    return f"{metadata.get('namespace', '')}/{metadata['name']}".removeprefix("/")
