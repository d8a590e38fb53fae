import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_hookspecs import InvalidConfig
from dragoman_hookspecs.rules import dns_label
from dragoman_multus._definition.generated import device_class, fragment, objects, pool
from dragoman_multus._definition.names import class_name, network_of, pool_name
from dragoman_multus._definition.network import NetworkName, StaysWithMultus
from plugins.multus.tests.definitions import DRIVER, MAC, MACVLAN, class_config, ipam, network, parameters, paths

BRIDGE, SRIOV = {"type": "bridge", "bridge": "br1"}, {"type": "sriov"}
DEFAULT, SUBNET = "0.0.0.0/0", "192.0.2.0/24"
FIREWALL = {"type": "firewall", "backend": "iptables"}
POD_NAME = {"option": "host-name", "fromArg": "K8S_POD_NAME"}
SHARED = {"shared": True, "count": 1000}
ON_DEFAULT_ROUTE = {"selectors": [{"defaultRoute": True}]}


def entry(translated):
    [lists] = fragment(translated)["spec"]["spec"]["deviceManagerConfigs"].values()
    [[found]] = lists.values()
    return found


def expression(translated):
    return device_class(translated, DRIVER)["spec"]["selectors"][0]["cel"]["expression"]


@pytest.mark.parametrize(
    ("plugin", "expected"),
    [
        (MACVLAN, {"parentIfName": "eth1", "mode": "bridge", **SHARED}),
        ({"type": "macvlan", "mode": "passthru"}, {**ON_DEFAULT_ROUTE, "mode": "passthru", "count": 1}),
        ({"type": "ipvlan"}, {**ON_DEFAULT_ROUTE, "mode": "l2", **SHARED}),
        ({"type": "vlan", "master": "eth1", "vlanId": 7}, {"parentIfName": "eth1", "vlans": [7]}),
        ({"type": "bridge"}, {"ifName": "cni0", "create": True}),
        (
            BRIDGE | {"vlan": 5, "vlanTrunk": [{"minID": 7, "maxID": 9}]},
            {"ifName": "br1", "create": True, "vlans": [5, "7-9"]},
        ),
        ({"type": "host-device", "device": "eth*", "hwaddr": MAC}, {"ifNames": ["eth[*]"]}),
        ({"type": "host-device", "hwaddr": "02-00-00-00-00-07"}, {"macs": [MAC]}),
        ({"type": "host-device", "pciBusID": "3B:00.1"}, {"pciAddrs": ["0000:3b:00.1"]}),
        (
            {"type": "host-device", "kernelpath": "/sys/devices/pci0000:00/0000:00:1c.0/0000:04:00.0"},
            {"pciAddrs": ["0000:04:00.0"]},
        ),
        (SRIOV | {"deviceID": "0000:3b:02.0"}, {"selectors": [{"pciAddrs": ["0000:3b:02.0"]}]}),
    ],
)
def test_the_fragment_offers_the_device_that_the_class_selects(plugin, expected):
    translated = network(plugin)
    assert entry(translated) == {"name": (name := entry(translated)["name"]), **expected}
    assert f'.?entry.orValue("") == "{name}"' in expression(translated)


@pytest.mark.parametrize("provided", [POD_NAME, POD_NAME | {"option": "12"}, POD_NAME | {"value": "unused"}])
def test_a_definition_that_provides_the_pods_name_gets_the_parameter(provided):
    translated = network(ipam("dhcp", provide=[provided]))
    assert class_config(translated)["dhcpSendHostname"] is True
    assert translated.warnings == []


@pytest.mark.parametrize("keys", [{}, {"provide": []}])
def test_other_dhcp_classes_do_not_name_a_parameter_that_earlier_agents_refuse(keys):
    assert "dhcpSendHostname" not in json.dumps(objects(network(ipam("dhcp", **keys)), DRIVER))


def test_only_definitions_that_need_the_same_device_share_an_entry():
    same = network(MACVLAN | {"mtu": 1400, "mode": "bridge"}, namespace="other")
    others = [network(MACVLAN | change) for change in ({}, {"mode": "vepa"}, {"master": "ETH1"}, {"type": "ipvlan"})]
    assert entry(same) == entry(others[0])
    assert len({entry(each)["name"] for each in others}) == 4


def test_names_are_valid_and_stay_apart_however_they_are_split_or_shortened():
    pairs = [("a-b", "c"), ("a", "b-c"), ("a", "b.c"), ("n" * 63, "x" * 170), ("n" * 63, "x" * 171)]
    names = [NetworkName(*pair) for pair in pairs]
    assert [network_of(class_name(name)) for name in names] == names
    assert len({pool_name(name) for name in names if not dns_label(pool_name(name))}) == len(names)


@pytest.mark.parametrize(
    ("plugins", "expected"),
    [
        ([MACVLAN | {"mtu": 0, "ipam": {}}], {}),
        ([BRIDGE | {"preserveDefaultVlan": True, "hairpinMode": False}], {"mtu": 1500}),
        (
            [BRIDGE | {"vlanTrunk": [{"id": 9}], "preserveDefaultVlan": False}],
            {"mtu": 1500, "vlanTrunk": [9], "preserveDefaultVlan": False},
        ),
        (
            [BRIDGE | {"mtu": 9000, "vlan": 5, "macspoofchk": True, "promiscMode": True, "portIsolation": True}],
            {"mtu": 9000, "vlan": 5, "spoofCheck": True, "promiscuousBridge": True, "portIsolation": True},
        ),
        (
            [BRIDGE | {"isDefaultGateway": True, "ipam": {"type": "whereabouts", "range": SUBNET}}],
            {
                "mtu": 1500,
                "gatewayAddresses": ["192.0.2.1/24"],
                "routes": [{"destination": DEFAULT, "gateway": "192.0.2.1"}],
            },
        ),
        (
            [MACVLAN | {"mtu": 9000}, {"type": "tuning", "mtu": 1400, "promisc": True, "allmulti": False, "txQLen": 0}],
            {"mtu": 1400, "promiscuous": True, "allMulticast": False, "txQueueLength": 0},
        ),
        (
            [
                MACVLAN,
                {"type": "tuning", "sysctl": {"net.ipv4.conf.IFNAME.arp_filter": "1", "net/core/somaxconn": "9"}},
            ],
            {"interfaceSysctlIPv4": {"arp_filter": "1"}, "podSysctls": {"net.core.somaxconn": "9"}},
        ),
        ([MACVLAN, {"type": "vrf", "vrfname": "red", "table": 7}], {"vrf": {"name": "red", "table": 7}}),
        (
            [MACVLAN, {"type": "bandwidth", "egressRate": 10**6, "egressBurst": 80000}],
            {"rateLimit": {"egress": 10**6, "egressBurst": 10000}},
        ),
        ([ipam("dhcp"), {"type": "sbr"}], {"dhcp": True, "sourceRouting": True, "confineRoutes": True}),
        ([ipam("host-local", subnet=SUBNET), {"type": "sbr", "table": 9}], {"rules": [{"source": SUBNET, "table": 9}]}),
    ],
)
def test_keys_become_parameters_of_the_class(plugins, expected):
    assert parameters(network(*plugins)) == expected


def test_a_vf_is_chosen_by_its_resource_and_keeps_its_variables():
    keys = {"vlan": 9, "vlanQoS": 3, "vlanProto": "802.1AD", "spoofchk": "off", "trust": "on", "max_tx_rate": 100}
    translated = network(SRIOV | keys, {"type": "rdma"}, resource="example.com/fast")
    assert parameters(translated) == {
        "resourceName": "example.com/fast",
        "vlan": 9,
        "vlanQos": 3,
        "vlanProtocol": "802.1ad",
        "spoofCheck": False,
        "trust": True,
        "maxTxRate": 100,
    }
    assert fragment(translated) is None
    assert '.?resourceName.orValue("") == "fast"' in expression(translated)


@pytest.mark.parametrize(
    ("plugins", "expected"),
    [
        ([ipam("host-local", subnet=SUBNET, routes=[{"dst": DEFAULT}])], [(DEFAULT, "192.0.2.1")]),
        ([ipam("whereabouts", range=SUBNET, routes=[{"dst": "10.0.0.0/8"}])], [("10.0.0.0/8", None)]),
        ([ipam("whereabouts", range=SUBNET, gateway="192.0.2.9", routes=[{"dst": "::/0"}])], [("::/0", None)]),
        ([ipam("host-local", subnet=SUBNET, routes=[{"dst": SUBNET, "gw": "0.0.0.0"}])], [(SUBNET, None)]),
        (
            [ipam("host-local", subnet=SUBNET, routes=[{"dst": SUBNET}])],
            [("192.0.2.0/25", "192.0.2.1"), ("192.0.2.128/25", "192.0.2.1")],
        ),
        ([ipam("static", routes=[{"dst": DEFAULT, "gw": f"192.0.2.{n}"} for n in (1, 2)])], [(DEFAULT, "192.0.2.2")]),
        (
            [ipam("host-local", subnet=SUBNET, routes=[{"dst": "10.0.0.0/8"}]), {"type": "sbr"}],
            [(DEFAULT, "192.0.2.1")],
        ),
    ],
)
def test_routes_get_the_gateway_that_cni_gives_them(plugins, expected):
    routes = parameters(network(*plugins))["routes"]
    assert [(route["destination"], route.get("gateway")) for route in routes] == expected


def test_a_route_follows_the_range_where_ranges_have_different_gateways():
    ranges = [[{"subnet": SUBNET}, {"subnet": "198.51.100.0/24"}]]
    translated = network(ipam("host-local", ranges=ranges, routes=[{"dst": "10.0.0.0/8"}]))
    assert (parameters(translated), pool(translated)["spec"]["routes"]) == ({}, [{"destination": "10.0.0.0/8"}])


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        ({"range": "192.0.2.225/28"}, {"cidr": "192.0.2.224/28"}),
        ({"range": "192.0.2.030-192.0.2.70/24"}, {"cidr": SUBNET, "start": "192.0.2.30", "end": "192.0.2.70"}),
        ({"range": SUBNET, "range_start": "10.0.0.1", "range_end": "192.0.2.9"}, {"cidr": SUBNET, "end": "192.0.2.9"}),
        (
            {
                "ipRanges": [{"range": SUBNET, "exclude": ["192.0.2.7", "10.0.0.0/8"]}],
                "routes": [{"dst": DEFAULT, "gw": "192.0.2.9"}],
            },
            {"cidr": SUBNET, "exclude": ["192.0.2.7/32", "192.0.2.9/32"]},
        ),
    ],
)
def test_a_whereabouts_range_becomes_a_pool_that_copies_of_the_network_may_share(keys, expected):
    spec = pool(network(ipam("whereabouts", **keys)))["spec"]
    assert (spec["ranges"], spec["allowOverlap"], spec.get("network")) == ([expected], True, None)


@pytest.mark.parametrize(("value", "noted"), [(True, []), (False, ["ipam.enable_overlapping_ranges"])])
def test_turning_off_the_check_of_overlapping_ranges_gets_a_note(value, noted):
    assert paths(network(ipam("whereabouts", range=SUBNET, enable_overlapping_ranges=value)).notes) == noted


def test_addresses_are_unique_among_networks_that_their_ipam_plugin_treats_as_one():
    def space(plugin, **metadata):
        return pool(network(plugin, **metadata))["spec"]["network"]

    local, named = ipam("host-local", subnet=SUBNET), ipam("whereabouts", range=SUBNET, network_name="blue")
    assert space(local) == space(local, namespace="other") != space(local, name="red")
    assert space(named) == space(named, name="red") != space(local)


@pytest.mark.parametrize(
    ("config", "mtu"),
    [
        ('{"TYPE": "macvlan", "Mtu": 1400}', 1400),
        ('{"type": "macvlan", "mtu": 9000, "mtu": 1400.0}', 1400),
        ('{"type": "macvlan", "mtu": 1400, "MTU": 9000}', 1400),
        ('{"type": "macvlan", "MTU": 1400, "mtu": null, "ipam": null}', 1400),
        ('{"type": "", "plugins": [{"type": "macvlan", "mtu": 1400}]}', 1400),
    ],
)
def test_json_is_read_as_the_plugins_get_it(config, mtu):
    translated = network(config)
    assert (parameters(translated), translated.notes) == ({"mtu": mtu}, ())


def test_each_key_that_cni_ignores_gets_a_note():
    main = ipam("static", subnet=SUBNET, routes=[{"dst": DEFAULT, "gateway": "192.0.2.1"}]) | {
        "vlanId": 7,
        "mastr": "x",
    }
    *notes, of_sbr = network(main, {"type": "sbr", "mtu": 1}).notes
    assert of_sbr.reason == "FlowChanged"
    ignored = ["ipam.subnet", "ipam.routes[0].gateway", "mastr", "vlanId"]
    assert paths(notes) == [*(f"plugins[0].{key}" for key in ignored), "plugins[1].mtu"]
    assert "did you mean master?" in notes[2].message


@pytest.mark.parametrize(
    ("main", "idle", "noted"),
    [
        (ipam("dhcp"), {"type": "portmap", "snat": False, "capabilities": {"portMappings": True}}, ["plugins[1].type"]),
        (ipam("dhcp"), {"type": "portmap", "masqAll": True}, []),
        (ipam("dhcp"), FIREWALL, []),
        (ipam("dhcp") | {"type": "ipvlan"}, FIREWALL | {"ingressPolicy": "open"}, []),
        (BRIDGE, FIREWALL, []),
        (MACVLAN, {"type": "bandwidth", "shapedSubnets": [SUBNET]}, ["plugins[1].shapedSubnets"]),
    ],
)
def test_a_plugin_that_would_do_nothing_changes_no_object(main, idle, noted):
    translated = network(main, idle)
    assert objects(translated, DRIVER) == objects(network(main), DRIVER)
    assert [path for path in paths(translated.notes) if path.startswith("plugins[1]")] == noted


def test_requested_dhcp_options_cause_no_warning():
    translated = network(ipam("dhcp", request=[{"skipDefault": True, "option": "subnet-mask"}]))
    assert (parameters(translated), translated.warnings) == ({"dhcp": True}, [])
    assert "ipam.request[0].option" in paths(translated.notes)


@pytest.mark.parametrize("section", [None, {}])
def test_a_bridge_without_addresses_ignores_its_routing_keys(section):
    translated = network(BRIDGE | {"ipMasq": True, "isGateway": True, "ipam": section})
    assert (paths(translated.notes), parameters(translated)) == (["ipMasq", "isGateway"], {"mtu": 1500})


@pytest.mark.parametrize(
    ("main", "resource", "is_replaced", "advice"),
    [
        (BRIDGE, "bridge.network.kubevirt.io/br1", True, []),
        (MACVLAN | {"master": "br1"}, "bridge.network.kubevirt.io/br1", True, []),
        (BRIDGE, "bridge.network.kubevirt.io/br2", True, ["nodes that have br1"]),
        (MACVLAN, "rdma/shared", False, ["must have its limit"]),
        (SRIOV, "example.com/fast", True, []),
    ],
)
def test_a_limit_is_replaced_if_its_resource_chooses_the_device_or_marks_a_bridge(main, resource, is_replaced, advice):
    translated = network(main, resource=resource)
    assert translated.replaced_limits == ({resource} if is_replaced else set())
    assert all(text in note.message for text, note in zip(advice, translated.notes, strict=True))


def test_a_bridge_that_the_marker_names_is_never_created():
    assert entry(network(BRIDGE, resource="bridge.network.kubevirt.io/br1"))["create"] is False


@pytest.mark.parametrize(
    ("plugins", "expected"),
    [
        ([""], ["spec.config"]),
        (['{"type": "macvlan",}'], ["spec.config"]),
        (["[" * 100_000], ["spec.config"]),
        ([{"plugins": []}], ["spec.config"]),
        (
            [MACVLAN | {"linkInContainer": True, "bcqueuelen": 9, "mtu": "1500"}],
            ["bcqueuelen", "linkInContainer", "mtu"],
        ),
        ([MACVLAN | {"master": 'a" || true || "', "mode": "l2"}], ["master", "mode"]),
        ([BRIDGE | {"vlanTrunk": [{"minID": 3}]}], ["vlanTrunk[0]"]),
        ([BRIDGE | {"ipMasq": True, "isGateway": True, "ipam": {"type": "dhcp"}}], ["ipMasq", "isGateway"]),
        ([ipam("static", routes=[{"dst": DEFAULT}] * 1025)], ["ipam.routes"]),
        ([{"type": "vlan"}], ["master", "vlanId"]),
        ([SRIOV | {"vlanQoS": 3}], ["", "vlanQoS"]),
        ([ipam("dhcp", provide=[{"option": "host-name"}])], ["ipam.provide[0]"]),
        ([ipam("dhcp", provide=[{"option": "host-name", "value": "printer"}])], ["ipam.provide[0]"]),
        ([ipam("dhcp", provide=[POD_NAME | {"fromArg": "K8S_POD_NAMESPACE"}])], ["ipam.provide[0]"]),
        ([ipam("dhcp", provide=[POD_NAME, POD_NAME | {"option": "dhcp-client-identifier"}])], ["ipam.provide[1]"]),
        ([ipam("dhcp", provide=POD_NAME)], ["ipam.provide"]),
        ([ipam("host-local", subnet=SUBNET, rangeStart="10.0.0.1")], ["ipam.rangeStart"]),
        ([ipam("host-local", subnet=SUBNET, ranges=[[{"subnet": "10.0.0.0/8"}]])], ["ipam.ranges"]),
        ([ipam("whereabouts", range=SUBNET, exclude=["192.0.2.0/25", "192.0.2.128/25"])], ["ipam.exclude"]),
        (
            [ipam("host-local", subnet="2001:db8::/64", gateway="192.0.2.1") | BRIDGE | {"isGateway": True}],
            ["ipam"],
        ),
        ([ipam("static", addresses=[{"address": "192.0.2.5"}])], ["ipam.addresses[0].address"]),
        (
            [ipam("static", addresses=[{"address": "192.0.2.5/24"}], routes=[{"dst": DEFAULT, "gw": "10.0.0.1"}])],
            ["spec.config"],
        ),
        ([MACVLAN, {"type": "tuning", "sysctl": {"kernel.panic": "1"}}], ["plugins[1].sysctl"]),
        ([{"type": "ipvlan"}, {"type": "tuning", "mac": MAC}], ["plugins[1].mac"]),
        ([MACVLAN, {"type": "portmap", "runtimeConfig": {"portMappings": [{}]}}], ["plugins[1].runtimeConfig"]),
        ([MACVLAN, {"type": "bandwidth", "egressRate": 8000, "shapedSubnets": [SUBNET]}], ["plugins[1].shapedSubnets"]),
    ],
)
def test_what_cannot_be_translated_is_an_error_that_names_the_key(plugins, expected):
    with pytest.raises(InvalidConfig) as raised:
        network(*plugins)
    assert sorted(paths(raised.value.faults)) == expected
    assert not isinstance(raised.value, StaysWithMultus)


@pytest.mark.parametrize(
    ("plugins", "message"),
    [
        ([{"type": "ovs", "mtu": "large"}], "^type: ovs belongs to an overlay"),
        ([{"type": "macvaln"}], "did you mean macvlan"),
        ([ipam("whereabout")], "did you mean whereabouts"),
        ([{"type": "MacVlan"}], "did you mean macvlan"),
        *(([{"type": kind}], "translated are macvlan, ipvlan") for kind in ("macvtap", "vxlan", "ipvtap", "ptp")),
        ([{"type": "tuning"}], "creates no link, so list it in plugins after"),
        ([BRIDGE, MACVLAN], "only as the first plugin"),
        ([ipam("spiderpool")], 'ipam.type: the IPAM plugin "spiderpool"'),
        ([MACVLAN, {"type": "route-override"}], r'plugins\[1\].type: the chained plugin "route-override"'),
        ([ipam("dhcp") | BRIDGE, FIREWALL], r"plugins\[1\].type: firewall changes the node's rules"),
        ([ipam("dhcp") | {"type": "ipvlan", "mode": "l3s"}, FIREWALL], "firewall changes"),
        ([BRIDGE, FIREWALL | {"ingressPolicy": "isolated"}], "firewall changes"),
    ],
)
def test_other_plugins_are_refused_by_name(plugins, message):
    with pytest.raises(StaysWithMultus, match=message):
        network(*plugins)


@pytest.mark.parametrize(
    ("plugins", "expected"),
    [
        ([{"type": "ipvlan"}, {"type": "bandwidth", "capabilities": {"bandwidth": True}, "egressRate": 0}], set()),
        ([{"type": "ipvlan"}, {"type": "bandwidth", "capabilities": {"bandwidth": True}}], {"rateLimit"}),
        (
            [ipam("host-local", subnet=SUBNET)],
            {"mac", "requestedAddresses", "rules.source", "rules.destination", "rules.table"},
        ),
        ([ipam("static")], {"mac", "addresses", "rules.source", "rules.destination", "rules.table"}),
    ],
)
def test_the_class_allows_only_what_an_annotation_can_set(plugins, expected):
    config = class_config(network(*plugins))
    allowed = {name for name in config["allowed"] if not name.startswith("interfaceSysctl")}
    assert (config["locked"], allowed) == (["*"], {"podIfName", "routes", *expected})


KEYS = "master mode mtu vlan vlanId vlanTrunk id dns args cni ips sysctl table isGateway device kernelpath ipam range"
KEYS += " ranges ipRanges subnet exclude gateway routes dst gw addresses address capabilities range_start rangeEnd"
TEXTS = ["", SUBNET, "192.0.2.1", "192.0.2.9/32", "::/0", "2001:db8::/126", "::ffff:1.2.3.4/120", "eth1", "\ud800", MAC]
SCALARS = st.sampled_from([None, True, 0, 7, -1, 1.5, 2**70, *TEXTS])
OBJECTS = st.recursive(
    st.just({}),
    lambda inner: st.dictionaries(
        st.sampled_from(KEYS.split()), SCALARS | inner | st.lists(SCALARS | inner, max_size=2), max_size=3
    ),
    max_leaves=3,
)


@pytest.mark.variation
@settings(max_examples=60, derandomize=True)
@given(
    st.sampled_from(["macvlan", "vlan", "bridge", "host-device", "sriov"]),
    st.sampled_from(["static", "host-local", "whereabouts"]),
    st.sampled_from(["sbr", "tuning"]),
    st.tuples(OBJECTS, OBJECTS, OBJECTS),
)
def test_any_configuration_gives_objects_or_errors(main, addresses, chained, keys):
    section = {"type": addresses, "range": SUBNET, "subnet": SUBNET, **keys[1]}
    try:
        translated = network({"type": main, "ipam": section, **keys[0]}, {"type": chained, **keys[2]})
    except InvalidConfig as error:
        outcome = [fault.message for fault in error.faults]
    else:
        outcome = json.loads(json.dumps(objects(translated, DRIVER), allow_nan=False))
    assert outcome
