"""A new agent takes over only if it can serve, and gives the node back if it then fails."""

import json
import socket
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
import pytest_asyncio

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.upgrading import NewAgent, handovers, readiness
from tests.e2e.workplace import workplace
from tests.support.forks import ForkedAgent


async def serving(make):
    """Return a node whose agent has given a device of the scripted manager to a pod."""
    harness = await make(podUid=str(uuid.uuid4()), logging={"level": "info"})
    harness.script("odd")
    await harness.start()
    harness.start_pod("before", request=objects.request(device_class_name="odd"))
    await harness.running("before")
    return harness


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def node():
    async with workplace() as make:
        yield await serving(make)


async def old_is_ready(harness):
    return (await readiness(harness.settings()["podUid"]))[0]


async def shown(harness):
    """Return what the serving agent's status says about an upgrade."""
    problems = (await harness.agent.ask("overview"))["problems"]
    return "\n".join(each["message"] for each in problems if each["reason"] == "UpgradeBlocked")


async def is_refused(harness, new, *causes, in_status=True):
    """Any one cause keeps an agent waiting. A start takes seconds, so each agent is given several independent ones."""

    def named(text):
        return all(cause in text for cause in causes)

    async def status_names_them():
        return named(await shown(harness))

    async def status_is_clear():
        return not await shown(harness)

    slices = harness.slice_versions()
    try:
        await new.waits(*causes)
        await harness.until(
            lambda: named("\n".join(harness.events(harness.node.name, "UpgradeBlocked"))), "events say why"
        )
        if in_status:
            await eventually(status_names_them, "the serving agent says why")
    finally:
        await new.process.close()
    await eventually(status_is_clear, "the problem goes with the new agent")
    assert (handovers(harness.agent), await old_is_ready(harness), harness.slice_versions()) == (0, True, slices)


async def test_other_wrong_paths_and_another_driver_name(node):
    new = NewAgent(node, {"nriSocket": "nri2.sock", "kubeletRoot": "kubelet2", "stateDir": "state2", "proc": "proc2"})
    new.process.environ["DRAGOMAN_DRIVER_NAME"] = "net.dragoman.io"
    causes = ["no NRI socket at", "no kubelet runs in", "does not keep its ledger in", "no boot id"]
    await is_refused(node, new, *causes, "is served as net.dragoman.dev")


@pytest.mark.variation
async def test_other_state_and_run_folders_do_not_give_two_active_agents(node):
    new = NewAgent(node, {"stateDir": "state3", "runDir": "run3"})
    await is_refused(node, new, "set paths.runDir", in_status=False)
    assert not (node.node.folder / "state3" / "ledger.db").exists()


@pytest.mark.variation
async def test_a_wrong_pod(node, tmp_path):
    new = NewAgent(node, {"runtimeSocket": "cri.sock"})
    mounts = 'mount -t tmpfs none "$0" && mount -t tmpfs -o ro none "$1" && shift && exec "$@"'
    new.run_under(
        *("unshare", "--mount", "sh", "-c", mounts, node.node.netns_dir, node.node.cdi_dir),
        *("setpriv", "--bounding-set=-net_admin", "--inh-caps=-net_admin"),
    )
    new.process.environ.update(thirdparty.path(tmp_path))
    await is_refused(
        node,
        new,
        "cri.sock does not answer",
        "cannot see the network namespace",
        f"cannot write to {node.node.cdi_dir}",
        "lacks the capability NET_ADMIN",
        "plugin odd is not installed",
    )


class WithoutClaimRights(BaseHTTPRequestHandler):
    """Answers access reviews as for an account that may not read claims. The real server's are in tests/cluster."""

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        resource = review.get("spec", {}).get("resourceAttributes", {}).get("resource")
        self.send_response(201)
        self.end_headers()
        self.wfile.write(json.dumps({"status": {"allowed": resource != "resourceclaims"}}).encode())


async def test_missing_rights_and_a_socket_that_is_not_nri(node):
    with ThreadingHTTPServer(("127.0.0.1", 0), WithoutClaimRights) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        api = {"server": f"http://127.0.0.1:{server.server_port}"}
        new = NewAgent(node, {"nriSocket": "kubelet/pod-resources/kubelet.sock"}, kubernetes=api)
        await is_refused(node, new, "may not get resourceclaims, patch resourceclaims/status", "runtime's NRI socket")
        server.shutdown()


@pytest.mark.variation
async def test_a_wrong_api_server_and_cdi_folder_and_a_manager_that_cannot_be_loaded(node, tmp_path):
    thirdparty.install(tmp_path, "odd", "import libgone")
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        new = NewAgent(node, {"cdiDir": "cdi2"}, kubernetes={"server": f"http://127.0.0.1:{closed.getsockname()[1]}"})
        new.process.environ.update(thirdparty.path(tmp_path))
        causes = ["the API server cannot be used", "cdi2 is not the old agent's CDI folder"]
        await is_refused(node, new, *causes, "plugin odd cannot be loaded")


@pytest.mark.variation
async def test_an_agent_on_its_last_good_settings_waits_until_the_file_is_corrected(make_harness):
    harness = await serving(make_harness)
    file, new = harness.node.settings_file, NewAgent(harness)
    # Both pods read one ConfigMap, so the old agent refuses the file too.
    new.process = ForkedAgent(settings=file, log=new.process.log, control=harness.node.folder / "run" / "control.sock")
    new.process.environ.update(harness.environ, DRAGOMAN_POD_UID=new.uid)
    correct = file.read_text()
    harness.configure(inventroy={})
    try:
        await new.waits("running on the last good settings", "inventroy")
        assert (handovers(harness.agent), await old_is_ready(harness)) == (0, True)

        file.write_text(correct)
        await new.process.ready()
    finally:
        await new.process.close()


@pytest.mark.variation
async def test_a_new_agent_that_crashes_does_not_take_over_again_at_once(make_harness):
    harness = await serving(make_harness)
    new = NewAgent(harness)
    await new.process.start()
    assert await old_is_ready(harness)

    await new.process.kill()
    await harness.agent.ready()
    await new.waits("gave the node back after takeover 1, because it exited")

    harness.start_pod("after")
    await harness.running("after")
    assert (handovers(harness.agent), harness.events("after")) == (1, [])
    await new.process.close()
    await NewAgent(harness).process.start()  # the pod of a corrected upgrade does not wait


@pytest.mark.variation
async def test_a_new_agent_that_fails_after_the_handover_gives_the_node_back(make_harness):
    harness = await serving(make_harness)
    harness.odd.play(recover_devices="raise")
    new = NewAgent(harness)
    await new.process.launch()
    await eventually(lambda: harness.odd.calls("recover_devices") == 2, "the new agent recovers")
    await eventually(lambda: "giving the node back" in new.process.log.read_text(), "it gives up")
    harness.odd.play()

    assert await new.process.wait() == 1
    await harness.agent.ready()
    await new.waits("odd could not recover its devices")


@pytest.mark.variation
async def test_a_good_agent_replaces_one_that_is_not_ready(make_harness):
    harness = await make_harness()
    right = harness.settings()["paths"]
    harness.configure(paths=right | {"nriSocket": str(harness.node.folder / "wrong.sock")})
    await harness.agent.launch()
    await harness.until(harness.published, "the old agent is active")

    await NewAgent(harness, {"nriSocket": right["nriSocket"]}).process.start()


@pytest.mark.variation
async def test_a_problem_that_the_old_agent_has_too_does_not_hold_an_upgrade_up(make_harness):
    harness = await serving(make_harness)
    await harness.node.runtime.nri.stop()
    new = NewAgent(harness)
    await new.process.launch()
    await eventually(lambda: "agent is active" in new.process.log.read_text(), "the new agent takes over")

    await harness.node.runtime.nri.start()
    await new.process.ready()
