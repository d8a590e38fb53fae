"""What the agent shows a manager of its other allocations, and how it treats names that the API added later."""

import json
import signal

import pytest

from dragoman_testkit.waiting import eventually

pytestmark = pytest.mark.variation

MODULE = """
import json
from dataclasses import dataclass
from dragoman_hookspecs import *
from dragoman_kit.managers import NetdevManager

@dataclass(frozen=True)
class Settings:
    revision: int = 0

@dataclass(frozen=True)
class Own:
    vrf: str = ""  # the common parameter of this name is an object

class Slots(NetdevManager):
    type = "slots"

    def inventory(self):
        capacity = {"slots": Capacity(value="4", policy=RequestPolicy(default="1", valid_values=("1",)))}
        device = Device(name="slots", identity="x", link_source=LinkSource.NONE, private={"first": 4711},
                        capacity=capacity, allow_multiple_allocations=True)
        return Inventory(devices=(device,))

    def assign_addresses(self, name, records):  # a helper with the name of another kind's hook
        seen = sorted([r.plan["slot"], r.allocation.parameters.own.vrf, r.allocation.device.private] for r in records)
        (self.context.state_dir / "new").write_text(json.dumps(seen))
        (self.context.state_dir / "new").rename(self.context.state_dir / name)

    @hookimpl
    def start(self, request):
        self.assign_addresses("start", request.records)

    @hookimpl
    def apply_settings(self, request):
        self.assign_addresses("apply", request.records)

    @hookimpl
    def plan_device(self, request):
        return {"slot": min({0, 1, 2, 3} - {other.plan["slot"] for other in request.others})}

plugin = DeviceManager(type="slots", settings_key="slots", create=Slots, settings=Settings, parameters=Own,
                       applies=LINK_PARAMETERS, concurrent=4)
"""


async def test_concurrent_shares_get_distinct_plans_that_start_and_apply_settings_see(make_harness, tmp_path):
    (tmp_path / "dragoman_slots.py").write_text(MODULE)
    (info := tmp_path / "dragoman_slots-1.dist-info").mkdir()
    (info / "METADATA").write_text("Name: dragoman-slots\nVersion: 1\nRequires-Dist: dragoman-hookspecs>=0.1,<0.2\n")
    (info / "entry_points.txt").write_text("[dragoman.plugins]\nslots = dragoman_slots:plugin\n")
    harness = await make_harness(deviceManagerConfigs={})
    harness.environ["PYTHONPATH"] = str(tmp_path)
    await harness.start()
    for name in "abcd":
        harness.start_pod(name, {"vrf": "red"})
    await harness.running(*"abcd")
    assert "4711" not in json.dumps(harness.published())

    await harness.agent.kill()
    await harness.start()
    harness.configure(deviceManagerConfigs={"slots": {"revision": 1}})
    harness.agent.send(signal.SIGHUP)
    folder = harness.node.state_dir / "plugins" / "slots"
    await eventually((folder / "apply").exists, "the settings are applied")

    for hook in ("start", "apply"):
        assert json.loads((folder / hook).read_text()) == [[slot, "red", {"first": 4711}] for slot in range(4)]
    await harness.clean()
