"""What a class's ``locked`` and ``allowed`` let a claim ask for."""

from dataclasses import dataclass, field

import pytest

from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import COMMON_KEYS, Kind, effective
from dragoman_hookspecs import InvalidConfig
from dragoman_hookspecs.values import Megabits


@dataclass(frozen=True, kw_only=True)
class Mirror:
    everything: bool = field(default=False, metadata={"class_only": (True,)})
    then: Mirror | None = None


@dataclass(frozen=True, kw_only=True)
class Own:
    trust: bool | None = field(default=None, metadata={"class_only": (True,)})
    rate: Megabits | None = None
    peer: str | None = None
    weights: dict[str, dict[str, int]] = field(default_factory=dict)
    mirrors: tuple[Mirror, ...] = ()


KIND = Kind(type="vf", applies=COMMON_KEYS, own=Own)
V4, V6 = "interfaceSysctlIPv4", "interfaceSysctlIPv6"
VLANS = {"vlan": 10, "allowed": {"vlan": {"min": 100, "max": 199, "values": [300]}}}
RANGE = {"allowed": {"addresses": {"within": ["192.0.2.64/26", "2001:db8::/64"]}}}
ROUTES = {"allowed": {"routes.destination": {"within": ["10.0.0.0/16"]}}}
POOLS = {"allowed": {"addressFrom.pool": {"values": ["red"]}}}
REQUESTS = {"addressFrom": {"pool": "red"}, "allowed": {"requestedAddresses": {"within": ["192.0.2.64/26"]}}}
GUESTS = {"addressFrom": {"pool": "red"}, "allowed": {"ipamClaim.name": {}}}
NO_FORWARDING = {V4: {"forwarding": "0"}, "locked": [f"{V4}.forwarding"]}
SOMAXCONN = {"net.core.somaxconn": 500}
RATES = {"allowed": {"rateLimit.egress": {"max": "1G", "required": True}}}
ONLY = {"mtu": 9000, "locked": ["*"], "allowed": {"podIfName": {}, f"{V4}.arp_filter": {}}}


def faults(*entries, **options):
    """The last entry is the claim's."""
    sources = ["FromClass"] * (len(entries) - 1) + ["FromClaim"]
    configs = [OpaqueConfig(source=s, driver="d", parameters=p) for s, p in zip(sources, entries, strict=True)]
    try:
        effective(configs, "d", "net", KIND, **options)
    except InvalidConfig as error:
        return {fault.path: fault.message for fault in error.faults}
    return {}


@pytest.mark.parametrize(
    ("of_class", "of_claim"),
    [
        *((VLANS, {"vlan": vlan}) for vlan in (10, 100, 199, 300)),
        (VLANS, {}),
        (RANGE, {"addresses": ["192.0.2.64/24", "192.0.2.127/32", "2001:DB8::1/64"]}),
        (ROUTES, {"routes": [{"destination": "10.0.5.0/24"}]}),
        (POOLS, {"addressFrom": {"pool": "red"}}),
        (REQUESTS, {"requestedAddresses": ["192.0.2.70/24"]}),
        (GUESTS | {"ipamClaim": {"network": "blue"}, "locked": ["*"]}, {"ipamClaim": {"name": "web.lan"}}),
        (NO_FORWARDING, {V4: {"forwarding": "0", "arp_filter": "1"}}),
        (ONLY, {"podIfName": "net1", "mtu": 9000, V4: {"arp_filter": "1"}}),
        ({"locked": ["addresses"], "allowed": {"dhcp": {}}}, {"dhcp": True}),
        ({}, {"trust": False}),
        ({"podSysctls": SOMAXCONN}, {"podSysctls": SOMAXCONN, "promiscuous": False}),
        ({"locked": ["*"], "allowed": {"podSysctls": {}}}, {"podSysctls": SOMAXCONN}),
        ({}, {"podSysctls": {}}),
        (RATES, {"rateLimit": {"egress": "1Gbit"}}),
        (VLANS, {"vlan": "100"}),
        (ROUTES, {"routes": [{"destination": "10.0.5.1"}]}),
        (NO_FORWARDING, {V4: {"forwarding": 0}}),
        ({"mac": "02-00-00-00-00-0A", "locked": ["*"]}, {"mac": "0200.0000.000a"}),
        ({"allowed": {"mac": {"values": ["02-00-00-00-00-0A"]}}}, {"mac": "0200.0000.000a"}),
        ({"allowed": {"routes.table": {"values": ["7"]}}}, {"routes": [{"destination": "default", "table": 7}]}),
        ({"allowed": {"addresses": {"values": ["2001:DB8:0::1"]}}}, {"addresses": ["2001:db8::0:1/64"]}),
        ({"allowed": {"rate": {"max": "1Gbit"}}}, {"rate": "1000"}),
        ({"trust": True}, {"trust": True}),
        ({"allowed": {"trust": {"values": [True, False]}}}, {"trust": True}),
        ({"allowed": {"mirrors.everything": {}}}, {"mirrors": [{"everything": True}]}),
        ({"allowed": {"vlan": {"min": 100, "max": 100}}}, {"vlan": 100}),
        ({"allowed": {"vlan": {"min": 100, "required": True}}}, {"vlan": 4000}),
        ({"mtu": 9000, "allowed": {"mtu": {}}}, {"mtu": None}),
        ({"allowed": {"addresses": {"values": ["192.0.2.1/24"]}}}, {"addresses": ["192.0.2.1/24"]}),
        ({"allowed": {"peer": {"within": ["10.0.0.0/16"]}}}, {"peer": "10.0.5.1/24"}),
        ({"allowed": {"peer": {"values": ["2001:DB8::1"]}}}, {"peer": "2001:DB8::1"}),
        ({"allowed": {"weights.rx.low": {"values": ["7"]}}}, {"weights": {"rx": {"low": 7}}}),
        ({"locked": ["mtu"]}, {"dhcp": True}),
    ],
)
def test_a_claim_within_the_rules_is_accepted(of_class, of_claim):
    assert faults(of_class, of_claim) == {}


@pytest.mark.parametrize(
    ("of_class", "of_claim", "path", "text"),
    [
        *((VLANS, {"vlan": vlan}, "vlan", "300 or 100 to 199") for vlan in (0, 99, 200)),
        (VLANS, {"vlan": None}, "vlan", "cannot be unset"),
        (VLANS, {"vlan": "200"}, "vlan", "300 or 100 to 199"),
        *(({}, {"trust": word}, "trust", "only if the device class") for word in ("true", "ON", 1, "1", 1.0)),
        ({}, {"promiscuous": True}, "promiscuous", "only if the device class"),
        ({}, {"podSysctls": SOMAXCONN}, "podSysctls", "only if the device class"),
        ({"podSysctls": SOMAXCONN}, {"podSysctls": {"net.ipv4.ip_forward": 1}}, "podSysctls", "only if the device"),
        (RATES, {"rateLimit": {"egress": "1001M"}}, "rateLimit.egress", "allows at most 1000000000"),
        (RATES, {"rateLimit": None}, "rateLimit.egress", "is required"),
        ({"dhcp": True}, {"dhcpSendHostname": True}, "dhcpSendHostname", "only if the device class"),
        ({}, {"detachEbpf": "yes"}, "detachEbpf", "only if the device class"),
        ({"allowed": {"rate": {"max": 1000}}}, {"rate": "2Gbit"}, "rate", "at most 1000"),
        (ROUTES, {"routes": [{"destination": "10.1.0.1"}]}, "routes[0].destination", "within"),
        (NO_FORWARDING, {V4: {"forwarding": True}}, f"{V4}.forwarding", "locked"),
        ({"allowed": {"vlan": {"min": 100, "required": True}}}, {}, "vlan", "required"),
        ({"allowed": {"mtu": {"max": 1500}}}, {"mtu": 1501}, "mtu", "at most 1500"),
        ({"allowed": {"mtu": {"min": 1500}}}, {"mtu": 1499}, "mtu", "at least 1500"),
        ({"allowed": {"mtu": {"values": []}}}, {"mtu": 1500}, "mtu", "allows no value"),
        ({"allowed": {"peer": {"values": ["10.0.0.1"]}}}, {"peer": "10.0.0.2"}, "peer", '"10.0.0.1"'),
        ({"allowed": {"peer": {"within": ["10.1.0.0/16"]}}}, {"peer": "10.0.0.0/15"}, "peer", "within"),
        (RANGE, {"addresses": ["192.0.2.65/24", "192.0.2.128/24"]}, "addresses[1]", "within 192.0.2.64/26"),
        (RANGE, {"addresses": ["::c000:241/128"]}, "addresses[0]", "within"),
        (RANGE, {"dhcp": True}, "dhcp", "restricts addresses"),
        (ROUTES, {"routes": [{"destination": "10.0.0.0/8"}]}, "routes[0].destination", "within"),
        (ROUTES, {"routes": [{"destination": "default"}]}, "routes[0].destination", "within"),
        (REQUESTS, {"requestedAddresses": ["192.0.2.7"]}, "requestedAddresses[0]", "within 192.0.2.64/26"),
        (REQUESTS, {"addresses": ["192.0.2.7/24"]}, "addresses", "restricts requestedAddresses"),
        (REQUESTS, {"requestedAddresses": ["192.0.2.70", "192.0.2.71"]}, "requestedAddresses", "one address of each"),
        ({"addressFrom": {"pool": "red"}}, {"requestedAddresses": ["::2"]}, "requestedAddresses[0]", "only if the"),
        ({"allowed": {"requestedAddresses": {}}}, {"requestedAddresses": ["::2"]}, "requestedAddresses", "needs addr"),
        ({"addressFrom": {"pool": "red"}}, {"ipamClaim": {"name": "web"}}, "ipamClaim.name", "only if the"),
        (GUESTS, {"ipamClaim": {"name": "web", "network": "blue"}}, "ipamClaim.network", "only if the"),
        (GUESTS, {"ipamClaim": {"name": "../web"}}, "ipamClaim.name", "DNS"),
        ({"allowed": {"ipamClaim.name": {}}}, {"ipamClaim": {"name": "web"}}, "ipamClaim", "needs addressFrom"),
        (POOLS, {"addressFrom": {"pool": "blue"}}, "addressFrom.pool", '"red"'),
        (POOLS, {"addressFrom": {"cni": "blue"}}, "addressFrom.cni", "restricts addressFrom.pool"),
        (POOLS, {"addresses": ["192.0.2.1/24"]}, "addresses", "restricts addressFrom.pool"),
        (NO_FORWARDING, {V4: {"forwarding": "1"}}, f"{V4}.forwarding", "locked"),
        ({"locked": [V4]}, {"forwarding": True}, "forwarding", f"restricts {V4}"),
        ({"vrf": {"name": "red"}, "locked": ["vrf.name"]}, {"vrf": None}, "vrf.name", "locked"),
        ({"vrf": {"name": "red"}, "locked": ["vrf"]}, {"vrf": {"name": "blue"}}, "vrf", "locked"),
        ({"locked": ["*"]}, {"mirrors": [{}]}, "mirrors", "locked"),
        ({"locked": ["forwarding"]}, {V6: {"force_forwarding": "1"}}, f"{V6}.force_forwarding", "restricts"),
        (
            {"locked": ["ethtool.features.rx-gro"]},
            {"ethtool": {"features": {"gro": True}}},
            "ethtool.features.gro",
            "restricts",
        ),
        (ONLY, {"mtu": None}, "mtu", "locked"),
        (ONLY, {V4: {"rp_filter": "0"}}, f"{V4}.rp_filter", "locked"),
        ({}, {"trust": True}, "trust", "only if the device class"),
        ({"trust": False}, {"trust": True}, "trust", "only if the device class"),
        ({}, {"mirrors": [{}, {"everything": True}]}, "mirrors[1].everything", "only if the device class"),
        ({}, {"mirrors": [{"then": {"then": {"everything": True}}}]}, "mirrors[0].then.then.everything", "only if"),
        ({"allowed": {"trust": {"values": [False]}}}, {"trust": True}, "trust", "allows false"),
        ({}, {"trust": True, "allowed": {"trust": {}}}, "allowed", "device class"),
    ],
)
def test_a_claim_outside_the_rules_is_refused(of_class, of_claim, path, text):
    found = faults(of_class, of_claim)
    assert list(found) == [path]
    assert text in found[path]


@pytest.mark.parametrize(
    ("of_class", "path", "text"),
    [
        ({"locked": ["mtu", "address"]}, "locked[1]", "did you mean addresses"),
        ({"locked": [f"{V4}.forwardng"]}, "locked[0]", "did you mean forwarding"),
        *(({"locked": [name]}, "locked[0]", "no parameter") for name in ("", "own", "mtu.x", "routes.0", f"{V4}.*")),
        ({"allowed": {"vlans": {}}}, "allowed.vlans", "did you mean vlan"),
        ({"allowed": {"vlan": {"maximum": 1}}}, "allowed.vlan.maximum", "max"),
        ({"allowed": {"vlan": {"min": 2, "max": 1}}}, "allowed.vlan.min", "greater"),
        ({"allowed": {"vlan": {"values": ["red"]}}}, "allowed.vlan.values", "wrong type"),
        ({"allowed": {"mac": {"max": 1}}}, "allowed.mac", "number"),
        ({"allowed": {"addresses": {"within": ["10.0.0.1/8"]}}}, "allowed.addresses.within[0]", "write 10.0.0.0/8"),
        ({"allowed": {"mtu": {"within": ["10.0.0.0/8"]}}}, "allowed.mtu", "needs an address"),
        ({"locked": ["mtu"], "allowed": {"mtu": {}}}, "allowed.mtu", "also in locked"),
    ],
)
def test_a_mistake_in_the_rules_is_refused(of_class, path, text):
    assert text in faults(of_class, {}, class_known=False)[path]


def test_a_later_entry_of_the_class_does_not_widen_an_earlier_one():
    assert "vlan" in faults(VLANS, {"allowed": {"vlan": {}}}, {"vlan": 200})


def test_the_rules_of_another_requests_class_do_not_apply():
    configs = [
        OpaqueConfig(source="FromClass", driver="d", parameters={"locked": ["mtu"]}, requests=("other",)),
        OpaqueConfig(source="FromClaim", driver="d", parameters={"mtu": 1400}),
    ]
    assert effective(configs, "d", "net", KIND)[0] == {"mtu": 1400}


def test_a_value_of_the_wrong_shape_is_reported_as_that_and_not_as_locked():
    found = faults({"locked": ["vrf.name"]}, {"vrf": "red"})
    assert list(found) == ["vrf"]


def test_a_claim_checked_without_its_class_may_have_values_that_need_permission():
    assert faults({"trust": True}, class_known=False) == {}


def test_a_class_that_spans_managers_may_lock_a_parameter_of_any_installed_one():
    plain = Kind(type="plain", applies=COMMON_KEYS)
    configs = [OpaqueConfig(source="FromClass", driver="d", parameters={"mtu": 1400, "locked": ["trust"]})]
    assert effective(configs, "d", "net", plain, installed=[plain, KIND])[0] == {"mtu": 1400}
    with pytest.raises(InvalidConfig, match=r"locked\[0\]"):
        effective(configs, "d", "net", plain, installed=[plain])


@pytest.mark.parametrize(
    ("lists", "served"),
    [([], True), ([["red", "blue"]], True), ([["blue"]], False), ([[]], False), ([["red"], ["blue"]], False)],
)
def test_a_class_serves_only_the_namespaces_that_each_of_its_entries_lists(lists, served):
    found = faults({}, *({"namespaces": each} for each in lists), {}, namespace="red")
    assert found == ({} if served else {"": "namespace red is not among the namespaces that are allowed"})


def test_a_namespace_with_an_impossible_name_is_a_mistake_of_the_class():
    assert list(faults({"namespaces": ["red", "team-*"]}, {})) == ["namespaces[1]"]


@pytest.mark.parametrize("of_claim", [{"namespaces": ["red"]}, {"namespaces": None}, {"reportAs": {"name": "a/b"}}])
def test_a_claim_cannot_set_what_belongs_to_the_class(of_claim):
    found = faults({"namespaces": ["blue"], "reportAs": {"name": "blue/net"}}, of_claim, namespace="red")
    assert found == dict.fromkeys(of_claim, "belongs to the parameters of a device class")


def test_a_managers_own_parameter_wins_over_a_newer_key_of_classes():
    @dataclass(frozen=True, kw_only=True)
    class Older:
        namespaces: int = 1

    kind = Kind(type="nvme", applies=frozenset(), own=Older)
    configs = [
        OpaqueConfig(source=each, driver="d", parameters={"namespaces": 4}) for each in ("FromClass", "FromClaim")
    ]
    assert effective(configs, "d", "net", kind, namespace="red")[1].own == Older(namespaces=4)


def test_an_own_parameter_needs_no_permission_because_a_later_common_one_has_its_name():
    @dataclass(frozen=True, kw_only=True)
    class Older:
        promiscuous: bool = False

    claim = OpaqueConfig(source="FromClaim", driver="d", parameters={"promiscuous": True})
    _, parameters = effective([claim], "d", "net", Kind(type="tap", applies=frozenset(), own=Older))
    assert (parameters.own.promiscuous, parameters.promiscuous) == (True, None)


@pytest.mark.parametrize(
    ("of_class", "message"),
    [
        ({"podSysctls": {"kernel.shmmax": 1}}, "name of a network sysctl"),
        ({"podSysctls": {"net.core/../../kernel.shmmax": 1}}, "name of a network sysctl"),
        ({"podSysctls": {"net.ipv4.conf.all.rp_filter": "strict"}}, "must be a whole number"),
        ({"rateLimit": {"ingress": 100}}, "bits per second from 8k"),
        ({"rateLimit": {"ingress": "1M", "egressBurst": 5000}}, "needs rateLimit.egress"),
    ],
)
def test_not_even_a_class_can_set_invalid_sysctls_or_limits(of_class, message):
    (found,) = faults(of_class, {}).values()
    assert message in found


VIA = {"destination": "default", "gateway": "192.0.2.1"}
LINKED = {"addresses": ["192.0.2.9/24", "2001:db8::9/64"]}


@pytest.mark.parametrize(
    ("of_class", "route"),
    [
        ({"routes": [VIA], "locked": ["routes"]}, VIA | {"destination": "0.0.0.0/0", "table": 254, "metric": 0}),
        ({"routes": [{"destination": "::/0"}], "locked": ["*"]}, {"destination": "default", "gateway": "::"}),
        ({"allowed": {"routes.destination": {"within": ["0.0.0.0/0"]}}}, VIA),
        ({"allowed": {"routes.destination": {"values": ["0.0.0.0/0"]}}}, VIA),
        ({"allowed": {"routes.destination": {"values": ["default"]}}}, {"destination": "::/0"}),
    ],
)
def test_rules_compare_routes_by_meaning(of_class, route):
    assert faults(LINKED | of_class, {"routes": [route]}) == {}
    assert faults(LINKED | of_class, {"routes": [{"destination": "fd00:9::/64"}]})


@pytest.mark.parametrize(
    "of_claim", [{"sourceRouting": True}, {"keepClusterRoutes": True}, {"clusterNetworks": ["0.0.0.0/1"]}]
)
def test_a_rule_for_routes_locks_what_derives_routes(of_claim):
    (key,) = of_claim
    assert "restricts routes" in faults({"locked": ["routes"]}, of_claim)[key]
    assert faults({"locked": ["routes"], "allowed": {key: {}}}, of_claim) == {}


@pytest.mark.parametrize(
    ("rules", "is_allowed"),
    [
        ({"locked": ["*"], "allowed": {"routes": {}}}, True),
        ({"locked": ["*"]}, False),
        ({"locked": ["routes"]}, False),
        ({"locked": ["removeDefaultRoute"], "allowed": {"routes": {}}}, False),
        ({"allowed": {"routes": {}, "routes.destination": {"within": ["10.0.0.0/8"]}}}, False),
        ({"locked": ["*", "routes.gateway"], "allowed": {"routes": {}}}, False),
        ({"locked": ["*"], "allowed": {"routes.metric": {}}}, False),
        ({"routes": [{"destination": "10.0.0.0/8"}], "allowed": {"routes": {"required": True}}}, False),
    ],
)
def test_a_claim_may_remove_the_default_route_if_it_may_have_any_route(rules, is_allowed):
    assert list(faults(rules, {"removeDefaultRoute": True})) == ([] if is_allowed else ["removeDefaultRoute"])


def test_a_list_of_destinations_allows_a_default_route_only_if_it_names_one():
    rules = {"allowed": {"routes.destination": {"values": ["10.0.0.0/8"]}}}
    assert list(faults(rules, {"routes": [{"destination": "0.0.0.0/0"}]})) == ["routes[0].destination"]


def test_an_entry_with_other_rules_serves_every_namespace():
    assert faults({"locked": ["mtu"]}, {}, namespace="red") == {}
