"""``dragoman multus convert`` on a real API server."""

import json
import re

from tests.cluster import files, neighbours, parts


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
