"""The manual's request for admin access, on devices that are unhealthy or full."""

import re
from pathlib import Path

import pytest
import yaml

from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    held,
    node,
    request,
    run,
    save,
    slice_,
)

PAGE = Path(__file__).parents[4] / "docs/workloads/requests.md"
FULL = device("d1", allowMultipleAllocations=True, capacity={"links": {"value": "1"}})
HOLDER = held("user", "d1", shareID="11111111-1111-4111-8111-111111111111", consumedCapacity={"links": "1"})


@pytest.fixture
def explain(tmp_path):
    def explain(wanted, *objects):
        world = save(tmp_path / "world.yaml", node(), device_class("storage"), claim("mine", wanted), *objects)
        return run("claim/mine", "-f", world, "--details")

    return explain


@pytest.fixture
def monitor():
    (wanted,) = yaml.safe_load(re.search(r"## Admin access.*?```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)[1])[
        "requests"
    ]
    return wanted


@pytest.mark.parametrize(("key", "exit_code"), [("net.dragoman.dev/unhealthy", 0), ("example.com/maintenance", 3)])
def test_the_monitor_tolerates_only_an_unhealthy_device(explain, monitor, key, exit_code):
    tainted = device("d1", taints=[{"key": key, "effect": "NoSchedule"}])
    assert explain(monitor, slice_(tainted, device("d2"))).exit_code == exit_code


@pytest.mark.parametrize("admin", [True, False])
def test_only_a_monitor_is_told_to_tolerate_an_unhealthy_device(explain, admin):
    unhealthy = device("d1", taints=[{"key": f"{DRIVER}/unhealthy", "effect": "NoSchedule"}])
    text = explain(request(deviceClassName="storage", adminAccess=admin), slice_(unhealthy)).stdout
    assert (f"toleration for the taint {DRIVER}/unhealthy" in text) is admin


def test_a_monitor_of_a_full_device_is_not_told_to_delete_what_it_watches(explain, monitor):
    text = explain(monitor, slice_(FULL), HOLDER).stdout
    assert "start the monitor before" in text
    assert "delete" not in text


def test_an_ordinary_request_for_a_full_device_is_told_what_to_delete(explain):
    assert "delete resourceclaim user" in explain(request(deviceClassName="storage"), slice_(FULL), HOLDER).stdout
