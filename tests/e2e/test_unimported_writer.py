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
async def test_new_claims_wait_until_it_is_disabled_and_containers_restart(make_harness, package, key):
    harness = await make_harness()
    await harness.start()
    harness.start_pod("old", {"podIfName": "net1"})
    await harness.running("old")
    specs = {path: path.read_text() for path in harness.guards_of("old")}
    await harness.agent.kill()

    # This module comes before the installed package in the path.
    folder = harness.node.folder / "site"
    folder.mkdir()
    (folder / f"dragoman_{package}.py").write_text(BROKEN)
    harness.environ.update(thirdparty.path(folder))
    harness.agent.forked = False
    await harness.start()

    harness.start_pod("new", {"podIfName": "net1"})
    await harness.until(
        lambda: "a_missing_library" in " ".join(harness.events("new")), "the pod's event names the cause"
    )
    assert f"pluginConfigs.{key}.enabled" in " ".join(harness.events("new"))
    assert harness.phase("new") == "Pending"

    node, spec = harness.node, pod_spec(harness.api.get("pods", "old", "default"), [("nic", harness.claim_of("old"))])
    devices = node.kubelet.cdi_devices(spec, "app")
    restarted = await node.runtime.create_container(node.pods.sandbox("old"), "again", cdi_devices=devices)
    await node.runtime.start_container(restarted)
    assert {path: path.read_text() for path in harness.guards_of("old")} == specs

    harness.reload(pluginConfigs={key: {"enabled": False}})
    await harness.running("new")


async def test_claims_wait_for_a_declared_service_that_cannot_be_created(make_harness):
    harness = await make_harness()
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "late", f"{LATE_IMPORT}\nplugin = NodeService(settings_key='late', create=Plugin)")
    with (folder / "dragoman_late-1.2.3.dist-info" / "entry_points.txt").open("a") as entry_points:
        entry_points.write("[dragoman.all_claims]\nlate = dragoman_late:plugin\n")
    harness.environ.update(thirdparty.path(folder))
    await harness.start()

    harness.start_pod("new", {"podIfName": "net1"})
    await harness.until(
        lambda: "a_missing_library" in " ".join(harness.events("new")), "the pod's event names the cause"
    )
    harness.reload(pluginConfigs={"late": {"enabled": False}})
    await harness.running("new")


async def test_claims_wait_for_no_writer_that_only_reports_pods(make_harness):
    harness = await make_harness()
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "late", f"{LATE_IMPORT}\nplugin = Writer(settings_key='late', create=Plugin)")
    (folder / "dragoman_multus.py").write_text(BROKEN)
    harness.environ.update(thirdparty.path(folder))
    harness.agent.forked = False
    await harness.start()

    harness.start_pod("new", {"podIfName": "net1"})
    await harness.running("new")
    assert {"late", "multus"} <= {each["name"] for each in await harness.show("plugins") if each["state"] == "failed"}
