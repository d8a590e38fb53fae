"""Reads from a DeviceClass the network names by which a policy can refer to the class's devices."""

import contextlib

from dragoman_hookspecs import JsonObject
from dragoman_policy._names import networks_of


def read_class(body: JsonObject, driver: str) -> frozenset[str]:
    """Return the class's own network name, and that of the definition in its ``reportAs`` parameter, if any."""
    report_as = ""
    for entry in (body.get("spec") or {}).get("config") or ():
        with contextlib.suppress(KeyError, TypeError):
            if entry["opaque"]["driver"] == driver:
                report_as = str(entry["opaque"]["parameters"]["reportAs"]["name"])
    return networks_of(body["metadata"]["name"], report_as)
