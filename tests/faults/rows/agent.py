"""The agent is not ready or does not start."""

import fcntl
import sqlite3
import time
from contextlib import closing

from dragoman.status.ledger_monitor import FIRST_HOLD
from dragoman_testkit.objects import DRIVER
from tests.faults import containerd
from tests.faults.fault import cleared, fault
from tests.faults.own_pods import pod_network, run_in_pod
from tests.faults.stand_ins import AGENT_DEAD, AGENT_EXITS, CANNOT_REPORT, NO_ACTIVE_AGENT, NODE_DEAD
from tests.support.disks import fill, small_disk

UNREADY = ["dragoman_ready"]


async def agent_in_pod(node, **settings):
    """Restart the agent in a pod, and return the function that deletes that."""
    delete = run_in_pod(node, node.agent, "agent")
    await node.restart_healthy(**settings)
    await cleared(node, time.monotonic() + 60)
    return delete


@fault("NotRegistered", "not registered with the kubelet", also=UNREADY)
async def kubelet_is_down_at_start(node):
    await node.node.kubelet.stop()
    await node.restart()
    yield
    await node.node.kubelet.restart()


@fault("LedgerUnwritable", "the node takes no new pods with devices", naming=["ledger.db", "full"], hold=FIRST_HOLD)
async def state_disk_is_full(node):
    await node.agent.close()
    node.resources.enter_context(small_disk(node.node.state_dir))
    await node.restart_healthy()
    fill(node.node.state_dir / "filler")
    yield
    (node.node.state_dir / "filler").unlink()


@fault("KubeletDown", naming=["the kubelet has stopped"])
async def kubelet_stops(node):
    await node.node.kubelet.stop()
    yield
    await node.node.kubelet.restart()


@fault("NotRegistered", "not registered with the kubelet", naming=["paths.kubeletRoot"], also=UNREADY)
async def wrong_kubelet_root(node):
    (other := node.node.folder / "k0s").mkdir()
    await node.restart(paths=node.paths(kubeletRoot=other))
    yield
    await node.restart(paths=node.paths())


@fault("RuntimeDisconnected", "not connected to the runtime", also=UNREADY)
async def nri_is_turned_off(node):
    await node.node.runtime.nri.stop()
    yield
    await node.node.runtime.nri.start()


@fault("RuntimeDisconnected", "not connected to the runtime", naming=["other.sock"], also=UNREADY)
async def wrong_nri_socket(node):
    await node.restart(paths=node.paths(nriSocket=node.node.folder / "other.sock"))
    yield
    await node.restart(paths=node.paths())


@fault("CdiDisabled", naming=["containerd has CDI turned off"], also=UNREADY)
async def cdi_is_turned_off(node):
    config = await containerd.serve_config(node)
    config["enableCDI"] = False
    await node.node.runtime.restart()
    yield
    config["enableCDI"] = True
    await node.node.runtime.restart()


@fault("CdiDirNotRead", naming=["reads /etc/cdi"], also=UNREADY)
async def runtime_reads_another_cdi_folder(node):
    config = await containerd.serve_config(node)
    config["cdiSpecDirs"] = ["/etc/cdi"]
    await node.node.runtime.restart()
    yield
    config["cdiSpecDirs"].append(str(node.node.cdi_dir))
    await node.node.runtime.restart()


@fault("NetnsNotVisible", "cannot see the network namespace", naming=["default/app"], also=UNREADY)
async def namespaces_are_not_propagated(node):
    node.agent.isolate(mounts="true")
    await node.restart()
    await node.agent.ready()
    node.pod("app", "dummy")
    yield
    node.agent.isolate()
    await node.restart()
    await node.running("app")


@fault("UpgradeBlocked", naming=["other.sock"])
async def new_agent_has_a_wrong_nri_socket(node):
    await agent_in_pod(node)
    new = node.second_agent(paths=node.paths(nriSocket=node.node.folder / "other.sock"))
    roll_back = run_in_pod(node, new, "agent")
    await new.launch()
    yield
    await roll_back()


@fault("UpgradeBlocked", "is in another network namespace than the active one", naming=["hostNetwork"])
async def new_agent_lacks_host_network(node):
    new = node.second_agent()
    new.isolate(netns=await pod_network(node))
    await new.launch()
    yield
    await new.close()
    new.isolate()
    await new.start()
    await node.agent.close()


@fault("UpgradeBlocked", naming=["setup_device"])
async def old_agent_waits_for_a_hook(node):
    delete_old_pod = await agent_in_pod(node, limits=node.settings()["limits"] | {"setupDevice": 1})
    node.odd.play(setup_device="block")
    node.pod("app", "odd")
    await node.until(lambda: node.events("app", "FailedPrepare"), "the hook is abandoned")
    run_in_pod(node, new := node.second_agent(), "agent")
    await new.launch()
    yield
    await delete_old_pod()
    node.odd.play()


@fault("NotActive", naming=["lock"], also=UNREADY, instead=NO_ACTIVE_AGENT)
async def another_process_holds_the_lock(node):
    await node.agent.close()
    with (node.node.state_dir / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        await node.agent.launch()
        yield


@fault("Recovering", naming=["ledger"], also=UNREADY)
async def ledger_is_lost_while_claims_cannot_be_read(node):
    await node.running_pod("app", "dummy")
    await node.agent.close()
    for file in node.node.state_dir.glob("ledger.db*"):
        file.unlink()
    node.api.faults.fail(503, verb="get", path="resourceclaims", count=10**6)
    await node.agent.launch()
    yield
    node.api.faults.clear()


@fault("Recovering", naming=["odd could not recover its devices", "recover_devices is refused"], also=UNREADY)
async def manager_cannot_recover(node):
    await node.running_pod("app", "odd")
    node.odd.play(recover_devices="refuse")
    await node.restart()
    yield
    node.odd.play()


@fault("ReportFailed", naming=["NodeReport", "forbidden"], instead=CANNOT_REPORT)
async def agent_may_not_write_its_report(node):
    await node.restart_healthy(monitoring={"heartbeat": 3})
    await cleared(node, time.monotonic() + 60)
    node.forbid("nodereports")
    yield
    node.api.faults.clear()


@fault("StartFailed", "but claims are still prepared as", naming=[DRIVER], instead=AGENT_EXITS)
async def driver_is_renamed_under_claims(node):
    await node.running_pod("app", "dummy")
    await node.restart(driverName="other.dragoman.dev")
    yield
    await node.restart(driverName=DRIVER)


@fault("StartFailed", "start the release that wrote it", naming=["ledger.db"], instead=AGENT_EXITS)
async def ledger_is_of_a_newer_release(node):
    await node.agent.close()
    with closing(sqlite3.connect(node.node.state_dir / "ledger.db")) as ledger:
        ((known,),) = ledger.execute("PRAGMA user_version")
        ledger.execute(f"PRAGMA user_version={known + (1 << 16)}")
    await node.agent.launch()
    yield
    # The newer release does not exist yet. What counts is that an agent meets a format that it knows.
    with closing(sqlite3.connect(node.node.state_dir / "ledger.db")) as ledger:
        ledger.execute(f"PRAGMA user_version={known}")
    await node.restart()


@fault("StartFailed", "is required and not", naming=["vendor"], instead=AGENT_EXITS)
async def required_plugin_is_missing(node):
    await node.agent.close()
    (node.node.state_dir / "last-good-settings.json").unlink()  # as on a new node
    await node.restart(requiredPlugins=["vendor"])
    yield
    await node.restart(requiredPlugins=None)


@fault("AgentDown", naming=["sandbox", "has exited"], instead=AGENT_DEAD)
async def agent_is_killed(node):
    await agent_in_pod(node)
    await node.agent.kill()
    yield
    await node.agent.launch()


@fault("NodeDown", naming=["sandbox", "unreachable"], instead=NODE_DEAD)
async def node_loses_its_power(node):
    def set_ready(status):
        body = node.api.get("nodes", node.node.name)
        conditions = [{"type": "Ready", "status": status}]
        node.api.update_status(body | {"status": body.get("status", {}) | {"conditions": conditions}})

    await agent_in_pod(node)
    await node.agent.kill()
    set_ready("Unknown")
    yield
    set_ready("True")
    await node.agent.launch()
