"""What a link plugin learns from the real API server, kubelet and runtime, and that they wait for it."""

import json
import shutil

import pytest

from tests.cluster.harness import objects
from tests.e2e import thirdparty

SOURCE = """
import json
from dragoman_hookspecs import DeviceError, LinkPlugin, hookimpl

class Notes:
    def __init__(self, context, settings):
        self.file = context.state_dir / "link.json"

    @hookimpl
    def after_attach(self, request):
        if not self.file.exists():
            raise DeviceError(f"create {self.file}")
        link = request.link
        self.file.write_text(json.dumps([link.pod.uid, link.pod.labels, link.network, link.interface, link.addresses]))

plugin = LinkPlugin(type="notes", settings_key="notes", create=Notes)
"""


@pytest.fixture
def notes(case):
    folder = case.node.disk / "distributions"
    thirdparty.install(folder, "notes", SOURCE)
    case.agent.restart()
    (state,) = case.node.disk.glob("**/plugins/notes")
    yield state / "link.json"
    (folder / "dragoman_notes.py").unlink()
    shutil.rmtree(next(folder.glob("dragoman_notes-*")))
    case.agent.restart()


def test_a_pod_waits_for_its_link_plugin_which_learns_its_labels_and_class(case, notes):
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.7/24"], "linkPlugins": {"notes": {}}}
    case.create(objects.template("net", objects.request("net", "shared"), config=[objects.config(parameters)]))
    case.create(objects.pod("db", objects.of_template("net", "nic"), labels={"app": "db"}))
    case.event("db", "DeviceNotAttached", "link plugin notes: create ")
    assert case.pod("db")["status"]["phase"] == "Pending"

    notes.touch()
    uid = case.running("db")["metadata"]["uid"]
    assert json.loads(notes.read_text()) == [uid, {"app": "db"}, "shared", "net1", ["192.0.2.7/24"]]
