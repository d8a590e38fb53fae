"""The kubeconfig of a test cluster names a private address, which outside the cluster may be somebody's machine."""

import socket
import subprocess
import sys

import pytest

from dragoman_testkit import netns as namespaces
from tests.cluster.harness.nodes import files
from tests.cluster.harness.programs import build, helm
from tests.cluster.harness.tools import environment
from tests.support.iproute import ip

CLIENTS = {
    "kubectl": lambda: [build.programs() / "kubectl", "get", "nodes"],
    "helm": lambda: [helm.program(), "list"],
    "dragoman": lambda: [sys.executable, "-m", "dragoman", "status", "--cluster"],
}


@pytest.mark.parametrize("client", CLIENTS)
def test_outside_the_cluster_a_client_fails_before_it_connects(session_node, client):
    """The namespace has no link but ``lo``. A listener there stands for the stranger."""
    command = [*CLIENTS[client](), f"--kubeconfig={session_node.disk / 'admin.kubeconfig'}"]
    with namespaces.pod() as outside, outside.entered():
        ip("link set lo up", f"address add {files.ADDRESS} dev lo")
        with socket.create_server((files.ADDRESS, 6443)) as stranger:
            done = subprocess.run(command, env=environment(), capture_output=True, text=True, timeout=120, check=False)
            stranger.setblocking(False)  # the method takes no keyword
            with pytest.raises(BlockingIOError):
                stranger.accept()

    assert done.returncode != 0
    assert str(files.ADMIN_AUTHORITY) in done.stderr
