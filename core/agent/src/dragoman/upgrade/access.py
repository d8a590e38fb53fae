"""Checks that a new agent has the capabilities, folders, kubelet and API rights that it needs, before it takes over.

The checks only ask whether the access exists, and do not use it.
"""

import asyncio
import os
import re
from collections.abc import Iterator
from http import HTTPStatus
from pathlib import Path

import msgspec

from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient
from dragoman.kubelet.sockets import has_live_agent, is_listening
from dragoman.model.errors import Unavailable
from dragoman.settings import Settings
from dragoman_kit.reports import ReportedProblem

_CAPABILITIES = {"NET_ADMIN": 12, "SYS_ADMIN": 21}
"""Bit numbers from capability.h. No link can be moved into a pod without both."""
_DRA = "resource.k8s.io"
_RIGHTS = (
    *((verb, _DRA, "resourceslices") for verb in ("list", "watch", "create", "update", "delete")),
    ("get", _DRA, "resourceclaims"),
    ("patch", _DRA, "resourceclaims/status"),
    ("get", "", "nodes"),
    ("list", "", "pods"),
)
"""The permissions that the agent needs: verb, API group and resource."""


class _Verdict(msgspec.Struct):
    allowed: bool = False


class _Review(msgspec.Struct):
    status: _Verdict


def capability_problems(status: str) -> Iterator[ReportedProblem]:
    """Check the effective capabilities in the text of ``/proc/self/status``."""
    effective = re.search(r"^CapEff:\s*([0-9a-f]+)$", status, re.MULTILINE)
    if not effective:
        return

    mask = int(effective[1], 16)
    missing = [name for name, bit in _CAPABILITIES.items() if not mask & (1 << bit)]
    if missing:
        yield ReportedProblem(
            reason="CapabilityMissing",
            message=f"the agent lacks the capability {' and '.join(missing)}",
            advice="run it as root, with that in securityContext.capabilities.add",
        )


def host_problems(settings: Settings) -> Iterator[ReportedProblem]:
    """Check the folders that the agent writes to, the host's procfs, and that a kubelet uses the root folder."""
    paths, root = settings.paths, settings.paths.kubelet_root
    # A kubelet shows by its own socket, or by the old agent's socket below the same root folder.
    has_kubelet = is_listening(root / "pod-resources" / "kubelet.sock") or has_live_agent(root, settings.driver_name)
    if not has_kubelet:
        yield ReportedProblem(
            reason="NotRegistered",
            message=f"no kubelet runs in {root}",
            advice="set paths.kubeletRoot (chart: host.preset or host.kubeletRoot) to the kubelet's root folder",
        )

    if not (paths.proc / "sys" / "kernel" / "random" / "boot_id").exists():
        advice = "mount the host's /proc/sys/kernel/random there, or correct paths.proc"
        yield ReportedProblem(reason="MountMissing", message=f"{paths.proc} has no boot id", advice=advice)
    if not (paths.sys / "class" / "net").is_dir():
        advice = "mount the host's /sys there, or correct paths.sys"
        yield ReportedProblem(reason="MountMissing", message=f"{paths.sys} lists no links", advice=advice)

    kubelet_folders = root / "plugins_registry", root / "plugins" / settings.driver_name
    for folder in (paths.cdi_dir, paths.state_dir, paths.run_dir, *kubelet_folders):
        if not _can_write(folder):
            advice = "mount the host's folder there, writable"
            yield ReportedProblem(reason="MountMissing", message=f"the agent cannot write to {folder}", advice=advice)


async def api_problems(client: KubeClient, node: str) -> list[ReportedProblem]:
    """Ask the API server whether the agent may publish devices and prepare claims."""
    try:
        allowed = await asyncio.gather(*(_may(client, node, *right) for right in _RIGHTS))
    except (ApiError, Unavailable) as error:
        if isinstance(error, ApiError) and error.status != HTTPStatus.UNAUTHORIZED:
            return []  # The server does not answer access reviews. A missing right then shows after the handover.
        advice = "check its address (chart: apiServer.host) and the agent's credentials"
        return [
            ReportedProblem(reason="PublishFailed", message=f"the API server cannot be used: {error}", advice=advice)
        ]

    denied = [f"{verb} {resource}" for (verb, _, resource), may in zip(_RIGHTS, allowed, strict=True) if not may]
    if not denied:
        return []
    advice = "bind its account to the agent's ClusterRole"
    return [ReportedProblem(reason="PublishFailed", message=f"the agent may not {', '.join(denied)}", advice=advice)]


async def _may(client: KubeClient, node: str, verb: str, group: str, resource: str) -> bool:
    """Return whether the agent has this right, according to a SelfSubjectAccessReview."""
    resource, _, subresource = resource.partition("/")
    attributes = {"verb": verb, "group": group, "resource": resource, "subresource": subresource}
    body = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SelfSubjectAccessReview",
        "spec": {"resourceAttributes": attributes | {"name": node if resource == "nodes" else ""}},
    }
    answer = await client.request("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", body=body)
    try:
        return msgspec.json.decode(answer, type=_Review).status.allowed
    except msgspec.DecodeError as error:
        raise Unavailable(f"its answer to an access review cannot be read: {error}") from error


def _can_write(folder: Path) -> bool:
    """Return whether the agent can write to the folder. A missing one is created later, so its parent decides."""
    existing = next(path for path in (folder, *folder.parents) if os.path.exists(path))  # noqa: PTH110 - never raises
    return existing.is_dir() and os.access(existing, os.W_OK)
