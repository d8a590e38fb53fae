"""docs/operate/daily-tasks.md on three nodes with the chart's defaults: each command prints what the page shows."""

import re
import shutil
from pathlib import Path

import pytest

from tests.cluster.fleet.networks import VALUES, create_network, joined, wait_ready
from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes import tutorial
from tests.cluster.harness.programs import build, image, runtime
from tests.cluster.harness.tools import run
from tests.docs import daily_tasks
from tests.docs.tutorial import follow

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
]

TCPDUMP = "dragoman.invalid/tcpdump:1"


def tcpdump_image(folder):
    """Return the archive of an image with busybox and this machine's tcpdump."""
    program = shutil.which("tcpdump")
    assert program, "install tcpdump"
    root, layer, archive = folder / "root", folder / "layer.tar", folder / "tcpdump.tar"
    root.mkdir(mode=0o755)
    layer.write_bytes(image.busybox_layer(runtime.installed() / "bin" / "busybox"))
    run(["tar", "--extract", f"--file={layer}", f"--directory={root}"])

    shutil.copy(program, root / "bin")
    for library in map(Path, re.findall(r"(/\S+) \(0x", run(["ldd", program]))):
        (root / library.parent.relative_to("/")).mkdir(parents=True, exist_ok=True)
        shutil.copy(library, root / library.relative_to("/"))
    with (root / "etc/passwd").open("a") as users:
        users.write("tcpdump:x:100:100::/:/bin/false\n")  # Debian's build drops its privileges to this user.

    run(["tar", "--create", f"--file={layer}", f"--directory={root}", "."])
    image.write_archive(archive, layer.read_bytes(), (TCPDUMP,))
    return archive


@pytest.fixture
def _hub(cluster, tmp_path):
    """Run the page's pod, and a pod of another Network on the same wire that pings it."""
    cluster.import_images(tcpdump_image(tmp_path))
    cluster.install(VALUES, "--wait")
    case = Case(cluster.control_plane, None, "default")
    lab = {"type": "macvlan", "parent": "uplink0", "ranges": ["192.168.1.100-192.168.1.110/24"]}
    for name, spec in {"office": daily_tasks.OFFICE | {"parent": "uplink0"}, "lab": lab}.items():
        create_network(cluster, name, spec)
        wait_ready(cluster, name)
    client = joined("client", "lab")
    client["spec"]["containers"][0]["command"] = ["ping", "192.168.1.50"]
    case.create(joined("hub", "office", labels={"app": "hub"}), client)
    case.running("hub", "client")
    yield
    cluster.kubectl("delete", "pods", "hub", "client", "--now")
    cluster.kubectl("delete", "networks,addressreservations", "--all")
    cluster.uninstall()


@pytest.mark.usefixtures("_hub")
def test_each_command_prints_what_the_page_shows(cluster):
    machine = cluster.control_plane
    tutorial.write(machine.disk)

    def shell(command):
        command = command.replace("nicolaka/netshoot", TCPDUMP)
        return machine.run(*tutorial.shell(machine.disk), "-c", f"exec 2>&1; {command}; true", limit=300)

    for command, shown in daily_tasks.steps():
        follow(command, shown or "…", shell)
    assert "192.168.1.50" in shell("tcpdump -n -r - < hub.pcap")
