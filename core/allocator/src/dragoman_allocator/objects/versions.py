"""Determine which Kubernetes release's rules apply to a cluster, from the versions of its API server and kubelets."""

import re
from collections.abc import Iterable, Mapping
from typing import Final

from dragoman_allocator.features import RELEASES, Features

_KUBELET: Final = re.compile(r"v?(\d{1,4})\.(\d{1,4})\b")


def server_version(body: Mapping[str, object]) -> tuple[int, int] | None:
    """Return major and minor from a server's ``/version``, where vendors add suffixes such as ``37+``."""
    major, minor = (re.match(r"\d+", str(body.get(part))) for part in ("major", "minor"))
    return (int(major[0]), int(minor[0])) if major and minor else None


def kubelet_version(node: Mapping[str, object]) -> tuple[int, int] | None:
    """Return major and minor of a Node's kubelet. No API server is older than that."""
    match node:
        case {"status": {"nodeInfo": {"kubeletVersion": str(text)}}} if numbers := _KUBELET.match(text):
            return int(numbers[1]), int(numbers[2])
    return None


def known_release(version: tuple[int, int]) -> str | None:
    """Return the newest known release that is not later than the version."""
    return max((release for release in RELEASES if tuple(map(int, release.split("."))) <= version), default=None)


def newest_release(versions: Iterable[tuple[int, int] | None]) -> str:
    """Return the known release for the newest of the versions, but at least the library's default release."""
    return max([Features().rules, *(known_release(version) or "" for version in versions if version)])
