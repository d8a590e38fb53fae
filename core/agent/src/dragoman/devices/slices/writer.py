"""Sends the API requests that list, create, update and delete the ResourceSlices of one node and driver.

Slices are owned by the Node, so that Kubernetes deletes them with it. In the arguments, ``pool`` is a slice's
``spec.pool``, and ``content`` is the part of its spec with the devices and counters.
"""

from typing import Any

from loguru import logger

from dragoman.devices.slices.cache import SliceList, SliceObject
from dragoman.devices.slices.plan import StoredSlice
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.versions import API_VERSION, DRA_ROOT
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import JsonObject, api_path, field_selector

COLLECTION = f"{DRA_ROOT}/resourceslices"


class SliceWriter:
    """The API requests for this node's slices. Every method may raise ``ApiError`` or ``ServerUnavailable``."""

    def __init__(self, client: KubeClient, *, driver: str, node: str) -> None:
        self._client = client
        self._driver = driver
        self._node = node
        self._owner: list[JsonObject] = []
        self._needs_owner = False
        """Whether slices have had an owner before. If so, none is created without one."""

    @property
    def selector(self) -> str:
        """Field selector of this node's and driver's slices."""
        return field_selector({"spec.nodeName": self._node, "spec.driver": self._driver})

    async def fetch(self) -> SliceList:
        """List the slices of this node and driver."""
        listed = decode(COLLECTION, await self._client.get(COLLECTION, {"fieldSelector": self.selector}), SliceList)
        # After a restart the slices exist already, so the Node is first read when they have been deleted, perhaps
        # together with the Node. Remember now that they had an owner, so that they are not recreated without one.
        if any(item.stored().metadata.get("ownerReferences") for item in listed.items or ()):
            self._needs_owner = True
        return listed

    async def create(self, name: str, pool: JsonObject, content: JsonObject) -> StoredSlice:
        """Create a slice owned by the Node."""
        metadata: JsonObject = {"name": name}
        if owner := await self._owner_references():
            metadata["ownerReferences"] = owner
        return await self._send("POST", COLLECTION, self._body(metadata, pool, content))

    async def update(self, old: StoredSlice, pool: JsonObject, content: JsonObject) -> StoredSlice:
        """Replace a slice's content; taints that stay keep the time at which they were added."""
        path = api_path(COLLECTION, old.name)
        return await self._send("PUT", path, self._body(old.metadata, pool, _with_times(content, old.spec)))

    async def delete(self, old: StoredSlice) -> None:
        """Delete a slice with its UID and resourceVersion as preconditions. A missing slice is not an error."""
        body = {
            "apiVersion": "v1",
            "kind": "DeleteOptions",
            "preconditions": {"uid": old.uid, "resourceVersion": old.resource_version},
        }
        try:
            await self._client.request("DELETE", api_path(COLLECTION, old.name), body=body)
        except ApiError as error:
            if error.status != 404 or error.not_served:
                raise

    def forget_owner(self) -> None:
        """Read the Node's UID again before the next create, in case the Node was recreated."""
        self._owner = []

    async def _owner_references(self) -> list[JsonObject]:
        if not self._owner and (uid := await self._node_uid()):
            self._owner = [{"apiVersion": "v1", "kind": "Node", "name": self._node, "uid": uid, "controller": True}]
        return self._owner

    async def _node_uid(self) -> str | None:
        path = api_path("/api/v1/nodes", self._node)
        try:
            node = decode(path, await self._client.get(path), dict[str, Any])
        except ApiError as error:
            if self._needs_owner:
                # Nothing would delete a slice without an owner once the machine is gone too.
                raise Unavailable(f"slices wait until Node {self._node}, their owner, can be read: {error}") from error
            logger.bind(node=self._node).warning("slices are published without an owner: {}", error)
            return None
        self._needs_owner = True
        return str(node["metadata"]["uid"])

    def _body(self, metadata: JsonObject, pool: JsonObject, content: JsonObject) -> JsonObject:
        spec = {"driver": self._driver, "nodeName": self._node, "pool": pool, **content}
        return {"apiVersion": API_VERSION, "kind": "ResourceSlice", "metadata": metadata, "spec": spec}

    async def _send(self, method: str, path: str, body: JsonObject) -> StoredSlice:
        return decode(path, await self._client.request(method, path, body=body), SliceObject).stored()


def _with_times(content: JsonObject, spec: JsonObject) -> JsonObject:
    """Return the new content, in which each taint that the stored ``spec`` has too keeps its ``timeAdded``."""
    times = {}
    for device in spec.get("devices") or ():
        for taint in device.get("taints") or ():
            if taint.get("timeAdded"):
                times[_taint_key(device.get("name"), taint)] = taint["timeAdded"]

    if not times or "devices" not in content:
        return content
    return {**content, "devices": [_timed(device, times) for device in content["devices"]]}


def _timed(device: JsonObject, times: dict[tuple[Any, ...], str]) -> JsonObject:
    """Return the device with the known ``timeAdded`` in its taints."""
    if not device.get("taints"):
        return device

    taints = []
    for taint in device["taints"]:
        time = times.get(_taint_key(device["name"], taint))
        taints.append(taint if time is None else {**taint, "timeAdded": time})
    return {**device, "taints": taints}


def _taint_key(device: str | None, taint: JsonObject) -> tuple[Any, ...]:
    return device, taint.get("key"), taint.get("value") or "", taint.get("effect")
