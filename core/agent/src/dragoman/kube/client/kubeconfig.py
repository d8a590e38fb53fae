"""Selects a context from kubeconfig files, which the official client reads and merges.

That client's errors quote whole user entries, so their text is never passed on.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

import msgspec
import yaml
from kubernetes.config import ConfigException
from kubernetes.config.kube_config import KubeConfigMerger

from dragoman.kube.client.errors import AccessError
from dragoman_hookspecs import JsonObject

T = TypeVar("T")

PATH_KEYS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")


@dataclass(frozen=True, slots=True, repr=False)
class Context:
    """The entries of a cluster and a user, with absolute paths. ``save`` stores a renewed auth-provider token."""

    cluster: JsonObject
    user: JsonObject = field(default_factory=dict)
    save: Callable[[], None] | None = None
    namespace: str = "default"
    socket: Path | None = None


class _Cluster(msgspec.Struct, rename="kebab"):
    """The official client checks no types: ``insecure-skip-tls-verify: "false"`` would turn verification off."""

    server: str
    proxy_url: str = ""
    insecure_skip_tls_verify: bool = False


def load(files: Sequence[Path], name: str | None) -> Context:
    """Return the named or the current context. The first file to define something wins. Raises ``AccessError``."""
    try:
        # The official client refuses empty files, and takes the current context from the last file.
        merger: Any = KubeConfigMerger(os.pathsep.join(map(str, filter(_has_content, files))))
        name = name or next(filter(None, (each.get("current-context") for each in merger.config_files.values())), "")
        if not name:
            raise AccessError("the kubeconfig has no current-context")
        if not (context := _entry(merger, "context", name)):
            raise AccessError(f"the kubeconfig has no context {name!r}")
        if not (cluster := _entry(merger, "cluster", context["cluster"])):
            raise AccessError(f"the kubeconfig has no cluster {context['cluster']!r}")
        convert(cluster, _Cluster, f"cluster {context['cluster']!r}")
        user = _entry(merger, "user", context.get("user", ""))
        return Context(cluster, user, merger.save_changes, str(context.get("namespace", "default")))
    except OSError as error:
        raise AccessError(f"{error.filename} cannot be read: {error.strerror}") from None
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark
        why = f"{mark.name} is not valid YAML at line {mark.line + 1}" if mark else "it is not valid YAML"
    except (ConfigException, yaml.YAMLError, AttributeError, KeyError, RecursionError, TypeError, ValueError):
        why = "it must be a YAML mapping whose contexts, clusters and users are lists of named entries"
    raise AccessError(f"the kubeconfig cannot be read: {why}")


def convert(entry: JsonObject, kind: type[T], what: str) -> T:
    """Check the types of an entry. Raises ``AccessError``, which names types and paths but no values."""
    try:
        return msgspec.convert(entry, kind)
    except msgspec.ValidationError as error:
        raise AccessError(f"the kubeconfig cannot be read: {what}: {error}") from None


def _has_content(file: Path) -> bool:
    return file.is_fifo() or bool(file.read_bytes().strip())  # A pipe, as from <(command), can be read only once.


def _entry(merger: Any, section: str, name: str) -> JsonObject:
    node = merger.config and merger.config[f"{section}s"].get_with_name(name, safe=True)
    if not node:
        return {}
    entry = {key: value for key, value in (node.value.get(section) or {}).items() if value}
    folder = Path(node.path).absolute().parent
    match entry:
        case {"exec": {"command": str(command)} as plugin} if "/" in command:
            entry["exec"] = {**plugin, "command": str(folder / command)}
    return entry | {key: str(folder / entry[key]) for key in PATH_KEYS if key in entry}
