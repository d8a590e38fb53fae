"""The intended differences in links and tables. Whether packets still arrive is for test_flows.py to show.

plugins/multus/README.md lists each under its name, except those in ``UNNOTICED``.
"""

import re
from collections.abc import Sequence

from tests.cni.observe import Facts

_ARP = r"sysctl net\.ipv4\.conf\.net.\.arp_(announce: 0 \| 2|ignore: 0 \| 1)"
_OVER_ETH0, _OVER_NET = r"dev (eth0|None) via \S+", r"dev net. via \S+"
_DETOUR = r"( dst \S+ dstlen \d+)?( suppress_\w+ \d+)?: - \| table (own|main) priority 32765"

PATTERNS = {
    "link alias": [r"link \S+ ifalias: (-|nic0) \| (-|dragoman:.*)"],
    "announcements": [r"sysctl net\.ipv.\.conf\.net.\.(arp|ndisc)_notify: .*"],
    "duplicate address detection": [r"sysctl net\.ipv6\.conf\.net.\.accept_dad: 0 \| 1"],
    "a default route on the link": [r"route4 table main default dev eth0: (.*) \| \1 metric 100000"],
    "dhcp": [
        _ARP,
        rf"rule4 src (ETH0|192\.0\.2\.50){_DETOUR}",
        r"route. table own \S+ dev (eth0|net1): - \| .*",
        r"route. table main \S+ dev eth0: - \| .* metric 100\d{5}.*",
        r"route4 table main default dev eth0: (.*) \| \1 metric 100000",
        r"route. table main \S+ dev eth0: (.*) \| gateway \S+ metric 100\d{5}, \1",
        r"address .* dynamic: - \| True",
        r"route4 table \w+ \S+ dev net1: (.*) \| \1 metric 100\d{5}",
    ],
    "sbr": [
        _ARP,
        rf"rule. src (ETH0|all( oif net1| ipproto .*)?){_DETOUR}",
        rf"lookup (192\.0\.2\.200|198\.51\.100\.200|10\.20\.0\.1): {_OVER_ETH0} \| {_OVER_NET}",
        r"route. table own \S+ dev net1: gateway (192\.0\.2\.1|2001:db8::1).* \| -",
    ],
    "a route with a table": [
        r"route4 table 7 192\.0\.2\.0/24 dev net1: - \| prefsrc \S+ scope link",
        r"lookup 192\.0\.2\.200 from \S+: dev net1 via 192\.0\.2\.1 \| dev net1 via None",
    ],
    "two links in one subnet": [
        _ARP,
        rf"rule4 src [0-9.]+{_DETOUR}",
        r"route4 table own \S+ dev net2: - \| .*",
        r"route4 table main \S+ dev net1: (.*) \| \1 metric 1",
        rf"lookup .*: {_OVER_NET} \| {_OVER_NET}",
    ],
    "vrf": [r"sysctl net\.ipv4\.(tcp|udp)_l3mdev_accept: 0 \| 1"],
    "MTU of the bridge": [r"(bridge br-node|port of net1) mtu: 1500 \| 9000"],
    "a tagged trunk": [r"port of net1 vlan 1: .* \| -"],
    "bandwidth": [
        r"link ifb kind: - \| ifb",
        r"qdisc (ifb|net1): - \| (ingress, )?tbf",
        r"qdisc port of net1: (ingress, )?tbf \| -",
    ],
}
"""Each matches all of a line ``<fact>: <with the CNI plugins> | <with Dragoman>``, in which ``-`` is an absent fact."""

UNNOTICED = {
    "link alias": "a created link has Dragoman's tag",
    "announcements": "arp_notify and ndisc_notify are on for each family with an address; under CNI, that varies",
    "duplicate address detection": "only the link-local address has it; bridge turns it off unless enabledad is set",
    "a default route on the link": "that of eth0 is behind it by its metric, and not by its place in the table",
}
"""Nor would a user notice the numbers of tables, or that a route to the link's own subnet becomes its two halves."""

ANYWHERE = frozenset({"link alias", "announcements", "duplicate address detection"})
"""Those that a case need not name."""


def mismatches(theirs: Facts, ours: Facts, names: Sequence[str]) -> list[str]:
    """Return each difference that is not one of these intended ones, and each of those that does not show."""
    keys = sorted(key for key in theirs | ours if theirs.get(key) != ours.get(key))
    lines = [f"{key}: {theirs.get(key, '-')} | {ours.get(key, '-')}" for key in keys]
    unintended = [line for line in lines if not any(_explains(name, line) for name in (*names, *ANYWHERE))]
    return unintended + [f"{name}: not seen" for name in names if not any(_explains(name, line) for line in lines)]


def _explains(name: str, line: str) -> bool:
    return any(re.fullmatch(pattern, line) for pattern in PATTERNS[name])
