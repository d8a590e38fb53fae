import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_kit import generated
from dragoman_kit.networks import DefinitionEntry
from dragoman_network.translate import translate

DRIVER = "net.dragoman.dev"
LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
HUB = {"namespace": "home", "podLabels": {"app": "hub"}, "addresses": ["192.0.2.50"], "mac": "02:00:00:00:00:50"}
VFS = {"type": "sriov", "parent": "ens1f0"}


def objects(spec, name="lan", **metadata):
    translation = translate({"metadata": {"name": name, **metadata}, "spec": spec}, DRIVER)
    return {each["kind"]: each for each in translation.objects}


def parameters(spec):
    return objects(spec)["DeviceClass"]["spec"]["config"][0]["opaque"]["parameters"]


def entries(spec, name="lan"):
    (section,) = objects(spec, name)["ConfigFragment"]["spec"]["spec"]["deviceManagerConfigs"].values()
    (items,) = section.values()
    return items


def test_five_facts_yield_a_pool_a_fragment_and_a_locked_class_that_name_their_network():
    made = objects(LAN)
    assert list(made) == ["AddressPool", "ConfigFragment", "DeviceClass"]
    assert made["AddressPool"]["spec"] == {"ranges": [{"cidr": "192.0.2.0/24"}]}
    assert parameters(LAN) == {
        "podIfName": "lan",
        "addressFrom": {"pool": "lan"},
        "keepClusterRoutes": True,
        "locked": ["*"],
    }
    for each in made.values():
        assert each["metadata"]["labels"] == {"network.dragoman.dev/driver": DRIVER}
        origin = {"network.dragoman.dev/network": "lan", "dragoman.dev/origin": "network lan"}
        assert each["metadata"]["annotations"].items() > origin.items()


@pytest.mark.parametrize(
    ("spec", "link"),
    [
        ({"vlan": 7}, ("eth1", 7)),
        ({"parent": "bond0.100"}, ("bond0", 100)),
        ({"type": "bridge", "parent": "br0.100"}, ("br0.100", 0)),
        ({"parent": "", "selectors": [{"defaultRoute": True}]}, ("", 0)),
    ],
)
def test_the_pool_names_the_link_as_the_nodes_report_it(spec, link):
    assert generated.link_of(objects(LAN | spec)["AddressPool"]) == link


def subnets(count):
    return [f"10.{index // 256}.{index % 256}.0/24" for index in range(count)]


@pytest.mark.parametrize(
    ("spec", "error"),
    [
        ({"ranges": subnets(4000)}, "spec.ranges: can have at most 64 items, not 4000"),
        (
            {"ranges": ["10.0.0.0/16"], "exclude": [*subnets(256), "10.0.0.1"]},
            "spec.exclude: can have at most 256 items in 10.0.0.0/16, not 257",
        ),
        ({"routes": [{"destination": each} for each in subnets(300)]}, "spec.routes: can have at most 256 items"),
        (
            {"ranges": ["192.0.2.0/25", "192.0.2.128/25"], "routes": [{"destination": each} for each in subnets(33)]},
            "spec.routes: can have at most 32 items if",
        ),
        ({"namespaces": [f"{index:060}" for index in range(400)]}, "spec.namespaces: is too long"),
        ({"addressPool": {"network": "Not a label"}}, "spec.addressPool.network: "),
        ({"addressPool": {"whereabouts": None}}, "spec.addressPool.whereabouts: "),
    ],
)
def test_what_a_pool_or_a_class_cannot_hold_is_refused_by_its_field(spec, error):
    with pytest.raises(InvalidConfig, match=error):
        objects(LAN | spec)


def test_the_devices_serve_only_the_classes_of_their_networks():
    names = [objects(VFS, name)["ConfigFragment"]["metadata"]["name"] for name in ("red", "blue")]
    entry = DefinitionEntry.of((name, "") for name in names)
    served = [name for name in ("red", "blue", "any", "multus.default.red") if entry.serves(name, "red")]
    assert served == ["red", "blue"]
    assert DefinitionEntry.of([("network.mine", "")]) is None


def test_networks_share_the_vfs_of_a_pf_unless_their_nodes_differ():
    (red,) = entries(VFS | {"vlan": 100}, "red")
    blue, needs = entries(VFS | {"vlan": 200, "vfCount": 8, "mtu": 9000}, "blue")
    assert red == blue
    assert (needs["pfs"], needs["vfCount"], needs["mtu"]) == (blue["pfs"], 8, 9000)
    (elsewhere,) = entries(VFS | {"nodeSelector": {"matchLabels": {"rack": "a"}}})
    assert elsewhere["name"] != red["name"]


@pytest.mark.parametrize(
    ("spec", "is_shared"),
    [
        ({}, True),
        ({"type": "ipvlan"}, True),
        ({"type": "bridge", "entry": {"create": True}}, True),
        ({"parent": "", "selectors": [{"defaultRoute": True}]}, True),
        ({"entry": {"mode": "private"}, "allowed": {"mac": {}}, "nodeSelector": {"matchLabels": {"rack": "a"}}}, True),
        ({"type": "vlan"}, False),
        ({"entry": {"count": 8}}, False),
        ({"entry": {"bandwidth": "1G"}}, False),
        ({"entry": {"vlans": ["1-4094"]}}, False),
        ({"entry": {"shared": False}}, False),
        ({"allowed": {"vlan": {}}}, False),
        ({"type": "bridge", "allowed": {"vlanTrunk": {}}}, False),
        ({"type": "bridge", "parameters": {"vlanTrunk": [9]}}, False),
    ],
)
def test_vlans_of_one_parent_share_a_device_unless_it_has_limits_of_its_own(spec, is_shared):
    red, blue = LAN | spec | {"vlan": 7}, LAN | spec | {"vlan": 8}
    assert (entries(red, "red") == entries(blue, "blue")) == is_shared
    if is_shared:
        assert (parameters(red)["vlan"], parameters(red)["locked"]) == (7, ["*"])
        assert objects(red)["ConfigFragment"]["metadata"]["name"] != objects(blue)["ConfigFragment"]["metadata"]["name"]


@pytest.mark.parametrize(
    ("edit", "is_new"),
    [({"vlan": 7}, True), ({"parent": "eth2"}, True), ({"mtu": 1400}, False), ({"namespaces": ["a"]}, False)],
)
def test_only_an_edit_of_the_devices_yields_another_fragment(edit, is_new):
    before, after = (objects(spec)["ConfigFragment"]["metadata"]["name"] for spec in (LAN, LAN | edit))
    assert (before != after) == is_new


def test_gateways_and_exclusions_go_to_their_ranges_and_routes_get_the_gateway_of_their_family():
    spec = LAN | {"ranges": ["192.0.2.0/24", "2001:db8::/64"], "gateways": ["fe80::1", "192.0.2.1"]}
    spec["exclude"] = ["2001:db8::-2001:db8::f"]
    spec["routes"] = [{"destination": "default"}, {"destination": "10.0.0.0/8", "gateway": "192.0.2.2"}]
    assert objects(spec)["AddressPool"]["spec"]["ranges"] == [
        {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "exclude": ["192.0.2.2"]},
        {"cidr": "2001:db8::/64", "gateway": "fe80::1", "exclude": ["2001:db8::-2001:db8::f"]},
    ]
    assert parameters(spec)["routes"] == [
        {"destination": "0.0.0.0/0", "gateway": "192.0.2.1"},
        {"destination": "::/0", "gateway": "fe80::1"},
        {"destination": "10.0.0.0/8", "gateway": "192.0.2.2"},
    ]


def test_the_pool_has_the_routes_if_the_gateway_depends_on_the_address():
    spec = LAN | {"ranges": ["192.0.2.0/24", "198.51.100.0/24"], "gateways": ["192.0.2.1", "198.51.100.1"]}
    spec["routes"] = [{"destination": "default"}]
    assert objects(spec)["AddressPool"]["spec"]["routes"] == spec["routes"]
    assert "routes" not in parameters(spec)


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"type": "macvlan", "parent": "eth1", "dhcp": True}, True),
        ({"type": "macvlan", "parent": "eth1", "allowed": {"addresses": {}}}, True),
        ({"type": "macvlan", "parent": "eth1"}, None),
        (LAN | {"parameters": {"keepClusterRoutes": False}}, False),
        (LAN | {"parameters": {"vrf": {"name": "red"}}}, None),
        (
            LAN
            | {
                "parameters": {"sourceRouting": True},
                "gateways": ["192.0.2.1"],
                "routes": [{"destination": "default"}],
            },
            None,
        ),
        (LAN | VFS | {"parameters": {"driver": "vfio-pci"}}, None),
    ],
)
def test_the_cluster_stays_on_eth0_wherever_the_link_could_take_it(spec, expected):
    assert parameters(spec).get("keepClusterRoutes") is expected


def test_another_manager_gets_its_entry_and_parameters_as_written():
    spec = {"type": "tap", "entryList": "ports", "entry": {"queues": 4}, "parameters": {"owner": 107}}
    (item,) = objects(spec)["ConfigFragment"]["spec"]["spec"]["deviceManagerConfigs"]["tap"]["ports"]
    assert item["queues"] == 4
    assert item["name"] in objects(spec)["DeviceClass"]["spec"]["selectors"][0]["cel"]["expression"]
    assert parameters(spec)["owner"] == 107


@pytest.mark.parametrize(
    ("edit", "path", "hint"),
    [
        ({"type": ""}, "type", "must be one of macvlan"),
        ({"parent": ""}, "parent", "is required"),
        ({"selectors": [{"defaultRoute": True}]}, "selectors", "parent"),
        ({"namespace": ["a"]}, "namespace", "namespaces"),
        ({"namespaces": None}, "namespaces", "lift a restriction"),
        ({"namespaces": []}, "namespaces", "lift a restriction"),
        ({"nodeSelector": None}, "nodeSelector", "lift a restriction"),
        ({"vlan": None}, "vlan", "lift a restriction"),
        ({"vlan": 4095}, "vlan", "4094"),
        ({"vlan": 0}, "vlan", "remove the key"),
        ({"ranges": []}, "ranges", "no address"),
        ({"type": "vlan"}, "vlan", "is required"),
        ({"type": "netdev", "vlan": 7}, "vlan", "whole NIC"),
        ({"vfCount": 4}, "vfCount", "sriov"),
        ({"mtu": 10}, "mtu", "68"),
        ({"mtu": 1000, "ranges": ["2001:db8::/64"]}, "mtu", "1280"),
        ({"ranges": ["192.0.2.0/24", "192.0.2.128/25"]}, "ranges[1]", "overlaps"),
        ({"ranges": ["192.0.2.9-192.0.2.20/24", "192.0.2.20-192.0.2.30/24"]}, "ranges[1]", "overlaps 192.0.2.9-"),
        ({"ranges": ["192.0.2.9-192.0.2.20/24", "192.0.2.128/25"]}, "ranges[1]", "same prefix length"),
        ({"ranges": ["192.0.2.9-192.0.2.20"]}, "ranges[0]", "prefix length"),
        ({"ranges": ["192.0.2.20-192.0.2.9/24"]}, "ranges[0]", "ascending"),
        ({"ranges": ["192.0.2.9-192.0.3.9/24"]}, "ranges[0]", "of that subnet"),
        ({"ranges": [{"cidr": "10.0.0.0/16", "start": "10.0.1.5"}]}, "ranges[0]", "write 10.0.1.5-10.0.255.254/16"),
        ({"ranges": [{"cidr": "10.0.0.0/8", "gateway": "10.0.0.1"}]}, "ranges[0]", "under spec.gateways"),
        ({"ranges": [], "dhcp": True, "fixed": [HUB]}, "fixed", "needs ranges"),
        ({"fixed": [HUB | {"addresses": ["192.0.3.50"]}]}, "fixed[0].addresses[0]", "subnet of any range"),
        ({"fixed": [HUB | {"podLabels": None}]}, "fixed[0].podLabels", "lift a restriction"),
        ({"fixed": [HUB], "type": "ipvlan"}, "fixed[0].mac", "needs type macvlan"),
        ({"fixed": [HUB], "parameters": {"mac": "02:00:00:00:00:01"}}, "fixed[0].mac", "parameters.mac"),
        ({"dhcp": True}, "ranges[0]", "dhcp"),
        ({"gateways": ["192.0.3.1"]}, "gateways[0]", "none of the ranges"),
        ({"exclude": ["192.0.3.0/28"]}, "exclude[0]", "none of the ranges"),
        ({"exclude": ["192.0.2.128/24"]}, "exclude[0]", "host bits, so write 192.0.2.0/24"),
        ({"ranges": ["192.0.2.0"]}, "ranges[0]", "prefix length"),
        ({"ranges": [], "stable": True}, "stable", "needs ranges"),
        ({"routes": [{"destination": "10.0.0.0/8", "gateway": "fe80::1"}]}, "routes[0]", "IPv4 and IPv6"),
        ({"podIfName": "eth0"}, "podIfName", "already"),
        ({"parameters": {"locked": []}}, "parameters.locked", "spec.allowed"),
        ({"parameters": {"mac": "nonsense"}}, "parameters.mac", "MAC"),
        ({"entry": {"name": "mine"}}, "entry.name", "generated"),
    ],
)
def test_a_mistake_is_named_by_its_field(edit, path, hint):
    with pytest.raises(InvalidConfig) as caught:
        objects(LAN | edit)
    (fault,) = caught.value.faults
    assert fault.path == f"spec.{path}"
    assert hint in fault.message


@pytest.mark.parametrize(
    ("written", "subnet", "others"),
    [
        ("10.7.0.128/24", "10.7.0.0/24", ["10.7.0.128-10.7.0.254/24", "10.7.0.128/25"]),
        ("10.7.0.100/24", "10.7.0.0/24", ["10.7.0.100-10.7.0.254/24"]),
        ("10.7.0.1/24", "10.7.0.0/24", []),
        ("2001:db8::100/64", "2001:db8::/64", ["2001:db8::100-2001:db8::ffff:ffff:ffff:ffff/64"]),
    ],
)
def test_a_range_with_host_bits_is_refused_with_the_ways_to_write_it(written, subnet, others):
    with pytest.raises(InvalidConfig) as caught:
        objects(LAN | {"ranges": [written]})
    (fault,) = caught.value.faults
    _, whole, *ways = fault.message.split("; ")
    assert (fault.path, whole) == ("spec.ranges[0]", f"it has host bits, so write {subnet} for the whole subnet")
    assert all(expected in way for expected, way in zip(others, ways, strict=True))


def test_parts_of_one_subnet_share_its_gateway_exclusions_and_routes():
    parts = ["192.0.2.10 - 192.0.2.20/24", "192.0.2.200-192.0.2.250/24"]
    routes = [{"destination": "10.0.0.0/8"}]
    spec = LAN | {"ranges": parts, "gateways": ["192.0.2.1"], "exclude": ["192.0.2.50"], "routes": routes}
    common = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "exclude": ["192.0.2.50"]}

    assert objects(spec)["AddressPool"]["spec"]["ranges"] == [
        common | {"start": "192.0.2.10", "end": "192.0.2.20"},
        common | {"start": "192.0.2.200", "end": "192.0.2.250"},
    ]
    assert parameters(spec)["routes"] == [{"destination": "10.0.0.0/8", "gateway": "192.0.2.1"}]


def test_fixed_addresses_change_only_the_pool():
    plain, with_fixed = objects(LAN), objects(LAN | {"fixed": [HUB]})
    assert with_fixed.pop("AddressPool")["spec"] == plain.pop("AddressPool")["spec"] | {"fixed": [HUB]}
    assert with_fixed == plain


def test_the_pool_lists_the_mac_of_merged_items_once_as_older_agents_require():
    items = [HUB, HUB | {"addresses": ["2001:db8::50"]}]
    pool = objects(LAN | {"ranges": [*LAN["ranges"], "2001:db8::/64"], "fixed": items})["AddressPool"]
    assert [item.get("mac") for item in pool["spec"]["fixed"]] == [HUB["mac"], None]


def test_a_name_that_is_too_long_for_an_interface_needs_one_written():
    with pytest.raises(InvalidConfig, match=r"spec\.podIfName: is required.*15 characters"):
        objects(LAN, "a" * 16)
    assert objects(LAN | {"podIfName": "san"}, "a" * 63)["DeviceClass"]["metadata"]["name"] == "a" * 63
