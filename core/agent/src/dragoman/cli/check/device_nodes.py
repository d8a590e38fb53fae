"""Warns of device nodes that no container gets, as far as manifests show that a device has any."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from dragoman.cli.check.parameters import required_values
from dragoman.cli.check.requests import Request
from dragoman_hookspecs import ConfigWarning, JsonObject
from dragoman_kit import device_nodes

_RDMA_TERM: Final = re.compile(
    r"""device\.attributes\[[^]]*\](\.\??rdma|\[\??["']rdma["']\])(\.orValue\(false\)?)?(==true|!=false)?"""
)
_RDMA_NAME: Final = re.compile(r"[^!]*\brdmaDevice\b.*")
_RDMA_VALUES: Final = {("linkLayer", "InfiniBand"), ("driver", "efa")}


def check(spec: JsonObject, requests: Iterable[tuple[Sequence[str], Request]]) -> Iterator[ConfigWarning]:
    """Check a pod's spec. Each request comes with the names that its claim has there."""
    certain, possible = [], []
    for names, request in requests:
        attributes = _attributes(request)
        paths = device_nodes.expected(attributes, request.values)
        certain.append(device_nodes.RequestNodes(names=names, request=request.name, paths=paths))
        paths = device_nodes.expected(attributes | {"rdma": True}, request.values)
        possible.append(device_nodes.RequestNodes(names=names, request=request.name, paths=paths))
    if problem := device_nodes.unused(spec, certain):
        yield ConfigWarning("resourceClaims", f"{problem.message}; {problem.advice}")
    elif _locks_memory(spec) and (problem := device_nodes.unused(spec, possible)):
        condition = "if the devices have RDMA, as IPC_LOCK suggests"
        yield ConfigWarning("resourceClaims", f"{condition}, {problem.message}; {problem.advice}")


def _attributes(request: Request) -> dict[str, object]:
    """Return the values that the selectors ask for."""
    found: dict[str, object] = dict(required_values(request.expressions))
    if len(request.kinds) == 1:
        found["deviceManager"] = request.kinds[0].type
    if any(map(_asks_for_rdma, request.expressions)) or _RDMA_VALUES & found.items():
        found["rdma"] = True
    return found


def _asks_for_rdma(expression: str) -> bool:
    compact = "".join(expression.split())
    terms = (each.strip("()") for each in re.split(r"&&|\|\|", compact))
    return "!(" not in compact and any(_RDMA_TERM.fullmatch(each) or _RDMA_NAME.fullmatch(each) for each in terms)


def _locks_memory(spec: JsonObject) -> bool:
    for container in spec.get("containers") or ():
        match container:
            case {"securityContext": {"capabilities": {"add": list(added)}}} if "IPC_LOCK" in added:
                return True
    return False
