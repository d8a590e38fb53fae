"""Checks the sysctls in a device's parameters by their names and values alone, without a kernel."""

import difflib
import re

from dragoman_hookspecs import rules

__all__ = ["KNOWN_SYSCTLS", "POD_SYSCTL", "check_pod_sysctl", "check_sysctl", "check_sysctl_name"]

# The interface sysctls of Linux 7.3. A name that resembles none of them passes, because a newer kernel may have it.
_NAMES = {
    "IPv4": """
        accept_local accept_redirects accept_source_route arp_accept arp_announce arp_evict_nocarrier arp_filter
        arp_ignore arp_notify bc_forwarding bootp_relay disable_policy disable_xfrm drop_gratuitous_arp
        drop_unicast_in_l2_multicast force_igmp_version forwarding igmpv2_unsolicited_report_interval
        igmpv3_unsolicited_report_interval ignore_routes_with_linkdown log_martians mc_forwarding medium_id
        promote_secondaries proxy_arp proxy_arp_pvlan route_localnet rp_filter secure_redirects send_redirects
        shared_media src_valid_mark tag
    """,
    "IPv6": """
        accept_dad accept_ra accept_ra_defrtr accept_ra_from_local accept_ra_min_hop_limit accept_ra_min_lft
        accept_ra_mtu accept_ra_pinfo accept_ra_rt_info_max_plen accept_ra_rt_info_min_plen accept_ra_rtr_pref
        accept_redirects accept_source_route accept_untracked_na addr_gen_mode autoconf dad_transmits disable_ipv6
        disable_policy drop_unicast_in_l2_multicast drop_unsolicited_na enhanced_dad force_forwarding
        force_mld_version force_tllao forwarding hop_limit ignore_routes_with_linkdown ioam6_enabled ioam6_id
        ioam6_id_wide keep_addr_on_down max_addresses max_desync_factor mldv1_unsolicited_report_interval
        mldv2_unsolicited_report_interval mtu ndisc_evict_nocarrier ndisc_notify ndisc_tclass optimistic_dad
        proxy_ndp ra_defrtr_metric ra_honor_pio_life ra_honor_pio_pflag regen_max_retry regen_min_advance
        router_probe_interval router_solicitation_delay router_solicitation_interval
        router_solicitation_max_interval router_solicitations rpl_seg_enabled seg6_enabled stable_secret
        mc_forwarding suppress_frag_ndisc temp_prefered_lft temp_valid_lft use_oif_addrs_only
        use_optimistic use_tempaddr
    """,
}
KNOWN_SYSCTLS = {family: frozenset(names.split()) for family, names in _NAMES.items()}
_INTEGER = re.compile(r" *-?([0-9]{1,10}|0[xX][0-9a-fA-F]{1,8}) *")

POD_SYSCTL = "net([.][A-Za-z0-9_-]{1,64}){2,5}"
"""The pattern of a name in ``podSysctls``. No part can leave ``/proc/sys/net``."""


def check_pod_sysctl(name: str, value: str) -> str | None:
    """Return what is wrong with one entry of ``podSysctls``, or None."""
    if not re.fullmatch(POD_SYSCTL, name):
        return "must be the name of a network sysctl with dots, such as net.core.somaxconn"
    match name.split("."):
        # An interface's sysctl, such as net.ipv4.conf.net1.rp_filter, gets the stricter check if its name is known.
        case ["net", "ipv4" | "ipv6" as protocol, "conf", _, leaf]:
            family = "IPv4" if protocol == "ipv4" else "IPv6"
            if leaf in KNOWN_SYSCTLS[family]:
                return check_sysctl(family, leaf, value)
    return rules.sysctl_value(value)


def check_sysctl(family: str, name: str, value: str) -> str | None:
    """Return what is wrong with one sysctl of ``family`` (``IPv4`` or ``IPv6``), or None."""
    if message := rules.sysctl_leaf(name):
        return message
    if message := rules.sysctl_value(value):
        return message if value else "has an empty value"

    if name not in KNOWN_SYSCTLS[family]:
        return _mistaken_name(family, name)
    if name == "mc_forwarding":
        return "is read-only"
    if name == "stable_secret":
        return rules.ip_address(value)  # the kernel reads this secret in the form of an IPv6 address
    return None if _INTEGER.fullmatch(value) else f"must be a whole number such as 0 or 1, not {value!r}"


def check_sysctl_name(family: str, name: str) -> str | None:
    """Return what is wrong with the name of a sysctl of ``family``, or None."""
    if name in KNOWN_SYSCTLS[family]:
        return None
    return rules.sysctl_leaf(name) or _mistaken_name(family, name)


def _mistaken_name(family: str, name: str) -> str | None:
    """Return an error if an unknown name belongs to the other IP family or looks like a typo, else None."""
    for other_family, known_names in KNOWN_SYSCTLS.items():
        if name in known_names:
            return f"is a sysctl of {other_family}; move it to interfaceSysctl{other_family}"

    similar = difflib.get_close_matches(name, KNOWN_SYSCTLS[family], n=1, cutoff=0.88)
    return f"is not a sysctl; did you mean {similar[0]}?" if similar else None
