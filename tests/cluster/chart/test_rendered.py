"""The manual on a real node: a rendered chart, a failed first install, and Helm's wait for a config."""

import json
import re
import shlex
import sys

import pytest

from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import configs
from tests.cluster.harness.nodes.cluster import CHART_VALUES, run_helm
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.session import running_node
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]
INSTALL = (helm.DEPLOY.parent / "docs" / "operate" / "other-installs.md").read_text()
UNINSTALL = (helm.DEPLOY.parent / "docs" / "operate" / "uninstall.md").read_text()
LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "203.0.113.0/24"}}
VALUES = {
    "image": {key.removeprefix("image."): value for key, value in CHART_VALUES.items() if key.startswith("image.")},
    "host": {"preset": CHART_VALUES.get("host.preset", "standard")},
    "apiServer": {"host": CHART_VALUES["apiServer.host"]},
    "agent": {"minReadySeconds": 0},
    "multus": {"namespaces": ["tenant"], "rules": {"tenant": {"parents": ["uplink0"]}}},
}


def commands(page, heading):
    """Return the commands under a heading of a page."""
    section = page.partition(f"# {heading}\n")[2].partition("\n#")[0]
    return re.findall(r"^\$ (.*)", section.replace("\\\n", ""), re.MULTILINE)


CREATE_NAMESPACE, RENDER, APPLY = commands(INSTALL, "With a rendered chart")
DELETE_HOOKS, UNDO, FORCE = commands(INSTALL, "If the uninstall hooks were applied")
REMOVE = commands(UNINSTALL, "With a rendered chart")
(REMOVE_DATA,) = commands(UNINSTALL, "Removing the data")


def shell(node, *lines):
    """Run commands in a folder that has the values and ``deploy``, until one fails."""
    programs = {
        "helm": [helm.program()],
        "kubectl": node.kubectl_command(),
        "dragoman": ["env", f"KUBECONFIG={node.disk / 'admin.kubeconfig'}", sys.executable, "-m", "dragoman"],
    }
    functions = [f'{name}() {{ {shlex.join(map(str, words))} "$@"; }}' for name, words in programs.items()]
    return node.run("sh", "-ec", "\n".join([f"cd {node.disk}", *functions, *lines]), limit=600)


@pytest.fixture(scope="module")
def tenant(request):
    """A namespace on a node without Dragoman. The tests run in order, and each leaves the node to the next."""
    with running_node(request.session, [agent_image.archives() / f"{agent_image.STANDARD}.tar"]) as node:
        (node.disk / "deploy").symlink_to(helm.DEPLOY)
        (node.disk / "values.yaml").write_text(json.dumps(VALUES))
        case = Case(node, None, "tenant")
        case.open()
        yield case


def start_pod(tenant, name):
    tenant.node.kubectl("rollout", "status", "daemonset,deployment", f"--namespace={helm.NAME}", limit=600)
    multus.wait_for_policies(tenant.api)
    tenant.api.apply(multus.definition("lan", LAN))
    tenant.create(multus.annotated(name, "lan"))
    tenant.running(name, limit=300)
    assert "inet 203.0.113." in tenant.exec(name, "ip", "address", "show", "net1")


def delete_pods(tenant, *names):
    tenant.delete(*names)
    until(lambda: not tenant.api.list("ResourceClaim"), "the claims are gone")


def generations(node):
    return shell(node, "kubectl get -f dragoman.yaml -o custom-columns=NAME:.metadata.name,SPEC:.metadata.generation")


def test_a_pod_gets_its_link_after_each_of_two_applies(tenant):
    shell(tenant.node, CREATE_NAMESPACE, RENDER, APPLY)
    start_pod(tenant, "first")
    before = generations(tenant.node)

    shell(tenant.node, RENDER, APPLY)
    start_pod(tenant, "second")

    assert generations(tenant.node) == before
    assert shell(tenant.node, "dragoman config diff dragoman.yaml 2>/dev/null") == ""
    with pytest.raises(Failed, match="claims hold devices"):
        shell(tenant.node, *REMOVE)
    delete_pods(tenant, "first", "second")


def test_the_agents_return_after_the_hooks_were_applied(tenant):
    node = tenant.node
    shell(node, RENDER.replace(" > ", " --set uninstall.renderWithoutCluster=true > "), APPLY)
    node.kubectl(
        "wait", "job/dragoman-uninstall", "-n", helm.NAME, "--for=condition=Complete", "--timeout=5m", limit=400
    )
    assert not tenant.api.list("ResourceSlice")

    shell(node, DELETE_HOOKS, RENDER, UNDO, FORCE, APPLY)

    start_pod(tenant, "third")
    delete_pods(tenant, "third")


def test_the_removal_leaves_only_the_shared_crds_and_their_objects(tenant):
    shell(tenant.node, *REMOVE)
    assert tenant.api.list("AddressPool")
    shell(tenant.node, REMOVE_DATA)

    kinds = "namespaces,clusterroles,clusterrolebindings,crds,deviceclasses,resourceslices"
    kinds += ",validatingadmissionpolicies,mutatingadmissionpolicies"
    left = tenant.node.kubectl("get", kinds, "--output=name").split()
    assert [name for name in left if "dragoman" in name or "multus" in name] == []
    assert tenant.api.get("NetworkAttachmentDefinition", "lan")


def test_a_first_install_with_a_wrong_image_can_be_repeated(tenant):
    node = tenant.node
    install = ("install", helm.NAME, helm.CHART, "--create-namespace", f"--values={node.disk / 'values.yaml'}")
    with pytest.raises(Failed):
        run_helm(node, *install, "--set=image.tag=wrong", "--rollback-on-failure", "--timeout=15s")
    assert "STATUS: uninstalling" in run_helm(node, "status", helm.NAME)

    shell(node, DELETE_HOOKS)
    run_helm(node, *re.search("Run `helm (uninstall .*? --no-hooks)`", UNINSTALL)[1].split())
    run_helm(node, *install)

    assert not tenant.api.within(helm.NAME).list("Job")
    start_pod(tenant, "fourth")


def test_the_wait_of_helm_fails_for_a_refused_config_and_not_for_valid_ones(tenant):
    node, chart = tenant.node, tenant.node.disk / "configs"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: configs, version: 1.0.0}")

    def add(name, state, labels=None):
        body = configs.cluster_config(name, {"interleaveDevices": True}, labels)
        (chart / "templates" / f"{name}.yaml").write_text(json.dumps(body))
        run_helm(node, "upgrade", "--install", "configs", chart)
        configs.wait_for(node.api, "ClusterConfig", name, state)

    add("all-nodes", "Applied")
    add("no-node", "Applied", {"rack": "9"})
    run_helm(node, "upgrade", "configs", chart, "--wait", "--timeout=2m")

    add("second", "Conflicting")
    with pytest.raises(Failed, match=r"ClusterConfig.*second.*Failed|second.*ClusterConfig.*Failed"):
        run_helm(node, "upgrade", "configs", chart, "--wait", "--timeout=20s")
