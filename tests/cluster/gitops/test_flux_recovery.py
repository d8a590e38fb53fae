"""Wrong images and stuck releases under Flux. The tests run in order, and each leaves the node to the next."""

import json

import pytest

from tests.cluster.gitops.site import commands
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.waiting import until

pytestmark = pytest.mark.extended
WRONG = {"repository": "dragoman.invalid/misspelt"}


def suspend(flux, suspended):
    patch = json.dumps({"spec": {"suspend": suspended}})
    flux.site.shell(f"kubectl patch kustomization dragoman --namespace flux-system --type merge --patch '{patch}'")


def take_the_way_out(flux):
    suspend(flux, True)
    delete_hooks = commands("operate/other-installs.md", "If the uninstall hooks were applied")[0]
    for line in (*commands("operate/gitops.md", "A release that is stuck"), delete_hooks):
        flux.site.shell(line)
    assert not flux.get("HelmRelease")
    assert flux.site.leftovers() == []


def test_a_release_that_remediation_left_stuck_has_a_way_out(flux):
    flux.commit_example(flux.site.current, image=WRONG, timeout="15s", install={"remediation": {"retries": 3}})
    flux.wait_for("HelmRelease", False, "unable to determine state for release with status 'uninstalling'")

    take_the_way_out(flux)


def test_a_wrong_image_is_corrected_by_a_commit(flux):
    site = flux.site
    commit = flux.commit_example(site.current, image=WRONG, timeout="15s")
    flux.wait_for("GitRepository", True, commit, "flux-system")
    suspend(flux, False)
    flux.wait_for("HelmRelease", False, "Helm install failed")
    assert site.node.api.list("ClusterConfig") == [], "the network waits for the release"

    flux.deploy(site.current)

    site.start_pod("first")
    assert list(site.ready_agents().values()) == [agent_image.STANDARD]
    site.delete_pods("first")


def test_a_deleted_release_whose_hook_prints_its_log_has_a_way_out(flux):
    site = flux.site
    flux.deploy(site.released, {"uninstall": {"printLogs": True}})
    site.shell("kubectl delete helmrelease dragoman --namespace flux-system --wait=false")
    log = site.node.parts["helm-controller"].log
    until(lambda: "OutputContainerLogsForPodList" in log.read_text(), "helm-controller panics")

    take_the_way_out(flux)

    assert site.node.api.get("AddressPool", "lan")
