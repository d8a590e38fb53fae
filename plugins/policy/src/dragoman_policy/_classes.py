"""The networks that DeviceClasses stand for."""

from __future__ import annotations

import contextlib

from dragoman_hookspecs import JsonObject
from dragoman_policy._names import networks_of


def read_class(body: JsonObject, driver: str) -> frozenset[str]:
    """Return the names under which a policy can mean the class's devices."""
    report_as = ""
    for entry in (body.get("spec") or {}).get("config") or ():
        with contextlib.suppress(KeyError, TypeError):
            if entry["opaque"]["driver"] == driver:
                report_as = str(entry["opaque"]["parameters"]["reportAs"]["name"])
    return networks_of(body["metadata"]["name"], report_as)
