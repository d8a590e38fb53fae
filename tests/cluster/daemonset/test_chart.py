"""What the chart renders."""

import json
import re

import pytest
import yaml

from tests.cluster.harness.programs import helm, prometheus
from tests.cluster.harness.tools import Failed

VALUE_SETS = {
    "default": {},
    "minimal": dict.fromkeys(
        [
            *(
                f"{name}.enabled"
                for name in ("controller", "admission", "uninstall", "plugins.sriov", "plugins.addresses")
            ),
            *("crds.install", "host.checkRuntime"),
        ],
        False,
    ),
    "monitored": {
        f"monitoring.{name}": {"enabled": True, "labels": {"release": "1"}}
        for name in ("serviceMonitor", "alerts", "dashboard")
    },
    "microk8s": {"host.preset": "microk8s", "agent.maxSurge": 3, "controller.replicas": 2},
    "openshift": {"host.preset": "openshift", "agent.securityContext": {"appArmorProfile": {"type": "Unconfined"}}},
    "gke": {"host.preset": "gke", "controller.podSecurityContext": {"runAsUser": 1000680000, "fsGroup": 7}},
    "custom": {
        "driverName": "nic.example.com",
        "image.digest": "sha256:" + "0" * 64,
        "imagePullSecrets": [{"name": "registry"}],
        "agent": {"hostPID": True, "podLabels": {"team": "net"}, "podAnnotations": {"note": 'a: "b"'}},
        "plugins.optics": {"capabilities": ["SYS_RAWIO"], "hostPaths": [{"path": "/opt/a b", "readOnly": True}]},
        "deviceClasses.red": {"pool": "red", "selectors": ['"a" != "b"'], "parameters": {"txQueueLength": 1000000}},
    },
}


def rendered(name, kind):
    return next(
        each
        for each in yaml.load_all(helm.template(VALUE_SETS[name]), yaml.CSafeLoader)
        if each and each["kind"] == kind
    )


@pytest.fixture(scope="module")
def prometheus_kinds(session_node):
    prometheus.install_kinds(session_node)


@pytest.mark.usefixtures("agent", "prometheus_kinds")
@pytest.mark.parametrize("name", VALUE_SETS)
def test_the_api_server_accepts_the_values(node, name):
    text = helm.template(VALUE_SETS[name], "--namespace=default")
    options = ["--server-side", "--force-conflicts", "--dry-run=server", f"--cache-dir={node.disk / 'discovery'}"]
    output = node.kubectl("apply", *options, "--filename=-", stdin=text)
    assert output.count("(server dry run)") == len(re.findall(r"^kind: ", text, re.MULTILINE))


def test_the_rendered_manifests_are_current():
    stale = [path.name for path, text in helm.manifests().items() if path.read_text() != text]
    assert stale == [], "run: python -m tests.cluster manifests"


def test_a_preset_moves_the_settings_and_the_mounts():
    root = "/var/snap/microk8s/common/var/lib/kubelet"
    assert yaml.safe_load(rendered("microk8s", "ConfigMap")["data"]["settings.yaml"])["paths"]["kubeletRoot"] == root
    assert f"{root}/plugins_registry" in json.dumps(rendered("microk8s", "DaemonSet"))


def test_only_enabled_plugins_get_their_host_access():
    minimal, custom = (json.dumps(rendered(name, "DaemonSet")) for name in ("minimal", "custom"))
    for access in ('"/host/sys"', "SYS_RAWIO", "/opt/a b", "/run/containerd"):
        assert access in custom
        assert access not in minimal


@pytest.mark.parametrize("key", ["agent.nodeSelecter", "host.preset", "host.stateDir", "settings.driverName"])
def test_a_mistake_in_the_values_is_named(key):
    with pytest.raises(Failed, match=f"(?s)exit code.*{key.partition('.')[2]}"):
        helm.template({key: "wrong"})
