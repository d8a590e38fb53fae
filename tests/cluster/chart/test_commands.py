"""``config check`` and ``config diff`` understand what Helm really renders."""

import pytest
import yaml

from core.agent.tests.cli.config_objects import KINDS
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from tests import forks
from tests.cluster.harness.programs import helm

pytestmark = pytest.mark.extended

VALUES = helm.CHART.parents[1] / "docs/examples/production-values.yaml"
DEPLOYMENTS = Resource(group="apps", version="v1", plural="deployments", kind="Deployment")
INSTALLED = {"driverName": "net.example.com", "multus.namespaces": ["a"], "multus.trunks.bond0": ["100-199"]}
UPGRADE = {"settings.health.interval": 20, "multus.countVfs": "never", "plugins.serial.image": "serial:1"}


async def test_a_release_passes_the_check_and_differs_only_from_its_upgrade(tmp_path):
    old, new, settings = (tmp_path / f"{name}.yaml" for name in ("old", "new", "settings"))
    old.write_text(helm.template(INSTALLED, f"--values={VALUES}"))
    new.write_text(helm.template(INSTALLED | UPGRADE, f"--values={VALUES}"))
    async with ApiServer(extra=[*KINDS, DEPLOYMENTS]) as api:
        settings.write_text(yaml.safe_dump({"kubernetes": {"server": api.url}}))
        node = {"name": "a", "labels": {"kubernetes.io/os": "linux"}}
        api.create({"apiVersion": "v1", "kind": "Node", "metadata": node})
        api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": helm.NAME}})
        for body in helm.objects(old.read_text()).values():
            if body["kind"] in {"ConfigMap", "DaemonSet", "Deployment", "DeviceClass"}:
                api.create(body)
        checked, same, changed = [
            await forks.run(["config", command, str(file)], {"DRAGOMAN_CONFIG": str(settings)})
            for command, file in (("check", new), ("diff", old), ("diff", new))
        ]
    assert (checked.code, same.code, changed.code) == (0, 0, 1), (checked, same, changed)
    assert "+ health.interval: 20" in changed.out
    assert '+ pluginConfigs.multus.countVfs: "never"' in changed.out
    assert "restarts each agent, for its settings and images" in changed.out
