"""Pods with RDMA devices."""

from pathlib import Path

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER

ADDRESSES = {"server": "192.0.2.1", "client": "192.0.2.2"}


async def start_pods(lab, parents):
    for pod, parent in parents.items():
        selector = {"cel": {"expression": f'device.attributes["{DRIVER}"].parentIfName == "{parent}"'}}
        request = objects.request(device_class_name="rdma", selectors=[selector])
        parameters = {"podIfName": "net1", "addresses": [f"{ADDRESSES[pod]}/24"]}
        lab.start_unprivileged_pod(pod, parameters, request, command="exec sleep infinity")
    await lab.running(*parents)
    for pod, parent in parents.items():
        assert await lab.visible_nodes(pod) == {"/dev/infiniband/rdma_cm", verbs_node(f"rxe_{parent}")}


def verbs_node(device):
    folders = Path("/sys/class/infiniband_verbs").glob("uverbs*")
    return next(f"/dev/infiniband/{each.name}" for each in folders if (each / "ibdev").read_text().strip() == device)
