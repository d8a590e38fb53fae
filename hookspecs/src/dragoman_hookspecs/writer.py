"""Hooks of a writer.

A ``Writer`` needs ``write_metadata`` and ``remove_metadata``, unless ``report_pod`` is its only hook of this group.
"""

from __future__ import annotations

from dragoman_hookspecs import requests as req
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.descriptors import Writer
from dragoman_hookspecs.results import WrittenMetadata


@hook_of(Writer, required=True)
def write_metadata(request: req.WriteMetadata) -> WrittenMetadata:  # type: ignore[empty-body]
    """Write files for the claim, and return the CDI devices or edits that expose them.

    When: at the end of prepare, after each attach or repair, and at start for prepared claims.
    How often: any number of times. Writing the same data again must change nothing.
    May already be true: older files exist, or a reboot emptied the CDI directory.
    Never: leave a half-written file under its final name.
    Raises: any error fails the claim.
    """


@hook_of(Writer, required=True)
def remove_metadata(request: req.RemoveMetadata) -> None:
    """Remove what ``write_metadata`` wrote for the claim.

    When: at unprepare, after the devices were freed.
    How often: until it succeeds. Files that do not exist count as removed.
    May already be true: the files are gone.
    Never: touch files of another claim.
    Raises: after any error the claim stays in the ledger, and the call is retried.
    """


@hook_of(Writer)
def prune_metadata(request: req.PruneMetadata) -> None:
    """Remove what ``write_metadata`` wrote for every claim that is not in ``request.keep``. Optional.

    When: at start, and after a lost ledger was rebuilt.
    How often: any number of times.
    May already be true: claims ended while this writer was not loaded, or were lost with the ledger.
    Never: touch the files of a claim in ``request.keep``.
    Raises: any error is logged.
    """


@hook_of(Writer)
def report_pod(request: req.ReportPod) -> None:
    """Publish a pod's networks, for example on its object. Optional; a writer may have this hook alone.

    When: once all devices of a sandbox that have the parameter ``reportAs`` are attached, whenever those devices
    change, and at start.
    How often: any number of times, but one call at a time for a sandbox. The pod's first container waits for success.
    May already be true: the same was reported before, or the pod is deleted.
    Never: change the pod's links.
    Raises: any error is shown by ``dragoman status``, and the call is repeated with backoff.
    """
