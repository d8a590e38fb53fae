"""The claim of docs/workloads/rdma.md beside a second DRA driver.

Its GPUs are fake, and pools give veth links a topology.
"""

import contextlib

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.nodes.node import LENDERS
from tests.cluster.harness.scenarios.training import NUMA, ROOT, example, gpu_objects
from tests.cluster.shared import kubelets
from tests.cluster.shared.preparing import PREPARE, registered

pytestmark = pytest.mark.extended

NICS = {LENDERS[1]: ("pci0010:00", 1), LENDERS[0]: ("pci0000:00", 0)}
"""The PCIe root and NUMA node of rails 1 and 2. The scheduler would take them in the other order."""
BEHIND_SWITCHES = [("pci0002:00", 0), ("pci0000:00", 0), ("pci0012:00", 1), ("pci0010:00", 1)]
GB200 = [("pci0008:00", 0), ("pci0009:00", 0), ("pci0018:00", 1), ("pci0019:00", 1)]


def offer_rails(case):
    selectors = example("ConfigFragment")["spec"]["spec"]["deviceManagerConfigs"]["netdev"]["selectors"]
    rails = [{"name": each["name"], "ifNames": [link]} for each, link in zip(selectors, NICS, strict=True)]
    pools = [
        {"name": link, "filter": {"ifNames": [link]}, "attributes": {ROOT: {"value": root}, NUMA: {"value": numa}}}
        for link, (root, numa) in NICS.items()
    ]
    case.agent.settings |= {"deviceManagerConfigs": {"netdev": {"selectors": rails}}, "pools": pools}
    case.agent.restart()


@contextlib.contextmanager
def machine(case, gpus):
    """Yield the GPU driver, which the kubelet has registered."""
    offer_rails(case)
    with registered(kubelets.real(case.node), ["v1.DRAPlugin"]) as driver, contextlib.ExitStack() as stack:
        for rail, link in enumerate(NICS, 1):
            case.node.ip(f"address add 198.18.{rail}.2/24 dev {link}")
            stack.callback(case.node.ip, f"address delete 198.18.{rail}.2/24 dev {link}")
        for each in (example("DeviceClass"), *gpu_objects(driver.name, case.node.name, gpus)):
            case.create(each)
            stack.callback(case.api.delete, each["kind"], each["metadata"]["name"])
        stack.callback(case.close)  # the kubelet needs the driver to unprepare
        yield driver


def start_worker(case, name, attribute):
    template = example("ResourceClaimTemplate", attribute) | {"metadata": {"name": name}}
    case.create(template, objects.pod(name, objects.of_template(name)))


def gpus_of_running(case, name, driver):
    """Check the worker's rails, and return the GPU of each."""
    case.running(name)
    assert driver.of(PREPARE)
    for rail in (1, 2):
        assert f"198.18.{rail}.2/24" in case.exec(name, "ip", "address", "show", f"rail{rail}")
    results = case.claim_of(name, name)["status"]["allocation"]["devices"]["results"]
    devices = {each["request"]: each["device"] for each in results}
    return devices["gpu1"], devices["gpu2"]


def test_behind_pcie_switches_each_rail_gets_the_gpu_on_its_root(case):
    with machine(case, BEHIND_SWITCHES) as driver:
        start_worker(case, "worker", ROOT)
        assert gpus_of_running(case, "worker", driver) == ("gpu-3", "gpu-1")


def test_on_a_gb200_only_the_numa_node_pairs_them(case):
    with machine(case, GB200) as driver:
        start_worker(case, "by-root", ROOT)
        case.event("by-root", "FailedScheduling", "cannot allocate all claims")
        start_worker(case, "by-numa", NUMA)
        first, second = gpus_of_running(case, "by-numa", driver)
        assert (first in {"gpu-2", "gpu-3"}, second in {"gpu-0", "gpu-1"}) == (True, True)
        assert "nodeName" not in case.pod("by-root")["spec"]
