"""The ledger: lost, of a newer release, or of another driver name."""

import contextlib
import shutil
import signal
import sqlite3

import pytest

from dragoman.control.client import AgentUnreachable
from dragoman.ledger.ledger import Ledger
from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness


def damage(harness: Harness) -> None:
    """Write over the ledger as a dying disk would."""
    path = harness.node.state_dir / "ledger.db"
    path.with_name("ledger.db-wal").unlink(missing_ok=True)
    path.write_bytes(b"SQLite format 3\0" + b"\xff" * 4096)


def cdi_specs(harness: Harness) -> dict[str, str]:
    return {path.name: path.read_text() for path in harness.node.cdi_dir.iterdir()}


async def attachments(harness: Harness) -> set[tuple[str, str, str]]:
    return {(row["pods"][0], row["attachment"], row["interface"]) for row in await harness.agent.ask("allocations")}


async def refuses(harness: Harness, *words: str) -> None:
    """Check that the agent does not start, and says why in one line."""
    output = await harness.run("agent")
    assert output.code == 1
    assert [word for word in words if word not in output.lines[-1]] == [], output.err
    assert output.lines[-1].startswith("Error: ")
    assert "Traceback" not in output.err


async def test_a_corrupt_ledger_is_set_aside_and_rebuilt_under_running_pods(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    harness.offer_uplink()
    await harness.start()
    for name, class_ in (("kept", "uplink"), ("ending", "dummy")):
        request = objects.request(device_class_name=class_)
        harness.start_pod(name, {"podIfName": "net1", "addresses": ["192.0.2.1/24"]}, request)
    await harness.running("kept", "ending")
    await harness.attached("kept", "ending")
    links, slices = harness.pod_links("kept"), harness.slice_versions()
    rows, specs = await harness.agent.ask("allocations"), cdi_specs(harness)
    await harness.agent.kill()
    damage(harness)

    await harness.start()
    assert (harness.node.state_dir / "ledger.db.corrupt-1").exists()
    assert harness.pod_links("kept") == links
    assert harness.slice_versions() == slices
    assert (await harness.agent.ask("allocations"), cdi_specs(harness)) == (rows, specs)
    harness.delete_pod("ending")
    await harness.ended("ending")
    harness.start_pod("new")
    await harness.running("new")
    await harness.clean()
    assert harness.slice_versions() == slices


@pytest.mark.variation
async def test_a_rebuild_serves_new_claims_until_pods_can_be_read_and_finds_an_unreported_attachment(
    make_harness: MakeHarness,
) -> None:
    harness = await make_harness()
    harness.node.pods.components.before_sandbox = hold = Hold()
    await harness.start()
    hold.hold("unreported")
    harness.start_pod("unreported", {"podIfName": "net1"})
    await hold.arrived("unreported")
    await harness.settled()
    harness.api.faults.fail(503, verb="apply", path="/status", count=1000)
    hold.release("unreported")
    await harness.running("unreported")
    links = harness.pod_links("unreported")
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    harness.api.faults.clear()
    harness.api.faults.fail(403, reason="Forbidden", message="no", path="/pods", verb="list", count=1000)

    async def names_the_right() -> bool:
        with contextlib.suppress(AgentUnreachable):
            status = await harness.agent.ask("status")
            assert not status["ready"]
            return "allow list on pods" in status["reason"]
        return False

    await harness.agent.launch()
    await eventually(names_the_right, "the agent reports what it lacks")
    harness.start_pod("new", {"podIfName": "net1"})
    await harness.running("new")
    assert await attachments(harness) == {("new", "ATTACHED", "net1")}

    harness.api.faults.clear()
    await harness.agent.ready()
    assert await attachments(harness) == {("unreported", "ATTACHED", "net1"), ("new", "ATTACHED", "net1")}
    assert harness.pod_links("unreported") == links
    await harness.attached("unreported")
    await harness.clean()


@pytest.mark.variation
async def test_where_no_status_was_kept_pods_run_on_and_no_link_is_left_of_them(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    on_host = harness.host_links()
    harness.api.faults.off.add("DRAResourceClaimDeviceStatus")
    await harness.start()
    harness.start_pod("web", {"podIfName": "net1"})
    await harness.running("web")
    links = harness.pod_links("web")
    await harness.agent.kill()
    damage(harness)

    await harness.agent.start()
    assert (harness.pod_links("web"), await harness.agent.ask("allocations")) == (links, [])
    await harness.node.drain()
    assert harness.host_links() == on_host


@pytest.mark.variation
@pytest.mark.parametrize("copied", ["before the attach", "during the attach"])
async def test_an_old_state_folder_leaves_a_link_in_its_pod_and_no_copy(make_harness, tmp_path, copied):
    harness = await make_harness()
    slow = harness.script("slow")
    await harness.start()

    async def copy(*_):
        await harness.settled()
        shutil.copytree(harness.node.state_dir, tmp_path / "copy")

    if copied == "before the attach":
        harness.node.pods.components.before_sandbox = copy
    else:
        slow.play(attach_device="block")
    harness.start_pod("kept", {"podIfName": "net1"}, objects.request(device_class_name="slow"))
    if copied == "during the attach":
        await eventually(lambda: slow.calls("attach_device") == 1, "the attach has begun")
        await copy()
        slow.play()
    await harness.running("kept")
    await harness.attached("kept")
    links, on_host = harness.pod_links("kept"), harness.host_links()
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)

    await harness.start()
    await eventually(lambda: "the ledger is rebuilt" in harness.agent.log.read_text(), "the ledger is rebuilt")
    await eventually(lambda: harness.host_links() == on_host, "the host has no second link")
    assert (harness.pod_links("kept"), slow.calls("detach_device")) == (links, 0)
    await harness.clean()


@pytest.mark.variation
async def test_without_cdi_specs_a_state_folder_from_during_an_attach_repeats_that_attach(make_harness, tmp_path):
    harness = await make_harness()
    slow = harness.script("slow")
    await harness.start()
    slow.play(attach_device="block")
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.7/24"]}
    harness.start_pod("web", parameters, objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("attach_device") == 1, "the attach has begun")
    await harness.settled()
    shutil.copytree(harness.node.state_dir, tmp_path / "copy")
    slow.play()
    await harness.running("web")
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)
    for spec in harness.node.cdi_dir.iterdir():
        spec.unlink()

    await harness.start()
    await eventually(harness.guards, "containers may start again")
    assert (slow.calls("detach_device"), slow.calls("attach_device")) == (1, 2)
    assert "192.0.2.7/24" in harness.pod_links("web")["net1"].addresses
    await harness.clean()


@pytest.mark.variation
async def test_an_old_state_folder_leaves_no_link_of_a_claim_whose_device_has_a_new_pod(make_harness, tmp_path):
    harness = await make_harness()
    harness.configure(deviceManagerConfigs=harness.with_dummies(1))
    await harness.start()
    on_host = harness.host_links()

    async def copy(*_):
        await harness.settled()
        shutil.copytree(harness.node.state_dir, tmp_path / "copy")
        harness.node.pods.components.before_sandbox = usual

    usual, harness.node.pods.components.before_sandbox = harness.node.pods.components.before_sandbox, copy
    harness.start_pod("first")
    await harness.running("first")
    harness.delete_pod("first")
    await harness.ended("first")
    harness.start_pod("second")
    await harness.running("second")
    await harness.attached("second")
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)

    await harness.start()
    await eventually(lambda: "the ledger is rebuilt" in harness.agent.log.read_text(), "the ledger is rebuilt")
    await eventually(lambda: harness.host_links() == on_host, "the link of the first claim is deleted")
    harness.delete_pod("second")
    harness.start_pod("third")
    await harness.running("third")
    await harness.clean()


@pytest.mark.variation
@pytest.mark.parametrize("state_folder", ["lost", "old"])
async def test_a_crash_before_a_link_has_its_tag_leaves_no_link_even_without_its_row(
    make_harness, tmp_path, state_folder
):
    harness = await make_harness()
    slow = harness.script("slow")
    await harness.start()
    on_host = harness.host_links()
    shutil.copytree(harness.node.state_dir, tmp_path / "copy")

    slow.play(make_link="block")
    harness.start_pod("web", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("make_link") == 1, "the link exists")
    await harness.agent.kill()
    (untagged,) = harness.host_links() - on_host
    shutil.rmtree(harness.node.state_dir)
    if state_folder == "old":
        shutil.copytree(tmp_path / "copy", harness.node.state_dir)

    # The pod goes, so that no second prepare of its claim finds the link by its name.
    harness.api.delete("pods", "web", "default", grace_seconds=0)
    slow.play()
    await harness.start()

    assert harness.host_links() == on_host
    assert f"link {untagged} was deleted" in harness.agent.log.read_text()


@pytest.mark.variation
async def test_a_ledger_of_a_newer_release_is_refused(make_harness: MakeHarness) -> None:
    harness = await make_harness(logging={"level": "info"})
    Ledger.open(harness.node.state_dir, "boot").close()
    database = sqlite3.connect(harness.node.state_dir / "ledger.db")
    database.execute(f"PRAGMA user_version={2 << 16}")
    database.close()
    before = (harness.node.state_dir / "ledger.db").read_bytes()
    await refuses(harness, "ledger.db", "schema 2.0", "newer")
    assert (harness.node.state_dir / "ledger.db").read_bytes() == before


@pytest.mark.variation
async def test_another_driver_name_is_refused_while_claims_are_prepared(make_harness: MakeHarness) -> None:
    harness = await make_harness(logging={"level": "info"})
    await harness.start()
    harness.start_pod("kept")
    await harness.running("kept")
    assert await harness.agent.terminate() == 0
    harness.configure(driverName="other.dragoman.dev")
    await refuses(harness, "other.dragoman.dev", "net.dragoman.dev", "set it back")
    harness.configure(driverName="net.dragoman.dev")
    await harness.start()
    await harness.clean()
    assert await harness.agent.terminate() == 0
    harness.configure(driverName="other.dragoman.dev")
    await harness.start()
    assert {slice_["spec"]["driver"] for slice_ in harness.slices()} >= {"other.dragoman.dev"}


@pytest.mark.variation
async def test_a_ledger_that_cannot_be_opened_is_reported_in_one_line(make_harness: MakeHarness) -> None:
    harness = await make_harness(logging={"level": "info"})
    (harness.node.state_dir / "ledger.db").mkdir()
    await refuses(harness, str(harness.node.state_dir))


@pytest.mark.variation
async def test_a_rebuild_after_a_take_back_waits_for_a_disconnected_runtime(make_harness: MakeHarness) -> None:
    harness = await make_harness(logging={"level": "info"})
    await harness.start()
    old, new = harness.agent, harness.another_agent("new")
    await new.start()
    await harness.node.runtime.nri.stop()
    await eventually(lambda: "no NRI socket" in old.log.read_text(), "the old agent is disconnected")
    old.send(signal.SIGSTOP)
    await new.kill()
    damage(harness)
    old.send(signal.SIGCONT)
    await eventually(lambda: old.log.read_text().count("agent is active") == 2, "the old agent is back")
    await harness.node.runtime.nri.start()
    await old.ready()
    meanwhile = old.log.read_text().partition("set aside")[2].partition("the ledger is rebuilt")[0]
    assert "sandboxes synchronized" in meanwhile or "has not listed its sandboxes" in meanwhile
