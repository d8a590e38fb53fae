"""RX queue leases from netdevsim to netkit: with the agent, the contract suite, and every refusal of the kernel."""

import contextlib
import json
import socket
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from dragoman_hookspecs import DeviceError, Parameters, Recovery, Verified
from dragoman_kit.hardware import queues
from dragoman_kit.host import Selector
from dragoman_kit.netlink import Netlink, step
from dragoman_kit.netns import opened
from dragoman_rxqueue import plugin
from dragoman_rxqueue._rss import RssCheck
from dragoman_rxqueue.leasing import ensure_lease, pod_interface
from dragoman_rxqueue.nic import Nic
from dragoman_rxqueue.settings import Iface, RxQueueSettings
from dragoman_testkit import netns, objects
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.contract import ManagerContract, ObservedDevice
from tests.lab.features import QUEUE_LEASES, needs
from tests.lab.hardware import add_netdevsim, ip, reload_driver, reset, sh
from tests.lab.netkit_pods import SETTINGS, netkit, replace_interface, switch_to_netkit
from tests.lab.node import eventually

pytestmark = needs(QUEUE_LEASES)

EXAMPLE = Path(__file__).parents[2] / "deploy/examples/rx-queue.yaml"


def leases(name="ens1f0"):
    """Return the virtual queue id for each leased physical one."""
    found = queues.rx_queues(socket.if_nametoindex(name))
    return {number: queue.lease.queue for number, queue in found.items() if queue.lease}


def metadata(lab, pod):
    """Return interface and queue id of each request, as the pod's container reads them."""
    claim = lab.claim_of(pod)
    name = claim["metadata"]["annotations"]["resource.kubernetes.io/pod-claim-name"]
    found = []
    for result in lab.results(claim):
        folder = f"/var/run/kubernetes.io/dra-device-attributes/resourceclaimtemplates/{name}/{result['request']}"
        text = lab.node.pods.container(pod).read(f"{folder}/{result['driver']}-metadata.json").decode()
        [device] = json.JSONDecoder().raw_decode(text)[0]["requests"][0]["devices"]
        found.append((device["networkData"]["interfaceName"], device["attributes"]["rxQueueID"]["int"]))
    return sorted(found)


@pytest.mark.extended
async def test_pods_lease_the_highest_queues_and_keep_them_across_a_restart(lab):
    add_netdevsim("ens1f0", 8)
    await lab.offer("ens1f0", **SETTINGS)
    assert lab.published()["ens1f0"]["capacity"]["rxQueues"]["value"] == "4"
    lab.apply(*yaml.safe_load_all(EXAMPLE.read_text()))
    await switch_to_netkit(lab, "rx-queue-app")
    assert leases() == {7: 1}

    await lab.agent.kill()
    await lab.agent.start()
    two = objects.devices([objects.request("a"), objects.request("b")])
    lab.apply(objects.template("two", two), objects.pod("two", templates={"nic": "two"}))
    await switch_to_netkit(lab, "two")
    assert leases().keys() == {5, 6, 7}
    assert metadata(lab, "rx-queue-app") == [("eth0", 1)]
    assert metadata(lab, "two") == [("eth0", 1), ("eth0", 2)]
    assert '"physicalQueueID": 7' in json.dumps(lab.claim_of("rx-queue-app")["status"]["devices"])

    lab.delete_pod("rx-queue-app")
    await lab.ended("rx-queue-app")
    assert leases().keys() == {5, 6}


@pytest.mark.extended
async def test_the_agent_leases_the_queue_again_to_a_recreated_interface(lab):
    add_netdevsim("ens1f0", 8)
    await lab.offer("ens1f0", **SETTINGS)
    lab.apply(*yaml.safe_load_all(EXAMPLE.read_text()))
    await switch_to_netkit(lab, "rx-queue-app")
    await replace_interface(lab, "rx-queue-app")
    await eventually(lambda: leases() == {7: 1}, "the new interface has the lease")
    await lab.settled()
    assert metadata(lab, "rx-queue-app") == [("eth0", 1)]


@pytest.mark.extended
async def test_queue_count_and_link_changes_are_published_live(lab):
    add_netdevsim("ens1f0", 8)
    await lab.offer("ens1f0", **SETTINGS)
    await lab.sh("ethtool -L ens1f0 combined 4")
    await eventually(lambda: lab.published()["ens1f0"].get("taints"), "too few queues taint the device")
    assert "needs 5 active RX queues" in (await lab.run("devices")).out
    await lab.sh("ethtool -L ens1f0 combined 5")
    await eventually(lambda: not lab.published()["ens1f0"].get("taints"), "the taint is removed")
    await lab.sh("ip link set ens1f0 name other")
    await eventually(lambda: not lab.published(), "the device is withdrawn")


class TestRefusals:
    @pytest.fixture(scope="class", autouse=True)
    @staticmethod
    def _nics():
        add_netdevsim("ens1f0")
        add_netdevsim("ens2f0")
        yield
        reset()

    @pytest.fixture
    def bench(self, tmp_path):
        ifaces = (Iface(if_name="ens1f0", count=2), Iface(if_name="ens2f0"), Iface(if_name="pf0"))
        return Bench.of(plugin, RxQueueSettings(ifaces=ifaces), tmp_path, 120)

    @pytest.fixture
    def pod(self):
        with netns.pod() as pod:
            sh(netkit(2), pod.netns.path)
            yield pod
            sh("ip link del eth0 || true", pod.netns.path)

    def prepare(self, bench, nic=0, others=(), **parameters):
        return bench.prepare(allocate(bench.scan().devices[nic], Parameters(**parameters), len(others)), others)

    @pytest.mark.parametrize(
        ("name", "reason"), [("primary", "only lease against the peer device"), ("net9", "has no interface net9")]
    )
    def test_the_wrong_pod_interface(self, bench, pod, name, reason):
        with pytest.raises(DeviceError, match=reason):
            bench.attach(self.prepare(bench, pod_if_name=name), pod.netns)
        assert leases() == {}

    @pytest.mark.parametrize(("nic", "reason"), [(0, "maximum queue limit reached"), (1, "from different devices")])
    def test_a_second_queue(self, bench, pod, nic, reason):
        first = bench.attach(self.prepare(bench), pod.netns)
        with pytest.raises(DeviceError, match=reason):
            bench.attach(self.prepare(bench, nic, [first]), pod.netns)
        assert leases() == {3: 1}

    def test_a_driver_without_leasing(self, bench, pod):
        # With one CPU igb has one queue, which RSS uses, so neither a plan nor an attach would get this far.
        nic = Nic.of(bench.scan().devices[2], Path("/sys"))
        refusal = pytest.raises(DeviceError, match="does not support queue management operations")
        with refusal, step("lease a queue"), opened(pod.netns) as inside:
            ensure_lease(nic, 0, inside, pod_interface(inside, "eth0"))

    def test_a_leased_queue_is_not_leased_planned_or_freed_until_its_interface_is_gone(self, bench, pod):
        record = bench.attach(self.prepare(bench, interface_sysctl_ipv4={"arp_filter": "1"}), pod.netns)
        assert sh("cat /proc/sys/net/ipv4/conf/eth0/arp_filter", pod.netns.path) == "1\n"
        record = bench.detach(record, pod.netns)
        with netns.pod() as second:
            sh(netkit(), second.netns.path)
            with pytest.raises(DeviceError, match="Device queue in use"):
                bench.attach(record, second.netns)
        assert self.prepare(bench).plan == {"physicalQueueID": 2}
        with pytest.raises(DeviceError, match="RX queue 3 of ens1f0 is still leased"):
            bench.free(record)
        sh("ip link del eth0", pod.netns.path)
        bench.free(record)
        assert self.prepare(bench).plan == {"physicalQueueID": 3}

    @pytest.mark.parametrize(
        ("change", "reason", "outcome"),
        [
            ("ip link set ens3f0 down", "ens3f0 is down", Recovery.INTACT),
            ("ethtool -L ens3f0 combined 2", "fewer queues than when the claim was prepared", Recovery.LOST),
            ("echo 3 > /sys/bus/netdevsim/del_device", "does not exist on the host", Recovery.LOST),
        ],
    )
    def test_a_nic_that_changed_after_prepare(self, pod, tmp_path, change, reason, outcome):
        add_netdevsim("ens3f0")
        bench = Bench.of(plugin, RxQueueSettings(ifaces=(Iface(if_name="ens3f0"),)), tmp_path, 120)
        record = self.prepare(bench)
        sh(change)
        with pytest.raises(DeviceError, match=reason):
            bench.attach(record, pod.netns)
        assert bench.recover(record)[0].outcome is outcome
        bench.free(record)
        sh("echo 3 > /sys/bus/netdevsim/del_device || true")


class TestVerification:
    """The NIC is ens1f0, of which queue 3 is reserved."""

    @pytest.fixture
    def bench(self, nics, tmp_path):
        add_netdevsim("ens1f0")
        return Bench.of(plugin, RxQueueSettings(ifaces=(Iface(if_name="ens1f0"),)), tmp_path, 120)

    @pytest.fixture
    def pod(self):
        with netns.pod() as pod:
            sh(netkit(), pod.netns.path)
            yield pod

    @pytest.fixture
    def record(self, bench, pod):
        record = bench.attach(bench.prepare(allocate(bench.scan().devices[0], Parameters())), pod.netns)
        assert bench.verify(record) == [Verified()]
        return record

    def test_a_lease_that_ended_is_lost_and_a_renamed_interface_is_not(self, bench, pod, record):
        sh("ip link set eth0 name own", pod.netns.path)
        assert bench.verify(record) == [Verified()]
        sh("ip link set ens1f0 down")
        assert bench.verify(record) == [Verified()]
        sh("ip link set ens1f0 up")
        assert bench.verify(record) == [Verified()]
        sh(f"ip link del own; {netkit()}", pod.netns.path)
        assert "RX queue 3 of ens1f0 is no longer leased" in bench.verify(record)[0].lost

    @pytest.mark.extended
    def test_a_queue_that_went_to_another_pod_or_was_removed(self, bench, pod, record):
        sh("ip link del eth0", pod.netns.path)
        with netns.pod() as other:
            sh(netkit(), other.netns.path)
            bench.attach(bench.detach(record, pod.netns), other.netns)
            assert "now leased to another interface" in bench.verify(record)[0].lost
            sh("ip link del eth0", other.netns.path)
        sh("ethtool -L ens1f0 combined 2")
        lost = [each.lost for each in bench.verify(record, bench.detach(record, pod.netns))]
        assert lost == ["ens1f0 no longer has RX queue 3"] * 2

    @pytest.mark.extended
    def test_a_nic_that_is_registered_anew(self, bench, pod, record):
        sh("echo 1 > /sys/bus/netdevsim/del_device")
        assert "does not exist on the host" in bench.verify(record)[0].lost
        add_netdevsim("ens1f0")
        for state in ("down", "up"):
            sh(f"ip link set ens1f0 {state}")
            assert "no longer leased" in bench.verify(record)[0].lost
        record = bench.detach(record, pod.netns)
        sh(netkit(), pod.netns.path)
        record = bench.attach(replace(record, prepared=bench.recover(record)[0].prepared), pod.netns)
        assert (bench.verify(record), leases()) == ([Verified()], {3: 1})
        assert bench.describe("device_metadata", record).attributes["mac"] == ip("link show ens1f0")[0]["address"]

    @pytest.mark.extended
    def test_the_nic_below_the_default_route_leases_a_queue(self, bench, pod, tmp_path):
        sh("ip link add v7 up link ens1f0 type vlan id 7; ip route add default dev v7")
        settings = RxQueueSettings(ifaces=(Iface(selectors=(Selector(default_route=True),)),))
        bench = Bench.of(plugin, settings, tmp_path, 120)
        [device] = bench.scan().devices
        record = bench.attach(bench.prepare(allocate(device, Parameters())), pod.netns)
        sh("ip link del v7")
        assert (device.name, leases(), bench.verify(record)) == ("ens1f0-rx", {3: 1}, [Verified()])


@pytest.mark.extended
class TestRss:
    """igb cannot lease, but unlike netdevsim it has an RSS table, and a queue is chosen before the lease."""

    @pytest.fixture(autouse=True)
    def _four_queues(self, nics):
        sh("ethtool -L pf0 combined 4")
        yield
        reload_driver(nics["pf0"])

    def test_each_queue_is_a_problem_until_the_table_avoids_it(self):
        def problems():
            with Netlink() as netlink:
                nic = Nic.read(netlink.link("pf0"))
            return [problem for queue in (3, 2) for problem in RssCheck().problems(nic, queue, count=2)]

        table = sh("ethtool -x pf0")
        of_first, of_second = problems()
        assert ("queue 3 of pf0" in of_first.message, "queue 2 of pf0" in of_second.message) == (True, True)
        assert "`ethtool -X pf0 equal 2`" in of_first.advice
        assert sh("ethtool -x pf0") == table

        sh("ethtool -X pf0 equal 3")
        assert problems() == [of_second]
        sh("ethtool -X pf0 equal 2")
        assert problems() == []

    async def test_the_pod_waits_for_rss_before_the_lease_is_tried(self, lab):
        await lab.offer("pf0", deviceManagerConfigs={"rxQueue": {"ifaces": [{"ifName": "pf0"}]}})
        lab.start_pod("app")
        await lab.until(lambda: "ethtool -X pf0 equal 3" in str(lab.events("app")), "the pod is told why it waits")
        await lab.until(lambda: lab.waits("app"), "the container is held back")
        assert "netkit" not in str(lab.events("app"))

        await lab.sh("ethtool -X pf0 equal 3")
        await lab.until(lambda: "can only be leased to netkit" in str(lab.events("app")), "the attach goes on")


@pytest.mark.extended
class TestContract(ManagerContract):
    descriptor = plugin
    limit = 120

    @contextlib.contextmanager
    def host_namespace(self):
        """A netdevsim appears, as eth0, in the namespace of the thread that creates it."""
        with netns.private_host():
            Path("/sys/bus/netdevsim/new_device").write_text("9 1 4")
            yield
            Path("/sys/bus/netdevsim/del_device").write_text("9")

    def prepare_host(self, netlink):
        netlink.set_link(socket.if_nametoindex("eth0"), ifname="ens1f0", up=True)

    def prepare_pod(self, pod):
        sh(netkit(), pod.netns.path)

    def settings(self):
        return RxQueueSettings(ifaces=(Iface(if_name="ens1f0", count=2),))

    def parameters(self):
        return Parameters()

    def device_state(self):
        return leases()

    def observe_device(self, record, pod):
        return ObservedDevice(attributes={"mac": ip("link show ens1f0")[0]["address"], "rxQueueID": leases()[3]})

    def simulate_reboot(self, record):
        """The new card has another interface index and another random MAC."""
        Path("/sys/bus/netdevsim/del_device").write_text("9")
        Path("/sys/bus/netdevsim/new_device").write_text("9 1 4")
        sh("ip link set eth0 name ens1f0 up")

    def simulate_loss(self, record, pod):
        sh(f"ip link del eth0; {netkit()}", pod.netns.path)
