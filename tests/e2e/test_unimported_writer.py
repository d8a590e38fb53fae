"""New claims wait for a plugin that adds files or variables to them, while it cannot be loaded."""

import pytest

from dragoman_testkit.sandbox.pods._status import pod_spec
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

BROKEN = "import a_missing_library\n"
LATE_IMPORT = """
from dragoman_hookspecs import NodeService, Writer

class Plugin:
    def __init__(self, context, settings):
        import a_missing_library
"""


@pytest.mark.parametrize(("package", "key"), [("metadata", "metadata"), ("network", "networkPods")])
async def test_new_claims_wait_until_it_is_disabled_and_containers_restart(make_trial, package, key):
    trial = await make_trial()
    await trial.start()
    trial.start_pod("old", {"podIfName": "net1"})
    await trial.running("old")
    specs = {path: path.read_text() for path in trial.guards_of("old")}
    await trial.agent.kill()

    # This module comes before the installed package in the path.
    folder = trial.node.folder / "site"
    folder.mkdir()
    (folder / f"dragoman_{package}.py").write_text(BROKEN)
    trial.environ.update(thirdparty.path(folder))
    trial.agent.forked = False
    await trial.start()

    trial.start_pod("new", {"podIfName": "net1"})
    await trial.until(lambda: "a_missing_library" in " ".join(trial.events("new")), "the pod's event names the cause")
    assert f"pluginConfigs.{key}.enabled" in " ".join(trial.events("new"))
    assert trial.phase("new") == "Pending"

    node, spec = trial.node, pod_spec(trial.api.get("pods", "old", "default"), [("nic", trial.claim_of("old"))])
    devices = node.kubelet.cdi_devices(spec, "app")
    restarted = await node.runtime.create_container(node.pods.sandbox("old"), "again", cdi_devices=devices)
    await node.runtime.start_container(restarted)
    assert {path: path.read_text() for path in trial.guards_of("old")} == specs

    trial.reload(pluginConfigs={key: {"enabled": False}})
    await trial.running("new")


async def test_claims_wait_for_a_declared_service_that_cannot_be_created(make_trial):
    trial = await make_trial()
    folder = trial.node.folder / "site"
    thirdparty.install(folder, "late", f"{LATE_IMPORT}\nplugin = NodeService(settings_key='late', create=Plugin)")
    with (folder / "dragoman_late-1.2.3.dist-info" / "entry_points.txt").open("a") as entry_points:
        entry_points.write("[dragoman.all_claims]\nlate = dragoman_late:plugin\n")
    trial.environ.update(thirdparty.path(folder))
    await trial.start()

    trial.start_pod("new", {"podIfName": "net1"})
    await trial.until(lambda: "a_missing_library" in " ".join(trial.events("new")), "the pod's event names the cause")
    trial.reload(pluginConfigs={"late": {"enabled": False}})
    await trial.running("new")


async def test_claims_wait_for_no_writer_that_only_reports_pods(make_trial):
    trial = await make_trial()
    folder = trial.node.folder / "site"
    thirdparty.install(folder, "late", f"{LATE_IMPORT}\nplugin = Writer(settings_key='late', create=Plugin)")
    (folder / "dragoman_multus.py").write_text(BROKEN)
    trial.environ.update(thirdparty.path(folder))
    trial.agent.forked = False
    await trial.start()

    trial.start_pod("new", {"podIfName": "net1"})
    await trial.running("new")
    assert {"late", "multus"} <= {each["name"] for each in await trial.show("plugins") if each["state"] == "failed"}
