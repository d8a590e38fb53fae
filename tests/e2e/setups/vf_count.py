"""A node that counts its VFs, and pods that request them."""

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert
from dragoman_testkit import objects
from tests.e2e.setups.multus import RESOURCE, definition

NICS = ("nic0", "nic1", "nic2", "nic3")
FAST = definition("fast", {"type": "host-device"}, annotations={RESOURCE: "example.com/fast"})
SETTINGS = {
    "deviceManagerConfigs": {"netdev": {"selectors": [{"ifNames": list(NICS)}]}},
    "pools": [{"name": "fast", "filter": {}, "attributes": {"resourceName": {"value": "fast"}}}],
}


def start_pod(harness, name, vfs, *, counted=True):
    pod = objects.pod(name)
    pod["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": ",".join(["fast"] * vfs)}
    options = Options(driver=objects.DRIVER, count_vfs=counted)
    known = {body["metadata"]["name"] for body in harness.api.list("deviceclasses")}
    for result in convert([Manifest("file", FAST), Manifest("file", pod)], options):
        harness.apply(*(body for body in result.objects if body["metadata"]["name"] not in known))


def count(harness):
    return harness.published().get("vf-count", {}).get("capacity", {}).get("vfs_fast", {}).get("value")
