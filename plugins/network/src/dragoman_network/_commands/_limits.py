"""Finds where a Network's limit does less than it seems: on old kubelets, beside ``nodeName``, and in a quota."""

from collections import defaultdict
from collections.abc import Iterator

from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_hookspecs import Cause, ConfigWarning, ExplainStatus, Fault, JsonObject, RegisterChecks
from dragoman_kit.commands import kinds
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.nodes import kubelet_without_limits
from dragoman_kit.schema import dotted
from dragoman_kit.wording import some


def register(request: RegisterChecks) -> None:
    """Register the checks of pods and quotas."""
    request.add("*", "*", lambda workloads: map(_beside_node_name, workloads))
    request.add_matching(r"\.deviceclass\.resource\.", lambda bodies: map(_partial_quotas, bodies))


def old_kubelets(request: ExplainStatus) -> Iterator[Cause]:
    """Yield a note on the nodes with devices whose kubelet fails a pod with a limit, if the cluster has Networks."""
    if request.is_local or not request.objects.list(kinds.NETWORKS):
        return
    nodes = request.objects.list(kinds.NODES) or ()
    if not (old := {node["metadata"]["name"]: text for node in nodes if (text := kubelet_without_limits(node))}):
        return

    by_version = defaultdict(set)
    for body in request.nearby.list(kinds.RESOURCE_SLICES) or ():
        node = text_at(body, "spec", "pool", "name")
        if node in old and request.node in ("", node) and text_at(body, "spec", "driver") == request.driver:
            by_version[old[node]].add(node)
    for version, names in sorted(by_version.items()):
        text = f"the kubelet of node {some(sorted(names))} is {version}, and a pod with a Network's limit needs 1.36"
        yield Cause(text=text, advice="upgrade it, or let such pods use a claim")


def _beside_node_name(workload: JsonObject) -> Iterator[Fault]:
    for template in pod_templates(workload):
        spec = object_at(template.body, "spec")
        # A pod that was read from a cluster has its nodeName from the scheduler.
        if not spec.get("nodeName") or object_at(template.body, "status"):
            continue
        containers = (*objects_at(spec, "initContainers"), *objects_at(spec, "containers"))
        sections = (object_at(each, "resources", part) for each in containers for part in ("limits", "requests"))
        if limit := next((key for section in sections for key in section if str(key).startswith(IMPLICIT)), None):
            text = f"bypasses the scheduler, so the kubelet fails a pod with {limit}; use a nodeSelector instead"
            yield ConfigWarning(template.path("spec.nodeName"), text)


def _partial_quotas(body: JsonObject) -> Iterator[Fault]:
    """Yield a warning for a key that counts only from Kubernetes 1.36, unless the one for all releases is beside it."""
    hard = object_at(body, "spec", "hard") if body.get("kind") == "ResourceQuota" else {}
    for key in map(str, hard):
        name = key.removeprefix(f"requests.{IMPLICIT}")
        if name != key and (of_claims := f"{name}.deviceclass.resource.k8s.io/devices") not in hard:
            text = f"counts no claim before Kubernetes 1.36; add {of_claims} with the same amount"
            yield ConfigWarning(dotted(("spec", "hard", key)), text)
