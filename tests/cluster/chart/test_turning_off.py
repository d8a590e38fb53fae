"""The commands of docs/workloads/multus.md that remove a rule and the Multus support, with real Helm."""

import re

import pytest

from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus

pytestmark = multus.NEEDS_MUTATING_POLICIES
PAGE = (helm.DEPLOY.parent / "docs" / "workloads" / "multus.md").read_text()


@pytest.mark.extended
def test_the_documented_command_removes_a_rule_and_then_the_policies_and_rights(node):
    flag = re.search(r"helm upgrade .* (--\S+) --set multus.namespaces=null", PAGE)[1]
    # No pod runs, and nothing concerns the agent of the other tests.
    values = {"driverName": "off.example.com", "crds.install": False, "controller.replicas": 0}
    values |= {"agent.nodeSelector": {"none": "true"}}
    rules = {"team-a": {"parents": ["eth1"]}, "team-b": {"parents": ["eth2"]}}
    had_crd = node.api.get("CustomResourceDefinition", multus.CRD)

    def command(*words):
        return run_helm(node, *map(str, words), "--namespace=default")

    def policies():
        found = (each for kind in ("Mutating", "Validating") for each in node.api.list(f"{kind}AdmissionPolicy"))
        return {each["metadata"]["name"] for each in found if each["metadata"]["name"].startswith("off-")}

    command("install", "off", helm.CHART, *helm.options(values | {"multus": {"namespaces": ["a"], "rules": rules}}))
    try:
        assert "off-dragoman-multus-convert" in policies()
        command("upgrade", "off", helm.CHART, flag, "--set=multus.rules.team-a=null")
        settings = node.api.get("ConfigMap", "off-dragoman-settings")["data"]["settings.yaml"]
        assert ("team-a" in settings, "team-b" in settings) == (False, True)

        command("upgrade", "off", helm.CHART, flag, "--set=multus.namespaces=null")
        upgraded, left = helm.objects(command("get", "manifest", "off")), policies()
    finally:
        command("uninstall", "off", "--no-hooks")
        if not had_crd:
            node.api.delete_crds(multus.CRD)
    fresh = helm.objects(helm.template(values, "--namespace=default", "--no-hooks", release="off"))
    del upgraded["Lease/dragoman-controller"]  # It is rendered only with a cluster.
    assert upgraded == fresh
    assert left == {name.partition("/")[2] for name in fresh if name.startswith("ValidatingAdmissionPolicy/")}
