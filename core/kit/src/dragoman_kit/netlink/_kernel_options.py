"""Names the build option that a kernel lacks, for the error message when it refuses an rtnetlink request.

The errno alone proves nothing: EOPNOTSUPP and ENOENT have many causes. So this goes by the kernel's own explanation.
"""

import socket

from dragoman_kit.netlink.wire import Entry

_LINKS = {
    "bond": ("BONDING", "bonding"),
    "bridge": ("BRIDGE", "bridge"),
    "dummy": ("DUMMY", "dummy"),
    "ifb": ("IFB", "ifb"),
    "ipvlan": ("IPVLAN", "ipvlan"),
    "ipvtap": ("IPVTAP", "ipvtap"),
    "macvlan": ("MACVLAN", "macvlan"),
    "macvtap": ("MACVTAP", "macvtap"),
    "veth": ("VETH", "veth"),
    "vlan": ("VLAN_8021Q", "8021q"),
    "vrf": ("NET_VRF", "vrf"),
}
_QDISCS = {"tbf": ("NET_SCH_TBF", "sch_tbf"), "ingress": ("NET_SCH_INGRESS", "sch_ingress")}
_BY_EXPLANATION = {
    "Unknown device type": _LINKS,
    "Specified qdisc kind is unknown": _QDISCS,
    "Specified qdisc not found": _QDISCS,  # older kernels
    "TC classifier not found": {"u32": ("NET_CLS_U32", "cls_u32"), "bpf": ("NET_CLS_BPF", "cls_bpf")},
}
"""By the kernel's explanation, and then by kind of link, qdisc or filter: the build option and the module."""
_ROUTING_RULES = {socket.AF_INET: "IP_MULTIPLE_TABLES", socket.AF_INET6: "IPV6_MULTIPLE_TABLES"}


def missing_option(request: Entry, explanation: str) -> str:
    """Return a clause that names the option, or "" if the request was refused for another reason."""
    if explanation in _BY_EXPLANATION:
        option_and_module = _BY_EXPLANATION[explanation].get(_kind(request))
        if option_and_module:
            return _lacks(*option_and_module)
    if explanation == "Failed to load TC action module" and "TCA_MIRRED_PARMS" in str(request.get("options")):
        return _lacks("NET_ACT_MIRRED", "act_mirred")
    if explanation == "Rule family not supported" and request.get("family") in _ROUTING_RULES:
        return f"this node's kernel lacks CONFIG_{_ROUTING_RULES[request['family']]}, or has that IP version turned off"
    return ""


def _kind(request: Entry) -> str:
    """Return the kind of link, qdisc or filter that is asked for."""
    link_info = dict(request.get("IFLA_LINKINFO", {}).get("attrs", ()))
    return str(link_info.get("IFLA_INFO_KIND") or request.get("kind", ""))


def _lacks(option: str, module: str) -> str:
    return f"this node's kernel lacks CONFIG_{option}, or cannot load the module {module}"
