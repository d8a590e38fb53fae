"""Finds the pods of a workload, such as a Deployment, that is named on the command line.

The pods are found by their own owner references and labels. So a dump need not hold the workload, and a tenant need not
be allowed to read it. The *store* has the objects that ``dragoman explain`` has read, from a cluster or from files.
"""

import re
import shlex
from collections.abc import Iterable, Iterator, Sequence

from dragoman_explain._input.kueue import suspended_jobs
from dragoman_explain._model.store import ALL_WORKLOADS, CUSTOM_WORKLOADS, Key, Store, Unusable
from dragoman_hookspecs import JsonObject


def as_pods(store: Store, keys: Iterable[Key]) -> list[Key]:
    """Replace each workload with its pods. Raises ``Unusable`` for one that has none."""
    expanded = []
    for key in keys:
        if key.kind not in ALL_WORKLOADS:
            expanded.append(key)
        elif pods := pods_of(store, key):
            expanded += pods
        else:
            raise Unusable(_why_no_pods(store, key))
    return list(dict.fromkeys(expanded))


def pods_of(store: Store, workload: Key) -> list[Key]:
    """Return the pods that a workload controls, directly or through another workload."""
    return [
        key for key, pod in store.of_kind("Pod") if key.namespace == workload.namespace and owns(workload, pod.body)
    ]


def owns(workload: Key, pod: JsonObject) -> bool:
    """Return whether a workload controls this pod of its namespace."""
    return (workload.kind, workload.name) in _owners(pod["metadata"])


def _owners(metadata: JsonObject) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of each workload that controls a pod, directly or not."""
    match metadata.get("labels"):
        case {"jobset.sigs.k8s.io/jobset-name": str(name)}:
            yield "JobSet", name
        case {"leaderworkerset.sigs.k8s.io/name": str(name)}:
            yield "LeaderWorkerSet", name

    references = metadata.get("ownerReferences")
    for owner in references if isinstance(references, list) else ():
        match owner:
            case {"controller": True, "kind": str(kind), "name": str(name)}:
                yield kind, name
                # The controllers name a ReplicaSet after its template's hash, and a Job after its scheduled minute.
                match kind, metadata:
                    case "ReplicaSet", {"labels": {"pod-template-hash": str(suffix)}}:
                        yield "Deployment", name.removesuffix(f"-{suffix}")
                    case "ReplicaSet", {"labels": {"rollouts-pod-template-hash": str(suffix)}}:
                        yield "Rollout", name.removesuffix(f"-{suffix}")
                    case "Job", {"labels": {"training.kubeflow.org/job-name": str(job)}} if name == f"{job}-launcher":
                        yield "MPIJob", job
                    case "Job", _ if scheduled := re.fullmatch(r"(.+)-\d{8,}", name):
                        yield "CronJob", scheduled[1]


def _why_no_pods(store: Store, key: Key) -> str:
    if store.hides(Key("Pod", key.namespace, "")):
        return f"you may not list pods in namespace {key.namespace}, so those of {key} are unknown: name one of them"
    if why := suspended_jobs(store).get(key):
        return f"{key} has no pods: {why}"
    if key in store.objects:
        return f"{key} has no pods: {_reason(store, key)}"

    owners = {
        Key(kind, pod.namespace, name)
        for pod, manifest in store.of_kind("Pod")
        for kind, name in _owners(manifest.body["metadata"])
        if kind == key.kind
    }
    if key in store.absent or any(owner.name == key.name for owner in owners):
        return store.missing(key, owners)

    named = f"{key}{store.suggestion(key, owners)}"
    if store.from_files:
        return f"no pod in the files belongs to {named}: to try a manifest, give its file as the subject, without -f"
    advice = _describe(key) if key.kind in CUSTOM_WORKLOADS else "check its name and namespace"
    return f"no pod belongs to {named}: {advice}"


def _reason(store: Store, key: Key) -> str:
    body = store.objects[key].body
    if (body.get("spec") or {}).get("replicas") == 0:
        return "it is scaled to 0"
    for condition in (body.get("status") or {}).get("conditions") or ():
        if (condition.get("type"), condition.get("status")) == ("ReplicaFailure", "True"):
            return str(condition.get("message") or condition.get("reason"))
    if store.is_sandbox:
        return "the sandbox has not created them yet"
    return _describe(key)


def _describe(key: Key) -> str:
    return shlex.join(["kubectl", "-n", key.namespace, "describe", key.kind.lower(), key.name]) + " shows why"


def by_pod(store: Store, keys: Sequence[Key]) -> dict[Key, Key]:
    """Return the workload among ``keys`` of each pod, except for the pods that are among ``keys`` themselves."""
    named = set(keys)
    return {pod: key for key in keys if key.kind in ALL_WORKLOADS for pod in pods_of(store, key) if pod not in named}
