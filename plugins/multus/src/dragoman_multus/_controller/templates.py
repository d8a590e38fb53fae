"""The reconciler of the ResourceClaimTemplates that converted pods name.

Admission *converts* a pod with Multus's networks annotation: it gives the pod a claim from a template whose name is
derived from the annotation. This module creates that template, replaces it and the claims of waiting pods when a
definition changes, and deletes it once it is unused. It also writes the warning events (``Notice``) about those pods.
"""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from http import HTTPStatus

from dragoman_hookspecs import ApiRefused, Cluster, Context, DragomanError, api_path
from dragoman_kit.controllers import Notice, WorkQueue
from dragoman_kit.generated import COLLECTIONS, DRA_VERSION, annotation
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_multus._controller import notices
from dragoman_multus._controller.definitions import DRIVER_LABEL
from dragoman_multus._controller.missing_claims import MissingClaims
from dragoman_multus._controller.networks import Networks, Unavailable
from dragoman_multus._controller.requests import Request, Requests
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._controller.vf_counts import VfCounts
from dragoman_multus._controller.watches import (
    CLAIM_ANNOTATION,
    Claim,
    Pod,
    RequestText,
    Template,
    TemplateName,
    Watches,
)
from dragoman_multus._definition.names import UNAVAILABLE
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._pod import named_networks
from dragoman_multus._pod.admission import MAX_LENGTH, template_name
from dragoman_multus._pod.refusal import Refusal, RefusalCause


@dataclass(frozen=True, slots=True, kw_only=True)
class _State:
    """A template, its pods and what it should be.

    ``request`` is the claim that the template should have, and ``refusal`` is why it cannot have one. If both are None,
    the answer is not known yet. A template or claim is *stale* if it differs from the request, or there is a refusal.
    """

    text: RequestText | None
    """The annotations that lead to the template's name, if the template or one of its pods has them."""
    stored: Template | None
    pods: Sequence[Pod]
    waiting_claims: Sequence[Claim]
    """The unallocated claims of the pods that have no node."""
    request: Request | None
    refusal: Refusal | None

    @property
    def is_stale(self) -> bool:
        if self.stored is None or self.request is None:
            return bool(self.stored and self.refusal)
        return (self.stored.text, self.stored.claim_hash) != (self.request.text, self.request.claim_hash)

    @property
    def stale_claims(self) -> list[Claim]:
        return [claim for claim in self.waiting_claims if self._is_stale_claim(claim)]

    def _is_stale_claim(self, claim: Claim) -> bool:
        if self.request is None:
            return bool(self.refusal)
        if claim.claim_hash:
            return claim.claim_hash != self.request.claim_hash
        # Claims from release 0.1.1 have no hash.
        return self.stored is None or self.is_stale or claim.created < self.stored.created


class Templates:
    """Reconciles claim templates, with a template's name as the queue's key. Pods with equal annotations share one."""

    def __init__(
        self, cluster: Cluster, context: Context, settings: MultusSettings, watches: Watches, networks: Networks
    ) -> None:
        self.queue = WorkQueue(self._reconcile, context.logger, workers=4)
        self._cluster = cluster
        self._context = context
        self._settings = settings
        self._watches = watches
        counts = VfCounts(cluster, context, settings, watches)
        self.queues = (counts.queue, self.queue)
        self._requests = Requests(context, settings, watches, networks, counts)
        self._notices = notices.writer(cluster, context)
        self._missing_claims = MissingClaims(cluster, watches)
        self._unused_since: dict[TemplateName, float] = {}
        """When each stored template was first seen without pods."""

        watches.templates.listeners.append(self.queue.add)
        watches.pods.listeners.append(self._pods_changed)
        watches.pending_claims.listeners.append(self._claim_changed)
        watches.quotas.listeners.append(self._namespace_changed)
        watches.queues.listeners.append(self._namespace_changed)
        counts.listeners.append(self._counting_changed)
        networks.listeners.append(self._network_changed)
        networks.rollout.has_stale_claims = self._has_stale_claims

    def _pods_changed(self, name: TemplateName) -> None:
        # No pod waits for a template that exists, so the replicas of a rollout can share one pass.
        self.queue.add(name, after=1 if self._watches.templates.first(name) else 0)

    def _claim_changed(self, pod_uid: str) -> None:
        if pod := self._watches.pods_by_uid.first(pod_uid):
            self._pods_changed(pod.template)

    def _counting_changed(self) -> None:
        for name, _ in self._texts():
            self.queue.add(name)

    def _namespace_changed(self, namespace: str) -> None:
        for name, _ in self._texts():
            if name.namespace == namespace:
                self.queue.add(name)

    def _network_changed(self, network: NetworkName) -> None:
        for name in self._users(network):
            self.queue.add(name)

    def _has_stale_claims(self, network: NetworkName) -> bool:
        return any(state.is_stale or state.stale_claims for state in map(self._state, self._users(network)))

    def _texts(self) -> Iterator[tuple[TemplateName, str]]:
        """Yield the name and the networks annotation of each template that exists or that a pod names."""
        for index in (self._watches.pods, self._watches.templates):
            yield from ((name, holder.text.networks) for name, holder in index.snapshot().items())

    def _users(self, network: NetworkName) -> set[TemplateName]:
        """Return the templates whose annotation may name the network."""
        # Searching the text is enough, except that JSON can spell a name with escapes. So a backslash counts too.
        return {name for name, text in self._texts() if network.name in text or "\\" in text}

    def _state(self, name: TemplateName) -> _State:
        pods, stored = self._watches.pods.get(name), self._watches.templates.first(name)
        # The template's name is only a hash. Find its annotations on the stored template, or else on one of its pods.
        texts = [stored.text] if stored else []
        texts += [pod.text for pod in pods]
        text = next((candidate for candidate in dict.fromkeys(texts) if _leads_to(candidate, name)), None)

        request, refusal = None, None
        if text is not None:
            for_guest = any(pod.is_virtual_machine for pod in pods)
            try:
                request = self._requests.of(text, name.namespace, for_guest=for_guest)
            except Unavailable as error:
                refusal = self._with_advice(error.refusal)

        claims = [claim for pod in pods if not pod.has_node for claim in self._watches.pending_claims.get(pod.uid)]
        return _State(text=text, stored=stored, pods=pods, waiting_claims=claims, request=request, refusal=refusal)

    def _with_advice(self, refusal: Refusal) -> Refusal:
        """Add what to write if a missing definition has the name of a Network, whose classes are not watched here."""
        if refusal.cause is not RefusalCause.MISSING_DEFINITION or refusal.network is None:
            return refusal
        name = refusal.network.name
        with suppress(DragomanError):
            if annotation(self._cluster.get(api_path(COLLECTIONS["DeviceClass"], name)), NETWORK_ANNOTATION):
                message = f"{refusal.message}, and {name} is a Network; {named_networks.advice(name)}"
                return replace(refusal, message=message)
        return refusal

    def _reconcile(self, name: TemplateName) -> None:
        state = self._state(name)
        if state.pods or state.stored is None:
            self._unused_since.pop(name, None)
        elif self._has_expired(name):
            self._delete(state.stored)
            return

        # Delete what is stale, because it cannot be updated.
        # A template's spec is immutable. Kubernetes creates a deleted claim again, from the new template.
        if state.stored and state.is_stale:
            self._delete(state.stored)
        for claim in state.stale_claims:
            with _unless_changed():
                path = _path(name.namespace, "resourceclaims", claim.name)
                self._cluster.delete(path, uid=claim.uid, resource_version=claim.version)

        # Create the missing template, unless its networks are not ready for it yet.
        refusal = state.refusal
        needs_template = state.stored is None or state.is_stale
        if needs_template and state.request and not state.request.is_pending:
            refusal = self._create(name, state.request)

        # Report the pods' warnings.
        warnings = (notice for pod in state.pods for notice in _notices(pod, state, refusal))
        retry_after = self._notices.report(name, warnings, annotations=notices.facts(state.pods, refusal))
        if retry_after is not None:
            self.queue.add(name, after=retry_after)

        # Help the pods that wait for a claim which no longer exists.
        in_force = None if needs_template else state.request
        served = (pod for pod in state.pods if pod.text == state.text)
        retry_after = self._missing_claims.restore(name, served, in_force)
        if retry_after is not None:
            self.queue.add(name, after=retry_after)

    def _has_expired(self, name: TemplateName) -> bool:
        """Return whether an unused template has been idle for long enough. If not, queue it for that time."""
        now = time.monotonic()
        unused_since = self._unused_since.setdefault(name, now)
        left = unused_since + self._settings.idle_seconds - now
        if left > 0:
            self.queue.add(name, after=left)
        return left <= 0

    def _create(self, name: TemplateName, request: Request) -> Refusal | None:
        """Create the template. Return why the API server refuses it, if it does."""
        hashed = {CLAIM_ANNOTATION: request.claim_hash}
        metadata = {
            "name": name.name,
            "labels": {DRIVER_LABEL: self._context.driver_name},
            "annotations": request.text.annotations | hashed,
        }
        body = {
            "apiVersion": DRA_VERSION,
            "kind": "ResourceClaimTemplate",
            "metadata": metadata,
            "spec": {"metadata": {"annotations": hashed}, "spec": request.spec},
        }

        try:
            self._cluster.create(_path(name.namespace, "resourceclaimtemplates"), body)
        except ApiRefused as error:
            if error.status in (HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY, HTTPStatus.BAD_REQUEST):
                self.queue.add(name, after=30)  # a quota or a policy may change
                return Refusal(f"ResourceClaimTemplate {name.name} cannot be created: {error}")
            if error.status != HTTPStatus.CONFLICT:
                raise
            self._replace_unlabelled(name)
        return None

    def _replace_unlabelled(self, name: TemplateName) -> None:
        """Handle a conflict in creating a template: delete the existing one if it is ours and has lost its label.

        Without the label, the cache never shows it. A template that has its label stays: the cache was merely behind.
        """
        stored = self._cluster.get(_template_path(name))
        if annotation(stored, CLAIM_ANNOTATION) and DRIVER_LABEL not in (stored["metadata"].get("labels") or {}):
            self._cluster.delete(_template_path(name), uid=stored["metadata"]["uid"])
            self.queue.add(name)

    def _delete(self, template: Template) -> None:
        with _unless_changed():
            self._cluster.delete(_template_path(template.name), uid=template.uid)


def _leads_to(text: RequestText, name: TemplateName) -> bool:
    """Return whether admission derives this template's name from these annotations."""
    return len(text.networks + text.sysctls) <= MAX_LENGTH and template_name(text.networks, text.sysctls) == name.name


@contextmanager
def _unless_changed() -> Iterator[None]:
    """Ignore a failed precondition: the watch reports the change."""
    try:
        yield
    except ApiRefused as error:
        if error.status != HTTPStatus.CONFLICT:
            raise


def _path(namespace: str, *parts: str) -> str:
    return api_path(f"/apis/{DRA_VERSION}/namespaces", namespace, *parts)


def _template_path(name: TemplateName) -> str:
    return _path(name.namespace, "resourceclaimtemplates", name.name)


def _notices(pod: Pod, state: _State, refusal: Refusal | None) -> Iterator[Notice]:
    """Return the warnings for a pod. Its annotation may differ from the template's, as when their hashes collide."""
    if pod.text == state.text:
        return notices.about(pod, state.request, refusal)
    message = f"its annotation is not that of template {pod.template.name}: add a space to it and recreate the pod"
    return iter([notices.notice(pod, UNAVAILABLE, message)])
