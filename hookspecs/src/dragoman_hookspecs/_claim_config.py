"""Selects and merges the parameters of a claim, for the agent and for controllers that read claims.

When the scheduler allocates a claim, it copies the "opaque" config entries of the classes and of the claim into the
claim's status. Each entry is for one driver, and for some or all of the claim's requests.
"""

from collections.abc import Iterable

from dragoman_hookspecs.allocations import JsonObject


def select_parameters(
    config: Iterable[JsonObject], driver: str, request: str
) -> tuple[list[JsonObject], list[JsonObject]]:
    """Return the parameters that apply to one request, as two lists: those from the class, and those from the claim.

    ``config`` is the claim's ``status.allocation.devices.config``. ``request`` is named as in an allocation result, so
    it may be ``request/subrequest``. An entry for a request also covers its subrequests, and an entry that names no
    request covers all (resource.k8s.io, DeviceAllocationConfiguration).
    """
    request_names = {request, request.partition("/")[0]}
    of_class: list[JsonObject] = []
    of_claim: list[JsonObject] = []
    for entry in config:
        opaque = entry.get("opaque") or {}
        if opaque.get("driver") != driver:
            continue
        covered = entry.get("requests")
        if covered and request_names.isdisjoint(covered):
            continue

        if entry["source"] == "FromClass":
            of_class.append(opaque["parameters"])
        else:
            of_claim.append(opaque["parameters"])
    return of_class, of_claim


def merge_parameters(parameters: Iterable[JsonObject]) -> JsonObject:
    """Merge parameters as the agent does, without checking them. Pass the class's before the claim's.

    A later value replaces an earlier one. Objects merge key by key, except ``addressFrom``, which names one provider.
    """
    merged: JsonObject = {}
    for layer in parameters:
        pending = [(merged, layer)]  # no recursion, because a claim's author can nest objects to any depth
        while pending:
            base, overlay = pending.pop()
            for key, value in overlay.items():
                both_are_objects = isinstance(base.get(key), dict) and isinstance(value, dict)
                if both_are_objects and key != "addressFrom":
                    base[key] = dict(base[key])  # a copy, so that the caller's objects stay unchanged
                    pending.append((base[key], value))
                else:
                    base[key] = value
    return merged
