"""Shows a pod's addresses on Networks: in one event, and in its containers' variables.

This is a node service, and not a link plugin or a writer. So other pods never reach it, and an agent that lacks it can
take the node over.
"""

from collections.abc import Sequence
from ipaddress import ip_interface
from string import ascii_lowercase, digits
from typing import Final

from dragoman_hookspecs import ContainerVariables, Observation, ObservePod, PodEvent, Record, Variables, hookimpl
from dragoman_kit.pools import kinds

_IN_VARIABLE: Final = {character: character.upper() for character in ascii_lowercase + digits} | {"-": "_"}
"""How a variable spells the characters that a Network's name can have."""


class PodAddresses:
    """Sets the variables ``NETWORK_*``, and emits the event ``NetworkAttached``."""

    @hookimpl
    def container_variables(self, request: ContainerVariables) -> Variables:
        """Return the link's first address of each IP family, as ``NETWORK_DATA_A_IPV4`` for the interface ``data-a``.

        The interface names them, because a pod can have two links on one Network. The prefix is not ``DRAGOMAN_``,
        since the command line reads such variables as settings.
        """
        name = _variable_part(_interface(request.record))
        env: dict[str, str] = {}
        for address in map(ip_interface, _addresses(request.record)):
            env.setdefault(f"NETWORK_{name}_IPV{address.version}", str(address.ip))
        return Variables(env=env)

    @hookimpl
    def observe_pod(self, request: ObservePod) -> Observation:
        """Return one event for all links of a new pod. Otherwise each upgrade would repeat it for all pods."""
        links = sorted(_described(record) for record in request.records if record.allocation.network)
        if not (request.is_new and links):
            return Observation()
        return Observation(events=(PodEvent(reason="NetworkAttached", message="; ".join(links), warning=False),))


def _variable_part(interface: str) -> str:
    """Return an interface's name as a variable spells it: ``DATA_A`` for ``data-a``, ``DATAx5FA`` for ``data_a``.

    A small ``x`` occurs only before a character's code, so different interfaces never get the same variable.
    """
    return "".join(_IN_VARIABLE.get(character) or f"x{ord(character):02X}" for character in interface)


def _described(record: Record) -> str:
    interface, network = _interface(record), record.allocation.device_class
    link = interface if network in (interface, "") else f"{interface} (network {network})"
    of_pool = kinds.by_address(record.addresses.addresses, record.addresses.state) if record.addresses else {}
    addresses = " and ".join(kinds.described(address, of_pool) for address in _addresses(record)) or "no address"
    mac = record.attached.mac if record.attached else record.allocation.parameters.mac

    verb = "stands by for" if record.addresses and record.addresses.is_muted else "has"
    return f"{link} {verb} {addresses}" + (f" with MAC {mac}" if mac else "")


def _interface(record: Record) -> str:
    if record.attached:
        return record.attached.interface
    return record.allocation.parameters.pod_if_name or record.allocation.device_class


def _addresses(record: Record) -> Sequence[str]:
    """Return the link's addresses in CIDR form. A device for vfio has no link, and its program needs them most."""
    if record.attached:
        return record.attached.ips
    return record.addresses.addresses if record.addresses else ()
