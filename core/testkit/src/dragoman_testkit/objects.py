"""Builds Kubernetes objects as users write them: device classes, claims, templates and pods.

A pod with one link of the dummy manager needs these three::

    device_class("lab", manager_is("dummy"))
    template("nic", devices([request("net", "lab")], [config({"mtu": 1400})]))
    pod("web", templates={"nic": "nic"})
"""

from collections.abc import Mapping, Sequence
from typing import Any

from dragoman_hookspecs import JsonObject

DRIVER = "net.dragoman.dev"
"""Dragoman's default driver name."""
CLASS = "devices"
"""The name of the class of all devices of the driver, which ``device_class()`` returns."""


def device_class(name: str = CLASS, expression: str = "", parameters: Mapping[str, Any] | None = None) -> JsonObject:
    """Return a class of the driver's devices, with a further selector and parameters if wanted."""
    terms = " && ".join(filter(None, (f'device.driver == "{DRIVER}"', expression)))
    spec: JsonObject = {"selectors": [{"cel": {"expression": terms}}]}
    if parameters is not None:
        spec["config"] = [{"opaque": {"driver": DRIVER, "parameters": dict(parameters)}}]
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}


def manager_is(type_: str) -> str:
    """Return a selector for the devices of one manager."""
    return f'device.attributes["{DRIVER}"].deviceManager == "{type_}"'


def request(name: str = "net", device_class_name: str = CLASS, **exactly: Any) -> JsonObject:
    """Return a request for one device of a class."""
    return {"name": name, "exactly": {"deviceClassName": device_class_name, **exactly}}


def config(parameters: Mapping[str, Any], *requests: str) -> JsonObject:
    """Return parameters for all or for some requests of a claim."""
    entry: JsonObject = {"opaque": {"driver": DRIVER, "parameters": dict(parameters)}}
    return {"requests": list(requests), **entry} if requests else entry


def devices(requests: Sequence[JsonObject], configs: Sequence[JsonObject] = ()) -> JsonObject:
    """Return the spec of a claim."""
    return {"devices": {"requests": list(requests), **({"config": list(configs)} if configs else {})}}


def claim(name: str, spec: JsonObject, namespace: str = "default") -> JsonObject:
    """Return a ResourceClaim. ``devices`` builds its spec."""
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": metadata, "spec": spec}


def template(name: str, spec: JsonObject, namespace: str = "default") -> JsonObject:
    """Return a ResourceClaimTemplate for claims with this spec."""
    return claim(name, {"spec": spec}, namespace) | {"kind": "ResourceClaimTemplate"}


def pod(
    name: str,
    *,
    claims: Mapping[str, str] | None = None,
    templates: Mapping[str, str] | None = None,
    containers: Mapping[str, Sequence[JsonObject]] | None = None,
    host_network: bool = False,
    namespace: str = "default",
) -> JsonObject:
    """Return a Pod.

    ``claims`` and ``templates`` map a claim's name in the pod to the name of the object. ``containers`` maps each
    container's name to its ``resources.claims``. By default, the one container ``app`` uses all claims.
    """
    entries = [{"name": key, "resourceClaimName": value} for key, value in (claims or {}).items()]
    entries += [{"name": key, "resourceClaimTemplateName": value} for key, value in (templates or {}).items()]
    used = containers or {"app": [{"name": entry["name"]} for entry in entries]}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {
            "containers": [
                {"name": container, "image": "any", "resources": {"claims": list(uses)}}
                for container, uses in used.items()
            ],
            "resourceClaims": entries,
            **({"hostNetwork": True} if host_network else {}),
        },
    }
