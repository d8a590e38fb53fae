"""``dragoman multus convert`` on a real API server."""

import json
import re

import pytest

from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import neighbours
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.tools import Failed


def test_a_webhook_is_named_and_only_denied_kinds_that_exist_make_the_report_incomplete(case):
    def convert(token, *options):
        kubeconfig = case.node.disk / "convert.kubeconfig"
        kubeconfig.write_text(files.kubeconfig(token, parts.authority(case.node.disk)))
        return case.agent.cli("multus", "convert", f"--kubeconfig={kubeconfig}", *options, check=False)

    with neighbours.injector(case.node, case.namespace):
        rows = json.loads(convert("admin", "--namespace", case.namespace, "--output=json"))
    assert ("network-resources-injector", True) in [(row.get("program"), row["canMove"]) for row in rows]

    token = case.node.kubectl("create", "token", "default", "--namespace", case.namespace).strip()
    denied = set(re.findall(r"you may not list (\w+) objects, so the report is incomplete", convert(token)))
    assert denied >= {"Pod", "MutatingWebhookConfiguration"}
    assert denied.isdisjoint({"KubeVirt", "NodePool", "MultiNetworkPolicy"})


@pytest.mark.extended
def test_a_policy_crd_that_prunes_opens_a_misspelt_rule_and_is_named_by_convert_and_helm(case):
    node, policy = case.node, flows.policy("typo", {flows.FOR_CLASS: "shared"}, {}, [{"podSelector": {}}])
    text = json.dumps(policy).replace('"from"', '"form"')

    def stored_keys(*options):
        words = ("create", "--filename=-", "--dry-run=server", "--output=json", f"--namespace={case.namespace}")
        return set(json.loads(node.kubectl(*words, *options, stdin=text))["spec"]["ingress"][0])

    def notes(*options):
        words = ("install", "notes", str(helm.CHART), "--dry-run=server", "--take-ownership")
        return run_helm(node, *words, *options).partition("\nNOTES:")[2]

    def warnings():
        report = case.agent.cli("multus", "convert", f"--kubeconfig={node.disk / 'admin.kubeconfig'}", check=False)
        return ["CRD is not Dragoman's" in each for each in (notes(), report)]

    flows.install_crd(node)
    try:
        assert (stored_keys(), warnings()) == ({"form", "ports"}, [False, False])
        assert "if the MultiNetworkPolicy CRD is not" in notes("--set=crds.install=false")
        crd = json.dumps(case.api.get("CustomResourceDefinition", flows.POLICY_CRD))
        node.kubectl("replace", "--filename=-", stdin=crd.replace(', "x-kubernetes-preserve-unknown-fields": true', ""))
        case.until(lambda: stored_keys("--validate=false") == {"ports"}, "the key is dropped")
        with pytest.raises(Failed, match="unknown field"):
            stored_keys()
        assert warnings() == [True, True]
    finally:
        case.api.delete_crds(flows.POLICY_CRD)
