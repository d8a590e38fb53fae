"""``InPodManager``, with a bridge over the requests ``left`` and ``right``."""

import socket
from dataclasses import replace

import pytest

from dragoman_hookspecs import (
    LINK_PARAMETERS,
    AttachDevice,
    AttachPending,
    CheckConfig,
    Device,
    DeviceError,
    DeviceManager,
    ForeignLink,
    Inventory,
    LinkSource,
    NoSettings,
    Parameters,
    Prepared,
    RateLimit,
    Recovery,
    Route,
    Rule,
    Verified,
)
from dragoman_kit import netns
from dragoman_kit.managers import InPodManager
from dragoman_kit.netlink import Netlink, add_route, address_entry, route_entry
from dragoman_kit.pod import find_inside
from dragoman_kit.pod._routing import owners
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.bench import allocate, host_links
from dragoman_testkit.contract import ManagerContract, reconfigure_link


class Bridges(InPodManager):
    type = "pod-bridge"

    def inventory(self):
        return Inventory(devices=tuple(Device(name=name, identity=f"tag:{name}") for name in ("br0", "br1")))

    def make_link(self, netlink, name, allocation, ports):
        netlink.add_link(name, "bridge")

    def port_requests(self, allocation):
        return "left", "right"


@pytest.fixture
def inside(pod):
    with netns.opened(pod.netns) as handle, Netlink.inside(handle) as netlink:
        yield netlink


def ports(inside):
    return {link.name for link in inside.links() if link.master == inside.link("net1").index}


def links_of(pod):
    with pod.entered():
        return host_links()


class TestBridges(ManagerContract):
    descriptor = DeviceManager(
        type=Bridges.type, settings_key="podBridge", settings=NoSettings, create=Bridges, applies=LINK_PARAMETERS
    )
    sibling_requests = ("left", "right")

    def simulate_workload(self, record, pod):
        reconfigure_link(record, pod)

    def simulate_loss(self, record, pod):
        with pod.entered(), Netlink() as netlink:
            netlink.delete_link(netlink.link("net1").index)

    def prepare(self, bench, **parameters):
        return bench.prepare(allocate(bench.scan().devices[0], Parameters(pod_if_name="net1", **parameters)))

    def test_a_port_must_be_a_request_with_a_link(self, bench, prepared):
        def refusal(*siblings):
            allocation = prepared.allocation
            return bench.call(
                "check_config", CheckConfig(device=allocation.device, allocation=allocation, siblings=siblings)
            )

        left, right = (each.allocation for each in bench.sibling_records(prepared.allocation))
        vfio = replace(right, device=replace(right.device, link_source=LinkSource.NONE))
        assert refusal(left, replace(right, request="right/fast")) is None
        assert "port right must be another request" in str(refusal(left))
        assert "request right cannot be a port" in str(refusal(left, vfio))

    @pytest.mark.parametrize(
        ("change", "error", "words"),
        [
            ({"attached": None}, AttachPending, "waits for its port, device right"),
            ({"netns": None}, AttachPending, "waits for its port, device right"),
            ({"prepared": Prepared()}, DeviceError, "request right cannot be a port"),
        ],
    )
    def test_nothing_is_created_while_a_port_is_missing(self, bench, prepared, pod, inside, change, error, words):
        left, right = bench.sibling_records(prepared.allocation, pod.netns)
        record = replace(prepared, siblings=[left, replace(right, **change)])
        with pytest.raises(error, match=words):
            bench.call("attach_device", AttachDevice(record=record, netns=pod.netns))
        assert "bridge" not in {link.kind for link in inside.links()}

    def test_a_port_without_a_master_rejoins_and_one_that_is_gone_is_no_drift(self, bench, prepared, pod, inside):
        # A bridge takes the lowest MAC of its ports, so it keeps this one.
        inside.set_link(inside.link("right").index, address="02:00:00:00:00:01")
        record = bench.attach(prepared, pod.netns)
        assert ports(inside) == {"left", "right"}
        inside.delete_link(inside.link("left").index)
        inside.set_link(inside.link("right").index, master=0)
        assert bench.verify(record) == [Verified(drift=("right is not a port of net1",))]
        assert bench.recover(record)[0].outcome is Recovery.INTACT
        assert (ports(inside), bench.verify(record)) == ({"right"}, [Verified()])

    def test_a_mac_that_the_link_takes_from_another_port_is_reported(self, bench, prepared, pod, inside):
        for name, mac in {"left": "02:00:00:00:00:01", "right": "02:00:00:00:00:02"}.items():
            inside.set_link(inside.link(name).index, address=mac)
        record = bench.attach(prepared, pod.netns)
        inside.delete_link(inside.link("left").index)
        assert bench.verify(record) == [Verified(attached=replace(record.attached, mac="02:00:00:00:00:02"))]

    def test_a_port_is_not_taken_from_another_master(self, bench, prepared, pod, inside):
        inside.add_link("other", "bridge")
        inside.set_link(inside.link("right").index, master=inside.link("other").index)
        with pytest.raises(DeviceError, match="right cannot join net1"):
            bench.attach(prepared, pod.netns)

    def test_a_port_is_not_mistaken_for_the_bridge_that_has_its_mac(self, bench, prepared, pod, inside):
        inside.set_link(inside.link("left").index, address="02:00:00:00:00:01", ifalias="uplink")
        assert bench.attach(prepared, pod.netns).attached.mac == "02:00:00:00:00:01"
        nic = replace(prepared.prepared.target, identity="mac:02:00:00:00:00:01")
        assert find_inside(nic, pod.netns)[1].interface == "left"

    def test_a_repeated_attach_keeps_the_link_but_the_next_run_recreates_it(
        self, bench, prepared, pod, inside, tmp_path
    ):
        first, index = bench.attach(prepared, pod.netns), inside.link("net1").index
        assert (bench.attach(prepared, pod.netns), inside.link("net1").index) == (first, index)
        self.start_manager(tmp_path).attach(prepared, pod.netns)
        assert (inside.link("net1").index != index, ports(inside)) == (True, {"left", "right"})

    def test_a_link_of_the_pod_with_that_name_is_neither_used_nor_deleted(self, bench, prepared, pod, inside):
        inside.add_link("net1", "bridge")
        foreign = inside.link("net1")
        with pytest.raises(ForeignLink, match="net1"):
            bench.attach(prepared, pod.netns)
        bench.detach(prepared, pod.netns)
        assert inside.link("net1") == foreign

    @pytest.mark.parametrize("deleted_by_pod", [False, True])
    def test_detach_undoes_what_the_link_shares_with_the_pod(self, bench, pod, inside, deleted_by_pod):
        inside.add_link("eth0", "veth")
        inside.set_link(eth0 := inside.link("eth0").index, up=True)
        inside.add_address(address_entry("10.0.0.2/24") | {"index": eth0})
        add_route(inside, eth0, route_entry(Route(destination="default", gateway="10.0.0.1")))
        owners.mark_runtime_links(inside)  # These marks stay, so that a repair can tell the workload's links.
        before = links_of(pod)
        record = self.prepare(
            bench,
            addresses=("192.0.2.9/24",),
            routes=(Route(destination="default", gateway="192.0.2.1"),),
            rules=(Rule(source="192.0.2.0/24", table=100),),
            rate_limit=RateLimit(ingress=10**6),
        )
        record = bench.attach(record, pod.netns)
        during = links_of(pod)
        assert (during["eth0"] != before["eth0"], during["lo"] != before["lo"]) == (True, True)
        assert len(during) == len(before) + 2, "the bridge, and the ifb link of the limit"
        if deleted_by_pod:
            self.simulate_loss(record, pod)
        bench.detach(record, pod.netns)
        assert links_of(pod) == before

    def test_a_lease_is_obtained_over_a_port_and_released(self, bench, pod, inside, tmp_path):
        with netns.opened(netns.own()) as host:
            inside.set_link(inside.link("left").lower, net_ns_fd=host, ifname="switch")
        with Netlink() as netlink:
            netlink.set_link(index := socket.if_nametoindex("switch"), up=True)
            netlink.add_address(address_entry("192.0.2.1/24") | {"index": index})
        with serving("switch", Offer()) as server:
            record = bench.attach(self.prepare(bench, dhcp=True, dhcp_send_hostname=True), pod.netns)
            assert server.received[0].host_name == "app"
            (address,) = record.attached.ips
            assert address.startswith("192.0.2.")
            outdated = replace(record, attached=replace(record.attached, ips=()))
            assert bench.verify(outdated) == [Verified(attached=record.attached)]
            bench.detach(record, pod.netns)
        assert list(tmp_path.glob("dhcp-leases/*.json")) == []

    def test_a_record_that_an_older_agent_has_written_again_is_corrected(self, bench, prepared):
        older = Prepared(target=replace(prepared.prepared.target, created_in_pod=False))
        (answer,) = bench.recover(replace(prepared, prepared=older))
        assert (answer.outcome, answer.prepared) == (Recovery.RESTORED, prepared.prepared)
