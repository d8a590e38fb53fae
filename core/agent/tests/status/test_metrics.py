"""The gauges that are computed from a snapshot."""

from dragoman.status.monitoring.metrics import AgentMetrics, Snapshot
from dragoman.status.usage import amount
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Health


def test_a_shared_device_is_consumed_by_the_part_that_its_shares_take():
    device = DeviceView(
        device="uplink",
        manager="macvlan",
        pool="lan",
        published=True,
        shareable=True,
        capacity={"links": amount("links", "64", [{"d/links": "1"}] * 6, "d")},
        health=Health.HEALTHY,
        holders=tuple("abcdef"),
    )
    text = AgentMetrics().text(Snapshot(devices=[device]))
    assert f'dragoman_devices_consumed{{manager="macvlan",pool="lan"}} {6 / 64}' in text
