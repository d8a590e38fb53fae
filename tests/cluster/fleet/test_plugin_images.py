"""Plugins are added, upgraded, broken and removed as images on three nodes, while other pods lose no packet."""

import contextlib
import json
import re
import shlex
import shutil
import sys
from functools import partial

import pytest
import yaml

from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.pooled_network import RANGE, VALUES, address, ping
from tests.cluster.harness import objects
from tests.cluster.harness.programs import agent_image, helm, image
from tests.cluster.harness.tools import Failed, run
from tests.cluster.harness.waiting import until
from tests.compat.commits import LAST
from tests.compat.releases import check_out
from tests.objects.addresses import address_pool

pytestmark = pytest.mark.extended

TIMEOUT = 400
IMAGE = "dragoman-serial"
COMPILING_HOOK = """
from hatchling.builders.hooks.plugin.interface import BuildHookInterface

class Hook(BuildHookInterface):
    def initialize(self, version, build_data):
        build_data.update(pure_python=False, infer_tag=True)
"""
"""Ties a wheel to the Python that builds it, as an extension module does."""


def documented_command(start):
    page = (agent_image.WORKSPACE / "docs/operate/installing-plugins.md").read_text()
    (line,) = re.findall(rf"(?m)^\$ ({start} .*)", page)
    return shlex.split(line, comments=True)


class Release:
    def __init__(self, cluster):
        self.cluster = cluster

    def pods(self, component="agent"):
        found = self.cluster.api.within(helm.NAME).list("Pod", labelSelector=f"app.kubernetes.io/component={component}")
        return {pod["metadata"]["name"]: pod for pod in found}

    def ready(self):
        return {name for name, pod in (self.pods() | self.pods("controller")).items() if is_ready(pod)}

    def install_last(self, values):
        """Install the last release, whose defaults ``--reuse-values`` then keeps."""
        values = VALUES | {"image.tag": agent_image.RELEASED, "agent.maxSurge": 3} | values
        self.cluster.install(values, "--wait", f"--timeout={TIMEOUT}s", chart=agent_image.released_chart())

    def upgrade(self, *options, reuse="--reuse-values"):
        tag = f"--set=image.tag={agent_image.STANDARD}"
        self.cluster.helm("upgrade", helm.NAME, str(helm.CHART), reuse, tag, *options)

    def roll_out(self, *options, **reuse):
        self.upgrade(*options, "--wait", f"--timeout={TIMEOUT}s", **reuse)
        until(lambda: (len(self.pods()), len(self.pods("controller"))) == (3, 1), "the old pods are gone")

    def exec(self, pod, *command):
        return self.cluster.kubectl("exec", f"--namespace={helm.NAME}", pod, "--", *command)

    def plugin(self, name, component="agent"):
        """Return the plugin's version and state in each pod that has it."""
        lists = [json.loads(self.exec(pod, "dragoman", "plugins", "--output=json")) for pod in self.pods(component)]
        return [(row["version"], row["state"]) for rows in lists for row in rows if row["name"] == name]

    def wait_blocked(self, cause):
        def is_reported():
            events = self.cluster.api.list("Event", fieldSelector="reason=UpgradeBlocked")
            return any(cause in event["message"] for event in events)

        until(is_reported, f"an event says: {cause}", TIMEOUT)


@pytest.fixture(scope="module")
def project(session_cluster):
    """The manual's project. The nodes have its image as generated (0.1.0), upgraded (0.2.0) and broken (0.3.0)."""
    (folder := session_cluster.control_plane.disk / "plugin").mkdir()
    run([sys.executable, "-m", *documented_command("dragoman new-plugin")], cwd=folder)
    for version, more_code in {"0.1.0": "", "0.2.0": "", "0.3.0": "import libgone\n"}.items():
        copy = shutil.copytree(folder / IMAGE, folder / version)
        metadata, code = copy / "pyproject.toml", copy / "src" / "dragoman_serial" / "__init__.py"
        metadata.write_text(metadata.read_text().replace('"0.1.0"', f'"{version}"'))
        code.write_text(code.read_text() + more_code)
        build = partial(
            agent_image.build_plugin, copy, f"docker.io/library/{IMAGE}:{version}", folder / f"{version}.tar"
        )
        if more_code:
            with pytest.raises(Failed, match="No module named 'libgone'"):
                build()
            dockerfile = copy / "Dockerfile"
            dockerfile.write_text(dockerfile.read_text().replace(" && dragoman plugins --check-imports", ""))
        build()
        session_cluster.import_images(folder / f"{version}.tar")
    return folder / IMAGE


@pytest.fixture
def release(cluster):
    yield Release(cluster)
    cluster.uninstall()


@contextlib.contextmanager
def losing_no_packet(cluster, case):
    """A pod on each node pings its neighbour over a macvlan link, five times a second."""

    def answered(pod):
        return {int(number) for number in re.findall(r"seq=(\d+) ", case.exec(pod, "cat", "/tmp/ping"))}

    cluster.api.apply(address_pool("lan", RANGE))
    case.create(objects.template("lan", objects.request("net", "lan")))
    pods = [node.name for node in cluster.nodes]
    for pod in pods:
        case.create(objects.pod(pod, objects.of_template("lan"), nodeSelector={"kubernetes.io/hostname": pod}))
    case.running(*pods)
    for index, pod in enumerate(pods):
        neighbour = address(case, pods[index - 1])
        ping(case, pod, neighbour)
        case.exec(pod, "sh", "-c", f"ping -i 0.2 -I net1 {neighbour} > /tmp/ping 2>&1 &")
    yield
    for pod in pods:
        last = max(answered(pod))
        until(lambda pod=pod, last=last: max(answered(pod)) > last, f"{pod} still gets answers")
        assert set(range(last)) - answered(pod) == set()


@contextlib.contextmanager
def example_pod(cluster, case, project):
    """Apply the project's manifest, with the nodes' own busybox."""
    manifest = (project / "pod.yaml").read_text().replace("busybox:1.37", image.BUSYBOX)
    cluster.kubectl("apply", f"--namespace={case.namespace}", "--filename=-", stdin=manifest)
    try:
        case.running("serial")
        yield
    finally:
        cluster.kubectl("delete", f"--namespace={case.namespace}", "--filename=-", stdin=manifest)


def reads_zeros(case):
    _, _, pod, _, *command = documented_command("kubectl exec serial")
    return "000000 000000 000000 000000" in case.exec(pod, "busybox", *command)


def test_the_life_of_a_generated_plugin(cluster, project, release, case):
    release.install_last({"admission.unknownParameters": "Deny", "uninstall.enabled": True})
    with losing_no_packet(cluster, case):
        release.roll_out(f"--values={project / 'values.yaml'}")
        with example_pod(cluster, case, project):
            assert reads_zeros(case)

            release.roll_out(f"--set=plugins.serial.image={IMAGE}:0.2.0")
            assert release.plugin("serial") + release.plugin("serial", "controller") == [("0.2.0", "loaded")] * 4

            serving = release.ready()
            release.upgrade(f"--set=plugins.serial.image={IMAGE}:0.3.0", "--set=agent.maxSurge=1")
            release.wait_blocked("No module named 'libgone'")
            until(lambda: "libgone" in str(release.pods("controller")), "the new controller's status says why")
            assert (release.ready(), len(release.pods())) == (serving, 4)

            release.upgrade("--set=plugins.serial.enabled=false", "--set=agent.maxSurge=3")
            release.wait_blocked("plugin serial is turned off, but still has devices in pod")
            assert reads_zeros(case)
        release.roll_out()
        removal = "--set=plugins.serial=null,settings.deviceManagerConfigs.serial=null"
        release.roll_out(removal, reuse="--reset-then-reuse-values")

        assert release.plugin("serial") == []
        assert "serial" not in str(cluster.api.list("ResourceSlice"))


def test_an_agent_opens_a_device_only_if_privileged(cluster, project, release):
    """The release is then uninstalled with the entry in place."""
    release.install_last({"uninstall.enabled": True})
    # No driver has this number, so an open that is allowed finds no device.
    cluster.on_each_node(lambda node: node.run("mknod", "/run/no-driver", "c", "60", "0"))
    entry = yaml.safe_load((project / "values.yaml").read_text())["plugins"]["serial"]
    entry["hostPaths"] = [{"path": "/run/no-driver", "mountPath": "/host/device", "type": "CharDevice"}]

    for privileged, error in ((True, "No such device or address"), (False, "Operation not permitted")):
        release.roll_out(*helm.options({"plugins.serial": entry | {"privileged": privileged}}))
        with pytest.raises(Failed, match=error):
            release.exec(min(release.pods()), "cat", "/host/device")


def test_the_last_releases_plugin_images_keep_loading_also_a_compiled_one(cluster, release, tmp_path):
    def build(project):
        archive = cluster.control_plane.disk / f"{project.name}.tar"
        agent_image.build_plugin(project, f"docker.io/library/{project.name}:old", archive, released=True)
        cluster.import_images(archive)
        return f"{project.name}:old"

    check_out(LAST, tmp_path)
    pure, compiled = (tmp_path / "docs" / "examples" / f"dragoman-{name}" for name in ("example", "netinfo"))
    shutil.copy(pure / "Dockerfile", compiled)
    (compiled / "hatch_build.py").write_text(COMPILING_HOOK)
    (compiled / "hatch.toml").write_text("[build.hooks.custom]\n")
    images = {"example": build(pure), "netinfo": build(compiled)}
    settings = {"settings.deviceManagerConfigs.bridgePort": {"bridge": "br0"}}  # without these, the example is disabled
    release.install_last({f"plugins.{name}.image": each for name, each in images.items()} | settings)
    loaded = [("0.1.0", "loaded")] * 6
    assert release.plugin("example") + release.plugin("netinfo") == loaded

    release.roll_out()
    assert release.plugin("example") + release.plugin("netinfo") == loaded
