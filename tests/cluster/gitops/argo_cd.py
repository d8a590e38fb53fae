"""Argo CD's application controller and repository server on a node."""

import os
from http import HTTPStatus

import yaml

from tests.cluster.harness.api import ApiError
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import NotReached, until

_CRDS = ("application-crd.yaml", "appproject-crd.yaml")
_NAMESPACE = "argocd"
_VERSION = "argoproj.io/v1alpha1"
_PATH = f"/apis/{_VERSION}/namespaces/{_NAMESPACE}"
_MERGE = "application/merge-patch+json"


class ArgoCd:
    FILES = ("argocd", "redis-server", "git-verify-wrapper.sh", *_CRDS)

    def __init__(self, site):
        self.site = site
        self._api = site.node.api.within(_NAMESPACE)

    def start(self, programs):
        site, home = self.site, self.site.node.disk / "argocd"
        site.define_kinds(*(programs / name for name in _CRDS))
        self._configure()

        home.mkdir()
        env = {
            "PATH": f"{programs}:{helm.program().parent}:{os.environ['PATH']}",
            "HOME": str(home),
            "TMPDIR": str(home),
            "ARGOCD_ASK_PASS_SOCK": str(home / "ask-pass.sock"),
            "ARGOCD_PLUGINSOCKFILEPATH": str(home),
            "ARGOCD_FAKE_IN_CLUSTER": "true",
            "ARGOCD_GPG_ENABLED": "false",
            "REDIS_SERVER": "127.0.0.1:6379",
        }
        site.start("redis", [programs / "redis-server", "--bind", "127.0.0.1", "--save", ""])
        for name, *options in (
            ("argocd-repo-server", "--address=127.0.0.1"),
            ("argocd-application-controller", "--repo-server=127.0.0.1:8081", f"--namespace={_NAMESPACE}"),
        ):
            (home / name).symlink_to(programs / "argocd")  # The program's name selects the component.
            site.start(name, [home / name, "--logformat=text", *options], **env)

    def create(self, name, source, *options):
        """Create an Application that syncs and prunes automatically, and tries each commit once."""
        metadata = {"name": name, "finalizers": ["resources-finalizer.argocd.argoproj.io"]}
        spec = {
            "project": "default",
            "source": source,
            "destination": {"server": "https://kubernetes.default.svc", "namespace": helm.NAME},
            "syncPolicy": {"automated": {"prune": True}, "retry": {"limit": 0}, "syncOptions": list(options)},
        }
        body = {"apiVersion": _VERSION, "kind": "Application", "metadata": metadata, "spec": spec}
        self._api.request("POST", f"{_PATH}/applications", body)

    def change(self, name, **spec):
        self._api.request("PATCH", f"{_PATH}/applications/{name}", {"spec": spec}, content=_MERGE)

    def delete(self, name):
        self._api.request("DELETE", f"{_PATH}/applications/{name}")

    def get(self, name):
        try:
            return self._api.request("GET", f"{_PATH}/applications/{name}")
        except ApiError as error:
            if error.code != HTTPStatus.NOT_FOUND:
                raise
            return None

    def wait_until_synced(self, name, commit):
        def is_reached(status):
            sync, health = status.get("sync", {}), status.get("health", {})
            return (sync.get("revision"), sync.get("status"), health.get("status")) == (commit, "Synced", "Healthy")

        self.wait_for(name, is_reached, "is synced and healthy")

    def wait_for(self, name, is_reached, what):
        """Wait until a function of the Application's status returns true."""
        try:
            until(lambda: is_reached(self.get(name).get("status", {})), f"Application {name} {what}", 300)
        except NotReached as error:
            status = self.get(name).get("status", {})
            differing = [each for each in status.get("resources", ()) if each.get("status") != "Synced"]
            operation = status.get("operationState", {}).get("message")
            error.add_note(yaml.safe_dump([status.get("conditions"), status.get("health"), operation, differing]))
            raise

    def _configure(self):
        self._api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": _NAMESPACE}})
        labels = {"app.kubernetes.io/part-of": "argocd"}
        self._api.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "argocd-cm", "labels": labels}})
        patch = f"--patch-file={helm.DEPLOY / 'examples/argo-cd/health.yaml'}"
        self.site.node.kubectl("patch", "configmap", "argocd-cm", f"--namespace={_NAMESPACE}", "--type=merge", patch)
        secret = {"metadata": {"name": "argocd-secret", "labels": labels}, "stringData": {"server.secretkey": "test"}}
        self._api.request("POST", f"/api/v1/namespaces/{_NAMESPACE}/secrets", secret)
        anything = {
            "sourceRepos": ["*"],
            "destinations": [{"server": "*", "namespace": "*"}],
            "clusterResourceWhitelist": [{"group": "*", "kind": "*"}],
        }
        project = {"apiVersion": _VERSION, "kind": "AppProject", "metadata": {"name": "default"}, "spec": anything}
        self._api.request("POST", f"{_PATH}/appprojects", project)
