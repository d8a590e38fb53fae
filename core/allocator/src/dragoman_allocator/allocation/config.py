"""Collect the configuration entries of an allocation (``status.allocation.devices.config``).

The entries of the requests' classes come first, then those of the claim itself. Each entry lists the requests to which
it applies, and an entry without a list applies to all. A *target* is a request, or the subrequest chosen for it.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.target import Target
from dragoman_allocator.objects import AllocationConfig, ClaimConfig, ResourceClaim


def allocation_config(claim: ResourceClaim, targets: Sequence[Target], rules: Rules) -> list[AllocationConfig]:
    """Return a claim's configuration entries. ``targets`` has the request or chosen subrequest for each request."""
    entries = _from_classes(targets) + _from_claim(claim.spec.devices.config or (), targets, rules)
    if not rules.fixed:
        return entries
    # From Kubernetes 1.37 on (``rules.fixed``), an entry that applies to every request does not list them.
    return [replace(entry, requests=None) if _covers_all(entry.requests or (), targets) else entry for entry in entries]


def _from_classes(targets: Sequence[Target]) -> list[AllocationConfig]:
    requests: dict[str, list[str]] = {}
    for target in targets:
        requests.setdefault(target.class_name, []).append(target.name)
    classes = {target.class_name: target.device_class for target in targets}
    return [
        AllocationConfig(source="FromClass", requests=requests[name], opaque=config.opaque)
        for name, device_class in classes.items()
        for config in device_class.spec.config or ()
    ]


def _from_claim(configs: Sequence[ClaimConfig], targets: Sequence[Target], rules: Rules) -> list[AllocationConfig]:
    entries: list[AllocationConfig] = []
    for config in configs:
        entry = AllocationConfig(source="FromClaim", requests=config.requests or None, opaque=config.opaque)
        if not config.requests:
            entries.append(entry)
        elif named_targets := [target for target in targets if _refers_to(config.requests, target)]:
            # Before 1.37, the entry is repeated for each request that it names.
            copies = 1 if rules.fixed else len(named_targets)
            entries += [entry] * copies
    return entries


def _refers_to(requests: Sequence[str], target: Target) -> bool:
    """Return whether the list names the target, as ``request`` or as ``request/subrequest``."""
    return any(name in requests for name in target.names)


def _covers_all(requests: Sequence[str], targets: Sequence[Target]) -> bool:
    return bool(requests) and all(_refers_to(requests, target) for target in targets)
