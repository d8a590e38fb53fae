"""Networks in ``dragoman sandbox``, with the real agent and controller.

The main case is in test_sandbox_examples.py, so that plain tox starts only one sandbox.
"""

from functools import partial

import pytest

from dragoman_network.translate import DRIVER_LABEL
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import samples
from tests.e2e.setups.networks import LAN, LIMIT, addresses, ip, network, pod, row
from tests.e2e.setups.terminal import terminal

pytestmark = pytest.mark.kernel


@pytest.fixture(scope="module")
def running():
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        yield node


@pytest.fixture
def node(running):
    devices = running.devices()
    yield running
    for kind in ("deployments", "pods", "templates", "networks"):
        for metadata in (each["metadata"] for each in running.items(kind)):
            if "deletionTimestamp" not in metadata:
                running.run("delete", kind, metadata["name"], "-n", metadata.get("namespace", "default"))
        running.until(lambda: not any("deletionTimestamp" in pod["metadata"] for pod in running.items("pods")))
    running.until(lambda: not running.items("configfragments") and not running.items("addresspools"))
    running.until(lambda: running.devices() == devices)


@pytest.mark.variation
def test_two_limits_give_two_networks_and_services_stay_on_eth0(node):
    routed = LAN | {"gateways": ["203.0.113.1"], "routes": [{"destination": "default"}], "mtu": 1400}
    bridged = {"type": "bridge", "parent": "br7", "entry": {"create": True}, "ranges": ["2001:db8:7::/64"]}
    node.apply(network("lan", **routed), network("local", **bridged), pod("web", "lan", "local"))
    node.until(lambda: node.phases() == ["Running"])

    assert ip(node, "web", "link", "show", "lan")[0]["mtu"] == 1400
    assert addresses(node, "web", "local")[0].startswith("2001:db8:7:")
    assert ip(node, "web", "route", "get", "198.18.0.1")[0]["gateway"] == "203.0.113.1"
    assert ip(node, "web", "route", "get", "169.254.20.10")[0]["dev"] == "eth0"  # node-local DNS


@pytest.mark.variation
def test_of_two_networks_with_the_same_addresses_on_one_parent_the_node_refuses_the_later(node):
    def messages():
        conditions = (
            (each["metadata"]["name"], each.get("status", {}).get("conditions")) for each in node.items("networks")
        )
        return {name: ready[0]["message"] or ready[0]["reason"] for name, ready in conditions if ready}

    node.apply(network("lan", **LAN), pod("first", "lan"))
    node.until(lambda: node.phases() == ["Running"])
    node.apply(network("blue", **LAN, addressPool={"network": "blue"}), pod("second", "blue"))
    node.until(lambda: "network lan assigns the same addresses on eth2" in messages().get("blue", ""))
    assert (messages()["lan"], sorted(node.phases())) == ("Ready", ["Pending", "Running"])

    shared = {"allowOverlap": True}
    node.apply(
        network("lan", **LAN, addressPool=shared), network("blue", **LAN, addressPool=shared | {"network": "blue"})
    )
    node.until(lambda: node.phases() == ["Running"] * 2 and messages()["blue"] == "Ready")

    # A running pod keeps the device, so the node must refuse the next one itself.
    node.apply(network("blue", **LAN, addressPool={"network": "blue"}))
    node.until(lambda: "assigns the same addresses" in messages()["blue"])
    node.apply(pod("third", "blue"))
    node.until(lambda: "assigns the same addresses" in node.run("get", "pods"))
    assert addresses(node, "second", "blue")


@pytest.mark.variation
def test_a_claim_can_use_the_class_but_not_change_it_or_take_its_device_through_another(node):
    node.apply(network("lan", **LAN, namespaces=["default"]))
    node.until(lambda: "True" in row(node))
    thief = samples.template("thief", "any", {})
    selector = f'device.attributes["{DRIVER}"].?entry.orValue("").startsWith("network-")'
    thief["spec"]["spec"]["devices"]["requests"][0]["exactly"]["selectors"] = [{"cel": {"expression": selector}}]
    templates = {"plain": samples.template("plain", "lan", {}), "thief": thief}
    templates["spoof"] = samples.template("spoof", "lan", {"mac": "02:00:00:00:00:01"})
    node.apply(*templates.values(), *(samples.pod(name, name) for name in templates), pod("x", "lan", namespace="team"))

    def rows():
        return {line.split()[1]: line for line in node.run("get", "pods").splitlines()}

    node.until(lambda: "Running" in rows()["plain"] and "mac" in rows()["spoof"] and "belongs to" in rows()["thief"])
    node.until(lambda: "namespace" in rows()["x"])
    assert sorted(node.phases()) == ["Pending", "Pending", "Pending", "Running"]


@pytest.mark.variation
def test_an_edit_applies_to_new_pods_and_a_deletion_takes_nothing_from_running_ones(node):
    node.apply(network("lan", **LAN), pod("old", "lan"))
    node.until(lambda: node.phases() == ["Running"])
    before = addresses(node, "old", "lan")

    node.apply(network("lan", **LAN | {"parent": "uplink1", "mtu": 1300}))
    node.until(lambda: "1300" in str(node.items("classes")))
    node.apply(pod("new", "lan"))
    node.until(lambda: node.phases() == ["Running"] * 2)
    assert [ip(node, name, "link", "show", "lan")[0]["mtu"] for name in ("old", "new")] == [1500, 1300]
    assert "network lan has changed, and this pod keeps parent eth2" in node.explain("pod/default/old")
    assert "this pod keeps" not in node.explain("pod/default/new")

    node.run("delete", "network", "lan")
    node.until(lambda: str(node.items("configfragments") + node.items("addresspools")).count("kept-for-claims") == 3)
    assert "lan" not in [each["metadata"]["name"] for each in node.items("classes")]
    assert addresses(node, "old", "lan") == before


@pytest.mark.variation
def test_a_waiting_pod_gets_a_further_range_with_its_gateway_but_no_subnet_of_another_link(node):
    full = LAN | {"ranges": ["203.0.113.0/30"], "gateways": ["203.0.113.1"], "routes": [{"destination": "default"}]}

    def wait_in_full_pool(name):
        node.apply(pod(name, "lan"))
        node.until(
            lambda: any(each["spec"].get("nodeName") for each in node.items("pods") if each["metadata"]["name"] == name)
        )

    node.apply(network("lan", **full), pod("first", "lan"))
    node.until(lambda: node.phases() == ["Running"])
    wait_in_full_pool("second")
    further = {"ranges": ["203.0.113.0/30", "203.0.113.4/30"], "gateways": ["203.0.113.1", "203.0.113.5"]}
    node.apply(network("lan", **full | further))
    node.until(lambda: node.phases() == ["Running"] * 2)
    assert ip(node, "second", "route", "get", "198.18.0.1")[0]["gateway"] == "203.0.113.5"

    wait_in_full_pool("third")
    node.apply(network("lan", **LAN | {"parent": "uplink1", "ranges": ["198.51.100.0/24"]}))
    node.until(lambda: "recreate the pod" in node.run("get", "pods"))
    assert sorted(node.phases()) == ["Pending", "Running", "Running"]


@pytest.mark.variation
def test_a_renamed_network_serves_beside_the_pods_of_the_old_one(node):
    two_addresses = LAN | {"ranges": ["203.0.113.0/30"]}
    node.apply(network("lan", **two_addresses), pod("old", "lan"))
    node.until(lambda: node.phases() == ["Running"])

    node.apply(network("office", **two_addresses), pod("new", "office"))
    node.run("delete", "network", "lan")
    node.until(lambda: node.phases() == ["Running"] * 2)
    assert {*addresses(node, "old", "lan"), *addresses(node, "new", "office")} == {"203.0.113.1", "203.0.113.2"}


@pytest.mark.variation
def test_a_network_without_ranges_loses_a_namespace_although_its_class_has_lost_the_label(node):
    def label(value):
        (stored,) = (each for each in node.items("classes") if each["metadata"]["name"] == "lan")
        metadata = {"name": "lan", "annotations": stored["metadata"]["annotations"], "labels": {DRIVER_LABEL: value}}
        node.apply(stored | {"metadata": metadata})

    def is_refused(name):
        def is_told():
            return "no longer allows namespace team" in node.run("get", "pods")

        count = len(node.phases())
        node.apply(pod(name, "lan", namespace="team"))
        node.until(lambda: is_told() or node.phases() == ["Running"] * (count + 1))
        return is_told()

    bare = {"type": "macvlan", "parent": "eth2"}
    node.apply(network("lan", **bare, namespaces=["default", "team"]))
    node.until(lambda: "True" in row(node))
    label("other")
    try:
        node.apply(network("lan", **bare, namespaces=["default"]))
        node.until(lambda: "network.dragoman.dev/namespaces" in str(node.items("configfragments")))
        node.apply(pod("allowed", "lan"))
        node.until(lambda: node.phases() == ["Running"])

        # The agent takes up to a few seconds to load the fragment, and a pod may still start meanwhile.
        assert any(is_refused(f"removed-{attempt}") for attempt in range(10))
        assert node.phases().count("Pending") == 1
    finally:
        label(DRIVER)


@pytest.mark.variation
def test_a_stable_address_outlives_its_network(node):
    claim = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": "db"}}
    claim["spec"] = samples.template("db", "lan", {})["spec"]["spec"]
    user = pod("db")
    user["spec"]["resourceClaims"] = [{"name": "net", "resourceClaimName": "db"}]
    node.apply(network("lan", **LAN, stable=True), claim, user)
    node.until(lambda: node.phases() == ["Running"])
    before = addresses(node, "db", "lan")

    node.run("delete", "network", "lan")
    node.run("delete", "pod", "db")
    node.until(lambda: not node.items("pods") and not node.items("addresspools"))
    (reservation,) = node.items("addressreservations")
    assert before[0] in str(reservation["spec"]["addresses"])
    node.apply(network("lan", **LAN, stable=True), user)
    node.until(lambda: node.phases() == ["Running"])
    assert addresses(node, "db", "lan") == before


@pytest.mark.variation
def test_a_hand_edit_of_the_generated_pool_frees_no_stable_address_and_an_edit_of_the_network_does(node):
    claim = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": "cache"}}
    claim["spec"] = samples.template("cache", "kept", {})["spec"]["spec"]
    user = pod("cache")
    user["spec"]["resourceClaims"] = [{"name": "net", "resourceClaimName": "cache"}]
    spec = LAN | {"ranges": ["198.18.7.0/24"]}

    def reserved():
        return [each["spec"] for each in node.items("addressreservations") if each["spec"]["pool"] == "kept"]

    node.apply(network("kept", **spec, stable=True), claim, user)
    node.until(lambda: node.phases() == ["Running"])
    node.run("delete", "pod", "cache")
    node.until(lambda: "nodeName" not in reserved()[0])
    before = reserved()

    (pool,) = node.items("addresspools")
    metadata = {key: pool["metadata"][key] for key in ("name", "labels", "annotations")}
    node.apply(pool | {"metadata": metadata, "spec": pool["spec"] | {"stable": False}})
    node.until(lambda: node.items("addresspools")[0]["spec"]["stable"])
    assert reserved() == before

    node.apply(network("kept", **spec))
    node.until(lambda: not reserved())


def variables(node, name, container=""):
    return {line for line in node.exec(name, "env", container=container).split() if line.startswith("NETWORK_")}


def attached_events(node):
    events = (event for event in node.items("events") if event["reason"] == "NetworkAttached")
    return [(event["involvedObject"]["name"], event["message"], event.get("count", 1)) for event in events]


@pytest.mark.variation
def test_a_pod_gets_its_addresses_in_variables_and_in_one_event_that_no_restart_repeats(node):
    dual = {"type": "macvlan", "parent": "uplink1", "ranges": ["10.9.0.0/24", "2001:db8:9::/64"], "podIfName": "data-a"}
    other = [samples.template("other", "storage", {}), samples.pod("other", "other")]
    shown = pod("shown", "lan", "data")
    shown["spec"]["containers"].append({"name": "sidecar", "image": "busybox"})
    node.apply(network("lan", **LAN), network("data", **dual), shown, *other)
    node.until(lambda: node.phases() == ["Running"] * 2 and "shown" in str(attached_events(node)))
    (lan,), (v4, v6) = addresses(node, "shown", "lan"), addresses(node, "shown", "data-a")

    expected = {f"NETWORK_LAN_IPV4={lan}", f"NETWORK_DATA_A_IPV4={v4}", f"NETWORK_DATA_A_IPV6={v6}"}
    assert variables(node, "shown") == expected
    assert variables(node, "other") == variables(node, "shown", container="sidecar") == set()

    node.run("agent", "kill")
    node.run("agent", "start")
    node.apply(pod("later", "lan"))
    node.until(lambda: "later" in str(attached_events(node)))
    data_mac, lan_mac = (ip(node, "shown", "link", "show", name)[0]["address"] for name in ("data-a", "lan"))
    message = f"data-a (network data) has {v4}/24 (ordinary) and {v6}/64 (ordinary) with MAC {data_mac}; "
    message += f"lan has {lan}/24 (ordinary) with MAC {lan_mac}"
    assert [event for event in attached_events(node) if event[0] in ("shown", "other")] == [("shown", message, 1)]


@pytest.mark.variation
def test_explain_speaks_of_the_network_for_which_a_pod_waits(node):
    double = pod("double", "lan")
    double["spec"]["containers"][0]["resources"]["limits"][LIMIT + "lan"] = 2
    node.apply(
        network("lan", **LAN, namespaces=["default"]),
        network("absent", type="macvlan", parent="uplnk0"),
        network("invalid", **LAN, gateways=["192.0.2.1"]),
        *(pod(name, name) for name in ("lna", "absent", "invalid")),
        *(double, pod("guest", "lan", namespace="team")),
    )
    expected = {
        "default/lna": "there is no Network or DeviceClass lna; did you mean lan?",
        "default/absent": "network absent is not ready: no node has uplnk0; did you mean uplink0",
        "default/invalid": "network invalid is not ready: spec.gateways[0]: 192.0.2.1 is in none of the ranges",
        "default/double": "a limit of 2 asks for 2 different devices, and network lan has one shared device",
        "team/guest": "network lan is only for the namespace default, not for team",
    }
    for name, cause in expected.items():
        explain = partial(node.explain, f"pod/{name}", "events")
        node.until(lambda explain=explain, cause=cause: f"stuck because {cause}" in explain())
        assert "selector" not in explain()


@pytest.mark.variation
def test_admin_access_through_any_class_gets_no_link_address_or_variable(node):
    node.apply(network("lan", **LAN), pod("user", "lan"))
    node.until(lambda: node.phases() == ["Running"])
    selector = f'device.attributes["{DRIVER}"].?entry.orValue("").startsWith("network-")'
    for name in ("lan", "any"):
        template = samples.template(name, name, {})
        request = template["spec"]["spec"]["devices"]["requests"][0]["exactly"]
        request |= {"adminAccess": True, "selectors": [{"cel": {"expression": selector}}]}
        node.apply(template, samples.pod(f"admin-{name}", name))
    node.until(lambda: node.phases() == ["Running"] * 3)

    for name in ("admin-lan", "admin-any"):
        assert {link["ifname"] for link in ip(node, name, "link")} <= {"lo", "eth0"}
        assert not variables(node, name)
    node.until(lambda: row(node)[3] == str(254 - 1))
    assert "admin" not in str(attached_events(node))
