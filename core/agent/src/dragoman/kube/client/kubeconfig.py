"""Reads kubeconfig files by client-go's rules.

The official Python loader is not used: it merges files in another order, ignores impersonation, quotes whole user
entries in its errors, and imports 12 MB of modules. No error raised here contains a value from a user entry.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, TypeVar

import msgspec

from dragoman.kube.client.errors import AccessError
from dragoman_kit import documents

T = TypeVar("T")

_PATH_KEYS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")


class Cluster(msgspec.Struct, rename="kebab", omit_defaults=True):
    """``clusters[].cluster``."""

    server: str
    certificate_authority: str = ""
    certificate_authority_data: str = ""
    insecure_skip_tls_verify: bool = False
    tls_server_name: str = ""
    proxy_url: str = ""
    extensions: list[dict[str, Any]] = []


class Variable(msgspec.Struct):
    """An environment variable of an exec plugin."""

    name: str
    value: str = ""


class ExecPlugin(msgspec.Struct, rename="camel"):
    """``users[].user.exec``."""

    api_version: str
    command: str
    args: list[str] = []
    env: list[Variable] = []
    install_hint: str = ""
    provide_cluster_info: bool = False
    interactive_mode: str = "IfAvailable"


class User(msgspec.Struct, rename="kebab"):
    """``users[].user``."""

    token: str = ""
    token_file: str = msgspec.field(default="", name="tokenFile")
    username: str = ""
    password: str = ""
    client_certificate: str = ""
    client_certificate_data: str = ""
    client_key: str = ""
    client_key_data: str = ""
    exec: ExecPlugin | None = None
    auth_provider: dict[str, Any] | None = None
    as_user: str = msgspec.field(default="", name="as")
    as_uid: str = ""
    as_groups: list[str] = []
    as_user_extra: dict[str, list[str]] = {}

    def __repr__(self) -> str:
        return "User(...)"


class Context(msgspec.Struct):
    """A cluster and the user to be there, with absolute paths. ``name`` and ``files`` say where they came from."""

    cluster: Cluster
    user: User = msgspec.field(default_factory=User)
    name: str = ""
    files: Sequence[Path] = ()


class _ContextEntry(msgspec.Struct):
    cluster: str
    user: str = ""


class _File(msgspec.Struct, rename="kebab"):
    current_context: str = ""
    clusters: list[dict[str, Any]] = []
    contexts: list[dict[str, Any]] = []
    users: list[dict[str, Any]] = []


def load(files: Sequence[Path], context: str | None) -> Context:
    """Return the named or the current context. The first file to define a name wins. Raises ``AccessError``."""
    parsed = {path: _read(path) for path in files}
    name = context or next((file.current_context for file in parsed.values() if file.current_context), "")
    if not name:
        raise AccessError("the kubeconfig has no current-context")
    entry = next(_find(parsed, "context", name, _ContextEntry), None)
    if entry is None:
        raise AccessError(f"the kubeconfig has no context {name!r}")
    cluster = next(_find(parsed, "cluster", entry.cluster, Cluster), None)
    if cluster is None:
        raise AccessError(f"the kubeconfig has no cluster {entry.cluster!r}")
    return Context(cluster, next(_find(parsed, "user", entry.user, User), User()), name, files)


def _read(path: Path) -> _File:
    try:
        document = next(iter(documents.parse(path.read_bytes())), None)
    except OSError as error:
        raise AccessError(f"{path} cannot be read: {error.strerror}") from None
    except documents.DocumentError as error:
        # The rest of the parser's message may quote a token.
        position = str(error).partition(":")[0]
        where = f" at {position}" if position.startswith("line ") else ""
        raise AccessError(f"the kubeconfig cannot be read: {path} is not valid YAML{where}") from None
    return _convert(_without_nulls(document or {}), _File, str(path))


def _find(parsed: dict[Path, _File], section: str, name: str, kind: type[T]) -> Iterator[T]:
    for path, file in parsed.items():
        for entry in getattr(file, f"{section}s"):
            if entry.get("name") == name:
                what = f"{section} {name!r}"
                values = _convert(entry.get(section, {}), dict[str, Any], what)
                yield _convert(_with_absolute_paths(values, path.absolute().parent), kind, what)


def _with_absolute_paths(values: dict[str, Any], folder: Path) -> dict[str, Any]:
    resolved = values | {key: str(folder / str(values[key])) for key in _PATH_KEYS if values.get(key)}
    match values:
        case {"exec": {"command": str(command)}} if "/" in command:
            resolved["exec"] = values["exec"] | {"command": str(folder / command)}
    return resolved


def _convert(value: Any, kind: type[T], what: str) -> T:
    try:
        return msgspec.convert(value, kind)
    except msgspec.ValidationError as error:  # It names types and paths, never values.
        raise AccessError(f"the kubeconfig cannot be read: {what}: {error}") from None


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_nulls(member) for key, member in value.items() if member is not None}
    return [_without_nulls(member) for member in value] if isinstance(value, list) else value
