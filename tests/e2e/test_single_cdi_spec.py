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


async def test_claims_keep_their_specs_when_the_setting_changes_and_the_ledger_is_lost(make_harness):
    harness = await make_harness(singleCdiSpec=False)
    thirdparty.install(harness.node.folder / "site", "namer", WRITER_WITH_OWN_SPEC)
    harness.environ.update(thirdparty.path(harness.node.folder / "site"))
    await harness.start()
    harness.start_pod("before")
    await harness.running("before")
    harness.reload(singleCdiSpec=True)
    await eventually(lambda: "settings are reloaded" in harness.agent.log.read_text(), "the setting applies")
    spec = objects.devices([objects.request("left", count=2), objects.request("right")])
    containers = {side: [{"name": "nic", "request": side}] for side in ("left", "right")}
    harness.apply(
        objects.template("after", spec), objects.pod("after", templates={"nic": "after"}, containers=containers)
    )
    await harness.running("after")

    for side, count in (("left", 2), ("right", 1)):
        container = harness.node.pods.container("after", side)
        assert [value for name, value in container.env.items() if name.startswith("DRA_DEVICE_")] == [side] * count
        assert b"hardwareAddress" in container.read(metadata_file(side))
        assert ("CLAIM" in container.env) == (side == "left")
    assert spec_classes(harness, "before") == ["device", "guard", "metadata", "name"]
    assert spec_classes(harness, "after") == ["guard", "guard", "guard", "name"]

    def files():
        return {path.name: path.read_text() for path in harness.node.cdi_dir.glob("[!.]*")}

    written = files()
    await harness.settled()
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    for name in written:
        (harness.node.cdi_dir / name).unlink()
    await harness.start()
    await eventually(lambda: files() == written, "the same files are back")
    await harness.clean()
    assert files() == {}


async def test_a_claim_without_a_spec_yet_exposes_an_old_state_folder(make_harness, tmp_path):
    harness = await make_harness()
    harness.node.pods.components.before_sandbox = hold = Hold()
    await harness.start()
    shutil.copytree(harness.node.state_dir, tmp_path / "copy")
    hold.hold("web")
    harness.start_pod("web", {"podIfName": "net1"})
    await hold.arrived("web")
    await harness.settled()
    assert spec_classes(harness, "web") == []
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)
    harness.configure(singleCdiSpec=False)

    await harness.start()
    hold.release("web")
    await harness.running("web")
    assert (list(harness.pod_links("web")), spec_classes(harness, "web")) == (["net1"], ["guard"])
    await harness.clean()
