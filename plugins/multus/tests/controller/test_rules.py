"""The administrator's rules for definitions."""

import json
import shlex

import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.rule_advice import how_to_share
from dragoman_multus._controller.settings import MultusSettings

VF = "example.com/vf"
MACVLAN, BRIDGE, SRIOV = {"type": "macvlan", "master": "eth1"}, {"type": "bridge", "bridge": "br0"}, {"type": "sriov"}
RULE = {"parents": ["eth1"], "bridges": ["br?"], "resources": [VF], "vlans": [0, "100-199"], "subnets": ["10.1.0.0/16"]}


def refusal(config, namespace="team", rule=RULE, resources=(VF,), rule_for="team"):
    by_resource = config.get("type") == "sriov" and "deviceID" not in config
    annotations = {"k8s.v1.cni.cncf.io/resourceName": VF} if by_resource else {}
    metadata = {"name": "net", "namespace": namespace, "annotations": annotations}
    settings = decode(MultusSettings, {"namespaces": ["*"], "resources": list(resources), "rules": {rule_for: rule}})
    found = evaluate({"metadata": metadata, "spec": {"config": json.dumps(config)}}, settings, "net.dragoman.dev")
    assert bool(found.objects) is not bool(found.refusal)
    return found.refusal


def advised(message, namespace="team"):
    """Return the rule that Helm would get from a shell."""
    key, _, rule = shlex.split(message.partition("--set-json")[2].partition("; ")[0])[0].partition("=")
    assert key == f"multus.rules.{namespace}"
    return json.loads(rule)


def static(*addresses):
    return {"ipam": {"type": "static", "addresses": [{"address": each} for each in addresses]}}


def tuned(**keys):
    return {"plugins": [MACVLAN, {"type": "tuning", **keys}]}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("config", "words", "change"),
    [
        (MACVLAN | {"master": "eth10"}, "parent eth10", {"parents": ["eth1*"]}),
        (MACVLAN | {"master": "eth1.300"}, "parent eth1.300", {"parents": ["eth1.300"]}),
        ({"type": "ipvlan"}, "the link of the default route", {"parents": ["*"]}),
        (BRIDGE | {"bridge": "cni0"}, "bridge cni0", {"bridges": ["cni0"]}),
        ({"type": "host-device", "device": "eth1"}, "device eth1", {"devices": ["eth1"]}),
        ({"type": "host-device", "pciBusID": "0000:3b:00.1"}, "device 0000:3b:00.1", {"devices": ["0000:3B:*"]}),
        ({"type": "host-device", "pciBusID": "0000:3b:00.1"}, "device 0000:3b:00.1", {"devices": ["3B:00.1"]}),
        ({"type": "host-device", "hwaddr": "02:00:00:00:00:0a"}, "device 02:00:", {"devices": ["02-00-00-00-00-0A"]}),
        ({"type": "vlan", "master": "eth1", "vlanId": 200}, "VLAN 200", {"vlans": [200]}),
        (SRIOV | {"vlan": 99}, "VLAN 99", {"vlans": ["1-99"]}),
        (BRIDGE | {"vlanTrunk": [{"minID": 190, "maxID": 210}]}, "VLAN 200 and 10 more", {"vlans": ["0-210"]}),
        (MACVLAN | {"ipam": {"type": "whereabouts", "range": "10.0.0.0/8"}}, "10.0.0.0/8", {"subnets": ["0.0.0.0/0"]}),
        (MACVLAN | {"ipam": {"type": "host-local", "subnet": "fd00::/64"}}, "fd00::/64", {"subnets": ["fd00::/8"]}),
        (MACVLAN | static("10.96.0.1/16"), "10.96.0.1", {"subnets": ["10.96.0.0/24"]}),
        (MACVLAN | static("10.96.0.1/16"), "10.96.0.1", {"subnets": ["10.96.0.1"]}),
        (MACVLAN | {"mode": "passthru"}, "passthru", {"privileged": ["passthru"]}),
        (SRIOV | {"trust": "on"}, "trust", {"privileged": ["trust"]}),
        (SRIOV | {"spoofchk": "off"}, "spoofCheck", {"privileged": ["spoofCheck"]}),
        (BRIDGE | {"promiscMode": True}, "promiscuousBridge", {"privileged": ["*"]}),
        (BRIDGE | {"vlan": 100, "preserveDefaultVlan": True}, "preserveDefaultVlan", {"privileged": ["*"]}),
        (
            BRIDGE | {"isGateway": True, "ipam": {"type": "host-local", "subnet": "10.1.1.0/24"}},
            "gatewayAddresses",
            {"privileged": ["gatewayAddresses"]},
        ),
        (tuned(promisc=True), "promiscuous", {"privileged": ["promiscuous"]}),
        (tuned(sysctl={"net.core.somaxconn": "500"}), "podSysctls", {"privileged": ["podSysctls"]}),
    ],
)
def test_a_refusal_names_the_value_that_allows_the_definition(config, words, change):
    assert words in refusal(config)
    rule = advised(refusal(config))
    assert {key for key in rule if rule[key] != RULE.get(key)} == set(change)
    assert refusal(config, rule=rule) == refusal(MACVLAN, rule=rule) == ""
    assert refusal(config, rule=advised(refusal(config, "other"), "other")) == ""
    assert refusal(config, rule=RULE | change) == ""
    assert refusal(config, "kube-system") == ""
    assert bool(refusal(config, "default")) is ("privileged" in change)


@pytest.mark.parametrize(
    ("pattern", "key", "device", "allowed"),
    [
        ("AF:00.*", "pciBusID", "AF:00.1", True),
        ("af:*.1", "pciBusID", "0000:af:02.1", True),
        ("af:00.*", "pciBusID", "0000:af:01.1", False),
        ("af:00.*", "pciBusID", "0001:af:00.1", False),
        ("02:*", "pciBusID", "02:00.1", False),
        ("02-00-00-00-01-*", "hwaddr", "02-00-00-00-01-05", True),
        ("0A-00-00-*", "hwaddr", "0a:00:00:00:01:05", True),
        ("02-00-00-00-01-*", "hwaddr", "02:00:00:00:02:05", False),
        ("de-*", "hwaddr", "de:00:00:00:01:05", False),
        ("de-*", "device", "de-uplink", True),
    ],
)
def test_a_pattern_in_another_spelling_matches_its_own_devices_only(pattern, key, device, allowed):
    assert (refusal({"type": "host-device", key: device}, rule={"devices": [pattern]}) == "") is allowed


@pytest.mark.parametrize("config", [MACVLAN, BRIDGE, SRIOV | {"spoofchk": "on", "trust": "off"}])
def test_the_untagged_network_needs_permission_too(config):
    assert refusal(config) == ""
    assert "untagged" in refusal(config, rule=RULE | {"vlans": [100]})
    assert "namespace other may not define networks" in refusal(config, "other")


@pytest.mark.parametrize("vlans", [[0], [200], [100], []])
@pytest.mark.parametrize("parent", ["eth2.200", "eth2*"])
@pytest.mark.parametrize("kind", ["macvlan", "ipvlan"])
def test_a_vlan_link_is_permitted_by_its_name_alone(kind, parent, vlans):
    assert refusal({"type": kind, "master": "eth2.200"}, rule={"parents": [parent], "vlans": vlans}) == ""


@pytest.mark.parametrize("config", [MACVLAN | {"master": "eth2.200"}, {"type": "host-device", "device": "eth2.200"}])
def test_the_advice_for_a_vlan_link_opens_no_untagged_network(config):
    rule = advised(refusal(config, rule={"bridges": ["br0"], "devices": ["*"], "vlans": [100]}))
    assert refusal(config, rule=rule) == ""
    assert "untagged" in refusal(BRIDGE, rule=rule)
    assert refusal(config, "default") == ""


@pytest.mark.parametrize("vlans", [[], [1], [200]])
def test_a_rule_without_the_untagged_network_permits_moving_a_vlan_link_only_by_its_full_name(vlans):
    config = {"type": "host-device", "device": "eth2.200"}
    assert "may not use device eth2.200;" in refusal(config, rule={"devices": ["eth2*"], "vlans": vlans})
    assert refusal(config, rule={"devices": ["eth2.200"], "vlans": vlans}) == ""


def test_a_wildcard_permits_a_vf_in_a_rule_without_the_untagged_network():
    config = {"type": "sriov", "deviceID": "0000:3b:00.1", "vlan": 100}
    assert refusal(config, rule={"devices": ["0000:3b:*"], "vlans": [100]}) == ""


def test_a_name_with_a_dot_exempts_neither_a_bridge_nor_a_second_tag():
    rule = {"parents": ["*"], "bridges": ["*"], "vlans": [200]}
    assert "untagged" in refusal(BRIDGE | {"bridge": "br0.200"}, rule=rule)
    assert "VLAN 5" in refusal({"type": "vlan", "master": "eth2.200", "vlanId": 5}, rule=rule)


@pytest.mark.parametrize(
    "keys", [{"capabilities": {"infinibandGUID": True}}, {"args": {"cni": {"guid": "02:" * 7 + "01"}}}]
)
def test_choosing_an_infiniband_partition_needs_permission(keys):
    config, rule = {"type": "ib-sriov", "deviceID": "0000:3b:00.1", **keys}, {"devices": ["*"]}
    assert "may not use guid" in refusal(config, rule=rule)
    assert refusal(config, rule=rule | {"privileged": ["guid"]}) == refusal(config, "default") == ""


def test_sending_the_pods_name_needs_permission_even_where_dhcp_needs_none():
    config = MACVLAN | {"ipam": {"type": "dhcp", "provide": [{"option": "host-name", "fromArg": "K8S_POD_NAME"}]}}
    rule = RULE | {"subnets": ["0.0.0.0/0"]}
    assert "may not use dhcpSendHostname;" in refusal(config, rule=rule)
    assert refusal(config, rule=rule | {"privileged": ["dhcpSendHostname"]}) == refusal(config, "default") == ""


@pytest.mark.parametrize("ipam", [{"type": "static"}, {"type": "whereabouts", "range": "10.1.0.0/24"}])
def test_the_class_keeps_the_addresses_of_pods_within_the_subnets(ipam):
    settings = decode(MultusSettings, {"namespaces": ["*"], "rules": {"team": RULE}})
    body = {"metadata": {"name": "net", "namespace": "team"}, "spec": {"config": json.dumps(MACVLAN | {"ipam": ipam})}}
    (config,) = evaluate(body, settings, "net.dragoman.dev").objects[-1]["spec"]["config"]
    assert config["opaque"]["parameters"]["allowed"]["addresses"].get("within") == RULE["subnets"]


@pytest.mark.parametrize(
    ("keys", "cause"),
    [
        ({"vlanTrunk": [{"id": 100}]}, "unless it also has a vlan"),
        ({"vlanTrunk": [{"id": 100}], "vlan": 0}, "unless it also has a vlan"),
        ({"vlanTrunk": [{"id": 100}], "preserveDefaultVlan": False}, "unless it also has a vlan"),
        ({"vlan": 100, "preserveDefaultVlan": True}, "preserveDefaultVlan keeps the pod in"),
    ],
)
def test_a_port_that_stays_in_the_default_vlan_needs_the_untagged_network(keys, cause):
    tagged = RULE | {"vlans": ["100-199"], "privileged": ["*"]}
    assert "may not use the untagged network" in refusal(BRIDGE | keys, rule=tagged)
    assert cause in refusal(BRIDGE | keys, rule=tagged)
    assert refusal(BRIDGE | keys, rule=tagged | {"vlans": [0, 100]}) == ""
    assert refusal(BRIDGE | keys | {"vlan": 101, "preserveDefaultVlan": False}, rule=tagged) == ""


PART = RULE | {"subnets": ["10.4.5.0/25", "10.4.5.128/25", "fd00::5:0/112"], "privileged": ["gatewayAddresses"]}


def whereabouts(span, **keys):
    return {"ipam": {"type": "whereabouts", "range": span, **keys}}


def host_local(subnet, first=None, last=None, **keys):
    return {"ipam": {"type": "host-local", "subnet": subnet, "rangeStart": first, "rangeEnd": last, **keys}}


@pytest.mark.parametrize(
    ("ipam", "outside"),
    [
        (whereabouts("10.4.0.0/16", range_start="10.4.5.0", range_end="10.4.5.255", gateway="10.4.0.1"), ""),
        (whereabouts("10.4.0.0/16", range_start="10.4.4.255", range_end="10.4.5.9"), "addresses 10.4.4.255 of"),
        (whereabouts("10.4.0.0/16", range_start="10.4.5.1"), "10.4.6.0-10.4.255.254 of 10.4.0.0/16"),
        (whereabouts("10.4.0.0/16", range_start="10.4.5.9", range_end="10.4.5.1"), "10.4.6.0-10.4.255.254"),
        (whereabouts("10.4.5.1-10.4.5.9/16"), ""),
        (whereabouts("10.4.4.0/22", exclude=["10.4.4.0/24", "10.4.6.0/23"]), ""),
        (whereabouts("10.4.4.0/22", exclude=["10.4.4.0/24", "10.4.6.0/24"]), "10.4.7.0-10.4.7.254"),
        (whereabouts("10.4.4.0/22"), "10.4.4.1-10.4.4.255 and more"),
        (whereabouts("10.4.5.0/24", addresses=[{"address": "10.4.6.1/24"}]), "the address 10.4.6.1"),
        (whereabouts("fd00::5:1-fd00::5:ffff/64"), ""),
        (whereabouts("fd00::5:1-fd00::6:0/64"), "fd00::6:0"),
        (host_local("10.4.0.0/16", "10.4.5.1", "10.4.5.200", routes=[{"dst": "10.9.0.0/16"}]), ""),
        (host_local("10.4.0.0/16", None, "10.4.5.200"), "10.4.0.2-10.4.4.255"),
        ({"ipam": {"type": "static", "addresses": [{"address": "10.4.5.9/16", "gateway": "10.4.0.1"}]}}, ""),
        (static("10.4.5.9/16") | {"args": {"cni": {"ips": ["10.4.6.9/16"]}}}, "the address 10.4.6.9"),
        (host_local("10.4.5.0/24") | {"isGateway": True}, ""),
        (host_local("10.4.5.0/24", gateway="10.9.9.1") | {"isGateway": True}, "gateway address 10.9.9.1 for the node"),
        (whereabouts("10.4.5.0/24", gateway="10.9.9.1") | {"isDefaultGateway": True}, "gateway address 10.9.9.1"),
        (host_local("10.4.0.0/16", "10.4.5.2", "10.4.5.9") | {"isGateway": True}, "gateway address 10.4.0.1"),
        (static("10.4.5.9/24", "fd00::5:9/64") | {"isGateway": True}, "gateway address fd00::1"),
        (static("10.4.5.9/8") | {"isGateway": True}, "gateway address 10.0.0.1"),
        (whereabouts("10.4.5.2-10.4.5.9/8", gateway="10.4.5.1") | {"isGateway": True}, "route all of 10.0.0.0/8"),
    ],
)
def test_a_rule_for_part_of_a_subnet_covers_the_addresses_of_pods_and_the_node(ipam, outside):
    found = refusal(BRIDGE | ipam, rule=PART)
    assert (outside in found and not refusal(BRIDGE | ipam, rule=advised(found))) if outside else found == ""


@pytest.mark.parametrize(
    ("config", "privilege"),
    [
        (MACVLAN | {"ipam": {"type": "dhcp"}}, "dhcp"),
        (tuned(sysctl={"net.ipv4.conf.IFNAME.proxy_arp": "1"}), "proxyArp"),
        (tuned(sysctl={"net/ipv4/conf/IFNAME/proxy_arp_pvlan": "0x1"}), "proxyArp"),
    ],
)
def test_addresses_that_cannot_be_checked_need_a_privilege_where_subnets_are_limited(config, privilege):
    assert f"may not use {privilege};" in refusal(config)
    assert refusal(config, rule=RULE | {"privileged": [privilege]}) == ""
    assert refusal(config, rule=RULE | {"subnets": ["0.0.0.0/1", "128.0.0.0/1"]}) == refusal(config, "default") == ""


def test_the_advised_rule_keeps_what_the_built_in_rule_allows():
    gateway = BRIDGE | host_local("10.4.5.0/24") | {"isGateway": True}
    rule = advised(refusal(gateway, "default"), "default")
    for config in (gateway, MACVLAN, SRIOV | {"vlan": 7}, {"type": "host-device", "device": "eth2"}):
        assert refusal(config, "default", rule, rule_for="default") == ""
    assert (rule["usableBy"], rule["privileged"]) == (["*"], ["bond", "dhcpSendHostname", "guid", "gatewayAddresses"])


def test_the_advised_rule_keeps_the_limits_of_the_rule_for_all_namespaces():
    shared = RULE | {"sourceCheck": {}}
    message = refusal(MACVLAN | {"master": "eth2"}, rule=shared, rule_for="*")
    assert advised(message) == shared | {"parents": ["eth1", "eth2"]}
    settings = decode(MultusSettings, {"rules": {"*": shared, "private": RULE}})
    assert advised(how_to_share(settings, "team", "guest")) == shared | {"usableBy": ["guest"]}
    assert "eth1" not in how_to_share(settings, "private", "guest")


@pytest.mark.parametrize("name", ["*", "eth[0-9]", "a'b"])
def test_a_tenants_name_stays_text_in_the_advised_rule(name):
    rule = advised(refusal(MACVLAN | {"master": name}))
    assert refusal(MACVLAN | {"master": name}, rule=rule) == ""
    assert "may not use parent eth0" in refusal(MACVLAN | {"master": "eth0"}, rule=rule)


def test_a_rule_that_an_event_would_cut_is_not_printed():
    message = refusal(MACVLAN, rule={"parents": [f"uplink{number}" for number in range(100)]})
    assert message.endswith("the whole rule that applies now, and extend its parents")


def test_a_refusal_mentions_a_misspelt_key():
    assert "did you mean master?" in refusal({"type": "macvlan", "mastr": "eth1"})


def test_a_resource_whose_limit_would_stay_is_refused():
    assert "add it to the chart value multus.resources" in refusal(SRIOV, "kube-system", resources=())


def test_a_namespace_without_a_rule_is_refused_for_that_alone():
    message = refusal(SRIOV, "other", resources=())
    assert "may not define networks" in message
    assert "multus.resources" not in message


def test_a_definition_serves_its_own_namespace_and_those_of_its_rule():
    rules = {"a": {"usableBy": ["b", "c"]}, "infra": {"usableBy": ["b"]}, "kube-system": {}}
    settings = decode(MultusSettings, {"namespaces": ["a", "b"], "rules": rules})
    found = {name: settings.users(name) for name in ("a", "b", "c", "infra", "default", "kube-system")}
    assert found == {"a": ("a", "b"), "b": ("b",), "c": (), "infra": ("b",), "default": ("a", "b"), "kube-system": ()}


@pytest.mark.parametrize(
    "rule", [{"vlans": ["200-100"]}, {"vlans": [4095]}, {"subnets": ["10.0.0.1/24"]}, {"usableBy": ["team-*"]}]
)
def test_an_invalid_rule_is_refused_with_its_path(rule):
    with pytest.raises(InvalidConfig, match=rf"rules\.team\.{next(iter(rule))}\[0\]"):
        decode(MultusSettings, {"rules": {"team": rule}})


def test_each_pool_of_nv_ipam_needs_permission():
    config, rule = (
        MACVLAN | {"ipam": {"type": "nv-ipam", "poolName": "team-4,all-6"}},
        RULE | {"nvIpamPools": ["team-*"]},
    )
    message = refusal(config, rule=rule)
    assert "may not use the nv-ipam pool all-6;" in message
    assert not refusal(config, rule=advised(message))
    assert "pool other" in refusal(config | {"args": {"cni": {"poolNames": ["other"]}}}, rule=advised(message))
    assert not refusal(config, "default")


def test_a_pod_asks_nv_ipam_only_for_addresses_in_the_rules_subnets():
    settings = decode(MultusSettings, {"namespaces": ["*"], "rules": {"team": RULE | {"nvIpamPools": ["net"]}}})
    spec = {"config": json.dumps(MACVLAN | {"ipam": {"type": "nv-ipam"}})}
    found = evaluate({"metadata": {"name": "net", "namespace": "team"}, "spec": spec}, settings, "net.dragoman.dev")
    (config,) = found.objects[-1]["spec"]["config"]
    assert config["opaque"]["parameters"]["allowed"]["requestedAddresses"] == {"within": RULE["subnets"]}
