"""With the chart's Multus value, an agent may write one annotation of its own node's pods, and nothing else."""

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver.agent import request_token
from tests.cluster.harness.nodes import files
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

ANNOTATION = {"metadata": {"annotations": {multus.STATUS: "[]"}}}
OTHER_CHANGES = [
    {"metadata": {"annotations": {"other": "x"}}},
    {"metadata": {"annotations": {"kept": None}}},
    {"metadata": {"labels": {"app": "database"}}},
    {"metadata": {"finalizers": ["example.com/stay"]}},
    {"status": {"message": "changed"}},
]


@pytest.fixture
def account(case):
    values = {"multus": {"namespaces": []}}
    manifests = helm.objects(helm.template(values, "--show-only=templates/multus-status.yaml")).values()
    try:
        for manifest in manifests:
            case.node.api.apply(manifest)
        yield case.api.bearing(request_token(case.node))
    finally:
        for manifest in manifests:
            case.node.api.delete(manifest["kind"], manifest["metadata"]["name"])


def refusal(api, pod, change):
    path, query = f"{api.path('Pod', pod)}/status", {"dryRun": "All"}
    try:
        api.request("PATCH", path, change, content="application/merge-patch+json", query=query)
    except ApiError as error:
        return str(error)
    return ""


def test_an_agent_writes_only_network_status_and_only_on_its_node(case, account):
    here = objects.pod("here", nodeName=files.NODE)
    here["metadata"]["annotations"] = {"kept": "x"}
    case.create(here, objects.pod("unbound", nodeSelector={"none": "true"}))
    until(lambda: "pods of that node only" in refusal(account, "unbound", ANNOTATION), "role and policy are in force")
    assert refusal(account, "here", ANNOTATION) == ""
    allowed = [change for change in OTHER_CHANGES if "changes nothing of a pod" not in refusal(account, "here", change)]
    assert allowed == []
