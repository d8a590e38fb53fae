import pytest

from dragoman_hookspecs import InvalidConfig, Route, Verified
from dragoman_kit import schema
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench
from dragoman_testkit.sriov import INFINIBAND_WITHOUT_IPOIB, MLX5

pytestmark = pytest.mark.kernel

ROUTES = (Route(destination="198.51.100.0/24"),)


def start(node, **keys):
    settings = schema.decode(SriovSettings, {"groups": [{"name": "fast", "pfs": [{"ifNames": ["pf0"]}], **keys}]})
    node.bench = Bench.of(node.descriptor, settings, node.folder, 60, host=node.paths)


def test_a_claim_gets_its_group_s_driver_and_nodes_unless_it_sets_its_own(node):
    start(node, driver="vfio-pci", needVhostNet=True)
    records = (
        node.prepare(0, routes=ROUTES, keep_cluster_routes=True),
        node.prepare(1, driver="kernel", need_vhost_net=False),
    )
    nodes = [{each.path for each in node.bench.describe("container_edits", record).device_nodes} for record in records]
    assert (node.driver(0), node.driver(1)) == ("vfio-pci", "igbvf")
    assert ["/dev/vhost-net" in each for each in nodes] == [True, False]


def test_a_claim_that_asks_for_vfio_itself_cannot_have_routes(node):
    with pytest.raises(InvalidConfig, match="routes: needs a network interface"):
        node.prepare(driver="vfio-pci", routes=ROUTES)


def test_a_vf_has_its_group_s_mtu_only_in_the_pod(node):
    start(node, mtu=1400)
    before = node.state()
    with netns.pod() as pod:
        record = node.bench.attach(node.prepare(pod_if_name="net1"), pod.netns)
        with pod.entered(), Netlink() as netlink:
            assert netlink.link("net1").mtu == record.allocation.device.attributes["defaultMtu"] == 1400
        node.bench.free(node.bench.detach(record, pod.netns))
    assert node.state() == before


@pytest.mark.parametrize("profile", [MLX5])
@pytest.mark.parametrize(("keys", "has_rdma"), [({}, True), ({"rdma": True}, True), ({"rdma": False}, False)])
def test_a_group_can_withhold_rdma_and_a_prepared_claim_keeps_what_it_has(node, keys, has_rdma):
    start(node, **keys)
    record = node.prepare(pod_if_name="net1")
    assert record.allocation.device.attributes["rdma"] is has_rdma

    start(node, rdma=not has_rdma)
    record = node.recover(record)
    nodes = {device_node.path for device_node in node.bench.describe("container_edits", record).device_nodes}
    assert nodes == (node.rdma()[2] if has_rdma else set())
    assert (bool(record.prepared.target.companions), node.metadata(record).attributes["rdma"]) == (has_rdma, has_rdma)
    with netns.pod() as pod:
        record = node.bench.attach(record, pod.netns)
        assert node.bench.verify(record) == [Verified()]
        node.bench.free(node.bench.detach(record, pod.netns))


@pytest.mark.parametrize("profile", [INFINIBAND_WITHOUT_IPOIB])
def test_a_vf_with_nothing_but_its_withheld_rdma_device_is_refused(node):
    start(node, rdma=False, pfs=[{"vendorIDs": ["0x15b3"]}])
    with pytest.raises(InvalidConfig, match="has only an RDMA device"):
        node.prepare()
