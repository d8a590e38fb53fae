"""The example for Flux, from upgrade to removal. The tests run in order, and each leaves the node to the next."""

import pytest

from tests.cluster.gitops.site import commands
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.waiting import until

pytestmark = pytest.mark.extended
(JOB_LOG,) = commands("operate/uninstall.md", "With Flux")
MISSING = "AddressPool lan does not exist, but claims hold or await its addresses: tenant/first-"


def status(site):
    return " ".join(site.shell("dragoman status --cluster", check=False).split())


def test_the_last_release_is_upgraded_while_a_pod_keeps_its_link(flux):
    site = flux.site
    flux.deploy(site.released)
    site.start_pod("first")
    link = site.link("first")
    assert list(site.ready_agents().values()) == [agent_image.RELEASED]

    flux.deploy(site.current)

    until(lambda: list(site.ready_agents().values()) == [agent_image.STANDARD], "only the new agent runs")
    assert site.link("first") == link


def test_a_failing_upgrade_leaves_the_old_agents_serving(flux):
    site = flux.site
    agents, link = site.ready_agents(), site.link("first")

    flux.commit_example(site.unpushed)
    flux.wait_for("HelmRelease", False, "Helm upgrade failed")

    site.start_pod("second")
    assert (site.ready_agents(), site.link("first")) == (agents, link)
    flux.deploy(site.current)
    assert site.ready_agents() == agents


def test_a_pool_in_use_is_not_pruned_unless_allowed_and_status_then_misses_it(flux):
    site = flux.site
    (flux.network / "address-pool.yaml").unlink()
    commit = site.own.commit()
    flux.wait_for("Kustomization", False, "claims hold addresses of pool lan", "dragoman-network")
    assert MISSING not in status(site)

    site.shell("kubectl annotate addresspool lan dragoman.dev/allow-delete=true")
    flux.wait_for("Kustomization", True, commit, "dragoman-network")

    assert MISSING in status(site)
    flux.deploy(site.current)
    assert MISSING not in status(site)


def test_a_deletion_is_refused_while_a_pod_holds_a_device_and_completes_once_it_is_gone(flux):
    site = flux.site
    agents, link = site.ready_agents(), site.link("first")

    flux.kustomizations.unlink()
    site.own.commit()

    flux.wait_for("HelmRelease", False, "dragoman-uninstall")
    until(lambda: "tenant/first-" in site.shell(JOB_LOG, check=False), "the Job's log names the claim")
    assert (site.ready_agents(), site.link("first")) == (agents, link)
    until(lambda: not flux.get("Kustomization", "dragoman-network"), "Flux has left the network")
    site.start_pod("third")

    site.delete_pods("first", "second", "third")

    until(lambda: not flux.get("HelmRelease"), "the HelmRelease is gone", 400)
    assert site.leftovers() == []
    assert site.node.api.get("AddressPool", "lan")
