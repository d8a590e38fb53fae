"""Decides whether a pod may start: its policies must be known, and it must have no way past those that select it.

A *bypass* is a way in which a device or a pod can get traffic past the rules in the pod's network namespace. With the
setting ``unenforceable: report``, a selected pod starts in spite of one.

A policy whose networks do not exist would leave its pods open. It holds back their claims on Networks, but only at the
first prepare: a running pod, or one that returns after a reboot, never depends on it.
"""

import contextlib
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import (
    ApiRefused,
    Attachment,
    AttachPending,
    Context,
    DeviceError,
    DragomanError,
    Link,
    Record,
    api_path,
)
from dragoman_kit.wording import some
from dragoman_policy import _bypass, _findings
from dragoman_policy._grants import selecting
from dragoman_policy._names import KIND, is_network_object
from dragoman_policy._node.enforcer import Enforcer
from dragoman_policy._node.link import lacks_class, networks_of_record
from dragoman_policy._node.lookup import NetworkLookup
from dragoman_policy._pods import PodInfo, read_pod
from dragoman_policy._policy import Policy
from dragoman_policy._settings import PolicySettings

_FIRST_LIST_SECONDS: Final = 1.0
"""How long a hook waits for the first list of the node's pods."""
_LOOKUP_SECONDS: Final = 4.5
"""How long the check of a new claim may take. The hook has 5 s."""


class Admission:
    """The checks before a device is prepared, and before a link enters a new pod. Thread-safe."""

    def __init__(self, context: Context, settings: PolicySettings, enforcer: Enforcer) -> None:
        self._context = context
        self._refuses = settings.unenforceable == "refuse"
        self._enforcer = enforcer
        self._lookup = NetworkLookup(context)

    def policies(self, record: Record) -> list[Policy]:
        """Return the policies of a device's namespace. Raises ``AttachPending``."""
        namespace = record.allocation.claim_namespace
        self._enforcer.policies.wait()
        if not self._enforcer.wait_until_compiled(namespace):
            raise AttachPending(f"the agent is still compiling the {KIND} objects of the pod's namespace")

        if (policies := self._enforcer.policies.of(namespace)) is None:
            raise AttachPending(f"this node has never had the list of {KIND} objects: {self._why_unread()}")
        if record.attached is None and lacks_class(record, policies):
            raise AttachPending(
                f"a {KIND} may apply, but the device's DeviceClass is not known until the agent has read the claim "
                "again; check that the agent can reach the API server"
            )
        return policies

    def check_new_claim(self, record: Record) -> None:
        """Refuse a Network's device if a policy that protects no link selects its pod. Raises ``DragomanError``."""
        networks = networks_of_record(record)
        if not any(map(is_network_object, networks)):
            return
        deadline = time.monotonic() + _LOOKUP_SECONDS
        policies = self.policies(record)
        self._require_rights()

        # Make no request for the policies that would hold back no pod even if nothing existed.
        suspects = [policy for policy in policies if not policy.on(networks) and policy.holds_back(lambda _: False)]
        if not suspects:
            return

        # A hook that outlasts its timeout would delay the plugin's calls for other pods, so the requests run apart.
        worker = ThreadPoolExecutor(1)
        unread = (
            f"the agent cannot read whether the networks of {KIND} {some(sorted(each.name for each in suspects))} exist"
        )
        try:
            cause = worker.submit(self._why_held, record, suspects).result(deadline - time.monotonic())
        except TimeoutError:
            raise DeviceError(f"{unread}; the pod waits for the API server") from None
        except DragomanError as error:
            is_denied = isinstance(error, ApiRefused) and error.status == HTTPStatus.FORBIDDEN
            advice = "grant it the rights of agent-access.yaml" if is_denied else "the pod waits for the API server"
            raise DeviceError(f"{unread}: {error}; {advice}") from error
        finally:
            worker.shutdown(wait=False)
        if cause:
            raise DeviceError(f"{cause}; the pod then starts by itself")

    def check_device(self, record: Record) -> None:
        """Refuse a selected device without a link, which no later hook sees. Raises ``DragomanError``."""
        if not self._refuses:
            return
        allocation = record.allocation
        if record.prepared and isinstance(record.prepared.target, Link):
            # Store the pod now, so that its sandbox needs no API server.
            if self._enforcer.policies.has_any_in(allocation.claim_namespace):
                self._enforcer.pods.start()
                with contextlib.suppress(DragomanError):  # the sandbox then waits for the watch
                    self._enforcer.pods.informer.wait(_FIRST_LIST_SECONDS)
                    self._enforcer.pods.save()
            return

        policies = self.policies(record)
        self._require_rights()
        networks = networks_of_record(record)
        if not any(policy.on(networks) for policy in policies):
            return
        for pod in self._new_holders(record):
            if selected := selecting(policies, pod, networks):
                raise _refusal(selected, pod, _bypass.of_record(record))

    def check_link(self, link: Attachment, policies: Sequence[Policy]) -> None:
        """Refuse a link for a new sandbox. Raises ``DeviceError`` or ``AttachPending``."""
        self._require_rights()
        if not (self._refuses and policies):
            return

        pods, known = self._enforcer.pods, link.pod
        pod = pods.get(known) or PodInfo(namespace=known.namespace, name=known.name, uid=known.uid, labels=known.labels)
        if not (selected := selecting(policies, pod, networks_of_record(link.record))):
            self._check_bond(link, pod, policies)
            return

        if pods.obstacle(known) is None:
            pods.start()
            pods.informer.wait(_FIRST_LIST_SECONDS)
        if (obstacle := _bypass.of_record(link.record) or pods.obstacle(known)) is None:
            cause = pods.informer.refusal or "it waits for the API server"
            raise AttachPending(f"{KIND} {selected[0].name} selects the pod, so the agent has to read it: {cause}")
        if obstacle:
            raise _refusal(selected, pod, obstacle)

    def _why_held(self, record: Record, policies: Sequence[Policy]) -> str:
        """Return which of the policies holds back a device's pod, with advice, or "". Raises ``DragomanError``."""
        for pod in self._new_holders(record):
            selected = [policy for policy in policies if policy.selector.matches(pod.labels)]
            if holding := self._lookup.first_holding(selected):
                return f"{_findings.held_pod(holding, pod.name)}; {_findings.release_advice(holding)}"
        return ""

    def _new_holders(self, record: Record) -> list[PodInfo]:
        """Return the node's pods that use a device's claim, except for the target of a running guest's migration."""
        allocation = record.allocation
        fields = {"spec.nodeName": self._context.node_name}
        path = api_path("/api/v1/namespaces", allocation.claim_namespace, "pods", fields=fields)
        pods = filter(None, map(read_pod, self._context.cluster.list(path)))
        holders = (pod for pod in pods if allocation.claim_name in pod.claims)
        return [pod for pod in holders if not _bypass.is_migration_target(pod.labels)]

    def _check_bond(self, link: Attachment, pod: PodInfo, policies: Sequence[Policy]) -> None:
        """Refuse a bond that no policy selects, if a policy selects one of its members."""
        prepared, claim_uid = link.record.prepared, link.record.allocation.claim_uid
        requests = prepared.target.redundant_ports if prepared and isinstance(prepared.target, Link) else ()
        for other in self._enforcer.links_in_pod(link) if requests else ():
            allocation = other.record.allocation
            names = {allocation.request, allocation.request.partition("/")[0]}
            is_member = allocation.claim_uid == claim_uid and not names.isdisjoint(requests)
            if is_member and (selected := selecting(policies, pod, networks_of_record(other.record))):
                raise DeviceError(
                    f"{KIND} {selected[0].name} selects pod {pod.name}, but "
                    f"{_bypass.of_member(other.interface, link.interface)}"
                )

    def _require_rights(self) -> None:
        """Raise ``AttachPending`` while policies may not be read, because the last list may lack any number of them."""
        if self._enforcer.policies.is_forbidden:
            raise AttachPending(f"the pod's policies are not known: {self._why_unread()}")

    def _why_unread(self) -> str:
        problem = self._enforcer.policies.problem()
        return f"{problem.message}; {problem.advice}" if problem else "it waits for the API server"


def _refusal(selected: Sequence[Policy], pod: PodInfo, bypass: str) -> DeviceError:
    return DeviceError(
        f"{KIND} {selected[0].name} selects pod {pod.name}, but {bypass}; this cluster refuses such pods, "
        "so change the pod, or leave it out of the policy"
    )
