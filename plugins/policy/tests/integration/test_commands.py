"""The program's commands against the embedded API server."""

import asyncio
import json
import sys
import tarfile

import pytest
from click.testing import CliRunner

from dragoman.kube.blocking_client import connected
from dragoman.kube.client.access import Access
from dragoman_policy._commands.plugin import command
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from plugins.policy.tests.cluster import device_class, pod, policy
from plugins.policy.tests.integration.controller import FROM_TEAM, KINDS, answers, label, running, start

DEFINITIONS = Resource(
    group="k8s.cni.cncf.io",
    version="v1",
    kind="NetworkAttachmentDefinition",
    plural="network-attachment-definitions",
    namespaced=True,
)


@pytest.fixture
async def server():
    async with ApiServer(extra=[*KINDS, DEFINITIONS]) as made:
        made.create(device_class())
        for name, labels in (("shop", {}), ("front", {"team": "a"})):
            made.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}})
        start(made, pod("db", "db", env=[{"name": "A", "value": "private"}]), "192.0.2.1/24")
        start(made, pod("web", "web", "front"), "192.0.2.2/24")
        made.create(policy(ingress=FROM_TEAM))
        yield made


@pytest.fixture
def kubeconfig(server, tmp_path):
    """The option for a kubeconfig whose context has the namespace shop."""
    config = {
        "current-context": "x",
        "clusters": [{"name": "c", "cluster": {"server": server.url}}],
        "contexts": [{"name": "x", "context": {"cluster": "c", "namespace": "shop"}}],
    }
    (tmp_path / "kubeconfig").write_text(json.dumps(config))
    return f"--kubeconfig={tmp_path / 'kubeconfig'}"


async def check(*words):
    group = command(lambda kubeconfig, *_: connected(Access(kubeconfig=kubeconfig), manager="tests"))
    result = await asyncio.to_thread(CliRunner().invoke, group, ["check", *map(str, words)])
    return result.exit_code, result.stdout or result.stderr or str(result.exception)


@pytest.mark.variation
async def test_a_support_bundle_gives_the_clusters_answer_also_while_the_peer_sets_lag(server, kubeconfig, tmp_path):
    async with running(server, tmp_path):
        await server.until(lambda: answers(server) == [["192.0.2.2"]])
    label(server, "front", team="b")

    code, output = await check("front/web", "db", 80, kubeconfig)
    assert (code, "the PeerSets still let 192.0.2.2 pass" in output) == (4, True), output
    assert "allows only pods in namespaces with team=a" in output

    words = ("-m", "dragoman", "gather", tmp_path / "bundle.tar.gz", kubeconfig)
    assert await (await asyncio.create_subprocess_exec(sys.executable, *words)).wait() == 0
    with tarfile.open(tmp_path / "bundle.tar.gz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(tmp_path / "bundle")
    assert await check("front/web", "shop/db", 80, "-f", tmp_path / "bundle") == (code, output)
    assert not [each for each in tmp_path.glob("bundle/*/*") if "private" in each.read_text()]


async def test_a_tenant_needs_only_the_namespaces_of_the_two_pods(server, kubeconfig):
    for path in ("v1/pods", "v1/resourceclaims", "v1beta1/multi-networkpolicies", "peersets"):
        server.faults.forbid(path)
    code, output = await check("front/web", "db", 80, kubeconfig)
    assert (code, "db ingress[0]" in output) == (0, True), output

    server.faults.forbid("front/multi-networkpolicies")
    code, output = await check("front/web", "db", 80, kubeconfig)
    assert (code, "you may not list multi-networkpolicies in namespace front" in output) == (1, True), output


@pytest.mark.parametrize(
    ("forbidden", "is_named"),
    [("deviceclasses", True), ("v1/network-attachment-definitions", True), ("network-attachment-definitions", False)],
)
async def test_a_missing_network_is_named_if_the_user_may_list_definitions(server, kubeconfig, forbidden, is_named):
    server.create(policy("typo", network="lann"))
    server.faults.forbid(forbidden)

    code, output = await check("front/web", "db", 80, kubeconfig)

    assert ("db ingress[0]" in output, "shop/lann does not exist" in output) == (True, is_named), (code, output)
