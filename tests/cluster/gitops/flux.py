"""Flux's controllers on a node, and the example in the repository that they follow."""

import shutil
from http import HTTPStatus

import yaml

from tests.cluster.gitops.site import EXAMPLE, NODE_VALUES
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.waiting import NotReached, until

CONTROLLERS = ("source-controller", "kustomize-controller", "helm-controller")
NAMESPACE = "flux-system"
_APIS = {
    "GitRepository": ("source.toolkit.fluxcd.io/v1", "gitrepositories"),
    "Kustomization": ("kustomize.toolkit.fluxcd.io/v1", "kustomizations"),
    "HelmRelease": ("helm.toolkit.fluxcd.io/v2", "helmreleases"),
}
_STORAGE = "127.0.0.1:9090"


class Flux:
    """Follows ``cluster`` in the site's own repository, as after ``flux bootstrap``."""

    FILES = (*CONTROLLERS, *(f"{name}.crds.yaml" for name in CONTROLLERS))

    def __init__(self, site):
        self.site = site
        self.kustomizations = site.own.folder / "cluster" / "kustomizations.yaml"
        self.network = site.own.folder / "dragoman" / "network"
        self._release = site.own.folder / "dragoman" / "release" / "dragoman.yaml"

    def start(self, programs):
        site, storage = self.site, self.site.node.disk / "artifacts"
        site.define_kinds(*(programs / f"{name}.crds.yaml" for name in CONTROLLERS))
        storage.mkdir()
        serve = [f"--storage-path={storage}", f"--storage-addr={_STORAGE}", f"--storage-adv-addr={_STORAGE}"]
        for name in CONTROLLERS:
            command = [programs / name, "--metrics-addr=0", "--health-addr=0", "--requeue-dependency=5s"]
            site.start(name, command + (serve if name == "source-controller" else []), RUNTIME_NAMESPACE=NAMESPACE)

        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}
        site.node.api.create(namespace)
        self.kustomizations.parent.mkdir()
        self.kustomizations.with_name("namespace.yaml").write_text(yaml.safe_dump(namespace))
        site.own.commit()
        self._create("GitRepository", url=site.own.url, ref={"branch": "main"}, interval="3s")
        source = {"kind": "GitRepository", "name": NAMESPACE}
        self._create("Kustomization", sourceRef=source, path="./cluster", prune=True, interval="10m")

    def commit_example(self, commit, values=(), *, image=None, **spec):
        """Commit the example for a commit of the chart. The other arguments replace parts of the HelmRelease."""
        shutil.copy(EXAMPLE / "kustomizations.yaml", self.kustomizations)
        self.site.write_network(self.network)

        namespace, source, release = yaml.safe_load_all((EXAMPLE / "release" / "dragoman.yaml").read_text())
        source["spec"] |= {"url": self.site.charts.url, "ref": {"commit": commit}}
        # One batch of nodes, and no image to pull. A test that needs a failure waits this long.
        release["spec"] |= {"timeout": "90s"} | spec
        release["spec"]["values"] |= NODE_VALUES | {"image": NODE_VALUES["image"] | (image or {})} | dict(values)
        self._release.parent.mkdir(exist_ok=True)
        self._release.write_text(yaml.safe_dump_all([namespace, source, release]))
        return self.site.own.commit()

    def get(self, kind, name="dragoman"):
        try:
            return self.site.node.api.request("GET", f"{_path(kind)}/{name}")
        except ApiError as error:
            if error.code != HTTPStatus.NOT_FOUND:
                raise
            return None

    def wait_for(self, kind, ready, text, name="dragoman"):
        """Wait until an object's condition ``Ready`` has this status, and a message with this text."""

        def conditions():
            return (self.get(kind, name) or {}).get("status", {}).get("conditions", [])

        def is_reached():
            found = (each for each in conditions() if each["type"] == "Ready")
            return any(each["status"] == str(ready) and text in each["message"] for each in found)

        try:
            until(is_reached, f"{kind} {name} has Ready={ready}: {text}", 400)
        except NotReached as error:
            error.add_note(yaml.safe_dump(conditions()))
            raise

    def deploy(self, commit, values=()):
        """Commit the example, and wait until Flux has applied all of it."""
        own = self.commit_example(commit, values)
        self.wait_for("HelmRelease", True, commit[:12])
        self.wait_for("Kustomization", True, own, "dragoman-network")

    def _create(self, kind, **spec):
        body = {"apiVersion": _APIS[kind][0], "kind": kind, "metadata": {"name": NAMESPACE}, "spec": spec}
        self.site.node.api.request("POST", _path(kind), body)


def _path(kind):
    version, plural = _APIS[kind]
    return f"/apis/{version}/namespaces/{NAMESPACE}/{plural}"
