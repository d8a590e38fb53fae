"""Sends the API requests that write this node's NodeReport, the object in which an agent reports its problems."""

import hashlib
from http import HTTPStatus
from typing import Any, Final

from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import MERGE_PATCH, KubeClient, decode
from dragoman_hookspecs import JsonObject, api_path

_API_VERSION: Final = "dragoman.dev/v1alpha1"
_PATH: Final = f"/apis/{_API_VERSION}/nodereports"
_MAX_NAME: Final = 253


class NodeReportClient:
    """Patches the NodeReport of one node and driver. It needs only the rights to create and patch, not to read."""

    def __init__(self, client: KubeClient, *, node: str, driver: str) -> None:
        self._client = client
        self._node = node
        self._driver = driver
        self._name = f"{node}.{driver}".lower()
        if len(self._name) > _MAX_NAME:
            # Shorten it, and keep it unique with a hash. A part of a name must not end in a dot or a hyphen.
            suffix = "." + hashlib.sha256(self._name.encode()).hexdigest()[:10]
            self._name = self._name[: _MAX_NAME - len(suffix)].rstrip(".-") + suffix

    async def write(self, status: JsonObject) -> None:
        """Merge fields into the status, and create the object if need be. Raises as ``KubeClient.request``."""
        # The API server records the time of the last write for each field manager, and readers take that as the agent's
        # heartbeat. A new agent that waits to take over the node writes no ``renewTime``. It uses another field
        # manager, so that its writes do not make the report of a dead agent look new.
        query = {"fieldManager": "dragoman" if "renewTime" in status else "dragoman-candidate"}
        try:
            await self._client.request(
                "PATCH", api_path(_PATH, self._name), query=query, body={"status": status}, content_type=MERGE_PATCH
            )
        except ApiError as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
            # In a merge patch, None removes a field. A new object simply lacks it.
            await self._create({key: value for key, value in status.items() if value is not None}, query)

    async def _create(self, status: JsonObject, query: dict[str, str]) -> None:
        # The Node owns the report, so that it is deleted with the Node.
        node = decode("the Node", await self._client.get(api_path("/api/v1/nodes", self._node)), dict[str, Any])
        owner = {"apiVersion": "v1", "kind": "Node", "name": self._node, "uid": node["metadata"]["uid"]}
        body = {
            "apiVersion": _API_VERSION,
            "kind": "NodeReport",
            "metadata": {"name": self._name, "ownerReferences": [owner]},
            "spec": {"nodeName": self._node, "driver": self._driver},
            "status": status,
        }
        await self._client.request("POST", _PATH, query=query, body=body)
