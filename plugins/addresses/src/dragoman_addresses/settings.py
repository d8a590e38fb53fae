"""The settings of the pool provider, the CNI provider and the address controller, and the check of a pool's name."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from dragoman_hookspecs import HOST_ONLY, InvalidConfig, rules
from dragoman_hookspecs.rules import dns_subdomain
from dragoman_hookspecs.values import Seconds

CNI_VERSIONS = ("0.3.0", "0.3.1", "0.4.0", "1.0.0", "1.1.0")


def pool_name_error(name: str) -> str | None:
    """Return why the API server refuses this name for an AddressPool, or None."""
    if dns_subdomain(name) is None:
        return None
    return f"{name!r} cannot be a pool's name: at most 253 of a-z, 0-9, '-' and '.', with a letter or digit at each end"


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolSettings:
    """Addresses from AddressPool objects."""

    idle_seconds: Seconds = 60
    """How long a node keeps a block in which no address is used."""
    wait_seconds: Seconds = 10
    """How long a claim waits for an address to be released, before the kubelet has to retry."""

    def __post_init__(self) -> None:
        if not 0 <= self.wait_seconds <= 20:
            raise InvalidConfig.at("waitSeconds", f"must be between 0 and 20, not {self.wait_seconds}")
        if not 1 <= self.idle_seconds <= 86400:
            raise InvalidConfig.at("idleSeconds", f"must be between 1 and 86400, not {self.idle_seconds}")


@dataclass(frozen=True, slots=True, kw_only=True)
class ControllerSettings:
    """The controller of address pools."""

    grace_seconds: Seconds = 900
    """How long a node keeps its addresses after its Node object, and the claims that hold them, are gone."""
    retention_seconds: Seconds = 600
    """How long stable addresses wait for their deleted StatefulSet or claim, or for their range, to return."""

    def __post_init__(self) -> None:
        for key, seconds in (("graceSeconds", self.grace_seconds), ("retentionSeconds", self.retention_seconds)):
            if seconds < 0:
                raise InvalidConfig.at(key, f"must be 0 or more, not {seconds}")


@dataclass(frozen=True, slots=True, kw_only=True)
class CniNetwork:
    """One IPAM configuration."""

    name: str
    """The name that claims use, and the CNI network name."""
    binary: Path
    """Absolute path of the IPAM plugin."""
    ipam: Mapping[str, Any] = field(default_factory=dict)
    """The `ipam` section of the CNI configuration; `type` defaults to the binary's name."""
    cni_version: str = "1.0.0"
    """The version of the CNI protocol."""
    namespaces: tuple[str, ...] = ()
    """The namespaces whose claims may use this network; all if empty."""
    needs_link: bool | None = None
    """Run the plugin once the link is in the pod; by default only `dhcp` is."""
    timeout_seconds: Seconds = 25
    """How long one run of the plugin may take. With `needsLink`, ADD gets at least 300 s."""
    nv_ipam_pools: tuple[str, ...] = ()
    """The pools of nv-ipam that claims may choose. Names may have the wildcards `*` and `?`."""

    def __post_init__(self) -> None:
        if message := rules.dns_label(self.name):
            raise InvalidConfig.at("name", message)
        if not self.binary.is_absolute():
            raise InvalidConfig.at("binary", f"must be an absolute path, such as /opt/cni/bin/{self.binary.name}")
        if self.cni_version not in CNI_VERSIONS:
            raise InvalidConfig.at("cniVersion", f"must be one of {', '.join(CNI_VERSIONS)}")
        if not 0 < self.timeout_seconds <= 3600:
            raise InvalidConfig.at("timeoutSeconds", "must be more than 0 and at most 3600")


@dataclass(frozen=True, slots=True, kw_only=True)
class CniSettings:
    """Addresses from CNI IPAM plugins."""

    networks: tuple[CniNetwork, ...] = field(default=(), metadata=HOST_ONLY)
    """The IPAM configurations that claims can select by name."""

    def __post_init__(self) -> None:
        names = [network.name for network in self.networks]
        for index, name in enumerate(names):
            if name in names[:index]:
                raise InvalidConfig.at(f"networks[{index}].name", f"{name} is used twice")
