"""The note of ``dragoman status`` on kubelets that are too old for a limit."""

import pytest

from dragoman_hookspecs import ExplainStatus
from dragoman_network._commands._limits import old_kubelets

DRIVER = "net.dragoman.dev"
KUBELETS = {"old": "v1.35.2+k3s1", "new": "v1.36.0", "without-devices": "v1.34.1"}


class Cluster:
    def __init__(self, networks):
        self._lists = {
            "Network": [{"metadata": {"name": name}} for name in networks],
            "Node": [
                {"metadata": {"name": name}, "status": {"nodeInfo": {"kubeletVersion": version}}}
                for name, version in KUBELETS.items()
            ],
            "ResourceSlice": [{"spec": {"driver": DRIVER, "pool": {"name": name}}} for name in ("old", "new")],
        }

    def list(self, kind, _namespace=""):
        return self._lists[kind.kind]


@pytest.mark.parametrize(("networks", "node", "count"), [(["lan"], "", 1), (["lan"], "new", 0), ([], "", 0)])
def test_an_old_kubelet_is_named_if_its_node_has_devices(networks, node, count):
    notes = old_kubelets(ExplainStatus(objects=Cluster(networks), driver=DRIVER, node=node))
    assert ["node old is v1.35.2+k3s1" in note.text for note in notes] == [True] * count
