"""With ``singleCdiSpec``, the spec of a link's guard has all that its containers get."""

import shutil

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.setups.cdi_files import metadata_file, spec_classes

pytestmark = pytest.mark.variation

WRITER_WITH_OWN_SPEC = """
from dragoman_hookspecs import ContainerEdits, Writer, WrittenMetadata, hookimpl
from dragoman_kit import cdi, files


class Namer:
    def __init__(self, context, settings):
        self.folder = context.cdi_dir

    @hookimpl
    def write_metadata(self, request):
        uid, edits = request.claim.uid, ContainerEdits(env={"CLAIM": request.claim.name})
        files.write_atomic(self.folder / f"{uid}.json", cdi.spec("example.com", "name", {uid: edits}))
        return WrittenMetadata(cdi_devices={"left": (f"example.com/name={uid}",)})

    @hookimpl
    def remove_metadata(self, request):
        files.remove(self.folder / f"{request.claim_uid}.json")


plugin = Writer(settings_key="namer", create=Namer)
"""


async def test_claims_keep_their_specs_when_the_setting_changes_and_the_ledger_is_lost(make_trial):
    trial = await make_trial(singleCdiSpec=False)
    thirdparty.install(trial.node.folder / "site", "namer", WRITER_WITH_OWN_SPEC)
    trial.environ.update(thirdparty.path(trial.node.folder / "site"))
    await trial.start()
    trial.start_pod("before")
    await trial.running("before")
    trial.reload(singleCdiSpec=True)
    await eventually(lambda: "settings are reloaded" in trial.agent.log.read_text(), "the setting applies")
    spec = objects.devices([objects.request("left", count=2), objects.request("right")])
    containers = {side: [{"name": "nic", "request": side}] for side in ("left", "right")}
    trial.apply(
        objects.template("after", spec), objects.pod("after", templates={"nic": "after"}, containers=containers)
    )
    await trial.running("after")

    for side, count in (("left", 2), ("right", 1)):
        container = trial.node.pods.container("after", side)
        assert [value for name, value in container.env.items() if name.startswith("DRA_DEVICE_")] == [side] * count
        assert b"hardwareAddress" in container.read(metadata_file(side))
        assert ("CLAIM" in container.env) == (side == "left")
    assert spec_classes(trial, "before") == ["device", "guard", "metadata", "name"]
    assert spec_classes(trial, "after") == ["guard", "guard", "guard", "name"]

    def files():
        return {path.name: path.read_text() for path in trial.node.cdi_dir.glob("[!.]*")}

    written = files()
    await trial.settled()
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    for name in written:
        (trial.node.cdi_dir / name).unlink()
    await trial.start()
    await eventually(lambda: files() == written, "the same files are back")
    await trial.clean()
    assert files() == {}


async def test_a_claim_without_a_spec_yet_exposes_an_old_state_folder(make_trial, tmp_path):
    trial = await make_trial()
    trial.node.pods.components.before_sandbox = hold = Hold()
    await trial.start()
    shutil.copytree(trial.node.state_dir, tmp_path / "copy")
    hold.hold("web")
    trial.start_pod("web", {"podIfName": "net1"})
    await hold.arrived("web")
    await trial.settled()
    assert spec_classes(trial, "web") == []
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)
    trial.configure(singleCdiSpec=False)

    await trial.start()
    hold.release("web")
    await trial.running("web")
    assert (list(trial.pod_links("web")), spec_classes(trial, "web")) == (["net1"], ["guard"])
    await trial.clean()
