"""Finds the other programs in a cluster that a move from Multus affects, such as KubeVirt, autoscalers and webhooks.

Each becomes a ``Row`` of the migration report, with its text from ``program_advice``.
A ``Survey`` lists the cluster's objects by kind. A row's errors block the move, and its notes do not.
"""

import contextlib
import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import Final

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit.json_access import object_at
from dragoman_multus._definition.names import NETWORKS_ANNOTATION, class_name
from dragoman_multus._definition.network import Network
from dragoman_multus._definition.translate import translate
from dragoman_multus._migration import daemon_notes, policy_notes, program_advice, quota_check
from dragoman_multus._migration.cluster_objects import Survey
from dragoman_multus._migration.convert import DEFINITION, POLICY, QUOTA
from dragoman_multus._migration.row import Row
from dragoman_multus._pod import longhorn
from dragoman_multus._pod.admission import REQUEST_ANNOTATION
from dragoman_multus._pod.quotas import Quota

_INJECTOR: Final = "network-resources-injector"
_OPERATOR_ANNOTATION: Final = "sriovnetwork.openshift.io/owner-ref"
_NODE_SLICES: Final = re.compile(r'"node_slice_size"\s*:\s*"[^"]', re.IGNORECASE)
_NO_OVERLAP_CHECK: Final = re.compile(r'"enable_overlapping_ranges"\s*:\s*false', re.IGNORECASE)


def find(survey: Survey, namespace: str | None) -> Iterator[Row]:
    """Yield a row for each program that affects one namespace, or any."""
    yield from _longhorn_rows(survey, namespace)
    yield from policy_notes.of_cluster(survey, namespace)
    yield from quotas(survey, namespace)

    generated = [body for body in survey.list(DEFINITION) if _OPERATOR_ANNOTATION in _annotations(body)]
    operator = (*survey.list("SriovOperatorConfig"), *survey.list(POLICY), *generated)
    # A managed cluster shows only the status of its autoscaler.
    autoscaler = survey.config_maps("cluster-autoscaler-status")
    # A program is present if a workload matches its pattern, or if one of its objects exists.
    for program, workload, objects, advice in (
        ("SR-IOV operator", "sriov-network-operator", operator, program_advice.SRIOV_OPERATOR),
        ("KubeVirt", "virt-operator|virt-controller", survey.list("KubeVirt"), program_advice.KUBEVIRT),
        ("Cluster Autoscaler", "cluster-autoscaler", autoscaler, program_advice.CLUSTER_AUTOSCALER),
        ("Karpenter", "karpenter", survey.list("NodePool"), program_advice.KARPENTER),
    ):
        if evidence := next(chain(running(survey, workload), objects), None):
            yield Row.of(evidence, program, notes=advice)

    yield from daemon_notes.of_cluster(survey)
    yield from _admission(survey)
    yield from _whereabouts(survey)


def running(survey: Survey, pattern: str) -> Iterator[JsonObject]:
    """Yield the Deployments and DaemonSets that have one of these words in their name or in an image's."""
    for body in (*survey.list("Deployment"), *survey.list("DaemonSet")):
        containers = object_at(body, "spec", "template", "spec").get("containers") or ()
        names = (body["metadata"]["name"], *(container.get("image") or "" for container in containers))
        if any(re.search(rf"\b({pattern})\b", name) for name in names):
            yield body


def _annotations(body: JsonObject) -> JsonObject:
    return object_at(body, "metadata", "annotations")


def _networks(survey: Survey) -> Iterator[tuple[JsonObject, Network]]:
    """Yield the definitions that can be translated, whatever the rules say today."""
    for body in survey.list(DEFINITION):
        with contextlib.suppress(InvalidConfig):
            yield body, translate(body)


def _longhorn_rows(survey: Survey, namespace: str | None) -> Iterator[Row]:
    settings = survey.list("Setting")
    if in_use := list(filter(longhorn.uses_multus, settings)):
        rows = (Row.of(setting, "Longhorn", errors=program_advice.LONGHORN) for setting in in_use)
        yield from (row for row in rows if namespace in (None, row.namespace))
    elif evidence := next(chain(running(survey, "longhorn-manager"), settings), None):
        yield Row.of(evidence, "Longhorn", notes=program_advice.LONGHORN_WITHOUT_NETWORK)


def quotas(survey: Survey, namespace: str | None) -> Iterator[Row]:
    """Yield a row for each quota that limits the extended resource of a network.

    A moved pod has a claim in place of that limit, so such a quota may need a *replacement* that counts the claims.
    """
    if not (networks := quota_check.by_resource(network for _, network in _networks(survey))):
        return

    stored = [(body, Quota.of(body)) for body in survey.list(QUOTA, namespace)]
    by_namespace: dict[str, list[Quota]] = {}
    for _, quota in stored:
        by_namespace.setdefault(quota.namespace, []).append(quota)

    for body, quota in stored:
        errors, notes, replacements = [], [], []
        for lost in quota_check.lost_limits(quota, by_namespace[quota.namespace], networks):
            classes = set(map(class_name, networks[lost.resource]))
            still_counts = not quota.has_scopes and classes <= _charged_classes(survey, lost.resource)
            if still_counts:
                notes.append(program_advice.QUOTA_COUNTS.format(resource=lost.resource))
                # Of several classes of one resource in a claim, Kubernetes charges only one.
                if lost.replacement and len(classes) > 1:
                    notes += (program_advice.QUOTA_COUNTS_ONE, *lost.caveats)
                    replacements.append(lost.replacement)
            elif lost.replacement:
                errors.append(program_advice.QUOTA.format(resource=lost.resource))
                replacements.append(lost.replacement)
                notes += lost.caveats
            else:
                # A replacement exists already. Only the first caveat, which holds for every replacement, is shown.
                notes += (program_advice.QUOTA_REPLACED.format(resource=lost.resource), lost.caveats[0])

        if errors or notes:
            row = Row.of(body, "Quota", errors=errors, notes=list(dict.fromkeys(notes)))
            yield replace(row, replacements=replacements)


def _charged_classes(survey: Survey, resource: str) -> set[str]:
    """Return the classes whose claims Kubernetes charges to a quota for the resource."""
    classes = survey.list("DeviceClass")
    return {body["metadata"]["name"] for body in classes if body["spec"].get("extendedResourceName") == resource}


def _admission(survey: Survey) -> Iterator[Row]:
    """Yield the webhooks and admission policies that may depend on Multus's annotation."""
    for body in survey.list("MutatingWebhookConfiguration"):
        if webhooks := _for_new_pods(body):
            names = (body["metadata"]["name"], *(webhook["name"] for webhook in webhooks))
            if any(_INJECTOR in name for name in names):
                yield Row.of(body, _INJECTOR, notes=program_advice.INJECTOR)
            else:
                yield Row.of(body, "Mutating webhooks", notes=program_advice.MUTATING_WEBHOOK)

    checks = chain(
        filter(_for_new_pods, survey.list("ValidatingWebhookConfiguration")),
        filter(_knows_only_multus, survey.list("ValidatingAdmissionPolicy")),
    )
    yield from (Row.of(check, "Validating webhooks and policies", notes=program_advice.VALIDATION) for check in checks)


def _knows_only_multus(policy: JsonObject) -> bool:
    """Return whether a policy mentions Multus's annotation, but not the one that holds its text after the move."""
    text = json.dumps(policy["spec"])
    return NETWORKS_ANNOTATION in text and REQUEST_ANNOTATION not in text


def _for_new_pods(configuration: JsonObject) -> Sequence[JsonObject]:
    """Return the webhooks of a configuration that see the creation of pods."""
    webhooks = configuration.get("webhooks") or ()
    return [webhook for webhook in webhooks if any(map(_matches_pod_creation, webhook.get("rules") or ()))]


def _matches_pod_creation(rule: JsonObject) -> bool:
    wanted = {"operations": {"CREATE", "*"}, "apiGroups": {"", "*"}, "resources": {"pods", "*", "*/*"}}
    return all(values.intersection(rule.get(key) or ()) for key, values in wanted.items())


def _whereabouts(survey: Survey) -> Iterator[Row]:
    """Yield rows for whereabouts, an IPAM plugin that records its addresses in IPPool objects.

    Each network whose addresses are spread over several IPPools, by node slices or by overlapping ranges, gets a row.
    If there is no such network, the first that uses whereabouts gets a row with the general advice.
    """
    definitions = [(body, network.ipam) for body, network in _networks(survey) if network.ipam.plugin == "whereabouts"]
    # ``space`` is whereabouts' ``network_name``. Only subnets of the same space can collide.
    subnets = {(ipam.space, span.subnet) for _, ipam in definitions for span in ipam.ranges}

    # Two subnets overlap only if one contains the other.
    overlapping = set()
    for space, subnet in subnets:
        for length in range(subnet.prefixlen):
            outer = subnet.supernet(new_prefix=length)
            if (space, outer) in subnets:
                overlapping.add((space, subnet))
                overlapping.add((space, outer))

    rows = []
    for body, ipam in definitions:
        config = body["spec"]["config"]
        if _NODE_SLICES.search(config) or any((ipam.space, span.subnet) in overlapping for span in ipam.ranges):
            if _NO_OVERLAP_CHECK.search(config):
                rows.append(Row.of(body, "whereabouts", errors=program_advice.WHEREABOUTS_UNCHECKED))
            else:
                rows.append(Row.of(body, "whereabouts", notes=program_advice.WHEREABOUTS_SPLIT))
    if not rows and definitions:
        first, _ = definitions[0]
        rows.append(Row.of(first, "whereabouts", notes=program_advice.WHEREABOUTS))
    yield from rows
