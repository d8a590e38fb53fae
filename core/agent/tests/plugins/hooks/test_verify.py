"""``verify_devices`` runs beside the other hooks, and its result is validated."""

import pytest

from dragoman.plugins.hooks import PluginError, PluginTimeout
from dragoman_hookspecs import Attached, Record, Verified


async def test_a_hanging_verification_delays_no_setup_and_no_handover(make, gate, alloc):
    node = make(card="full", verify_devices=0.05)
    node.script("card", "verify_devices", gate)
    with pytest.raises(PluginTimeout):
        await node.hooks.verify_devices("card", [Record(allocation=alloc())])
    await gate.entered()
    await node.hooks.setup_device("card", alloc(), {})
    assert node.hooks.unfinished() == []
    assert "verify_devices has not returned" in node.hooks.statuses()[0].reason


@pytest.mark.parametrize(
    ("result", "message"),
    [
        (None, "must be a list of Verified"),
        ([], "has 0 answers for 1 records"),
        ([Verified(drift="vlan")], "drift"),
        ([Verified(attached=Attached(interface="net1", state={"a": {1}}))], "attached.state"),
    ],
)
async def test_a_wrong_result_names_the_plugin_and_the_field(make, alloc, result, message):
    node = make(card="full")
    node.script("card", "verify_devices", lambda _: result)
    with pytest.raises(PluginError, match=f"card.*{message}"):
        await node.hooks.verify_devices("card", [Record(allocation=alloc())])
