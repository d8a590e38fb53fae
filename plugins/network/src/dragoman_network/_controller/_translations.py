"""Translates each version of a Network once, and checks it by the rules of its manager, which need no node."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, RunController
from dragoman_kit import schema
from dragoman_network._controller._own_devices import OwnDevices
from dragoman_network._translation import _managers, _paths, _services
from dragoman_network.translate import Translation, translate


class ManagerMissing(InvalidConfig):
    """The Network may be valid, but the controller lacks the descriptor that names the list for its entry."""


class _Version(NamedTuple):
    spec: object
    result: Translation | InvalidConfig


class Translations:
    """The translation of each Network's latest version. Thread-safe.

    ``service_ranges`` returns the ranges of each ServiceCIDR, which may change while a Network stays the same.
    """

    def __init__(
        self,
        request: RunController,
        driver: str,
        service_ranges: Callable[[], Iterable[Iterable[_services.Subnet]]],
        own_devices: OwnDevices,
    ) -> None:
        self._own_devices = own_devices
        self._service_ranges = service_ranges
        self._request = request
        self._driver = driver
        self._versions: dict[str, _Version] = {}

    def of(self, body: JsonObject) -> Translation | InvalidConfig:
        """Return a Network's translation or its errors; the same translation for as long as its inputs are."""
        name, spec = body["metadata"]["name"], body.get("spec")
        known = self._versions.get(name)
        if known is None or known.spec != spec:
            try:
                result = self._translate(body)
            except Exception as error:  # noqa: BLE001 - a bug in a plugin's check must not stop the other Networks
                result = InvalidConfig.at("spec", f"could not be checked, because a check failed with {error!r}")
            known = self._versions[name] = _Version(spec, result)
        if isinstance(known.result, InvalidConfig):
            return known.result
        subnets = (subnet for ranges in self._service_ranges() for subnet in ranges)
        faults = list(_services.faults(known.result.spec, subnets))
        return InvalidConfig(faults) if faults else self._own_devices.choose(body, known.result)

    def forget(self, name: str) -> None:
        """Drop a deleted Network."""
        self._versions.pop(name, None)
        self._own_devices.forget(name)

    def _translate(self, body: JsonObject) -> Translation | InvalidConfig:
        managers = self._request.managers
        try:
            network = translate(body, self._driver, entry_list=_managers.named_list(body, managers))
        except InvalidConfig as error:
            return InvalidConfig(error.faults)  # without the traceback, whose frames would stay in memory

        spec = network.spec
        if faults := list(_managers.faults(spec, managers)):
            return InvalidConfig(faults)

        in_settings = (fault for link in network.links for fault in self._request.check_settings(link.fragment))
        faults = _paths.in_network(spec, "ConfigFragment", in_settings)
        for fault in self._class_faults(network):
            is_left_to_claims = fault.message == schema.MISSING_KEY and any(
                f"{fault.path}.".startswith(f"{key}.") for key in spec.allowed
            )
            if not is_left_to_claims:
                faults.append(Fault(_paths.parameter_path(spec, fault.path), fault.message))
        if faults:
            return InvalidConfig(faults)

        if (key := _managers.needed_manager(body)) and key not in managers:
            return ManagerMissing([Fault("spec.type", f"the controller has loaded no plugin with the manager {key}")])
        return network

    def _class_faults(self, network: Translation) -> Sequence[Fault]:
        """Return the errors in the class's parameters, without those that only lack a VLAN which claims may choose."""
        spec, parameters = network.spec, network.parameters
        faults = self._request.check_class(spec.type, parameters)
        if faults and "vlan" in spec.allowed and "vlan" not in parameters:
            with_vlan = self._request.check_class(spec.type, parameters | {"vlan": 1})
            return [fault for fault in faults if fault in with_vlan]
        return faults
