"""Finds problems of claims and pods that the ledger does not record, for ``dragoman status`` and the metrics.

Examples are a prepare that failed, and a pod that waits for its devices.

The source is the *engine*, the part of the agent that prepares and attaches devices. It has one worker for each claim,
whose ``reporter`` holds the claim's current problems and warnings.
"""

from collections.abc import Iterator

import msgspec

from dragoman.model.causes import facts_of
from dragoman.model.packages import package_note
from dragoman.reconcile.engine import Engine
from dragoman.reconcile.shared import reallocated
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_kit.wording import some


class ClaimProblems:
    """Lists the current problems of claims and pods."""

    def __init__(self, engine: Engine) -> None:
        self.engine = engine
        self._context = engine.context
        self._workers = engine.workers

    def current(self) -> list[ReportedProblem]:
        """Return the problems."""
        of_links = [*self._of_link_plugins(), *self._of_closed_vlans()]
        return [*self._of_claims(), *self._of_pods(), *self._of_devices(), *of_links, *self._of_status()]

    def pods_waiting(self) -> int:
        """Count the pods that lack a device or whose claim could not be prepared."""
        running = self._context.sandboxes.running
        waiting = self.engine.sandboxes.waiting()
        pods = {running[sandbox_id].sandbox.pod_uid for sandbox_id in waiting if sandbox_id in running}
        for uid, failed in self.engine.claims.failed.recent().items():
            # If the claim's pods are not known, the claim counts as one pod.
            pods.update([consumer.uid for consumer in failed.consumers] or [uid])
        return len(pods)

    def _of_claims(self) -> Iterator[ReportedProblem]:
        for failed in self.engine.claims.failed.recent().values():
            pods = some([consumer.name for consumer in failed.consumers])
            of_pods = f" of {pods}" if pods else ""
            yield ReportedProblem(
                reason="PrepareFailed",
                message=f"{failed.claim}{of_pods} cannot be prepared: {failed.reason}",
                advice="remove the cause; the kubelet retries within 90 s, but with the parameters of the allocation, "
                "so recreate the pod after correcting a class, a network or a claim",
                facts=Facts(claim_uid=failed.claim.uid),
            )

    def _of_pods(self) -> Iterator[ReportedProblem]:
        for uid, worker in self._workers.items():
            if not worker.reporter.problems:  # otherwise the cause is reported already, as a problem of the claim
                for reason in worker.reporter.waiting.values():
                    advice = "see the pod's events; pods that need a link at the same time need a ResourceClaimTemplate"
                    yield ReportedProblem(
                        reason="PodWaiting", message=reason, advice=advice, facts=Facts(claim_uid=uid)
                    )

        for running in self._context.sandboxes.running.values():
            sandbox = running.sandbox
            for entry in self.engine.sandboxes.lookup.reallocations(running):
                yield ReportedProblem(
                    reason=reallocated.REASON,
                    message=f"{sandbox}: {entry.message(sandbox.pod_uid)}",
                    advice=reallocated.ADVICE,
                    facts=Facts(claim_uid=entry.claim.uid),
                )

    def _of_devices(self) -> Iterator[ReportedProblem]:
        for uid, worker in self._workers.items():
            if not any(worker.reporter.warnings.values()):
                continue
            for row in self._context.ledger.of_claim(uid):
                for warning in worker.reporter.warnings.get(row.key, ()):
                    message = f"{row.title} of {row.claim}: {warning.message}"
                    yield ReportedProblem(
                        reason=warning.reason,
                        message=message,
                        advice=warning.advice,
                        facts=msgspec.structs.replace(facts_of(warning), claim_uid=uid),
                    )

    def _of_link_plugins(self) -> Iterator[ReportedProblem]:
        """Yield the link plugins that attached links still use but that are not loaded, and those that fail."""
        attachments, loaded = self._context.ledger.attachments(), self._context.hooks.link_plugins.loaded()
        # An attachment has one *plan* for each link plugin that has worked on its link.
        used = {plan.type for attachment in attachments for plan in attachment.link_plans}
        for type_ in sorted(used - loaded.keys()):
            sandboxes = [attachment.sandbox for attachment in attachments if attachment.link_plan(type_)]
            pods = some(sorted({sandbox.label for sandbox in sandboxes}))
            yield ReportedProblem(
                reason="LinkPluginMissing",
                message=f"link plugin {type_} is not loaded, so nothing verifies or undoes its work for {pods}"
                + package_note("linkPlugins", type_),
                advice="install it again, or replace those pods; dragoman plugins shows why it is not loaded",
                facts=Facts(pod_uids=tuple(sorted({sandbox.pod_uid for sandbox in sandboxes}))),
            )

        for type_, error in self.engine.verifier.link_errors.items():
            yield ReportedProblem(
                reason="LinkPluginFailing",
                message=f"link plugin {type_} cannot verify its links or remove its leftovers: {error}",
                advice="remove the cause; it is retried",
            )

    def _of_closed_vlans(self) -> Iterator[ReportedProblem]:
        if failures := list(self.engine.verifier.tag_filters.failures()):
            pods = some(sorted({sandbox.label for sandbox, _ in failures}))
            yield ReportedProblem(
                reason="ClosedVlansReachable",
                message=f"{pods} can send tagged frames into the VLANs of closed Networks: {failures[0][1]}",
                advice="remove the cause, or give the Network of those pods a VLAN too; it is retried",
                facts=Facts(pod_uids=tuple(sorted({sandbox.pod_uid for sandbox, _ in failures}))),
            )

    def _of_status(self) -> Iterator[ReportedProblem]:
        errors = [error for uid, error in self._context.status.errors.items() if self._context.ledger.of_claim(uid)]
        if errors:
            claims = "a claim" if len(errors) == 1 else f"{len(errors)} claims"
            yield ReportedProblem(
                reason="StatusNotWritten",
                message=f"the device status of {claims} is out of date: {errors[0]}",
                advice="check the API server, its admission rules and the agent's permissions",
            )
