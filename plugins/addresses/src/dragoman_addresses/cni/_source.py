"""Parses and checks the parameter ``addressFrom.cni``.

Its value is ``NETWORK``, the name of an entry in ``pluginConfigs.cniIpam.networks``. For NVIDIA's IPAM plugin nv-ipam,
it can also choose that plugin's pools: ``NETWORK/TYPE/POOL[,POOL]``.
"""

from dataclasses import dataclass

from dragoman_hookspecs import JsonObject, rules

_POOL_TYPES = ("ippool", "cidrpool")
_MAX_POOLS = 2
"""The most pools that nv-ipam takes, such as one for each IP family."""


@dataclass(frozen=True, slots=True)
class Source:
    """A parsed value of ``addressFrom.cni``."""

    network: str
    """The name of the entry in the settings."""
    pool_type: str = ""
    pools: tuple[str, ...] = ()
    """The pools of nv-ipam that the claim chooses."""

    @classmethod
    def of(cls, text: str) -> Source:
        """Split any text; ``source_error`` checks it."""
        network, slash, choice = text.partition("/")
        pool_type, _, pools = choice.partition("/")
        return cls(network, pool_type, tuple(pools.split(",")) if slash else ())

    @property
    def ipam(self) -> JsonObject:
        """The keys that it adds to the entry's ``ipam``."""
        return {"poolName": ",".join(self.pools), "poolType": self.pool_type} if self.pools else {}


def source_error(text: str) -> str | None:
    """Return why no node can serve this source, or None."""
    source = Source.of(text)
    # The checks of ``rules`` return an error message, or None for a valid name.
    has_valid_names = not any(map(rules.dns_subdomain, source.pools))
    is_valid_choice = source.pool_type in _POOL_TYPES and len(source.pools) <= _MAX_POOLS and has_valid_names
    if source.pools and not is_valid_choice:
        return f"{text!r} must be NETWORK, or NETWORK/ippool/POOL or NETWORK/cidrpool/POOL with one or two pools"
    return rules.dns_label(source.network)
