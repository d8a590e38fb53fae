import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_hookspecs import InvalidConfig
from dragoman_multus._pod.annotation import parse_annotation
from plugins.multus.tests.definitions import MAC, MACVLAN, ipam, network, paths
from plugins.multus.tests.pod_claims import claim, own_parameters

DEFAULT = "0.0.0.0/0"
STATIC = ipam("static", addresses=[{"address": "192.0.2.5/24", "gateway": "192.0.2.1"}], routes=[{"dst": "10.0.0.0/8"}])
LOCAL = ipam("host-local", subnet="192.0.2.0/24", routes=[{"dst": DEFAULT}])
IPS = ["192.0.2.9/24"]
PORTMAP = {"type": "portmap", "capabilities": {"portMappings": True}}
PORTS = {"portMappings": [{"hostPort": 8080, "containerPort": 80, "protocol": "tcp"}]}


def test_each_attachment_is_a_request_with_its_own_config_and_is_named_by_position():
    found = claim(" blue@data, infra/blue ,blue", network(MACVLAN), network(MACVLAN, namespace="infra")).spec["devices"]
    assert [(each["name"], each["exactly"]["deviceClassName"]) for each in found["requests"]] == [
        ("net1", "multus.apps.blue"),
        ("net2", "multus.infra.blue"),
        ("net3", "multus.apps.blue"),
    ]
    assert [(each["requests"], each["opaque"]["parameters"]) for each in found["config"]] == [
        (["net1"], {"podIfName": "data"}),
        (["net2"], {"podIfName": "net2"}),
        (["net3"], {"podIfName": "net3"}),
    ]


BRIDGE = STATIC | {"type": "bridge", "master": None, "isGateway": True, "capabilities": {"ips": True}}


@pytest.mark.parametrize(
    ("plugin", "entry", "words"),
    [
        (MACVLAN, {"default-route": ["192.0.2.1"]}, "192.0.2.1 is in no subnet"),
        (LOCAL, {"default-route": ["192.0.22.1"]}, "192.0.22.1 is in no subnet of apps/blue, which has 192.0.2.0/24"),
        (BRIDGE, {"ips": ["192.0.2.1/24"]}, "is the gateway's address"),
        (BRIDGE | {"ipam": {"type": "host-local", "subnet": "0.0.0.0/8", "gateway": "0.0.0.0"}}, {}, "gateway"),
        ({"type": "ib-sriov", "deviceID": "0000:3b:00.1", "vfioPciMode": True, "ipam": {"type": "dhcp"}}, {}, "vfio"),
    ],
)
def test_what_the_node_would_refuse_is_refused_before(plugin, entry, words):
    with pytest.raises(InvalidConfig, match=words):
        claim([{"name": "blue", **entry}], network(plugin))


LABELS = st.sampled_from(["a", "b-1", "0x"])


@settings(max_examples=25, derandomize=True)
@given(st.lists(st.tuples(LABELS | st.just(""), LABELS, st.booleans()), min_size=1, max_size=4))
def test_the_short_form_means_the_same_as_json(entries):
    items = [(space, name, f"if{n}" * named) for n, (space, name, named) in enumerate(entries)]
    short = ", ".join(f"{space and space + '/'}{name}{link and '@' + link}" for space, name, link in items)
    long = [{"Namespace": space, "name": name, "interface": link or None} for space, name, link in items]
    assert parse_annotation(short, "apps") == parse_annotation(json.dumps(long), "apps")


@pytest.mark.parametrize(
    ("plugins", "keys", "expected", "noted"),
    [
        ([STATIC], {"ips": IPS}, {"addresses": ["192.0.2.5/24", *IPS]}, []),
        (
            [STATIC | {"capabilities": {"ips": True}}],
            {"ips": IPS},
            {"addresses": IPS, "routes": [{"destination": "10.0.0.0/8"}]},
            [],
        ),
        (
            [STATIC | {"capabilities": {"ips": True}, "ipam": STATIC["ipam"] | {"routes": []}}, {"type": "sbr"}],
            {"ips": ["198.51.100.9/24"]},
            {"addresses": ["198.51.100.9/24"], "routes": []},
            [],
        ),
        ([ipam("static")], {"cni-args": {"ips": IPS}}, {"addresses": IPS}, []),
        ([ipam("host-local", subnet="192.0.2.0/24")], {"ips": IPS}, {"requestedAddresses": ["192.0.2.9"]}, []),
        ([ipam("whereabouts", range="192.0.2.0/24")], {"ips": IPS}, {"addresses": IPS}, ["ips"]),
        ([MACVLAN], {"ips": IPS, "mac": MAC, "gateway": ["192.0.2.1"]}, {"mac": MAC}, ["gateway", "ips"]),
        ([{"type": "ipvlan"}], {"mac": MAC, "portMappings": [{}]}, {}, ["mac", "portMappings"]),
        ([STATIC, PORTMAP], {"portMappings": []}, {}, []),
        ([STATIC, {"type": "portmap"}], PORTS, {}, ["portMappings"]),
        ([{"type": "vlan", "master": "eth1", "vlanId": 5}, {"type": "tuning"}], {"mac": MAC}, {"mac": MAC}, []),
        ([MACVLAN], {"bandwidth": {"ingressRate": 10**6}}, {}, ["bandwidth"]),
        (
            [MACVLAN, {"type": "bandwidth", "capabilities": {"bandwidth": True}}],
            {"bandwidth": {"ingressRate": 10**6, "ingressBurst": 16000}},
            {"rateLimit": {"ingress": 10**6, "ingressBurst": 2000}},
            [],
        ),
        (
            [{"type": "ib-sriov", "deviceID": "3b:00.2", "capabilities": {"infinibandGUID": True}}],
            {"infiniband-guid": "02:00:00:00:00:00:00:01"},
            {"guid": "02:00:00:00:00:00:00:01"},
            [],
        ),
    ],
)
def test_a_key_of_the_annotation_does_what_the_network_s_plugins_do_with_it(plugins, keys, expected, noted):
    found = claim([{"name": "blue", **keys}], network(*plugins))
    assert (own_parameters(found), paths(found.notes)) == ([expected], [f"networks[0].{key}" for key in noted])


def test_default_route_takes_the_default_routes_from_all_links_but_a_source_routed_one():
    entries = [{"name": "blue"}, {"name": "blue", "default-route": ["192.0.2.7"]}, {"name": "sbr"}]
    found = claim(entries, network(LOCAL), network(LOCAL, {"type": "sbr"}, name="sbr"))
    chosen = {"routes": [{"destination": DEFAULT, "gateway": "192.0.2.7"}], "removeDefaultRoute": True}
    assert own_parameters(found) == [{"routes": []}, chosen, {}]


def test_a_network_that_is_attached_twice_needs_no_rule_and_no_note():
    found = claim("blue,blue", network(LOCAL))
    assert own_parameters(found) == [{}, {}]
    assert "FlowChanged" not in str(found.notes)


@pytest.mark.parametrize(("master", "is_named"), [("eth1", True), ("eth2", False)])
def test_a_lease_that_may_share_a_subnet_is_named(master, is_named):
    found = claim("leased,blue", network(STATIC), network(ipam("dhcp") | {"master": master}, name="leased"))
    assert ("net2 is in the subnet of the lease on net1" in str(found.notes)) == is_named


def test_an_empty_default_route_keeps_that_of_its_own_network():
    found = claim([{"name": "blue"}, {"name": "blue", "default-route": []}], network(LOCAL))
    assert own_parameters(found) == [{"routes": []}, {"removeDefaultRoute": True}]


@pytest.mark.parametrize(
    ("plugins", "entries", "message"),
    [
        ([MACVLAN], "blue,", r"networks\[1\].name"),
        ([MACVLAN], "a/b/blue", r"networks\[0\].namespace"),
        ([MACVLAN], "blue@net2,blue", 'already has an interface "net2"'),
        ([MACVLAN], "blue@eth0", 'already has an interface "eth0"'),
        ([MACVLAN], "blue@net%d", r"networks\[0\].interface"),
        ([MACVLAN], "blue," * 10**5, "more than 32 entries"),
        ([MACVLAN], '{"name": "blue"}', "must be a JSON list"),
        ([MACVLAN], "red", "no translated NetworkAttachmentDefinition apps/red"),
        ([MACVLAN], [{"name": "blue", "deviceID": "0000:3b:02.0"}], "deviceID: a pod cannot choose"),
        ([MACVLAN, {"type": "tuning"}], [{"name": "blue", "cni-args": {"promisc": True}}], "cni-args.promisc"),
        ([STATIC, PORTMAP], [{"name": "blue", **PORTS}], "portMappings: Dragoman does not forward the node's ports"),
        ([ipam("static")], "blue", "ips: is required"),
        ([STATIC], [{"name": "blue", "ips": ["192.0.2.9"]}], "needs its prefix length"),
        ([STATIC], [{"name": "blue", "default-route": ["172.16.0.1"]}], "172.16.0.1 is in no subnet"),
        ([LOCAL], [{"name": "blue", "ips": ["10.0.0.1"]}], "10.0.0.1 is in no range"),
        ([LOCAL], [{"name": "blue", "default-route": ["192.0.2.1"]}] * 2, "one gateway of each IP family"),
        ([STATIC | {"type": "bridge", "isGateway": True}], [{"name": "blue", "ips": ["10.0.0.9/8"]}], "node's bridge"),
    ],
    ids=lambda value: str(value)[:40],
)
def test_an_annotation_that_cannot_work_is_refused(plugins, entries, message):
    with pytest.raises(InvalidConfig, match=message):
        claim(entries, network(*plugins))
