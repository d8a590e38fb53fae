"""Checks that the agent sees the pods' network namespaces and can write their sysctls."""

import os
from collections.abc import Collection, Mapping
from pathlib import Path

from dragoman.model.problems import BlockingProblem
from dragoman_kit import netns
from dragoman_kit.reports import ReportedProblem


def is_visible(path: str) -> bool:
    """Return whether the path is a namespace here. Without mount propagation it is an empty file."""
    try:
        with netns.opened(path):
            return True
    except OSError:
        return False


def namespace_problems(hidden: Collection[str], pods: Mapping[str, str]) -> list[ReportedProblem]:
    """Return a problem that names the mount which the agent lacks, if that is why namespaces are ``hidden`` from it.

    ``pods`` maps the path of each running pod's network namespace to the pod's name.
    """
    for path in sorted(hidden):
        if advice := _advice(Path(path), all_hidden=len(hidden) == len(pods)):
            message = f"the agent cannot see the network namespace {path} of running pod {pods[path]}"
            return [BlockingProblem(reason="NetnsNotVisible", message=message, advice=advice)]
    return []


def folder_problems(folder: Path | None) -> list[ReportedProblem]:
    """Report that a container lacks the folder of the namespaces. This needs no running pod."""
    if folder is None or folder.is_dir():
        return []
    message = f"the agent cannot see {folder}, where the runtime puts the pods' network namespaces"
    advice = _advice(folder / "any", all_hidden=True) or ""  # as for any namespace in that folder
    return [BlockingProblem(reason="NetnsNotVisible", message=message, advice=advice)]


def sysctl_problems(proc: Path) -> list[ReportedProblem]:
    """Report a read-only ``/proc/sys``, which is what an unprivileged container has."""
    folder = proc / "sys" / "net"
    if folder.is_dir() and not os.statvfs(folder).f_flag & os.ST_RDONLY:
        return []
    return [
        ReportedProblem(
            reason="SysctlsReadOnly",
            message=f"{folder} is missing or read-only, so interface sysctls cannot be set",
            advice="mount the host's /proc at /host/proc and set paths.proc to /host/proc",
        )
    ]


def _advice(path: Path, *, all_hidden: bool) -> str | None:
    """Return how to make the namespace at ``path`` visible.

    Return None if the path is missing while other pods' namespaces are visible: then it was just removed.
    """
    if path.is_relative_to("/proc"):
        return "run the agent with hostPID: true (chart: agent.hostPID)" if all_hidden else None
    if path.exists():
        return f"give the agent's mount of {path.parent} mountPropagation: HostToContainer"
    fix = f"mount the host's {path.parent} into the agent with mountPropagation: HostToContainer (chart: host.netnsDir)"
    return fix if all_hidden else None
