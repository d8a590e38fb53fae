"""Turns a pod's networks annotation into the spec of its claim, or into the reason why the pod must wait.

``claim_spec`` builds the spec. This module adds what depends on the cluster: the definitions, the namespace's quotas
and the counting of VFs, by which the scheduler quickly rejects a node with too few.

``Networks.find`` returns a definition's ``Outcome``: its translated network and notes. The exception ``Unavailable``
has the reason why the pod must wait.
"""

import hashlib
import json
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus

from dragoman_hookspecs import Context, Fault, InvalidConfig, JsonObject
from dragoman_multus._controller.conflicts import ParentTaken
from dragoman_multus._controller.networks import Networks, Unavailable
from dragoman_multus._controller.not_offered import NotOffered
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._controller.status import Outcome
from dragoman_multus._controller.vf_counts import VfCounts
from dragoman_multus._controller.watches import RequestText, Watches
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._pod import guests, ipam_claims, link_sysctls, vf_count
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.claims import claim_spec
from dragoman_multus._pod.quotas import replacement_key, unreplaced
from dragoman_multus._pod.refusal import RefusalCause


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """The claim that an annotation asks for."""

    text: RequestText
    """The annotations from which it was built."""
    spec: JsonObject
    notes: tuple[Fault, ...]
    """Warnings for the pods' events."""
    resources: frozenset[str]
    """The extended resources that the claim replaces."""
    is_pending: bool
    """Whether the class of one of its networks is not up to date yet."""

    @property
    def claim_hash(self) -> str:
        """A hash of the spec, by which outdated templates and claims are recognised."""
        return hashlib.sha256(json.dumps(self.spec, sort_keys=True).encode()).hexdigest()[:20]


@dataclass(frozen=True, slots=True)
class Requests:
    """Builds the ``Request`` for an annotation, from caches.

    It sends no request itself, but may turn the count of VFs on, which queues writes to the cluster.
    """

    context: Context
    settings: MultusSettings
    watches: Watches
    networks: Networks
    counts: VfCounts

    def of(self, text: RequestText, namespace: str, *, for_guest: bool = False) -> Request | None:
        """Return the request, or None until the networks and the counts of VFs are known. Raises ``Unavailable``.

        ``for_guest`` means that one of the pods runs a virtual machine.
        """
        if not self.settings.serves(namespace):
            raise Unavailable(
                f"the pod was converted, but the chart value multus.namespaces does not list {namespace}: recreate it "
                "from its original manifest"
            )

        try:
            return self._translate(text, namespace, for_guest=for_guest)
        except InvalidConfig as error:
            if all(isinstance(fault, link_sysctls.SysctlRefused) for fault in error.faults):
                raise Unavailable("; ".join(f"its sysctl {fault.message}" for fault in error.faults)) from error
            message = f"the annotation {NETWORKS_ANNOTATION} is refused: {error}"
            raise Unavailable(message, RefusalCause.INVALID_ANNOTATION) from error
        except Unavailable:
            raise
        except Exception as error:
            # One tenant's pod must not stop the others.
            self.context.logger.exception("cannot translate an annotation in namespace %s", namespace)
            raise Unavailable(f"dragoman-multus has a bug: {error!r}") from error

    def _translate(self, text: RequestText, namespace: str, *, for_guest: bool) -> Request | None:
        attachments = parse_annotation(text.networks, namespace)
        if not attachments:
            raise InvalidConfig.at("networks", "is empty")
        outcomes = {attachment.network: self.networks.find(attachment.network, namespace) for attachment in attachments}
        networks = {name: outcome.network for name, outcome in outcomes.items() if outcome.network}
        if len(networks) < len(outcomes):
            return None  # A definition has not been reconciled yet.

        claim = claim_spec(attachments, networks, self.context.driver_name, link_sysctls.decode(text.sysctls))
        # A virtual machine on a network with persistent addresses should refer to an IPAMClaim, which keeps them.
        unreferenced = ipam_claims.unreferenced(attachments, networks) if for_guest else []
        if unreferenced and self.settings.coexist:
            raise Unavailable(ipam_claims.refusal(unreferenced[0]))

        # The pod has lost its limits for the networks' extended resources. Check that it escapes no quota by that.
        by_resource = _by_replaced_resource(outcomes)
        is_pending = any(outcome.is_pending for outcome in outcomes.values())
        if not is_pending:  # Until a class is written, it is unknown whether quotas count its devices.
            for resource in sorted(by_resource):
                self._check_quotas(namespace, resource, by_resource[resource])

        # A claim for VFs also asks for their count, unless ``obstacle`` has a reason against that.
        attached = [networks[attachment.network] for attachment in attachments]
        if vfs := vf_count.needed(attached).total():
            obstacle = self.counts.obstacle(namespace, vfs)
            if obstacle is None:
                return None  # not known yet
            claim = vf_count.with_count(claim, attached, obstacle)

        notes = (*_reasons_to_wait(outcomes), *claim.notes, *map(ipam_claims.warning, unreferenced))
        if for_guest:
            notes = (*notes, *guests.migration_warnings(attachments, networks))
        return Request(text=text, spec=claim.spec, notes=notes, resources=frozenset(by_resource), is_pending=is_pending)

    def _check_quotas(self, namespace: str, resource: str, outcomes: Mapping[NetworkName, Outcome]) -> None:
        """Raise ``Unavailable`` if no quota would count the pod's devices now that it has no limit for ``resource``.

        ``outcomes`` are those of the pod's networks that use the resource.
        """
        refusal = self.watches.quota_informer.refusal
        if refusal and refusal.status == HTTPStatus.FORBIDDEN:
            raise Unavailable(f"a ResourceQuota may limit {resource}, and the controller cannot read them: {refusal}")

        quotas = self.watches.quotas.get(namespace)
        # Of two classes of one resource in a claim, Kubernetes charges only one (quota/v1/evaluator/core).
        # So the claim is counted only if it has exactly one such network, whose class names the resource.
        is_counted = [outcome.counted_as for outcome in outcomes.values()] == [resource]
        # A quota with scopes counts only pods, never claims.
        escaped = [quota.name for quota in quotas if quota.limit(resource) and (quota.has_scopes or not is_counted)]
        if not escaped:
            return
        # The pod may escape those quotas if another one limits the devices of each of its networks' classes.
        if missing := unreplaced(quotas, outcomes):
            keys = " and ".join(map(replacement_key, missing))
            raise Unavailable(
                f"ResourceQuota {min(escaped)} limits {resource}, but would not count this pod's devices. The pod "
                f"waits until a ResourceQuota in {namespace} limits {keys}; `dragoman multus convert` prints one"
            )


def _by_replaced_resource(outcomes: Mapping[NetworkName, Outcome]) -> dict[str, dict[NetworkName, Outcome]]:
    """Group the outcomes by the extended resources whose limits their networks replace."""
    by_resource: defaultdict[str, dict[NetworkName, Outcome]] = defaultdict(dict)
    for name, outcome in outcomes.items():
        if outcome.network:
            for resource in outcome.network.replaced_limits:
                by_resource[resource][name] = outcome
    return by_resource


def _reasons_to_wait(outcomes: Mapping[NetworkName, Outcome]) -> list[Fault]:
    """Return the definitions' notes that explain a waiting pod: the parent link is taken, or no node has the device."""
    taken: list[Fault] = []
    absent: list[Fault] = []
    for name, outcome in outcomes.items():
        taken += [ParentTaken(str(name), note.message) for note in outcome.notes if isinstance(note, ParentTaken)]
        absent += [note for note in outcome.notes if isinstance(note, NotOffered)]
    return taken + absent
