"""New links wait for a link plugin for all links that cannot be imported."""

import pytest

from tests.e2e import thirdparty

pytestmark = pytest.mark.variation


def install_broken_wall(harness):
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "wall", "import a_missing_library\n")
    with (folder / "dragoman_wall-1.2.3.dist-info" / "entry_points.txt").open("a") as entry_points:
        entry_points.write("[dragoman.all_links]\nfireWall = dragoman_wall:plugin\n")
    harness.environ.update(thirdparty.path(folder))


async def test_new_links_wait_until_it_is_disabled_and_running_pods_keep_theirs(make_harness):
    harness = await make_harness()
    await harness.start()
    harness.start_pod("old", {"podIfName": "net1"})
    await harness.running("old")
    await harness.agent.kill()
    install_broken_wall(harness)
    await harness.start()

    harness.start_pod("new", {"podIfName": "net1"})
    await harness.until(lambda: "dragoman-wall" in " ".join(harness.events("new")), "the pod's event names the plugin")
    await harness.until(lambda: bool(harness.waits("new")), "its container is refused")
    assert "a_missing_library" in " ".join(harness.events("new"))
    assert (harness.phase("new"), harness.pod_links("new")) == ("Pending", {})
    assert "net1" in harness.pod_links("old")
    assert harness.guards_of("old"), "its containers can restart"

    harness.reload(pluginConfigs={"fireWall": {"enabled": False}})
    await harness.running("new")


async def test_links_do_not_wait_for_a_blocked_plugin(make_harness):
    harness = await make_harness(blockedPlugins=["wall"])
    install_broken_wall(harness)
    await harness.start()
    harness.start_pod("new", {"podIfName": "net1"})
    await harness.running("new")
    assert "net1" in harness.pod_links("new")
