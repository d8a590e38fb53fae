"""New links wait for a link plugin for all links that cannot be imported."""

import pytest

from tests.e2e import thirdparty

pytestmark = pytest.mark.variation


def install_broken_wall(trial):
    folder = trial.node.folder / "site"
    thirdparty.install(folder, "wall", "import a_missing_library\n")
    with (folder / "dragoman_wall-1.2.3.dist-info" / "entry_points.txt").open("a") as entry_points:
        entry_points.write("[dragoman.all_links]\nfireWall = dragoman_wall:plugin\n")
    trial.environ.update(thirdparty.path(folder))


async def test_new_links_wait_until_it_is_disabled_and_running_pods_keep_theirs(make_trial):
    trial = await make_trial()
    await trial.start()
    trial.start_pod("old", {"podIfName": "net1"})
    await trial.running("old")
    await trial.agent.kill()
    install_broken_wall(trial)
    await trial.start()

    trial.start_pod("new", {"podIfName": "net1"})
    await trial.until(lambda: "dragoman-wall" in " ".join(trial.events("new")), "the pod's event names the plugin")
    await trial.until(lambda: bool(trial.waits("new")), "its container is refused")
    assert "a_missing_library" in " ".join(trial.events("new"))
    assert (trial.phase("new"), trial.pod_links("new")) == ("Pending", {})
    assert "net1" in trial.pod_links("old")
    assert trial.guards_of("old"), "its containers can restart"

    trial.reload(pluginConfigs={"fireWall": {"enabled": False}})
    await trial.running("new")


async def test_links_do_not_wait_for_a_blocked_plugin(make_trial):
    trial = await make_trial(blockedPlugins=["wall"])
    install_broken_wall(trial)
    await trial.start()
    trial.start_pod("new", {"podIfName": "net1"})
    await trial.running("new")
    assert "net1" in trial.pod_links("new")
