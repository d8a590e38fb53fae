"""Collects the static addresses of claims and templates, so that address providers can check them as on a node.

A node knows where each device is connected. Here that is known only from a claim's status, or from its selectors.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from dragoman.cli.parameter_check.requests import Request
from dragoman.model.claims.static_addresses import WIRE_ATTRIBUTES, link_of, status_of, unapproved
from dragoman_hookspecs import CheckAddresses, Fault, NetworkLink
from dragoman_kit.claims import reported_devices
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.schema import below


class _Use(NamedTuple):
    place: Manifest
    path: str
    request: CheckAddresses


class StaticAddresses:
    """The static addresses of the checked files, and the devices that take addresses from a provider."""

    def __init__(self) -> None:
        self._uses: list[_Use] = []
        self._provided: list[tuple[Manifest, Request, str]] = []
        """The requests with ``addressFrom``, each with its object and its driver."""

    def add(self, place: Manifest, path: str, request: Request, driver: str) -> None:
        """Add a request. ``path`` leads to the claim's parameters that have its ``addresses``."""
        # A class that is not in the input may allow them.
        addresses = unapproved(request.values, request.configs, driver, request.name) if request.class_known else []
        for link in _links(place, request, driver) if addresses else ():
            self._uses.append(_Use(place, below(path, "addresses"), CheckAddresses(addresses=addresses, link=link)))
        if "addressFrom" in request.values:
            self._provided.append((place, request, driver))

    def faults(self, check: Callable[[CheckAddresses], Iterable[Fault]]) -> Iterator[tuple[Manifest, list[Fault], str]]:
        """Yield the findings of one provider's check, each with its object and its path."""
        for use in self._uses:
            yield use.place, list(check(replace(use.request, others=self._others))), use.path

    @cached_property
    def _others(self) -> list[NetworkLink]:
        """The different links with an address from a provider. Without static addresses, no status needs to be read."""
        links = (link for provided in self._provided for link in _links(*provided))
        return list({repr(link): link for link in links if link.address_from}.values())


def _links(place: Manifest, request: Request, driver: str) -> list[NetworkLink]:
    """Return where the request's devices are connected, without those that are known to lead nowhere."""
    statuses = [device.status for device in reported_devices(place.body, driver) if device.request == request.name]
    if statuses:
        return [link_of(status, request.values, request.device_class) for status in statuses if status.uplink]

    managers = request.selection.required("deviceManager")
    if managers == ["dummy"]:
        return []
    required = {name: request.selection.required(name) for name in WIRE_ATTRIBUTES}
    attributes = {name: values[0] for name, values in required.items() if len(values) == 1}
    status = status_of(managers[0] if len(managers) == 1 else "", attributes)
    return [link_of(status, request.values, request.device_class)]
