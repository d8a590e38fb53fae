from dragoman_example import PortEntry, PortParameters, PortSettings, plugin
from dragoman_hookspecs import Parameters
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.contract import ManagerContract


class TestPorts(ManagerContract):
    descriptor = plugin

    def settings(self) -> PortSettings:
        return PortSettings(entries=(PortEntry(name="lan", parent_if_name="br0", group=7),))

    def parameters(self) -> Parameters:
        return Parameters(pod_if_name="net1", own=PortParameters(queue_length=50))

    def prepare_host(self, netlink: Netlink) -> None:
        netlink.add_link("br0", "bridge", address="02:00:00:00:00:01")

    def test_the_link_has_its_queue_and_its_other_end_is_in_the_bridge(self, bench: Bench) -> None:
        record = bench.prepare(allocate(bench.scan().devices[0], self.parameters()))
        with Netlink() as netlink:
            bridge, port = netlink.link("br0"), netlink.link(record.plan["name"])
            masters = {link.index: link.master for link in netlink.links()}
        assert bridge
        assert port
        assert port.queue_length == 50
        assert port.lower
        assert masters[port.lower] == bridge.index
