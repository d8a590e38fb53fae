"""Finds the claims that the scheduler cannot allocate, because the allocation would have too many config entries.

The API server accepts such a claim, and only refuses the scheduler's write of its status.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from dragoman_allocator.objects import ClaimDevices
from dragoman_hookspecs import Fault

_MOST_ENTRIES: Final = 64
"""Kubernetes' limit for ``status.allocation.devices.config``."""


def faults(devices: ClaimDevices, entries_by_class: Mapping[str, int]) -> Iterator[Fault]:
    """Yield an error if the entries of a claim and of its classes exceed the limit, with each first alternative."""
    classes, names = set(), set()
    for request in devices.requests or ():
        names.add(request.name)
        if request.first_available:
            first = request.first_available[0]
            classes.add(first.device_class_name)
            names.add(f"{request.name}/{first.name}")
        elif request.exactly:
            classes.add(request.exactly.device_class_name)

    of_classes = sum(entries_by_class.get(name, 0) for name in classes)
    of_claim = sum(not entry.requests or not names.isdisjoint(entry.requests) for entry in devices.config or ())
    if of_classes + of_claim > _MOST_ENTRIES:
        yield Fault(
            "requests",
            f"cannot be allocated: their classes have {of_classes} config entries (a Network has two) and the claim "
            f"has {of_claim}, but Kubernetes allows {_MOST_ENTRIES} in all; move some requests to another claim",
        )
