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
from tests.e2e.trial import MakeTrial, Trial


def damage(trial: Trial) -> None:
    """Write over the ledger as a dying disk would."""
    path = trial.node.state_dir / "ledger.db"
    path.with_name("ledger.db-wal").unlink(missing_ok=True)
    path.write_bytes(b"SQLite format 3\0" + b"\xff" * 4096)


def cdi_specs(trial: Trial) -> dict[str, str]:
    return {path.name: path.read_text() for path in trial.node.cdi_dir.iterdir()}


async def attachments(trial: Trial) -> set[tuple[str, str, str]]:
    return {(row["pods"][0], row["attachment"], row["interface"]) for row in await trial.agent.ask("allocations")}


async def refuses(trial: Trial, *words: str) -> None:
    """Check that the agent does not start, and says why in one line."""
    output = await trial.run("agent")
    assert output.code == 1
    assert [word for word in words if word not in output.lines[-1]] == [], output.err
    assert output.lines[-1].startswith("Error: ")
    assert "Traceback" not in output.err


async def test_a_corrupt_ledger_is_set_aside_and_rebuilt_under_running_pods(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    trial.offer_uplink()
    await trial.start()
    for name, class_ in (("kept", "uplink"), ("ending", "dummy")):
        request = objects.request(device_class_name=class_)
        trial.start_pod(name, {"podIfName": "net1", "addresses": ["192.0.2.1/24"]}, request)
    await trial.running("kept", "ending")
    await trial.attached("kept", "ending")
    links, slices = trial.pod_links("kept"), trial.slice_versions()
    rows, specs = await trial.agent.ask("allocations"), cdi_specs(trial)
    await trial.agent.kill()
    damage(trial)

    await trial.start()
    assert (trial.node.state_dir / "ledger.db.corrupt-1").exists()
    assert trial.pod_links("kept") == links
    assert trial.slice_versions() == slices
    assert (await trial.agent.ask("allocations"), cdi_specs(trial)) == (rows, specs)
    trial.delete_pod("ending")
    await trial.ended("ending")
    trial.start_pod("new")
    await trial.running("new")
    await trial.clean()
    assert trial.slice_versions() == slices


@pytest.mark.variation
async def test_a_rebuild_serves_new_claims_until_pods_can_be_read_and_finds_an_unreported_attachment(
    make_trial: MakeTrial,
) -> None:
    trial = await make_trial()
    trial.node.pods.components.before_sandbox = hold = Hold()
    await trial.start()
    hold.hold("unreported")
    trial.start_pod("unreported", {"podIfName": "net1"})
    await hold.arrived("unreported")
    await trial.settled()
    trial.api.faults.fail(503, verb="apply", path="/status", count=1000)
    hold.release("unreported")
    await trial.running("unreported")
    links = trial.pod_links("unreported")
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    trial.api.faults.clear()
    trial.api.faults.fail(403, reason="Forbidden", message="no", path="/pods", verb="list", count=1000)

    async def names_the_right() -> bool:
        with contextlib.suppress(AgentUnreachable):
            status = await trial.agent.ask("status")
            assert not status["ready"]
            return "allow list on pods" in status["reason"]
        return False

    await trial.agent.launch()
    await eventually(names_the_right, "the agent reports what it lacks")
    trial.start_pod("new", {"podIfName": "net1"})
    await trial.running("new")
    assert await attachments(trial) == {("new", "ATTACHED", "net1")}

    trial.api.faults.clear()
    await trial.agent.ready()
    assert await attachments(trial) == {("unreported", "ATTACHED", "net1"), ("new", "ATTACHED", "net1")}
    assert trial.pod_links("unreported") == links
    await trial.attached("unreported")
    await trial.clean()


@pytest.mark.variation
async def test_where_no_status_was_kept_pods_run_on_and_no_link_is_left_of_them(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    on_host = trial.host_links()
    trial.api.faults.off.add("DRAResourceClaimDeviceStatus")
    await trial.start()
    trial.start_pod("web", {"podIfName": "net1"})
    await trial.running("web")
    links = trial.pod_links("web")
    await trial.agent.kill()
    damage(trial)

    await trial.agent.start()
    assert (trial.pod_links("web"), await trial.agent.ask("allocations")) == (links, [])
    await trial.node.drain()
    assert trial.host_links() == on_host


@pytest.mark.variation
@pytest.mark.parametrize("copied", ["before the attach", "during the attach"])
async def test_an_old_state_folder_leaves_a_link_in_its_pod_and_no_copy(make_trial, tmp_path, copied):
    trial = await make_trial()
    slow = trial.script("slow")
    await trial.start()

    async def copy(*_):
        await trial.settled()
        shutil.copytree(trial.node.state_dir, tmp_path / "copy")

    if copied == "before the attach":
        trial.node.pods.components.before_sandbox = copy
    else:
        slow.play(attach_device="block")
    trial.start_pod("kept", {"podIfName": "net1"}, objects.request(device_class_name="slow"))
    if copied == "during the attach":
        await eventually(lambda: slow.calls("attach_device") == 1, "the attach has begun")
        await copy()
        slow.play()
    await trial.running("kept")
    await trial.attached("kept")
    links, on_host = trial.pod_links("kept"), trial.host_links()
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)

    await trial.start()
    await eventually(lambda: "the ledger is rebuilt" in trial.agent.log.read_text(), "the ledger is rebuilt")
    await eventually(lambda: trial.host_links() == on_host, "the host has no second link")
    assert (trial.pod_links("kept"), slow.calls("detach_device")) == (links, 0)
    await trial.clean()


@pytest.mark.variation
async def test_without_cdi_specs_a_state_folder_from_during_an_attach_repeats_that_attach(make_trial, tmp_path):
    trial = await make_trial()
    slow = trial.script("slow")
    await trial.start()
    slow.play(attach_device="block")
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.7/24"]}
    trial.start_pod("web", parameters, objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("attach_device") == 1, "the attach has begun")
    await trial.settled()
    shutil.copytree(trial.node.state_dir, tmp_path / "copy")
    slow.play()
    await trial.running("web")
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)
    for spec in trial.node.cdi_dir.iterdir():
        spec.unlink()

    await trial.start()
    await eventually(trial.guards, "containers may start again")
    assert (slow.calls("detach_device"), slow.calls("attach_device")) == (1, 2)
    assert "192.0.2.7/24" in trial.pod_links("web")["net1"].addresses
    await trial.clean()


@pytest.mark.variation
async def test_an_old_state_folder_leaves_no_link_of_a_claim_whose_device_has_a_new_pod(make_trial, tmp_path):
    trial = await make_trial()
    trial.configure(deviceManagerConfigs=trial.with_dummies(1))
    await trial.start()
    on_host = trial.host_links()

    async def copy(*_):
        await trial.settled()
        shutil.copytree(trial.node.state_dir, tmp_path / "copy")
        trial.node.pods.components.before_sandbox = usual

    usual, trial.node.pods.components.before_sandbox = trial.node.pods.components.before_sandbox, copy
    trial.start_pod("first")
    await trial.running("first")
    trial.delete_pod("first")
    await trial.ended("first")
    trial.start_pod("second")
    await trial.running("second")
    await trial.attached("second")
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)

    await trial.start()
    await eventually(lambda: "the ledger is rebuilt" in trial.agent.log.read_text(), "the ledger is rebuilt")
    await eventually(lambda: trial.host_links() == on_host, "the link of the first claim is deleted")
    trial.delete_pod("second")
    trial.start_pod("third")
    await trial.running("third")
    await trial.clean()


@pytest.mark.variation
@pytest.mark.parametrize("state_folder", ["lost", "old"])
async def test_a_crash_before_a_link_has_its_tag_leaves_no_link_even_without_its_row(
    make_trial, tmp_path, state_folder
):
    trial = await make_trial()
    slow = trial.script("slow")
    await trial.start()
    on_host = trial.host_links()
    shutil.copytree(trial.node.state_dir, tmp_path / "copy")

    slow.play(make_link="block")
    trial.start_pod("web", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("make_link") == 1, "the link exists")
    await trial.agent.kill()
    (untagged,) = trial.host_links() - on_host
    shutil.rmtree(trial.node.state_dir)
    if state_folder == "old":
        shutil.copytree(tmp_path / "copy", trial.node.state_dir)

    # The pod goes, so that no second prepare of its claim finds the link by its name.
    trial.api.delete("pods", "web", "default", grace_seconds=0)
    slow.play()
    await trial.start()

    assert trial.host_links() == on_host
    assert f"link {untagged} was deleted" in trial.agent.log.read_text()


@pytest.mark.variation
async def test_a_ledger_of_a_newer_release_is_refused(make_trial: MakeTrial) -> None:
    trial = await make_trial(logging={"level": "info"})
    Ledger.open(trial.node.state_dir, "boot").close()
    database = sqlite3.connect(trial.node.state_dir / "ledger.db")
    database.execute(f"PRAGMA user_version={2 << 16}")
    database.close()
    before = (trial.node.state_dir / "ledger.db").read_bytes()
    await refuses(trial, "ledger.db", "schema 2.0", "newer")
    assert (trial.node.state_dir / "ledger.db").read_bytes() == before


@pytest.mark.variation
async def test_another_driver_name_is_refused_while_claims_are_prepared(make_trial: MakeTrial) -> None:
    trial = await make_trial(logging={"level": "info"})
    await trial.start()
    trial.start_pod("kept")
    await trial.running("kept")
    assert await trial.agent.terminate() == 0
    trial.configure(driverName="other.dragoman.dev")
    await refuses(trial, "other.dragoman.dev", "net.dragoman.dev", "set it back")
    trial.configure(driverName="net.dragoman.dev")
    await trial.start()
    await trial.clean()
    assert await trial.agent.terminate() == 0
    trial.configure(driverName="other.dragoman.dev")
    await trial.start()
    assert {slice_["spec"]["driver"] for slice_ in trial.slices()} >= {"other.dragoman.dev"}


@pytest.mark.variation
async def test_a_ledger_that_cannot_be_opened_is_reported_in_one_line(make_trial: MakeTrial) -> None:
    trial = await make_trial(logging={"level": "info"})
    (trial.node.state_dir / "ledger.db").mkdir()
    await refuses(trial, str(trial.node.state_dir))


@pytest.mark.variation
async def test_a_rebuild_after_a_take_back_waits_for_a_disconnected_runtime(make_trial: MakeTrial) -> None:
    trial = await make_trial(logging={"level": "info"})
    await trial.start()
    old, new = trial.agent, trial.another_agent("new")
    await new.start()
    await trial.node.runtime.nri.stop()
    await eventually(lambda: "no NRI socket" in old.log.read_text(), "the old agent is disconnected")
    old.send(signal.SIGSTOP)
    await new.kill()
    damage(trial)
    old.send(signal.SIGCONT)
    await eventually(lambda: old.log.read_text().count("agent is active") == 2, "the old agent is back")
    await trial.node.runtime.nri.start()
    await old.ready()
    meanwhile = old.log.read_text().partition("set aside")[2].partition("the ledger is rebuilt")[0]
    assert "sandboxes synchronized" in meanwhile or "has not listed its sandboxes" in meanwhile
