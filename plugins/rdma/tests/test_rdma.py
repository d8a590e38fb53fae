"""The hooks on a sysfs of plain files. The lab runs them on the kernel's."""

import shutil
from dataclasses import replace

import pytest

import dragoman_hookspecs as specs
from dragoman_hookspecs import AllocatedNetwork
from dragoman_kit.managers import StackedParameters
from dragoman_rdma import plugin
from dragoman_testkit.bench import allocate
from dragoman_testkit.contract import LinkPluginContract
from dragoman_testkit.sysfs import write_files
from plugins.rdma.tests.simulated_node import Node, own, plain

ALL_LISTS = plugin.parameters(device_lists=("nccl", "ucx", "nvshmem"))
IPV4_GID, IPV6_GID = "0000:0000:0000:0000:0000:ffff:c000:0201", "2001:0db8:0000:0000:0000:0000:0000:0001"


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


def shared(*ips):
    return plain(*ips, rdmaNodes=["/dev/infiniband/rdma_cm", "/dev/infiniband/uverbs0"])


def in_network(record):
    return replace(
        record, allocation=replace(record.allocation, device_class="lan", network=AllocatedNetwork(name="lan"))
    )


class TestContract(LinkPluginContract):
    descriptor = plugin

    @pytest.fixture(autouse=True)
    def _node(self, node):
        self.node = node

    def context(self, folder):
        return self.node.context

    def parameters(self):
        return plugin.parameters(tos=96)

    def describe_link(self, link):
        companions = own(link.host_name[-1]).prepared.target.companions
        prepared = specs.Prepared(target=replace(link.record.prepared.target, companions=companions))
        return replace(link, record=replace(link.record, prepared=prepared))

    def observe_host(self, state_dir):
        return [int(self.node.tos(number).read_text()) for number in (1, 2)]

    def simulate_drift(self, link):
        self.node.tos(link.host_name[-1]).write_text("0")


def test_the_lists_have_each_device_once_in_the_order_of_the_requests_and_by_its_present_name(node):
    node.rdma.rename("mlx5_2", "roce2")
    *with_rdma, without = node.describe(*((each, ALL_LISTS) for each in (own(2), shared(), shared(), plain())))
    names = "roce2:1,mlx5_1:1"
    expected = {"NCCL_IB_HCA": f"={names}", "UCX_NET_DEVICES": names, "NVSHMEM_HCA_LIST": names}
    assert ([each.env for each in with_rdma], without.env) == ([expected] * 3, {})


def test_a_list_has_only_the_devices_that_ask_for_it(node):
    found = node.describe((own(1), None), (own(2), plugin.parameters(device_lists=("nccl",))))
    assert [each.env for each in found] == [{}, {"NCCL_IB_HCA": "=mlx5_2:1"}]


@pytest.mark.parametrize("other_link", ["eth1", "eth2"], ids=["on the host", "a namesake in a pod"])
def test_a_link_on_one_of_two_ports_lists_its_own(node, other_link):
    write_files(node.sys / "class/net/eth2", dev_port=1)
    write_files(node.device / "ports/1/gid_attrs/ndevs", **{"0": other_link})
    write_files(node.device / "ports/2/gid_attrs/ndevs", **{"0": "eth2"})
    device = specs.Device(name="mv", identity="mv", attributes={"parentIfName": "eth2"})
    [found] = node.describe((replace(shared(), allocation=allocate(device, specs.Parameters())), ALL_LISTS))
    assert found.env["UCX_NET_DEVICES"] == "mlx5_1:2"


@pytest.mark.parametrize(
    ("ips", "expected"),
    [
        (["2001:db8::1/64", "192.0.2.1/24"], {"rdmaGidIndex": 5, "rdmaGidIndexIPv6": 11}),
        (["2001:db8::1/64"], {"rdmaGidIndex": 11, "rdmaGidIndexIPv6": 11}),
        (["192.0.2.9/24"], {}),
    ],
)
def test_the_gid_index_is_that_of_the_links_address_for_roce_v2(node, ips, expected):
    node.add_gid(3, IPV4_GID, link="other")
    node.add_gid(4, IPV4_GID, kind="IB/RoCE v1")
    node.add_gid(5, IPV4_GID)
    node.add_gid(11, IPV6_GID)
    assert node.describe((shared(*ips), None))[0].attributes == expected


def test_a_gid_that_may_be_another_pods_is_left_out(node):
    node.add_gid(3, IPV4_GID)
    node.add_gid(5, IPV4_GID)
    assert node.describe((shared("192.0.2.1/24"), None))[0].attributes == {}


@pytest.mark.parametrize(("before", "restored"), [("Global tclass=32", "32"), ("dst_ip=192.0.2.0/24,tclass=16", "-1")])
def test_the_class_of_nvidias_driver_is_set_and_restored(node, before, restored):
    write_files(node.device / "tc/1", traffic_class=before)
    file = node.device / "tc/1/traffic_class"
    link = node.attach(own(), traffic_class=106)
    assert file.read_text() == "106"
    file.write_text("Global tclass=106\n")  # as the driver shows it
    assert node.bench.verify(link) == [""]
    node.detach(link)
    assert file.read_text() == restored


@pytest.mark.parametrize(("meanwhile", "expected"), [("rename", 8), ("move", 8), ("new value", 32), ("reboot", 96)])
def test_a_sweep_restores_a_class_unless_the_node_has_set_its_own_since(node, tmp_path, meanwhile, expected):
    node.attach(own(), tos=96)
    number = 1
    match meanwhile:
        case "rename":
            number = 7
            node.rdma.rename("mlx5_1", "mlx5_7")
            node.tos(1).parents[2].rename(node.tos(7).parents[2])
        case "move":
            node.rdma.set_mode(exclusive=True)
            node.rdma.move("mlx5_1", specs.Netns(path="pod", cookie="1"))
            node.bench.sweep()
            node.rdma.move("mlx5_1", None)
            node.tos().write_text("0")
        case "new value":
            node.tos().write_text("32")
        case "reboot":
            write_files(tmp_path / "proc/sys/kernel/random", boot_id="another")
            node.context = replace(node.context, host=replace(node.context.host, proc=tmp_path / "proc"))
    node.start()
    node.bench.sweep()
    assert int(node.tos(number).read_text()) == expected
    assert not list(node.context.state_dir.rglob("*.json"))


def test_a_pod_that_starts_before_the_sweep_does_not_take_a_leftover_class_for_the_nodes(node):
    node.attach(own(), tos=96)
    node.start()
    node.detach(node.attach(own(), tos=106))
    assert int(node.tos().read_text()) == 8
    assert not list(node.context.state_dir.rglob("*.json"))


def test_a_class_that_the_driver_lacks_holds_back_a_new_link_and_changes_nothing(node):
    with pytest.raises(specs.DeviceError, match="NVIDIA's own driver"):
        node.attach(own(), tos=96, traffic_class=96)
    assert int(node.tos().read_text()) == 8


def test_the_link_of_a_running_pod_gets_what_the_node_can_set(node):
    link = node.link(own(), tos=96, traffic_class=96)
    link = replace(link, plan=node.bench.call("plan_link", specs.AttachLink(link=link, is_new=False)))
    node.bench.repair(link)
    assert (int(node.tos().read_text()), node.bench.verify(link)) == (96, [""])


def test_a_node_without_configfs_refuses_a_link_only_if_tos_is_set(node):
    shutil.rmtree(node.sys / "kernel")
    assert node.attach(own()).plan == {}
    with pytest.raises(specs.DeviceError, match="mount configfs"):
        node.attach(own(), tos=96)


def test_a_device_without_a_link_is_refused_only_with_a_class(node):
    request = specs.AdmitDevice(record=replace(plain(), prepared=specs.Prepared()), manager="any", parameters=ALL_LISTS)
    node.bench.call("admit_device", request)
    with pytest.raises(specs.DeviceError, match="device nic has no link"):
        node.bench.call("admit_device", replace(request, parameters=plugin.parameters(tos=96)))


def test_the_class_of_a_shared_device_is_refused_and_never_written(node):
    allocation = replace(shared().allocation, parameters=specs.Parameters(own=StackedParameters(parent_rdma=True)))
    request = specs.CheckLink(allocation=allocation, manager="macvlan", parameters=plugin.parameters(tos=0))
    assert [each.path for each in node.bench.plugin.check_link(request).faults] == ["linkPlugins.rdma.tos"]
    assert node.bench.plugin.check_link(replace(request, parameters=ALL_LISTS)) is None
    with pytest.raises(specs.DeviceError, match="no RDMA device of its own"):
        node.attach(shared(), tos=96)
    assert int(node.tos().read_text()) == 8


def test_a_class_is_one_byte():
    with pytest.raises(specs.InvalidConfig, match=r"tos: .* not -1; trafficClass: .* not 256"):
        plugin.parameters(tos=-1, traffic_class=256)


@pytest.mark.parametrize(
    ("devices", "namespace", "pod"),
    [
        ([(own(), ("a",)), (plain(), ("b",))], "default", "a"),
        ([(own(), ("a", "b"))], "", ""),
        ([(shared(), ("a",)), (shared(), ("b",))], "", ""),
    ],
)
def test_counters_name_a_pod_only_if_it_has_the_device_to_itself(node, devices, namespace, pod):
    write_files(node.device / "ports/1/counters", port_xmit_data=10, symbol_error="N/A (no PMA)")
    write_files(node.device / "ports/1/hw_counters", rx_bytes=7, packet_seq_err=2, roce_adp_retrans=3, lifespan=12)
    found = node.scrape(*((in_network(record), pods) for record, pods in devices))

    raw = {each.labels["counter"]: each.value for each in found.pop("counter")}
    assert raw == {"port_xmit_data": 10, "rx_bytes": 7, "packet_seq_err": 2, "roce_adp_retrans": 3}
    labels = {"namespace": namespace, "pod": pod, "device": "mlx5_1", "port": "1", "network": pod and "lan"}
    totals = {name: (sample.labels, sample.value) for name, [sample] in found.items()}
    assert totals == {"transmit_bytes": (labels, 40), "receive_bytes": (labels, 7), "retransmissions": (labels, 5)}


@pytest.mark.parametrize(
    "counters",
    [
        {"port_xmit_data": 10, "port_rcv_data": 5, "local_ack_timeout_err": 1, "implied_nak_seq_err": 2},
        {"port_xmit_data": 10, "tx_bytes": 41, "rx_bytes": 20, "to_retransmits": 1, "seq_err_naks_rcvd": 2},
        {"tx_bytes": 40, "rx_bytes": 20, "retrans_pkts": 3},
        {"ip4OutOctets": 30, "ip6OutOctets": 10, "ip4InOctets": 15, "ip6InOctets": 5, "RetransSegs": 3},
        {"ip4OutOctets": 40, "ip6OutOctets": 0, "ip4InOctets": 0, "ip6InOctets": 20, "tcpRetransSegs": 3},
        {"sent_bytes": 40, "rcvd_bytes": 20, "completer_retry_err": 3},
    ],
    ids=["mlx5", "bnxt_re", "EFA", "irdma", "older irdma", "rxe"],
)
def test_each_drivers_counters_give_the_same_totals(node, counters):
    write_files(node.device / "ports/1/hw_counters", **counters)
    found = node.scrape((own(), ("a",)))
    assert [found[name][0].value for name in ("transmit_bytes", "receive_bytes", "retransmissions")] == [40, 20, 3]


def test_a_driver_without_counters_and_a_pod_that_has_ended_have_no_series(node):
    write_files(node.device / "ports/1/counters", port_xmit_data=10)
    ended = replace(own(1), netns=specs.Netns(path=str(node.sys / "gone"), cookie=""))
    assert node.scrape((ended, ("a",)), (own(2), ("b",))) == {}
