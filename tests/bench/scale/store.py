"""Writes objects straight into etcd. The API server reads JSON there for every kind."""

import base64
import contextlib
import http.client
import itertools
import json
from collections.abc import Iterable

from tests.cluster.harness.api import Object
from tests.cluster.harness.machines.spaces import Spaces

ETCD_OPTIONS = ["--max-request-bytes=10000000", "--quota-backend-bytes=8000000000"]
_BATCH = 50
_BUILT_IN = {
    "DeviceClass": "deviceclasses",
    "Node": "minions",
    "Pod": "pods",
    "ResourceClaim": "resourceclaims",
    "ResourceSlice": "resourceslices",
}


def write(spaces: Spaces, objects: Iterable[Object]) -> None:
    """Create or replace the objects, with their status."""
    connection = http.client.HTTPConnection("127.0.0.1", 2379, timeout=300)
    with spaces.network():
        connection.connect()
    puts = map(_put, objects)
    with contextlib.closing(connection):
        for batch in itertools.batched(puts, _BATCH, strict=False):
            connection.request("POST", "/v3/kv/txn", json.dumps({"success": batch}).encode())
            response = connection.getresponse()
            text = response.read()
            assert response.status == http.HTTPStatus.OK, text


def _put(body: Object) -> Object:
    kind, group, metadata = body["kind"], body["apiVersion"].partition("/")[0], body["metadata"]
    resource = _BUILT_IN.get(kind, f"{group}/{kind.lower()}s")
    key = "/".join(filter(None, ["/registry", resource, metadata.get("namespace"), metadata["name"]]))
    value = json.dumps(body | {"metadata": metadata | {"resourceVersion": ""}}, separators=(",", ":"))
    return {"requestPut": {"key": _base64(key), "value": _base64(value)}}


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
