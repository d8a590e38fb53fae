"""Translates the settings of nv-ipam, the IPAM plugin of NVIDIA's Network Operator.

Its pools do not become AddressPools. Agents call the plugin instead, because only its daemon knows what is free.
"""

from dataclasses import replace
from typing import Final

from dragoman_hookspecs import rules
from dragoman_multus._definition.network import Ipam
from dragoman_multus._json.go_json import Fields, shown

NAME: Final = "nv-ipam"
"""The name of the plugin, and of its entry in the agents' settings."""
_FIXED_ADDRESS: Final = ("allocateDefaultGateway", "allocateIPWithIndex")
ARGUMENTS: Final = ("poolNames", "poolType", *_FIXED_ADDRESS)
"""The keys of ``args.cni`` and of a pod's ``cni-args`` that nv-ipam reads, besides ``ips``."""

_ENTRY: Final = f"the entry {NAME} in pluginConfigs.cniIpam.networks"
_POOL_TYPES: Final = ("ippool", "cidrpool")


def read(section: Fields, network: str) -> Ipam:
    """Translate the ``ipam`` section of the CNI configuration called ``network``.

    The pools' names are checked later, by ``with_arguments``. ``drop`` records a note that a key has no effect.
    """
    section.note("type", f"{NAME} must keep running, and the agents need {_ENTRY}; its pools were not checked")
    program_keys = ("daemonSocket", "daemonCallTimeoutSeconds", "confDir", "logFile", "logLevel")
    section.drop(f"not passed on; set it under ipam of {_ENTRY}", *program_keys)

    # Without poolName, the pool is named after the network, unless forcePoolName demands an explicit name.
    default = "" if section.flag("forcePoolName") else network
    names = section.text("poolName") or default
    pool_type = section.choice("poolType", *_POOL_TYPES) or _POOL_TYPES[0]
    return Ipam(plugin=NAME, pools=tuple(names.split(",")) if names else (), pool_type=pool_type)


def with_arguments(plugin: Fields, ipam: Ipam) -> Ipam:
    """Apply ``args.cni`` of the main plugin, which overrides its ``ipam`` section, and check the pools' names."""
    arguments = plugin.section("args").section("cni")
    for key in _FIXED_ADDRESS:
        if is_given(arguments, key):
            arguments.error(key, f"is not passed to {NAME}; use ips in the pod's annotation, or keep Multus for this")

    overriding = arguments.texts("poolNames")
    place, key = (arguments, "poolNames") if overriding else (plugin.section("ipam"), "poolName")
    pools = overriding or ipam.pools
    if not 1 <= len(pools) <= 2:
        place.error(key, f"must name one or two pools, not {len(pools)}")
    for name in pools[:2]:
        name_error = rules.dns_subdomain(name)
        if name_error:
            place.invalid(key, name, f"{shown(name)} is not the name of a pool")
    return replace(ipam, pools=pools, pool_type=arguments.choice("poolType", *_POOL_TYPES) or ipam.pool_type)


def is_given(arguments: Fields, key: str) -> bool:
    """Return whether an argument has an effect. The number 0 counts, because it is a valid index; false does not."""
    value = arguments.raw(key)
    return value is not False and value not in (None, "", [])


def source(ipam: Ipam) -> str:
    """Return the value of ``addressFrom.cni``."""
    return f"{NAME}/{ipam.pool_type}/{','.join(ipam.pools)}"
