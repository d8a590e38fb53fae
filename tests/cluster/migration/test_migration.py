"""Namespaces move to Dragoman and back while real Multus and whereabouts serve the same network."""

import json

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.projects import multus
from tests.cluster.migration.example import namespace

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]
IP_POOL = "198.18.0.0-24"


def start(case, *names):
    """Start annotated pods. Returns the last byte of each one's address, once its links and status are checked."""
    case.create(*(multus.annotated(name, "default/lan") for name in names))
    case.running(*names)
    return {f"{case.namespace}/{name}": host(case, name) for name in names}


def host(case, pod):
    assert sorted(case.exec(pod, "ls", "/sys/class/net").split()) == ["eth0", "lo", "net1"]
    [address] = [line.split()[3] for line in case.exec(pod, "ip", "-o", "-4", "address", "show", "net1").splitlines()]
    default, lan = json.loads(case.pod(pod)["metadata"]["annotations"][multus.STATUS])
    assert (default["default"], default["ips"]) == (True, [case.pod(pod)["status"]["podIP"]])
    assert (lan["name"], lan["interface"], lan["ips"]) == ("default/lan", "net1", [address.removesuffix("/24")])
    return lan["ips"][0].rpartition(".")[2]


def converted(case):
    return {each["metadata"]["name"] for each in case.api.list("Pod") if each["spec"].get("resourceClaims")}


def clean_up(cluster, real):
    """Let the nightly clean-up run. It has, once it has freed the entry of a pod that does not exist."""
    orphan = {"spec": {"allocations": {"250": {"id": "0", "podref": "default/gone"}}}}
    cluster.kubectl("patch", "ippool", IP_POOL, "--namespace=kube-system", "--type=merge", "-p", json.dumps(orphan))
    real.schedule_clean_up("@every 2s")
    Case(cluster.control_plane, None, "default").until(lambda: "250" not in real.allocations(IP_POOL), "it has run")
    real.schedule_clean_up("30 4 * * *")


def test_a_namespace_moves_and_returns_without_a_second_link_or_a_reused_address(cluster, real):
    ipam = real.ipam(range="198.18.0.1-198.18.0.9/24")
    cluster.api.create(multus.definition("lan", {"type": "macvlan", "master": "uplink0", "ipam": ipam}))
    shop, bank = namespace(cluster, "shop"), namespace(cluster, "bank")
    hosts = start(shop, "before") | start(bank, "before")

    multus.upgrade(cluster, {"multus.namespaces": ["shop"]})
    multus.wait_for_policies(shop.api)
    # At the same time, so that both compete for the range.
    bank.create(*(multus.annotated(name, "default/lan") for name in ("a", "b")))
    hosts |= start(shop, "a", "b", "c")
    bank.running("a", "b")
    hosts |= {f"bank/{name}": host(bank, name) for name in ("a", "b")}
    assert (converted(shop), converted(bank)) == ({"a", "b", "c"}, set())
    shop.exec("a", "ping", "-c", "1", "-W", "30", f"198.18.0.{hosts['bank/before']}")
    clean_up(cluster, real)
    assert sorted(real.allocations(IP_POOL)) == sorted(hosts.values())

    multus.upgrade(cluster, {"multus.namespaces": []})
    multus.wait_for_policies(shop.api, convert=False)
    hosts |= start(shop, "d", "e")
    assert converted(shop) == {"a", "b", "c"}
    assert sorted(hosts.values()) == list("123456789")
    assert host(shop, "a") == hosts["shop/a"]
    shop.delete("a")
    shop.until(lambda: hosts["shop/a"] not in real.allocations(IP_POOL), "whereabouts gets the address back")
    assert start(bank, "c") == {"bank/c": hosts["shop/a"]}


def test_the_clean_up_frees_an_address_from_whereabouts_that_no_status_shows(cluster, real):
    network = {"name": "old", "binary": str(real.binary), "ipam": real.ipam(range="198.18.0.100-198.18.0.101/24")}
    parameters = {"podIfName": "net1", "addressFrom": {"cni": "old"}}
    values = {
        "multus.namespaces": [],
        "plugins.addresses.hostPaths": [{"path": str(cluster.control_plane.disk), "readOnly": True}],
        "settings": {
            "deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": "uplink0", "count": 2}]}},
            "pools": [{"name": "lan", "filter": {"parentIfNames": ["uplink0"]}}],
            "pluginConfigs": {"cniIpam": {"networks": [network]}},
        },
        "deviceClasses": {
            "silent": {"pool": "lan", "parameters": parameters},
            "reported": {"pool": "lan", "parameters": parameters | {"reportAs": {"name": "default/old"}}},
        },
    }
    multus.upgrade(cluster, values)
    case = namespace(cluster, "native")
    for name in ("silent", "reported"):
        case.create(objects.template(name, objects.request("net", name)), objects.pod(name, objects.of_template(name)))
    case.running("silent", "reported")

    def owners():
        return {each["podref"] for each in real.allocations(IP_POOL).values() if each["podref"].startswith("native/")}

    assert owners() == {"native/silent", "native/reported"}
    clean_up(cluster, real)
    assert owners() == {"native/reported"}
