"""Today's agent takes over a node from the released agent while pods are running."""

import asyncio
import json
import os
import socket
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

import pytest
import yaml

from dragoman.kubelet.environment import prepare_environment
from tests.cluster import cache
from tests.e2e import objects
from tests.e2e.workplace import workplace

RELEASE = "4f65ea9a379985ce8bfae77da5ea26c1cfe21af1"
DISTRIBUTIONS = [
    "hookspecs",
    "core/allocator",
    "core/kit",
    "core/agent",
    "plugins/dummy",
    "plugins/macvlan",
    "plugins/metadata",
]
HERE = Path(__file__).parent
PODS = ("two", "share")
VIEWS = ("agent status", "devices -o json", "allocations -o json", "plugins -o json", "config show -o json")

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session")]
prepare_environment()


def install_release(folder, _final):
    missing = pytest.fail if os.environ.get("CI") else pytest.skip
    archive = subprocess.run(["git", "archive", RELEASE], cwd=HERE.parents[1], capture_output=True, check=False)
    if archive.returncode:
        missing(f"release commit {RELEASE[:7]} is not in this checkout: clone it with its history")
    if len(socket.if_nameindex()) == 1:
        missing("installing the release needs a network, which a session in a user namespace lacks")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", folder], check=True)
    with tempfile.TemporaryDirectory() as source:
        subprocess.run(["tar", "-x", "-C", source], input=archive.stdout, check=True)
        pip = [sys.executable, "-m", "pip", "--python", folder / "bin" / "python", "install", "-q", "--no-compile"]
        subprocess.run([*pip, *(Path(source, name) for name in DISTRIBUTIONS)], check=True)


@pytest.fixture(scope="module")
def released_python():
    """The interpreter of a cached virtual environment with the release."""
    return str(cache.kept(f"release-{RELEASE[:7]}-{sys.implementation.cache_tag}", install_release) / "bin" / "python")


def links(trial):
    """Return the pods' links without their link-local addresses, which appear with a delay."""
    return {
        (pod, name): (link.mac, [address for address in link.addresses if not address.startswith("fe80")])
        for pod in PODS
        for name, link in trial.pod_links(pod).items()
    }


def key_types(value, path):
    """Yield the path and type of everything in a JSON value. The items of a list share a path."""
    yield path, type(value).__name__
    if isinstance(value, dict):
        for key, item in value.items():
            yield from key_types(item, f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from key_types(item, f"{path}[]")


async def json_keys(trial):
    """Return the keys and types that the command line of the active agent's version prints."""
    found = set()
    for view in VIEWS:
        command = [trial.agent.python, "-m", "dragoman", "--config", trial.node.settings_file, *view.split()]
        output = json.loads(await asyncio.to_thread(subprocess.check_output, command))
        if view.startswith("config"):
            found.update(key_types({row["path"]: row for row in output}, view))
        else:
            found.update(key_types(output, view))
    return found


@pytest.mark.parametrize("how", ["handover", "kill"])
async def test_pods_keep_their_links_and_everything_is_freed(released_python, how):
    async with workplace() as make:
        trial = await make(podUid=str(uuid.uuid4()))
        trial.offer_uplink()
        for name, manager in (("lab", "dummy"), ("shared", "macvlan")):
            trial.apply(objects.device_class(name, objects.manager_is(manager)))
        old, new = trial.agent, trial.another_agent("new", podUid=str(uuid.uuid4()))
        old.python = released_python
        settings = {key: value for key, value in trial.settings().items() if key != "monitoring"}  # a later key
        trial.node.settings_file.write_text(yaml.safe_dump(settings))
        await trial.start()
        for manifest in yaml.safe_load_all((HERE / "released" / "pods.yaml").read_text()):
            manifest["metadata"]["namespace"] = "default"
            trial.apply(manifest)
        await trial.running(*PODS)
        before, slices = links(trial), set(trial.slice_versions())
        assert set(before) == {("two", "net1"), ("two", "net2"), ("share", "net1")}
        released_keys = await json_keys(trial) if how == "handover" else set()

        if how == "kill":
            await old.kill()
        trial.agent = new
        await trial.start()
        trial.start_pod("later")  # after a handover, the old agent forwards the calls that it still gets
        await trial.running("later")
        if how == "handover":
            assert await old.terminate() == 0
            assert released_keys - await json_keys(trial) == set()

        assert links(trial) == before
        assert set(trial.slice_versions()) == slices
        assert len(await new.ask("allocations")) == len(trial.guards()) == 4
        await trial.clean()
