"""A running pod: its links, its default route, and why it may reach nobody."""

import json

import pytest

from dragoman_hookspecs import Cause, Fact, Origin
from dragoman_kit.causes import DeviceOutage
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    node,
    run,
    save,
)
from plugins.explain.tests.running_pod import FULL, RUNS, link, node_report, world

VIA = {"destination": "default", "gateway": "192.0.2.1"}


@pytest.fixture
def explain(tmp_path):
    def lines(objects, *options, driver=DRIVER, explainers=()):
        file = save(tmp_path / "dump.yaml", *objects)
        result = run("pod/web", "-f", file, "--driver", driver, *options, explainers=explainers)
        assert result.exit_code == 0, result.output
        return result.stdout.splitlines()

    return lines


def test_a_key_that_the_device_does_not_take_is_not_shown(explain):
    written = {"vlan": 100, "sourceRouting": True, "routes": [VIA | {"destination": "10.9.0.0/16"}], "mtu": 1400}
    lines = explain(world(link("192.0.2.7/24", data={"manager": "netdev", "config": {"mtu": 1400}}, **written)))
    assert lines[1:] == [
        "  net1: class nic, netdev on eth1",
        "    addresses: 192.0.2.7/24",
        "    health: healthy",
        "    configured routes: 192.0.2.0/24 directly",
        "  configured default route: eth0, the cluster network",
    ]


def test_an_address_of_a_pool_has_its_kind(explain):
    state = {"pool": "lan", "reservation": "hub", "fixedAddresses": ["192.0.2.7"]}
    objects = world(link("192.0.2.7/24", data={"addresses": {"addresses": ["192.0.2.7/24"], "state": state}}))

    assert "    addresses: 192.0.2.7/24 (fixed)" in explain(objects)
    assert '"192.0.2.7/24": "fixed"' in "".join(explain(objects, "-o", "json"))


def test_each_link_has_its_network_addresses_health_routes_and_facts(explain):
    objects = world(link("192.0.2.7/24", vlan="100", routes=[VIA | {"destination": "10.9.0.0/16"}]))
    assert explain(objects, explainers=[lambda _: [Fact(interface="net1", text="policies: none")]]) == [
        "pod default/web: running on node node-a",
        "  net1: class nic, macvlan on eth1, VLAN 100",
        "    addresses: 192.0.2.7/24",
        "    health: healthy",
        "    configured routes: 192.0.2.0/24 directly; 10.9.0.0/16 via 192.0.2.1",
        "    note: like any macvlan link, it cannot reach its own node on eth1 without node access",
        "    policies: none",
        "  configured default route: eth0, the cluster network",
    ]


def test_a_link_shows_when_it_was_down(explain):
    first, second, third = (f"2026-03-01T0{hour}:00:00Z" for hour in (1, 2, 3))
    recorded = [("mv-net1", third, ""), ("mv-net1", first, second), ("mv-net1", first, ""), ("other", second, "")]
    annotations = [DeviceOutage(device=name, cause="cut", began=a, ended=b).annotations() for name, a, b in recorded]
    objects = world(link("192.0.2.7/24"))
    for number, each in enumerate([*annotations, {"dragoman.dev/outage": "[]"}]):
        metadata = {"name": f"e{number}", "namespace": "default", "annotations": each}
        subject = {"kind": "Pod", "name": "web", "uid": "uid-web"}
        objects.append({"apiVersion": "v1", "kind": "Event", "metadata": metadata, "involvedObject": subject})
    assert [line.strip() for line in explain(objects) if "down" in line] == [
        f"down from {first} to {second}: cut",
        f"down from {third}, with no end reported: cut",
    ]
    (report,) = json.loads("".join(explain(objects, "-o", "json")))["subjects"]
    assert report["links"][0]["outages"][0] == {"began": first, "ended": second, "cause": "cut"}


@pytest.mark.parametrize("parameters", [{}, {"inherit": ["addresses"]}, {"dhcp": "false"}])
def test_a_link_shows_the_address_from_its_routers_advertisement(explain, parameters):
    data = {"attachment": {"attached": {"autoconfigured": ["2001:db8::7/64"]}}}
    lines = explain(world(link(data=data, **parameters)))
    assert lines[0] == "pod default/web: running on node node-a"
    assert "    addresses: 2001:db8::7/64" in lines


def test_json_keeps_its_fields_and_gains_the_links(explain):
    objects = world(link("192.0.2.7/24", routes=[VIA], keepClusterRoutes=True))
    (report,) = json.loads("".join(explain(objects, "-o", "json")))["subjects"]
    assert (report["state"], report["allocated"][0]["claim"]) == ("allocated", "default/mine")
    assert report["links"][0]["routes"][1] == {"destination": "0.0.0.0/0", "gateway": "192.0.2.1"}
    assert report["defaultRoutes"] == [{"ipVersion": 4, "interface": "net1", "gateway": "192.0.2.1"}]


def test_another_drivers_link_has_what_the_api_defines_and_no_guess_about_routes(explain):
    objects = world(link("192.0.2.7/32"), health=[{"resourceID": f"{DRIVER}/p/mv-net1", "health": "Healthy"}])
    assert explain(objects, driver="net.dragoman.dev") == [
        "pod default/web: running on node node-a",
        f"  net1: class nic, device {DRIVER}/p/mv-net1",
        "    addresses: 192.0.2.7/32",
        "    health: healthy",
    ]


POOLED = {"addresses": {"gateways": ["192.0.2.1"]}}


@pytest.mark.parametrize(
    ("links", "words"),
    [
        ([link("192.0.2.7/32")], "net1 reaches nobody: its address 192.0.2.7/32"),
        ([link("192.0.2.7/24", "2001:db8::7/128")], "its address 2001:db8::7/128 has no subnet"),
        ([link("192.0.2.7/32", routes=[{"destination": "192.0.2.0/24"}])], ""),
        ([link("192.0.2.7/32", dhcp="true")], ""),
        ([link("192.0.2.7/24"), link("192.0.2.8/24")], "net1 and net2 are in one subnet, 192.0.2.0/24"),
        ([link("192.0.2.7/24"), link("192.0.2.8/24", vrf={"name": "red"})], ""),
        ([link("192.0.2.255/24")], "192.0.2.255 is the broadcast address"),
        ([link("10.1.0.7/8")], "overlaps the cluster's pod network"),
        ([link("192.0.2.7/24", data=POOLED)], "no route uses the gateway 192.0.2.1"),
        ([link("192.0.2.7/24", data=POOLED, sourceRouting=True)], ""),
        ([link("192.0.2.7/24", routes=[VIA])], "also takes its traffic to Services"),
        ([link("192.0.2.7/24", data={"advertised": {"attributes": {"mode": {"string": "private"}}}})], "mode private"),
        ([link()], "net1 has no IP address"),
        ([link(), link("192.0.2.7/24", data={"target": {"link": "b", "redundantPorts": ["net1"]}})], ""),
        ([link("nonsense", data={"addresses": 7, "advertised": []}, routes=[7], vrf=1, vlan=[])], ""),
    ],
)
def test_the_headline_names_a_routing_warning(explain, links, words):
    _, _, warning = explain(world(*links))[0].partition(", but ")
    assert words in warning
    assert bool(warning) == bool(words)


TO_NODES = VIA | {"destination": "172.16.0.0/12"}


@pytest.mark.parametrize("known_from", ["node", "pod"])
@pytest.mark.parametrize(
    ("links", "advice"),
    [
        ([link("172.18.9.7/16", data=POOLED)], "set keepClusterRoutes: true"),
        ([link("172.18.9.7/16", sourceRouting=True)], "set keepClusterRoutes: true"),
        ([link("192.0.2.7/24", routes=[TO_NODES])], "set keepClusterRoutes: true"),
        ([link("172.18.9.7/16", sourceRouting=True, routes=[VIA])], "keep the nodes out of"),
        ([link("172.18.9.7/24")], ""),
        ([link("172.18.9.7/16", sourceRouting=True, confineRoutes=True)], ""),
        ([link("172.18.9.7/16"), link("192.0.2.7/24", keepClusterRoutes=True)], ""),
        ([link("172.18.9.7/16", vrf={"name": "red"})], ""),
        ([link("192.0.2.7/24", routes=[TO_NODES | {"table": 7}])], ""),
        ([link("fc00::7/64")], ""),  # eth0 has no IPv6 address to reply from
    ],
)
def test_the_headline_names_a_link_that_takes_the_replies_to_nodes(explain, links, advice, known_from):
    web, *others = world(*links)
    addresses = ["172.18.0.3", "fc00::3"]
    if known_from == "pod":
        web["status"]["hostIPs"] = [{"ip": each} for each in addresses]
    else:
        status = {"addresses": [{"type": "InternalIP", "address": each} for each in addresses]}
        others.append(node("node-b") | {"status": status})
    lines = explain([web, *others])
    assert ("leave by net1" in lines[0]) == ("the kubelet's probes" in lines[0]) == bool(advice)
    assert advice in " ".join(lines)


def test_the_plugin_that_generated_a_class_is_left_to_advise_on_it(explain):
    origin = Origin(kind="DeviceClass", name="nic", text="network lan")
    assert "but" not in explain(world(link("192.0.2.7/24", routes=[VIA])), explainers=[lambda _: [origin]])[0]


@pytest.mark.parametrize(
    ("parameters", "where"),
    [
        ({"routes": [VIA], "keepClusterRoutes": True}, "net1 via 192.0.2.1, except for Services and cluster DNS"),
        ({"routes": [VIA | {"metric": 50}]}, "eth0, the cluster network"),
        (
            {"routes": [VIA | {"metric": 50}], "removeDefaultRoute": True, "keepClusterRoutes": True},
            "net1 via 192.0.2.1, except for Services and cluster DNS",
        ),
        ({"dhcp": True}, "eth0, the cluster network"),
        (
            {"dhcp": True, "dhcpDefaultRoute": "preferred", "keepClusterRoutes": True},
            "net1 if its DHCP server names a router, except for Services and cluster DNS",
        ),
        ({"routes": [VIA | {"table": 50}]}, "eth0, the cluster network"),
        ({"routes": [VIA], "sourceRouting": True}, "eth0, the cluster network"),
        ({"routes": [VIA], "vrf": {"name": "red"}}, "eth0, the cluster network"),
    ],
)
def test_the_default_route_follows_the_rules_of_the_parameters(explain, parameters, where):
    assert explain(world(link("192.0.2.7/24", **parameters)))[-1] == f"  configured default route: {where}"


def test_a_share_that_was_allocated_anew_has_the_health_of_its_first_id(explain):
    objects = world(link("192.0.2.7/24", data={"shareID": "first"}))
    web, mine, *_ = objects
    mine["metadata"]["uid"] = "uid-mine"
    for entry in (*mine["status"]["allocation"]["devices"]["results"], *mine["status"]["devices"]):
        entry["shareID"] = "second"
    dead = {"resourceID": f"{DRIVER}/guard=uid-mine.net1.mv-net1.first", "health": "Unhealthy", "message": "no carrier"}
    web["status"]["containerStatuses"][0]["allocatedResourcesStatus"][0]["resources"] = [dead]
    assert explain(objects)[0].endswith("net1 is unhealthy: no carrier")


def test_an_unhealthy_link_comes_first_with_the_kubelets_cause_or_else_by_its_taint(explain):
    dead = {"resourceID": f"{DRIVER}/p/mv-net2", "health": "Unhealthy", "message": "no carrier"}
    assert explain(world(link("192.0.2.7/32"), link(), health=[dead]))[0].endswith("net2 is unhealthy: no carrier")
    taint = {"key": f"{DRIVER}/unhealthy", "effect": "NoSchedule"}
    assert explain(world(link("192.0.2.7/24"), taints=[taint]))[0].endswith("but net1 is unhealthy")


@pytest.mark.parametrize(("parameters", "is_named"), [({}, True), ({"gatewayAddresses": ["192.0.2.1/24"]}, False)])
def test_a_bridge_without_an_uplink_is_named_unless_the_node_routes(explain, parameters, is_named):
    objects = world(link("192.0.2.7/24", **parameters))
    objects[2]["spec"]["devices"][0]["attributes"] = {"hasUplink": {"bool": False}}
    assert ("has no uplink" in explain(objects)[0]) == is_named


@pytest.mark.parametrize(
    ("address", "is_noted"), [("192.0.2.1/24", True), ("192.0.2.2/24", False), ("192.0.2.1/30", False)]
)
def test_the_usual_address_of_a_router_is_noted(explain, address, is_noted):
    assert any("first address" in line for line in explain(world(link(address)))) == is_noted


def test_a_class_that_has_changed_since_is_named(explain):
    *objects, nic = world(link("192.0.2.7/24"))
    nic["spec"]["config"] = [{"opaque": {"driver": DRIVER, "parameters": {"mtu": 9000, "locked": ["*"]}}}]
    assert explain([*objects, nic])[0].endswith("class nic has changed since the pod got its device (mtu)")


@pytest.mark.parametrize(("mtu", "has_changed"), [(1500, False), (1400, True)])
def test_a_class_that_pins_the_mtu_of_the_link_has_not_changed(explain, mtu, has_changed):
    *objects, nic = world(link("192.0.2.7/24", data={"attachment": {"attached": {"mtu": 1500}}}))
    nic["spec"]["config"] = [{"opaque": {"driver": DRIVER, "parameters": {"mtu": mtu}}}]
    assert ("has changed" in explain([*objects, nic])[0]) == has_changed


def test_a_virtual_machine_needs_no_address(explain):
    assert "but" not in explain(world(link(), labels={"kubevirt.io": "virt-launcher"}))[0]


@pytest.mark.parametrize(
    ("facts", "name", "is_cause"),
    [
        ({"podUIDs": ["uid-db", "uid-web"]}, "node-a", True),
        ({"addresses": ["192.0.2.7"]}, "node-a", True),
        ({"addresses": ["192.0.2.7"]}, "node-b", False),
        ({"podUIDs": ["uid-db"]}, "node-a", False),
        ({"claimUID": "another"}, "node-a", False),
    ],
)
def test_a_problem_of_the_node_is_shown_to_the_pods_that_it_concerns(explain, facts, name, is_cause):
    first, *rest = explain([*world(link("192.0.2.7/24")), node_report(FULL | {"facts": facts}, name=name)])
    assert first == (f"{RUNS}, but its table is full" if is_cause else RUNS)
    assert "TableFull" not in str(rest)


def test_a_problem_that_names_no_pod_is_a_note_and_a_past_warning_is_left_out(explain):
    objects = world(link("192.0.2.7/24"))
    event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "e"}, "type": "Warning"} | FULL
    event["involvedObject"] = {"kind": "Pod", "name": "web", "uid": "uid-web"}
    assert explain([*objects, event, node_report()]) == explain(objects)
    first, *_, last = explain([*objects, event, node_report(FULL)])
    assert (first, "reports TableFull, which may not concern it" in last) == (RUNS, True)


def test_an_unhealthy_link_gets_the_advice_of_its_cause(explain):
    objects = world(link("192.0.2.7/24"), taints=[{"key": f"{DRIVER}/unhealthy", "effect": "NoSchedule"}])
    assert "a recreated pod would wait" in explain(objects)[1]
    unhealthy = [{"cause": "xyzzy", "devices": ["mv-net1"], "facts": {"reason": "NoCarrier", "advice": "plugh"}}]
    report = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": "p"}}
    report |= {"spec": {"nodeName": "p", "driver": DRIVER}, "status": {"unhealthy": unhealthy}}
    first, advice, *_ = explain([*objects, report])
    assert (first.endswith("net1 is unhealthy: xyzzy"), advice) == (True, "  would help: plugh")


@pytest.mark.parametrize(("uid", "is_shown"), [("uid-web", True), ("of-an-earlier-pod", False)])
def test_the_headline_has_the_numa_nodes_of_a_misaligned_pod(explain, uid, is_shown):
    message = "the exclusive CPUs of container c are on NUMA node 0, while net1 is on NUMA node 1"
    event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "web.1", "namespace": "default"}}
    event |= {"type": "Warning", "reason": "NumaMisaligned", "message": message}
    event["involvedObject"] = {"kind": "Pod", "namespace": "default", "name": "web", "uid": uid}
    assert explain([*world(link("192.0.2.7/24")), event])[0].endswith(f", but {message}") is is_shown


def test_a_problem_that_its_plugin_explains_is_not_shown_again(explain):
    objects = [*world(link("192.0.2.7/24")), node_report(FULL | {"facts": {"podUIDs": ["uid-web"]}})]
    lines = explain(objects, explainers=[lambda _: [Cause(text="net1 drops connections", reason="TableFull")]])
    assert (lines[0], "table is full" in str(lines)) == (f"{RUNS}, but net1 drops connections", False)


def test_the_plugin_that_generated_a_class_says_how_to_set_its_parameter(explain):
    objects = world(link("172.18.9.7/16"))
    objects[0]["status"]["hostIPs"] = [{"ip": "172.18.0.3"}]
    origin = Origin(kind="DeviceClass", name="nic", text="lan", how_to_enable={"keepClusterRoutes": "tick the box"})
    assert "over eth0, tick the box, and" in explain(objects, explainers=[lambda _: [origin]])[1]
