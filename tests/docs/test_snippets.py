"""The programs in the guides of docs/extend, besides the example projects, do what the pages say of them."""

import re
import threading
from pathlib import Path
from typing import Any

import pytest

from dragoman_hookspecs import Health, NoSettings, Parameters, RegisterChecks, WatchHealth
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate, context

GUIDES = Path(__file__).resolve().parents[2] / "docs" / "extend"


def names_of(page: str, *definitions: str) -> dict[str, Any]:
    """Run the programs of a guide that have these definitions, and return their names."""
    programs = re.findall(r"^```python\n(.*?)^```$", (GUIDES / page).read_text("utf-8"), re.DOTALL | re.MULTILINE)
    names: dict[str, Any] = {"__name__": __name__}
    for definition in definitions:
        (program,) = [each for each in programs if definition in each]
        exec(compile(program, page, "exec"), names)
    return names


def with_ports(subclass: str) -> dict[str, Any]:
    return names_of("writing-a-manager.md", "class Ports(", f"class {subclass}(")


def port_settings(names: dict[str, Any], *entries: str) -> Any:
    return names["PortSettings"](entries=tuple(names["PortEntry"](name=each, parent_if_name="br0") for each in entries))


@pytest.mark.kernel
@pytest.mark.parametrize(
    ("fault", "words"),
    [
        (lambda netlink, index: netlink.set_link(index, up=False), "missing or down"),
        (lambda netlink, index: netlink.delete_link(index), "missing or down"),
        (lambda netlink, index: netlink.set_link(index, mtu=1400), "MTU of 1400"),
    ],
    ids=["down", "deleted", "small"],
)
def test_the_health_watch_of_the_page_reports_every_port_of_a_broken_bridge(fault, words, tmp_path):
    names, reports, stopped = with_ports("WatchedPorts"), [], threading.Event()

    def report(batch):
        reports.append(batch)
        if len(reports) == 1:
            fault(netlink, bridge)
        else:
            stopped.set()

    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("br0", "bridge")
        bridge = netlink.link("br0").index
        netlink.set_link(bridge, up=True)
        manager = names["WatchedPorts"](context(tmp_path), port_settings(names, "red", "blue"))
        manager.watch_health(WatchHealth(report=report, stopped=stopped))

    before, after = ({each.device: each.health for each in batch} for batch in reports)
    assert before == {"red-bridge-port": Health.HEALTHY, "blue-bridge-port": Health.HEALTHY}
    assert after == dict.fromkeys(before, Health.UNHEALTHY)
    assert all(words in each.message for each in reports[1])


@pytest.mark.kernel
def test_the_recovery_of_the_page_records_the_index_of_the_new_link(tmp_path):
    names = with_ports("IndexedPorts")

    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("br0", "bridge")
        bench = Bench(names["IndexedPorts"](context(tmp_path), port_settings(names, "red")), 60)
        record = bench.prepare(allocate(bench.scan().devices[0], Parameters(own=names["PortParameters"]())))
        netlink.delete_link(record.prepared.state["index"])
        (result,) = bench.recover(record)

        assert result.prepared.state["index"] == netlink.link(record.plan["name"]).index


@pytest.mark.kernel
def test_the_metadata_of_the_page_has_the_queue_length_of_the_claim(tmp_path):
    names = with_ports("DescribedPorts")
    parameters = Parameters(own=names["PortParameters"](queue_length=50))

    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("br0", "bridge")
        bench = Bench(names["DescribedPorts"](context(tmp_path), port_settings(names, "red")), 60)
        record = bench.prepare(allocate(bench.scan().devices[0], parameters))

        assert bench.describe("device_metadata", record).attributes["queueLength"] == 50


@pytest.mark.kernel
def test_the_stacked_manager_of_the_page_shares_one_device_and_creates_a_macvtap_link(tmp_path):
    names = names_of("writing-a-manager.md", "class Taps(")
    settings = names["TapSettings"](ifaces=(names["TapParent"](name="lan", parent_if_name="br0"),))

    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("br0", "bridge", address="02:00:00:00:00:01")
        parent = netlink.link("br0").index
        netlink.set_link(parent, up=True)
        try:
            netlink.add_link("probe", "macvtap", link=parent)
        except OSError:
            pytest.skip("the kernel has no macvtap links")
        bench = Bench.of(names["plugin"], settings, tmp_path, 60)
        (device,) = bench.scan().devices
        link = netlink.link(bench.prepare(allocate(device, Parameters())).plan["name"])

    assert device.allow_multiple_allocations
    assert (link.kind, link.lower) == ("macvtap", parent)


def test_the_check_of_the_page_finds_a_port_that_is_used_twice() -> None:
    names = names_of("writers-controllers-commands.md", "def check_uplinks")
    added: list[Any] = []
    names["plugin"].create(None, NoSettings()).register_checks(RegisterChecks(add=lambda *each: added.append(each)))
    [(_, _, check)] = added

    assert list(map(len, check([{"spec": {"port": port}} for port in (1, 2, 1)]))) == [1, 0, 1]
