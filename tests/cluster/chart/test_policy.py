"""The chart's values and rights for network policy."""

import pytest
import yaml

from tests.cluster.chart.rendering import mistakes, pod_of, render
from tests.cluster.harness.programs import helm
from tests.cluster.harness.scenarios.flows import POLICY_CRD

CRD = f"CustomResourceDefinition/{POLICY_CRD}"
MULTUS = {"multus.namespaces": ["a"]}


def section(found):
    settings = yaml.safe_load(found["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])
    return settings.get("pluginConfigs", {}).get("policy")


def verbs(found, component, resource):
    rules = found[f"ClusterRole/dragoman-{component}"]["rules"]
    return {verb for rule in rules if resource in rule["resources"] for verb in rule["verbs"]}


@pytest.mark.parametrize(
    ("values", "enforced"),
    [
        ({}, True),
        (MULTUS, True),
        ({"plugins.policy.enforce": True}, True),
        ({"plugins.policy": None}, True),
        ({"plugins.policy.enforce": False}, False),
        ({"plugins.policy.enabled": False}, False),
        ({"controller.enabled": False}, False),
        ({"settings.blockedPlugins": ["policy"]}, False),
        ({"settings.blockedPlugins": ["Dragoman_Policy"]}, False),
    ],
)
def test_policies_are_enforced_wherever_the_plugin_and_the_controller_are_enabled(values, enforced):
    found = render(values)
    variables = {each["name"] for each in pod_of(found, "DaemonSet/dragoman-agent")["containers"][0]["env"]}
    assert section(found) == (None if enforced else {"enabled": False})
    assert ("AGENT_REQUIRED_IMPORTS" in variables) is enforced
    assert (CRD in found) is enforced


def test_an_agent_that_must_enforce_requires_the_import_and_leaves_required_plugins_to_the_user():
    found = render(MULTUS | {"settings.requiredPlugins": ["sriov"]})
    variables = pod_of(found, "DaemonSet/dragoman-agent")["containers"][0]["env"]
    assert {"name": "AGENT_REQUIRED_IMPORTS", "value": "dragoman-policy"} in variables
    assert "DRAGOMAN_REQUIRED_PLUGINS" not in {each["name"] for each in variables}
    assert yaml.safe_load(found["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])["requiredPlugins"] == ["sriov"]
    assert "cannot be blocked" in mistakes({"plugins.policy.enforce": True, "settings.blockedPlugins": ["policy"]})


@pytest.mark.parametrize("check", [{}, {"addresses": ["192.0.2.1"], "macs": ["00:00:5e:00:01:33"], "netRaw": "refuse"}])
def test_a_rule_can_demand_the_source_check_without_enforcement_but_not_without_the_plugin(check):
    values = MULTUS | {"multus.rules": {"a": {"sourceCheck": check}}, "plugins.policy.enforce": False}
    settings = yaml.safe_load(render(values)["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])
    assert settings["pluginConfigs"]["multus"]["rules"] == {"a": {"sourceCheck": check}}
    assert "sourceCheck needs the plugin policy" in mistakes(values | {"plugins.policy.enabled": False})


def test_pods_that_can_bypass_their_rules_can_be_only_reported():
    assert section(render({"plugins.policy.unenforceable": "report"})) == {"unenforceable": "report"}


def test_the_crd_of_policies_is_installed_only_where_it_is_missing_and_then_kept():
    assert render(MULTUS)[CRD]["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"
    assert POLICY_CRD not in helm.template(MULTUS, "--api-versions=k8s.cni.cncf.io/v1beta1/MultiNetworkPolicy")


def test_only_the_controller_writes_peers_and_a_blocked_plugin_has_no_rights():
    off, blocked = render({"plugins.policy.enforce": False}), render({"plugins.policy.enabled": False})
    assert verbs(off, "agent", "peersets") == verbs(off, "controller", "multi-networkpolicies") == {"list", "watch"}
    assert "patch" in verbs(off, "controller", "peersets")
    for component in ("agent", "controller"):
        assert not verbs(blocked, component, "peersets") | verbs(blocked, component, "multi-networkpolicies")


def test_enforcement_that_could_not_work_is_refused():
    for other in ("controller.enabled", "plugins.policy.enabled"):
        assert "plugins.policy.enforce needs" in mistakes({"plugins.policy.enforce": True, other: False})
    assert "use the value plugins.policy.enforce" in mistakes({"settings.pluginConfigs.policy.enabled": True})
