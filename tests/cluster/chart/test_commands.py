"""``config diff`` understands what Helm really renders, and what a real API server makes of it."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from plugins.check.tests.integration.edited_objects import SPECS, written
from tests.cluster.harness.nodes import parts
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.session import require_root

pytestmark = multus.NEEDS_MUTATING_POLICIES

VALUES = f"--values={helm.CHART.parents[1] / 'docs/examples/production-values.yaml'}"
INSTALLED = {
    "multus.namespaces": ["default"],
    "monitoring.serviceMonitor.enabled": False,
    "monitoring.alerts.enabled": False,
    # The API server respells or drops these.
    "agent.resources.limits": {"cpu": 0.5, "memory": "1024Mi"},
    "agent.extraEnv": [{"name": "EMPTY", "value": ""}],
    "agent.tolerations": [{"key": "", "operator": "Exists"}],
}
EDITS = {
    "nameOverride": "other",
    "global.imageRegistry": "mirror.example.com",
    "image.pullPolicy": "Always",
    "imagePullSecrets": [{"name": "registry"}],
    "driverName": "net.example.com",
    "settings.health.interval": 20,
    "thirdPartyNames": ["macvtap"],
    "deviceClasses.storage.parameters.mtu": 1400,
    "multus.coexist": False,
    "plugins.addresses.writeWhereabouts": False,
    "host.netnsDir": "/run/netns",
    "apiServer.host": "api.example.com",
    "agent.tolerations": [],
    "controller.replicas": 3,
    "crds.ipamClaims": True,
    "admission.protectPools": False,
    "monitoring.dashboard.enabled": False,
    "uninstall.timeout": 60,
}


@pytest.fixture(scope="module")
def server():
    require_root()
    with fresh(("etcd", "kube-apiserver")) as node:
        # Argo CD and Flux have their own version of Helm.
        options = ("--create-namespace", VALUES, *helm.options(INSTALLED))
        run_helm(node, "install", helm.NAME, helm.CHART, *options, version=helm.VERSION_3)
        labels = {"kubernetes.io/os": "linux"}
        node.api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "labels": labels}})
        yield node


def diff(server, text):
    kubeconfig = parts.write_unconfined_kubeconfig(server.disk)
    with server.spaces.network():
        return CliRunner().invoke(main, ["config", "diff", f"--kubeconfig={kubeconfig}", "-"], text)


@pytest.mark.extended
def test_unchanged_values_show_nothing(server):
    result = diff(server, helm.template(INSTALLED, VALUES))
    assert (result.exit_code, result.stdout) == (0, ""), result.output
    assert "Warning" not in result.stderr


def test_unchanged_objects_show_nothing(server):
    objects = [written(kind) for kind in SPECS if kind != "DeviceTaintRule"]
    for body in objects:
        if body["kind"] == "ResourcePoolStatusRequest":  # ours, which the harness does not know
            server.api.request("POST", f"/apis/{body['apiVersion']}/resourcepoolstatusrequests", body)
        else:
            server.api.apply(body)
    # As by kubectl annotate. Applying the manifest again would leave it.
    annotations = {"multus.dragoman.dev/keep-cluster-routes": "true"}
    server.api.patch("NetworkAttachmentDefinition", "lan", {"metadata": {"annotations": annotations}})
    result = diff(server, yaml.safe_dump_all(objects))
    assert (result.exit_code, result.stdout) == (0, ""), result.output


def test_the_edits_cover_each_section():
    sections = yaml.safe_load((helm.CHART / "values.yaml").read_text()).keys() - {"enabled"}  # for a parent chart
    assert {key.partition(".")[0] for key in EDITS} == sections


@pytest.mark.extended
@pytest.mark.parametrize("key", EDITS)
def test_a_value_of_any_section_is_a_difference(server, key):
    result = diff(server, helm.template(INSTALLED | {key: EDITS[key]}, VALUES))
    assert result.exit_code == (2 if key == "driverName" else 1), result.output


def test_an_upgrade_shows_its_settings_its_restarts_and_the_other_sections(server):
    edits = {"settings.health.interval": 20, "multus.countVfs": "never", "plugins.serial.image": "serial:1"}
    output = diff(server, helm.template(INSTALLED | edits, VALUES)).output
    assert "+ health.interval: 20" in output
    assert '+ pluginConfigs.multus.countVfs: "never"' in output
    assert "restarts each agent, for its settings and images" in output
    assert "the chart changes in multus, plugins;" in output


def test_a_controller_that_is_turned_off_is_deleted_but_not_one_that_is_left_out(server):
    off = {"controller.enabled": False, "multus.namespaces": None, "plugins.policy.enforce": False}
    assert "dragoman-controller: deleted" in diff(server, helm.template(INSTALLED | off, VALUES)).stdout
    part = helm.template(INSTALLED, VALUES, "--show-only=templates/settings.yaml", "--show-only=templates/agent.yaml")
    assert diff(server, part).exit_code == 0
