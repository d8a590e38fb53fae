"""Install, upgrade and rollback with both major versions of Helm, on an API server without nodes."""

import json
from functools import partial

import pytest

from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios.flows import POLICY_CRD
from tests.cluster.harness.session import require_root
from tests.cluster.harness.tools import Failed, run
from tests.compat.commits import V0_1_2, V0_1_7

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]
BOTH = pytest.mark.parametrize("version", [helm.VERSION_3, helm.VERSION])
CRD = "CustomResourceDefinition"
SHARED = (multus.CRD, POLICY_CRD, "ipamclaims.k8s.cni.cncf.io")
FEATURES = ("--set=multus.namespaces={default}", "--set=crds.ipamClaims=true")


class Release:
    def __init__(self, server, version):
        self.api = server.api
        self.helm = partial(run_helm, server, version=version)

    def apply(self, tag, *options, chart=helm.CHART):
        words = ("--install", "--create-namespace", "--reuse-values", f"--set=image.tag={tag}")
        self.helm("upgrade", helm.NAME, chart, *words, *options)

    def roll_back(self, *revision):
        self.helm("rollback", helm.NAME, *revision)
        return self.tag()

    def fail_atomically(self, *options):
        """No pod ever becomes ready here, so the wait after the rollback times out too."""
        with pytest.raises(Failed):
            self.apply("broken", "--atomic", "--cleanup-on-fail", "--timeout=5s", *options)
        assert "broken" in self.helm("get", "values", helm.NAME, f"--revision={self._revision() - 1}")
        return self.tag()

    def tag(self):
        pod = self.api.within(helm.NAME).get("DaemonSet", "dragoman-agent")["spec"]["template"]["spec"]
        return pod["containers"][0]["image"].rpartition(":")[2]

    def shared_crds(self):
        """Return what a deletion or a change of the spec would alter."""
        found = [self.api.get(CRD, name)["metadata"] for name in SHARED]
        return [(each["uid"], each["generation"], each.get("deletionTimestamp")) for each in found]

    def _revision(self):
        return json.loads(self.helm("history", helm.NAME, "--output=json"))[-1]["revision"]


@pytest.fixture
def server():
    require_root()
    with fresh(("etcd", "kube-apiserver")) as node:
        yield node


def chart_of(server, commit):
    folder = server.disk / commit
    folder.mkdir()
    run(["git", "-C", helm.DEPLOY.parent, "archive", f"--output={folder / 'old.tar'}", commit, "deploy/chart"])
    run(["tar", "--extract", "--file=old.tar"], cwd=folder)
    return folder / "deploy" / "chart"


@pytest.fixture
def released_chart(server):
    return chart_of(server, V0_1_2)


@pytest.fixture
def release(server, version):
    return Release(server, version)


def install_another_copy(server, verb, name):
    spec = server.api.get(CRD, name)["spec"]
    spec["versions"][0]["schema"]["openAPIV3Schema"]["description"] = "The copy of another program."
    body = {"apiVersion": "apiextensions.k8s.io/v1", "kind": CRD, "metadata": {"name": name}, "spec": spec}
    server.kubectl(verb, "--filename=-", stdin=json.dumps(body))


@BOTH
def test_a_rollback_reaches_the_first_revision_and_touches_no_shared_crd(server, release):
    release.apply("first", *FEATURES)
    install_another_copy(server, "replace", multus.CRD)
    before = release.shared_crds()
    release.apply("second")
    assert release.roll_back() == "first"
    release.helm("uninstall", helm.NAME, "--no-hooks")
    assert release.shared_crds() == before


@BOTH
def test_the_revision_that_creates_the_crds_can_fail_and_be_returned_to(release):
    release.apply("first")
    assert release.fail_atomically(*FEATURES) == "first"
    before = release.shared_crds()
    assert release.roll_back("2") == "broken"
    assert release.shared_crds() == before


@BOTH
def test_the_crds_that_0_1_2_created_stay_when_they_leave_the_release(release, released_chart):
    release.apply("first", *FEATURES, chart=released_chart)
    before = release.shared_crds()
    release.apply("second")
    release.helm("uninstall", helm.NAME, "--no-hooks")
    assert release.shared_crds() == before


@pytest.mark.parametrize("version", [helm.VERSION_3])
def test_a_copy_that_takes_the_place_of_the_crd_of_0_1_2_stays(server, release, released_chart):
    release.apply("first", *FEATURES, chart=released_chart)
    release.apply("second", chart=chart_of(server, V0_1_7))
    install_another_copy(server, "apply", POLICY_CRD)
    install_another_copy(server, "replace", multus.CRD)
    before = release.shared_crds()
    with pytest.raises(Failed, match="another program has replaced") as refusal:
        release.apply("third")
    server.kubectl(*str(refusal.value).partition("first run: kubectl")[2].split())
    release.apply("third")
    assert release.shared_crds() == before


@BOTH
@pytest.mark.parametrize("options", [(), ("--set=crds.install=false",)])
def test_the_data_outlasts_the_upgrade_from_0_1_7_an_uninstall_and_a_new_install(server, release, options):
    crd = "addresspools.dragoman.dev"
    release.apply("first", chart=chart_of(server, V0_1_7))
    server.kubectl("wait", "--for=condition=Established", f"crd/{crd}")
    pool = {"metadata": {"name": "lan"}, "spec": {"ranges": [{"cidr": "192.0.2.0/24"}]}}
    uid = server.api.create({"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool"} | pool)["metadata"]["uid"]

    release.apply("second", *options)
    release.apply("third", *options)
    assert (f"name: {crd}" in release.helm("get", "manifest", helm.NAME)) == (not options)
    release.helm("uninstall", helm.NAME, "--no-hooks")
    release.apply("fourth")

    assert "deletionTimestamp" not in server.api.get(CRD, crd)["metadata"]
    assert server.api.get("AddressPool", "lan")["metadata"]["uid"] == uid
