"""Slices for Kubernetes 1.34. The limits are those of k8s.io/api v0.34, resource/v1."""

import pytest

from dragoman.devices.slices.content import DesiredSlices
from dragoman.kube.client.versions import Api
from dragoman.model.slices.slice import Placed, split
from dragoman_hookspecs import CounterConsumption, CounterSet, Device, Taint


def counters(count):
    return {f"c{n}": "1" for n in range(count)}


def device(name, *sets, count=1, taints=0):
    consumed = tuple(CounterConsumption(counter_set=each, counters=counters(count)) for each in sets)
    return Device(name=name, identity=name, counters=consumed, taints=tuple(Taint(key=f"t{n}") for n in range(taints)))


def render(minor, devices, sets="", count=1):
    counter_sets = [CounterSet(name=name, counters=counters(count)) for name in sets]
    wanted = DesiredSlices(split("n1", [Placed(device=each) for each in devices], counter_sets))
    wanted.render_for(Api((1, minor), 1))
    return [wanted.content(index) for index in wanted.indices()], list(map(str, wanted.warnings()))


@pytest.mark.parametrize(
    ("minor", "layout"), [(34, [("a", ""), ("bcd", "xy"), ("e", "z")]), (35, [("", "xyz"), ("abcde", "")])]
)
def test_counter_sets_share_the_slice_of_their_devices_only_before_1_35(minor, layout):
    devices = [device("a"), device("b", "x"), device("c", "y"), device("d", "x", "y"), device("e", "z")]
    slices, warnings = render(minor, devices, "xyz")
    keys = ("devices", "sharedCounters")
    assert [tuple("".join(item["name"] for item in spec.get(key, ())) for key in keys) for spec in slices] == layout
    assert not warnings


@pytest.mark.parametrize(("minor", "kept"), [(34, 4), (35, 6)])
def test_taints_past_the_limit_are_left_out_with_a_warning(minor, kept):
    (spec,), warnings = render(minor, [device("a", taints=6)])
    assert [taint["key"] for taint in spec["devices"][0]["taints"]] == [f"t{n}" for n in range(kept)]
    assert len(warnings) == 6 - kept


@pytest.mark.parametrize(
    ("total", "sets", "count", "kept", "limit"),
    [(129, "x", 1, 128, "128 devices"), (33, "x", 32, 32, "1024 consumed"), (1, "xy", 17, 0, "32 shared")],
)
def test_a_device_that_does_not_fit_beside_its_counters_is_not_published(total, sets, count, kept, limit):
    specs, (warning,) = render(34, [device(f"d{n}", *sets, count=count) for n in range(total)], sets, count)
    assert [len(spec["devices"]) for spec in specs] == ([kept] if kept else [])
    assert limit in warning
