"""Writes a pod's ``network-status`` annotation, in one request that replaces the whole value.

The agent builds entries for eth0 and for the pod's devices (``entries.of_pod``). If the pod has other links, which
Multus has attached, their entries are copied from the annotation that Multus wrote.
"""

import json
import logging
from collections.abc import Collection
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, JsonObject, ReportPod, api_path
from dragoman_multus._status import entries

KEY: Final = "k8s.v1.cni.cncf.io/network-status"
DIVERTED: Final = "multus.dragoman.dev/default-network-status"
"""Where the chart's admission policy puts what Multus writes to a converted pod."""


def write(request: ReportPod, *, required: bool, logger: logging.Logger) -> None:
    """Write the annotation, unless the pod is gone. Raises ``DragomanError``.

    If the agent lacks the right to write it, that is an error only if the annotation is ``required``.
    """
    pod_entries = entries.of_pod(request)
    if not pod_entries.entries:
        return

    path = api_path("/api/v1/namespaces", request.namespace, "pods", request.name, "status")
    try:
        listed = pod_entries.entries
        if pod_entries.others or pod_entries.of_guest:
            listed = _completed(pod_entries, request.cluster.get(path))
        annotations = {KEY: json.dumps(listed, indent=4)}
        # With the UID, a late write is refused if a new pod has taken the name meanwhile.
        metadata = {
            "name": request.name,
            "namespace": request.namespace,
            "uid": request.uid,
            "annotations": annotations,
        }
        request.cluster.apply(path, {"apiVersion": "v1", "kind": "Pod", "metadata": metadata})
    except ApiRefused as error:
        if error.status == HTTPStatus.FORBIDDEN and not required:
            pod = f"{request.namespace}/{request.name}"
            logger.warning("pod %s gets no %s; set the chart's multus.namespaces to allow it: %s", pod, KEY, error)
        elif not _is_gone(error):
            raise


def _is_gone(error: ApiRefused) -> bool:
    replaced = error.status == HTTPStatus.UNPROCESSABLE_ENTITY and "metadata.uid" in str(error)
    return replaced or error.status in (HTTPStatus.NOT_FOUND, HTTPStatus.CONFLICT)


def _completed(pod_entries: entries.PodEntries, pod: JsonObject) -> list[JsonObject]:
    """Return the pod's entries with what only its stored annotations know.

    That is Multus's entries for other links, and the gateways of the links that a virtual machine has taken over.
    """
    annotations = pod["metadata"].get("annotations") or {}
    gateways = {}
    for earlier in _entries_for(pod_entries.of_guest, annotations.get(KEY)):
        if "gateway" in earlier:
            gateways[earlier.get("interface")] = {"gateway": earlier["gateway"]}
    own = [entry | gateways.get(entry.get("interface"), {}) for entry in pod_entries.entries]
    return own + _entries_for(pod_entries.others, annotations.get(DIVERTED) or annotations.get(KEY))


def _entries_for(interfaces: Collection[str], annotation: str | None) -> list[JsonObject]:
    """Return the entries of a stored annotation that are about these interfaces. Malformed parts are left out."""
    try:
        stored = json.loads(annotation or "[]")
    except ValueError, RecursionError:
        return []
    if not isinstance(stored, list):
        return []
    return [entry for entry in stored if isinstance(entry, dict) and str(entry.get("interface")) in interfaces]
