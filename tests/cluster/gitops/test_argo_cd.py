"""The manual's advice for Argo CD. The tests run in order, and each leaves the node to the next."""

import pytest

from tests.cluster.gitops.site import NODE_VALUES
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.projects import multus
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]
VALUES = NODE_VALUES | {"multus": {"namespaces": ["tenant"]}, "agent": {"minReadySeconds": 0}}
POLICY = [
    f"validatingadmissionpolicy{kind}.admissionregistration.k8s.io/dragoman-pools-in-use" for kind in ("", "binding")
]


def install(argo_cd, commit, values):
    site = argo_cd.site
    chart = {"repoURL": site.charts.url, "targetRevision": commit, "path": "deploy/chart"}
    argo_cd.create("dragoman", chart | {"helm": {"valuesObject": values}}, "CreateNamespace=true")
    argo_cd.wait_until_synced("dragoman", commit)


def test_the_last_release_is_upgraded_while_a_pod_keeps_its_link(argo_cd):
    site = argo_cd.site
    install(argo_cd, site.released, VALUES)
    site.write_network(site.own.folder / "network")
    commit = site.own.commit()
    argo_cd.create("network", {"repoURL": site.own.url, "targetRevision": commit, "path": "network"})
    argo_cd.wait_until_synced("network", commit)
    site.start_pod("first")
    link = site.link("first")

    argo_cd.change("dragoman", source={"targetRevision": site.current})
    argo_cd.wait_until_synced("dragoman", site.current)

    until(lambda: list(site.ready_agents().values()) == [agent_image.STANDARD], "only the new agent runs")
    assert site.link("first") == link


def test_a_pool_in_use_is_not_pruned(argo_cd):
    site = argo_cd.site
    (site.own.folder / "network" / "address-pool.yaml").unlink()

    argo_cd.change("network", source={"targetRevision": site.own.commit()})

    argo_cd.wait_for("network", lambda status: "claims hold addresses of pool lan" in str(status), "fails to prune")
    assert site.node.api.get("AddressPool", "lan")
    argo_cd.change("network", syncPolicy=None)


def test_the_removal_leaves_only_the_crds_and_the_policy_for_pools(argo_cd):
    site = argo_cd.site
    argo_cd.change("dragoman", syncPolicy={"automated": None})
    with pytest.raises(Failed, match="claims hold devices"):
        site.shell("dragoman uninstall cluster")
    site.delete_pods("first")

    site.shell("dragoman uninstall cluster")
    argo_cd.delete("dragoman")
    until(lambda: not argo_cd.get("dragoman"), "the application is gone")
    site.shell("dragoman multus clean")

    assert site.leftovers() == ["lease.coordination.k8s.io/dragoman-controller", *POLICY]
    assert site.node.api.get("ClusterConfig", "all-nodes")


def test_with_the_hooks_a_deletion_is_refused_while_a_pod_holds_a_device(argo_cd):
    site = argo_cd.site
    install(argo_cd, site.current, VALUES | {"uninstall": {"renderWithoutCluster": True}})
    site.write_network(site.own.folder / "network")
    site.shell(f"kubectl apply --filename {site.own.folder / 'network'}")
    site.start_pod("second")
    agents = site.ready_agents()

    argo_cd.delete("dragoman")

    argo_cd.wait_for("dragoman", lambda status: "hook(s) failed" in str(status), "reports the hook")
    assert site.ready_agents() == agents
    site.delete_pods("second")
    until(lambda: not argo_cd.get("dragoman"), "the application is gone", 400)
    assert site.leftovers() == ["lease.coordination.k8s.io/dragoman-controller", *POLICY]
