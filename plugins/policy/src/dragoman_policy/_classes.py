"""Reads from a DeviceClass the network names by which a policy can refer to the class's devices."""

import contextlib

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_policy._names import networks_of


def read_class(body: JsonObject, driver: str) -> frozenset[str]:
    """Return the class's own network name, and those of its Network and of the definition in ``reportAs``, if any."""
    report_as = ""
    for entry in (body.get("spec") or {}).get("config") or ():
        with contextlib.suppress(KeyError, TypeError):
            if entry["opaque"]["driver"] == driver:
                report_as = str(entry["opaque"]["parameters"]["reportAs"]["name"])
    name = body["metadata"]["name"]
    is_of_network = text_at(body, "metadata", "annotations", NETWORK_ANNOTATION) == name
    return networks_of(name, report_as, is_of_network=is_of_network)
