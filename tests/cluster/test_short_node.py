"""A pod with many VFs, a whole node and a short one, under the real scheduler and the chart's policies.

Both nodes have copies of the slices that a real agent publishes for the cards in a fake sysfs. If the scheduler timed
out on the short node, it would never bind the pod.
"""

import json
import sys

import pytest
import yaml

from dragoman_testkit.sysfs import FakeSysfs, write_files
from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.driver import controller
from tests.cluster.harness.nodes.node import LENDERS
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios.training import NUMA, example, gpu_objects
from tests.cluster.harness.session import running_node

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

RAILS = [f"rail{number}" for number in range(8)]
CARDS = dict.fromkeys(RAILS, 8) | {"large": 16}
CRDS = ("addresspools", "addressblocks", "addressreservations", "configfragments", "nodereports")
TEMPLATES = (
    "controller-access",
    "multus-crd",
    "multus-controller",
    "network-controller",
    "multus-admission",
    "vf-count-admission",
)
BOND = {"type": "bond", "mode": "active-backup", "failOverMac": 1, "miimon": "100", "linksInContainer": True}
ON_COPIES = {"nodeSelector": {"copy": "true"}, "tolerations": [{"operator": "Exists"}]}


@pytest.fixture(scope="module")
def site(request):
    settings = {"namespaces": ["*"], "resources": [f"example.com/{name}" for name in (*CARDS, "nics")]}
    with running_node(request.session) as node:
        agents.install(node)
        controller.install(node)
        documents = [(helm.DEPLOY / "crds" / f"{name}.yaml").read_text() for name in CRDS]
        shown = (f"--show-only=templates/{name}.yaml" for name in TEMPLATES)
        for body in helm.objects("\n---\n".join([*documents, helm.template({"multus": settings}, *shown)])).values():
            node.api.within(helm.NAME).apply(body)
        node.kubectl("wait", "--for=condition=Established", "--timeout=180s", "customresourcedefinitions", "--all")
        case = Case(node, agents.Agent(node, settings=agent_settings(node)), "jobs")
        case.open()
        multus.wait_for_policies(case.api)
        offer(case, **CARDS)
        for name in (*CARDS, "nics"):
            definition = multus.definition(name, {"type": "sriov" if name in CARDS else "host-device"})
            definition["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": f"example.com/{name}"}
            node.api.create(definition)
        node.api.create(multus.definition("bond", BOND | {"links": [{"name": "net8"}, {"name": "net9"}]}))
        case.agent.start()
        # The copies' slices arrive one by one, which must not turn counting off on a busy machine.
        controller.Controller(node, multus=settings | {"graceSeconds": 20}).start()
        case.create(multus.annotated("first", networks(RAILS), schedulingGates=[{"name": "example.com/never"}]))
        wait_for_counts(case)
        room = {"cpu": "64", "memory": "64Gi", "pods": "110"}
        for name in ("whole", "short"):
            metadata = {"name": name, "labels": {"copy": "true", "name": name}}
            node.api.create({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": {"capacity": room}})
        case.until(lambda: "vf-count" in str(case.api.list("ResourceClaimTemplate")), "claims are counted")
        yield case


@pytest.fixture
def case(site):
    wait_for_counts(site)
    copy_slices(site, "whole")
    yield site
    for pod in site.api.list("Pod"):
        site.api.delete("Pod", pod["metadata"]["name"], grace=0)
    site.until(lambda: not site.api.list("ResourceClaim"), "the claims are gone")
    site.node.ip("link set rail7-wire up")
    offer(site, **CARDS)


def agent_settings(node):
    sysfs = FakeSysfs(node.disk / "sysfs")
    for bus, (name, vfs) in enumerate(CARDS.items(), 1):
        node.ip(f"link add {name} index {1000 + bus} up type veth peer name {name}-wire", f"link set {name}-wire up")
        write_files(sysfs.add_pf(name, bus=bus, vfs=vfs) / "net" / name, ifindex=1000 + bus, flags="0x1003")
    return {
        "paths": {"sys": str(sysfs.root)},
        "deviceManagerConfigs": {"netdev": {"selectors": [{"ifNames": list(LENDERS)}]}},
        "pools": [{"name": "nics", "filter": {}, "attributes": {"resourceName": {"value": "nics"}}}],
    }


def offer(case, **vfs):
    policies = []
    for name, number in vfs.items():
        spec = {"resourceName": name, "numVfs": CARDS[name], "nicSelector": {"pfNames": [f"{name}#0-{number - 1}"]}}
        head = {"apiVersion": "sriovnetwork.openshift.io/v1", "kind": "SriovNetworkNodePolicy"}
        policies.append(head | {"metadata": {"name": name}, "spec": spec})
    printed = case.node.run(sys.executable, "-m", "dragoman", "multus", "convert", "-f-", stdin=json.dumps(policies))
    for fragment in yaml.safe_load_all(printed):
        case.api.apply(fragment)


def slices(case, node):
    return case.api.list("ResourceSlice", fieldSelector=f"spec.nodeName={node}")


def wait_for_counts(case, **changed):
    """Wait until the agent's slices are complete, and have these numbers both as healthy VFs and as counts."""

    def are_published():
        specs = [body["spec"] for body in slices(case, case.node.name)]
        if any(spec["pool"] != specs[0]["pool"] | {"resourceSliceCount": len(specs)} for spec in specs):
            return False
        healthy = [device for spec in specs for device in spec.get("devices", ()) if not device.get("taints")]
        resources = [device["attributes"].get("resourceName", {}).get("string") for device in healthy]
        counts = next((device["capacity"] for device in healthy if device["name"] == "vf-count"), {})
        return all(
            resources.count(name) == int(counts.get(f"vfs_{name}", {}).get("value", 0)) == number
            for name, number in (CARDS | changed).items()
        )

    case.until(are_published, f"the agent counts {changed or 'all VFs'}")


def copy_slices(case, node):
    for body in slices(case, node):
        case.api.delete("ResourceSlice", body["metadata"]["name"])
    for number, body in enumerate(slices(case, case.node.name)):
        spec = body["spec"] | {"nodeName": node, "pool": body["spec"]["pool"] | {"name": node}}
        for device in spec.get("devices", ()):
            if device["attributes"]["deviceManager"] == {"string": "bond"}:
                device.pop("taints", None)  # the test machine's kernel may have no bonds
        head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice"}
        case.create(head | {"metadata": {"name": f"{node}-{number}"}, "spec": spec})


def networks(names):
    return ",".join(f"default/{name}" for name in names)


def node_of(case, pod):
    case.create(pod)
    return case.until(lambda: case.pod(pod["metadata"]["name"])["spec"].get("nodeName"), "the pod is bound")


def worker(links):
    return multus.annotated("worker", networks(links), **ON_COPIES)


@pytest.mark.parametrize("links", [RAILS, [*RAILS, "rail7", "bond"]], ids=["rails", "bond"])
def test_a_pulled_cable(case, links):
    case.node.ip("link set rail7-wire down")
    wait_for_counts(case, rail7=0)
    copy_slices(case, "short")
    assert node_of(case, worker(links)) == "whole"


def test_a_missing_vf(case):
    offer(case, large=15)
    wait_for_counts(case, large=15)
    copy_slices(case, "short")
    assert node_of(case, worker(["large"] * 16)) == "whole"


def test_a_vf_that_was_just_allocated(case):
    copy_slices(case, "short")
    node_of(case, multus.annotated("small", "default/large", **ON_COPIES | {"nodeSelector": {"name": "short"}}))
    assert node_of(case, worker(["large"] * 16)) == "whole"


def test_the_kubelet_runs_a_counted_claim_within_the_quota_for_its_vfs(case):
    hard = {"multus.default.nics.deviceclass.resource.k8s.io/devices": "2"}
    case.create({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "nics"}, "spec": {"hard": hard}})
    here = {"kubernetes.io/hostname": case.node.name}
    case.create(multus.annotated("app", networks(["nics"] * 2), nodeSelector=here))
    case.running("app")
    results = case.claim_of("app", "multus")["status"]["allocation"]["devices"]["results"]
    assert [result["request"] for result in results] == ["vf-count", "net1", "net2"]
    assert "net2" in case.exec("app", "ip", "link")
    case.until(lambda: case.api.get("ResourceQuota", "nics")["status"].get("used") == hard, "the quota is used up")


@pytest.mark.parametrize("lacking", ["nic", "gpu"])
def test_the_manual_s_claim_with_eight_rails(case, lacking):
    template = example("ResourceClaimTemplate", NUMA) | {"metadata": {"name": lacking}}
    devices = template["spec"]["spec"]["devices"]
    for key in ("requests", "constraints"):
        of_first_rail = [text for text in map(json.dumps, devices[key]) if "1" in text]
        devices[key] = [json.loads(text.replace("1", str(rail))) for text in of_first_rail for rail in range(8)]
    for node in ("whole", "short"):
        for kind, driver in {"nic": agents.DRIVER, "gpu": "gpu.example.com"}.items():
            places = [("root", rail // 4) for rail in range(7 if (node, kind) == ("short", lacking) else 8)]
            device_class, published = gpu_objects(driver, node, places)
            published["spec"]["pool"]["name"] += f"-{kind}"
            for rail, device in zip(RAILS, published["spec"]["devices"], strict=False):
                device["attributes"]["entry"] = {"string": rail}
            case.api.apply(device_class | {"metadata": {"name": "rail" if kind == "nic" else driver}})
            case.api.apply(published | {"metadata": {"name": f"{node}-{kind}"}})
    case.create(template)
    assert node_of(case, objects.pod("worker", objects.of_template(lacking), **ON_COPIES)) == "whole"
