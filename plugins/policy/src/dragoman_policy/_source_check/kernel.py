"""Tests whether this node's kernel can run the source check, by loading sample rules into an empty namespace.

No part of the check is optional, so any missing kernel option is an error.
"""

from dragoman_hookspecs import DeviceError
from dragoman_policy._nftables import Nftables, Unsupported
from dragoman_policy._probes import accepts, empty_namespace, lacks
from dragoman_policy._source_check.parameters import SourceCheckParameters
from dragoman_policy._source_check.rules import SourceAddresses, frame_rules, loopback_rules
from dragoman_policy._source_check.table import EGRESS, POSTROUTING, Hook, Table, Wanted

_SAMPLE = SourceAddresses(frozenset(["02:00:00:00:00:01"]), frozenset(["192.0.2.1", "2001:db8::1"]))


class KernelSupport:
    """The prober of the kernel. Only a success is remembered, because a module may get loaded later. Thread-safe."""

    def __init__(self, nftables: Nftables) -> None:
        self._nftables = nftables
        self._working: set[str] = set()

    def require(self, hook: str) -> None:
        """Check that the rules load at this nftables hook. Raises ``DeviceError`` with what the kernel lacks."""
        if hook in self._working:
            return

        wanted = Wanted(chains=frame_rules(_SAMPLE, SourceCheckParameters()), hooks={Hook(hook, "lo")})
        try:
            with empty_namespace() as namespace:
                Table(namespace, "netdev", "probe").write(self._nftables, wanted)
                if hook == EGRESS:  # a pod that is checked inside also gets this table
                    loopback = Wanted(chains=loopback_rules(1), hooks={Hook(POSTROUTING)})
                    Table(namespace, "inet", "probe").write(self._nftables, loopback)
        except Unsupported as error:
            cause = self._missing() or error
            raise DeviceError(f"the source check cannot be enforced: {cause}; use another node or class") from error
        self._working.add(hook)

    def _missing(self) -> str:
        """Return a clause that names the missing kernel option, or "" if none is found."""
        if not accepts(self._nftables, "netdev"):
            return f"{lacks('NF_TABLES_NETDEV')}, so it cannot filter a link's frames"
        if not accepts(self._nftables, "inet"):
            return lacks("NF_TABLES_INET")
        if not accepts(self._nftables, "netdev", {"counter": "probe"}):
            return f"{lacks('NFT_OBJREF')}, so it has no named counters"
        return ""
