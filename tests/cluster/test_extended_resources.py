"""Pods that ask for devices with a resource limit and name no claim: a class's ``extendedResourceName``."""

import pytest

from tests.cluster.harness.objects import container, device_class, pod
from tests.cluster.harness.programs import build
from tests.e2e.setups.terminal import terminal

pytestmark = pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36")

RESOURCE = "example.com/nic"
LAN, SAN, ABSENT = (f"deviceclass.resource.kubernetes.io/{name}" for name in ("front", "rear", "absent"))
CHART = "deviceclass.resource.kubernetes.io/chart"
"""A Network whose interface has a fixed name."""


@pytest.fixture
def offer(case):
    def create(parameters):
        made = device_class("lab", parameters, name="by-limit")
        case.api.apply(made | {"spec": made["spec"] | {"extendedResourceName": RESOURCE}})

    yield create
    case.api.delete("DeviceClass", "by-limit")


def limited(name, *limits):
    containers = [
        container(f"c{index}") | {"resources": {"limits": {RESOURCE: limit}}} for index, limit in enumerate(limits)
    ]
    return pod(name, containers=containers)


def links(case, name):
    return set(case.exec(name, "ls", "/sys/class/net", container="c0").split()) - {"lo", "eth0"}


def test_a_limit_gives_that_many_links_with_the_parameters_of_the_class(case, offer):
    offer({"podIfName": "net1", "mtu": 1400})
    case.create(limited("one", 1), limited("two", 2))
    case.running("one", "two")

    assert (links(case, "one"), links(case, "two")) == ({"net1"}, {"net1", "net2"})
    assert case.exec("two", "cat", "/sys/class/net/net2/mtu").strip() == "1400"
    case.delete("one", "two")
    case.until(lambda: not case.rows(), "the devices are free")


@pytest.mark.extended
def test_the_limits_of_several_containers_need_a_numbered_name(case, offer):
    offer({"podIfName": "net{n}"})
    case.create(limited("both", 1, 2))
    case.running("both")

    assert links(case, "both") == {"net1", "net2", "net3"}
    claim = case.pod("both")["status"]["extendedResourceClaimStatus"]["resourceClaimName"]
    found = case.exec("both", "find", "/var/run/kubernetes.io/dra-device-attributes", "-type", "f", container="c1")
    assert f"/resourceclaims/{claim}/container-1-request-0/" in found


def asking(name, limits=(), requests=(), **more):
    return container(name) | {"resources": {"limits": dict(limits), "requests": dict(requests)}} | more


def table(node_name):
    """Return pods with limits, in every form that changes what becomes of them."""
    app = asking("app", {LAN: 1})
    specs = {
        "cpu": {"containers": [asking("app", {LAN: 1, "memory": "64Mi"}, {"cpu": "1m"})]},
        "two-classes": {"containers": [asking("metrics"), asking("app", {LAN: 1, SAN: 1})]},
        "sidecar": {"initContainers": [asking("mesh", {LAN: 1}, restartPolicy="Always")], "containers": [app]},
        "init": {"initContainers": [asking("setup", {LAN: 2}, command=["true"])], "containers": [app]},
        "chart": {"containers": [asking("app", {CHART: 1}), asking("reloader", {CHART: 1})]},
        "request-only": {"containers": [asking("app", requests={LAN: 1})]},
        "request-zero": {"containers": [asking("app", {LAN: 1}, {LAN: 0})]},
        "thousandths": {"containers": [asking("app", {LAN: "1000m"})]},
        "fraction": {"containers": [asking("app", {LAN: "500m"})]},
        "fraction-and-whole": {"containers": [asking("app", {LAN: "500m", SAN: 1})]},
        "no-class": {"containers": [asking("app", {ABSENT: 1})]},
        "no-class-zero": {"containers": [asking("app", {ABSENT: 0})]},
        "node-name": {"containers": [app], "nodeName": node_name},
        "node-name-no-class": {"containers": [asking("app", {ABSENT: 1})], "nodeName": node_name},
        "node-name-other-resource": {"containers": [asking("app", {RESOURCE: 1})], "nodeName": node_name},
    }
    return [pod(name, **spec) for name, spec in specs.items()]


def outcomes(pods):
    """Return each pod's phase, its reason, and its containers' requests; None while one is still starting."""
    by_name = {}
    for body in pods:
        status = body.get("status", {})
        conditions = {(each["type"], each["status"]) for each in status.get("conditions", ())}
        if status.get("phase", "Pending") == "Pending" and ("PodScheduled", "False") not in conditions:
            return None
        mappings = status.get("extendedResourceClaimStatus", {}).get("requestMappings", ())
        requests = {(each["containerName"], each["resourceName"], each["requestName"]) for each in mappings}
        by_name[body["metadata"]["name"]] = status["phase"], status.get("reason"), requests
    return by_name


def network(name, **spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def sandbox_outcomes():
    with terminal("Ctrl-C") as sandbox:
        for name in ("front", "rear"):
            sandbox.apply(network(name, type="macvlan", parent="eth2", podIfName=name + "{n}"))
        sandbox.apply(network("chart", type="macvlan", parent="eth2"))
        sandbox.until(lambda: sandbox.run("get", "networks").count("True") == 3)
        sandbox.apply(*table("sandbox"))
        sandbox.until(lambda: outcomes(sandbox.items("pods")))
        return outcomes(sandbox.items("pods"))


def test_the_sandbox_does_with_each_pod_what_a_cluster_does(case):
    expected = sandbox_outcomes()
    # This node has no controller. The agent knows a Network's devices by the name of their entry.
    case.agent.settings["deviceManagerConfigs"]["macvlan"]["ifaces"][1]["name"] = entry = "network-chart-0123456789"
    case.agent.restart()
    case.until(lambda: entry in str(case.api.list("ResourceSlice")), "the entry is published")
    try:
        case.api.apply(device_class("shared", {"podIfName": "chart"}, name="chart"))
        for name in ("front", "rear"):
            case.api.apply(device_class("shared", {"podIfName": name + "{n}"}, name=name))
        case.create(*table(case.node.name))
        # The scheduler may refuse a pod once, before it has seen the classes.
        case.running(*(name for name, (phase, *_) in expected.items() if phase == "Running"))
        for name in (name for name, (phase, *_) in expected.items() if phase == "Failed"):
            case.phase(name, "Failed")

        assert case.until(lambda: outcomes(case.api.list("Pod")), "no pod is starting") == expected
        assert expected["chart"][0] == "Running"
        assert {phase for phase, *_ in expected.values()} == {"Running", "Pending", "Failed"}
    finally:
        for name in ("front", "rear", "chart"):
            case.api.delete("DeviceClass", name)
