"""The objects in which users keep settings."""

import yaml

from core.agent.tests.cli.large_cluster import DEFINITIONS
from dragoman_testkit.sandbox.apiserver.resources import Resource

KINDS = [
    DEFINITIONS,
    Resource(group="", plural="configmaps", kind="ConfigMap"),
    Resource(group="apps", version="v1", plural="daemonsets", kind="DaemonSet"),
]


def network(pool, parent, **entry):
    return {
        "deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": parent, "count": 4, **entry}]}},
        "pools": [{"name": pool, "filter": {"parentIfNames": [parent]}}],
    }


def config(name, settings, selector=None, kind="ClusterConfig"):
    spec = {"nodeSelector": selector or {}, "spec": settings}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def rendered(kind, component, **fields):
    labels = {"name": "dragoman", "instance": "net", "component": component}
    labels = {f"app.kubernetes.io/{key}": value for key, value in labels.items()}
    metadata = {"name": f"net-{component}", "namespace": "default", "labels": labels}
    return {"apiVersion": "v1" if kind == "ConfigMap" else "apps/v1", "kind": kind, "metadata": metadata, **fields}


def config_map(settings):
    return rendered("ConfigMap", "settings", data={"settings.yaml": yaml.safe_dump(settings)})


def helm_release(values, name="dragoman"):
    spec = {"chart": {"spec": {"chart": name}}, "values": values}
    return {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "a"}, "spec": spec}


BACKUP = network("backup", "eth2")
