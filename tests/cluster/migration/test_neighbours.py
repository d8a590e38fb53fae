"""On three nodes with real Multus and whereabouts, a namespace moves and returns beside a quota and other programs."""

import contextlib
import json
import sys

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes.cluster import fresh_cluster
from tests.cluster.harness.nodes.node import LENDERS
from tests.cluster.harness.programs import agent_image, image
from tests.cluster.harness.projects import multus, neighbours
from tests.cluster.harness.projects.multus import NETWORKS, STATUS, annotated, definition
from tests.cluster.harness.projects.neighbours import KubeVirt, Longhorn, SriovOperator
from tests.cluster.harness.projects.real_multus import RealMultus, define_kind
from tests.cluster.harness.session import showing_logs

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

VF, IP_POOL = "example.com/vf", "198.18.0.0-24"
PROGRAMS = {
    "SR-IOV operator": True,
    "network-resources-injector": True,
    "whereabouts": True,
    "KubeVirt": True,
    "Longhorn": False,
}
"""What the check before a migration must find, and whether it can move."""
VALUES = {
    "multus.resources": [VF],
    "settings": {
        "deviceManagerConfigs": {"netdev": {"selectors": [{"name": "vfs", "ifNames": [LENDERS[1]]}]}},
        "pools": [
            {"name": "vfs", "filter": {"deviceManagers": ["netdev"]}, "attributes": {"resourceName": {"value": "vf"}}}
        ],
    },
}


@pytest.fixture(scope="module")
def cluster(request, programs):
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar"]
    with fresh_cluster(nodes=3, images=images) as cluster, showing_logs(request.session, cluster.nodes):
        yield cluster


@pytest.fixture(scope="module")
def real(cluster, programs):
    """Multus hands out the first lender of each node as a VF, and Dragoman the second."""
    for node in cluster.nodes:
        real = RealMultus(node, programs)
        real.start()
        real.offer(VF, LENDERS[0])
    return real


class Shop(Case):
    """A namespace with a web pod on each node, a pod with a VF, a quota of one VF, a VM, and Longhorn."""

    def __init__(self, cluster, real, stack):
        super().__init__(cluster.control_plane, None, "shop")
        self.cluster, self.real = cluster, real
        self.web = {f"web-{node.name}": node.name for node in cluster.nodes}
        self.open()
        lan = {"type": "macvlan", "master": "uplink0", "ipam": real.ipam(range="198.18.0.0/24")}
        edge = definition("edge", {"type": "macvlan", "master": "uplink1"})
        edge["metadata"]["annotations"] = {neighbours.NODE_SELECTOR: "kubernetes.io/hostname=node-3"}
        vf = definition("vf", {"type": "host-device"})
        vf["metadata"]["annotations"] = {neighbours.RESOURCE: VF}
        for each in (definition("lan", lan), edge):
            cluster.api.create(each)
        quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "vfs"}}
        self.create(quota | {"spec": {"hard": {f"requests.{VF}": "1"}}})
        self.wait_for_vfs(0)
        self.custom("longhorn.io/v1beta2", "Setting", "storage-network", value="default/lan")
        self.custom("kubevirt.io/v1", "KubeVirt", "kubevirt")
        stack.enter_context(neighbours.injector(self.node, "shop"))
        self.operator = stack.enter_context(SriovOperator(self.node, "default", vf))
        self.longhorn = stack.enter_context(Longhorn(self.node, "shop", "default/lan", list(self.web.values())))
        self.vm = stack.enter_context(KubeVirt(self.node, "shop", "vm", ["default/lan"]))
        self.movable = {*self.web, "edge", "vf", self.vm.pod}

    def custom(self, api_version, kind, name, **fields):
        (group, version), plural = api_version.split("/"), f"{kind.lower()}s"
        define_kind(self.node, f"{plural}.{group}", version, kind)
        body = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}
        self.api.request("POST", f"/apis/{api_version}/namespaces/shop/{plural}", body)

    def wait_for_vfs(self, count):
        used = {f"requests.{VF}": str(count)}
        self.until(
            lambda: self.api.get("ResourceQuota", "vfs")["status"].get("used") == used, f"the quota counts {count}"
        )

    def serve(self, *namespaces):
        multus.upgrade(self.cluster, VALUES | {"multus.namespaces": list(namespaces)})
        multus.wait_for_policies(self.api, convert=bool(namespaces))

    def restart(self):
        """Replace the pods that are not Longhorn's, and wait for all but the one with the VF."""
        old = self.uids()
        self.api.delete("Pod", self.vm.pod)
        self.delete(*self.movable - {self.vm.pod})
        self.wait_for_vfs(0)
        self.create(*(annotated(name, "default/lan", nodeName=node) for name, node in self.web.items()))
        self.create(annotated("edge", "default/edge"), annotated("vf", "default/vf"))
        self.until(lambda: self.uids().get(self.vm.pod) not in (None, old[self.vm.pod]), "the VM has a new pod")
        self.running(*self.movable - {"vf"}, *self.longhorn.pods)

    def uids(self):
        return {each["metadata"]["name"]: each["metadata"]["uid"] for each in self.api.list("Pod")}

    def converted(self):
        return {each["metadata"]["name"] for each in self.api.list("Pod") if each["spec"].get("resourceClaims")}

    def links(self, pod):
        return set(self.exec(pod, "ls", "/sys/class/net").split()) - {"lo", "eth0"}

    def dragoman(self, *words):
        kubeconfig = f"--kubeconfig={self.node.disk / 'admin.kubeconfig'}"
        return self.node.run(
            "sh", "-c", '"$@" || [ $? = 1 ]', "-", sys.executable, "-m", "dragoman", *words, kubeconfig
        )

    def programs(self):
        rows = json.loads(self.dragoman("multus", "convert", "-o", "json"))
        return {row["program"]: row["canMove"] for row in rows if "program" in row}

    def check(self):
        """All is at rest, each pod has its links once, and the addresses are unique, recorded and reachable."""
        neighbours.wait_for_rest(self.api, [self.operator, self.longhorn, self.vm])
        assert (self.longhorn.deleted, self.vm.refusals) == ([], [])
        on_lan = dict.fromkeys(self.web, "net1") | dict.fromkeys(self.longhorn.pods, "lhnet1")
        on_lan[self.vm.pod] = self.vm.interface("default/lan")
        addresses = []
        for pod, link in (on_lan | {"edge": "net1", "vf": "net1"}).items():
            status = {each["interface"]: each for each in json.loads(self.pod(pod)["metadata"]["annotations"][STATUS])}
            assert self.links(pod) == set(status) - {"eth0"} >= {link}
            if pod in on_lan:
                [address] = status[link]["ips"]
                assert f" {address}/24 " in self.exec(pod, "ip", "address", "show", link)
                self.exec("web-node-1", "ping", "-c", "1", "-W", "30", address)
                addresses.append(address.rpartition(".")[2])
        self.until(lambda: sorted(self.real.allocations(IP_POOL)) == sorted(addresses), "the IPPool has each address")
        assert self.pod("edge")["spec"]["nodeName"] == "node-3"


@pytest.fixture
def shop(cluster, real):
    with contextlib.ExitStack() as stack:
        yield Shop(cluster, real, stack)


def start_under_multus(shop):
    shop.restart()
    shop.running("vf")
    shop.check()
    assert NETWORKS in shop.exec("vf", "cat", "/etc/podnetinfo/annotations")
    assert shop.programs() == PROGRAMS | {"Quota": False}


def move(shop):
    """Running pods stay as they are. Of the new ones, that with the VF waits for the replacement quota."""
    before = shop.uids()
    shop.serve("shop")
    shop.check()
    assert (shop.uids(), shop.converted()) == (before, set())
    shop.restart()
    shop.event("vf", "NetworkUnavailable", "ResourceQuota vfs")
    assert "nodeName" not in shop.pod("vf")["spec"]
    shop.cluster.kubectl("apply", "--filename=-", stdin=shop.dragoman("multus", "convert", "--quotas"))
    shop.running("vf")
    shop.create(annotated("second-vf", "default/vf"))
    shop.event("second-vf", "FailedResourceClaimCreation", "exceeded quota")
    shop.delete("second-vf")
    assert shop.programs() == PROGRAMS | {"Quota": True}
    shop.until(lambda: "NetworkReady" in shop.cluster.kubectl("describe", multus.CRD, "vf"), "the status is an event")


def debug_a_copy(shop):
    container = (f"--image={image.BUSYBOX}", "--image-pull-policy=Never", "--", "sh", "-c", objects.FOREVER)
    shop.cluster.kubectl("debug", "--namespace=shop", "edge", "--copy-to=copy", *container)
    shop.running("copy")
    assert shop.links("copy") == set()
    shop.delete("copy")


def replace_a_pod_of_longhorn(shop):
    name = next(iter(shop.longhorn.pods))
    old = shop.uids()[name]
    shop.api.delete("Pod", name)
    shop.until(lambda: shop.uids().get(name, old) != old, "Longhorn has replaced its pod")
    shop.running(name)


def hot_plug(shop):
    """KubeVirt asks for the second network in every pass, and the pod stays at rest."""
    shop.vm.networks.append("default/edge")
    shop.event(shop.vm.pod, "NetworkChangeNeedsNewPod")
    patches, passes = shop.vm.patches, shop.vm.volume_passes
    shop.check()
    assert (shop.vm.patches > patches, shop.vm.volume_passes > passes) == (True, True)
    assert shop.links(shop.vm.pod) == {shop.vm.interface("default/lan")}
    assert [each["count"] for each in shop.events(shop.vm.pod, "NetworkChangeNeedsNewPod")] == [1]


def move_back(shop):
    before = shop.uids()
    shop.serve()
    shop.check()
    assert shop.uids() == before
    shop.restart()
    shop.running("vf")
    shop.check()
    assert {name for name, uid in shop.uids().items() if uid == before[name]} == set(shop.longhorn.pods)
    assert shop.links(shop.vm.pod) == set(map(shop.vm.interface, shop.vm.networks))
    with pytest.raises(ApiError, match="exceeded quota: vfs,"):
        shop.create(annotated("second-vf", "default/vf"))


def test_a_namespace_moves_and_returns_while_its_neighbours_keep_working(shop):
    start_under_multus(shop)
    move(shop)
    debug_a_copy(shop)
    replace_a_pod_of_longhorn(shop)
    hot_plug(shop)
    assert shop.converted() == shop.movable
    move_back(shop)
    assert shop.converted() == set()
    assert 0 < shop.operator.undone <= 10
