"""The agent's writer of the pod annotation ``k8s.v1.cni.cncf.io/network-status``, in which Multus lists a pod's links.

``entries`` reads the links from the pod's namespace, and ``annotation`` sends them to the API server.
"""

from dataclasses import dataclass

from dragoman_hookspecs import Context, ReportPod, Writer, hookimpl
lazy from dragoman_multus._status import annotation


@dataclass(frozen=True, slots=True, kw_only=True)
class StatusSettings:
    """The annotation with a pod's networks."""

    required: bool = False
    """If true, pods wait while the agent lacks the right to write their `network-status` annotation."""


class _NetworkStatus:
    def __init__(self, context: Context, settings: StatusSettings) -> None:
        self._logger = context.logger
        self._required = settings.required

    @hookimpl
    def report_pod(self, request: ReportPod) -> None:
        """Write the annotation."""
        annotation.write(request, required=self._required, logger=self._logger)


writer = Writer(settings_key="multusStatus", settings=StatusSettings, create=_NetworkStatus, concurrent=4)
