"""Reads kubeconfig files, and selects a context from them.

The official client's reader refuses files that kubectl accepts, and takes the current context from the last file.
A parser's errors can quote credentials, so their text is never passed on.
"""

import contextlib
import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import msgspec
import yaml

from dragoman.kube.client.errors import AccessError
from dragoman_hookspecs import JsonObject
from dragoman_kit.wording import similar_names, some

PATH_KEYS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")
"""The keys of a cluster or a user whose values are paths, which may be relative to the kubeconfig."""


@dataclass(frozen=True, slots=True, repr=False)
class Context:
    """A kubeconfig context: the entries of its cluster and its user, with absolute paths."""

    cluster: JsonObject
    user: JsonObject = field(default_factory=dict)
    save: Callable[[], None] | None = None
    """Stores a renewed auth-provider token in the kubeconfig."""
    namespace: str = "default"
    socket: Path | None = None
    """A Unix socket to connect to instead of the server's address."""


class _Cluster(msgspec.Struct, rename="kebab"):
    """The keys of a cluster whose types are checked here.

    The official client checks none: ``insecure-skip-tls-verify: "false"`` would turn verification off.
    """

    server: str
    proxy_url: str = ""
    insecure_skip_tls_verify: bool = False


@dataclass(frozen=True, slots=True, repr=False)
class _File:
    """A kubeconfig file. An auth-provider's token is renewed in place, in ``content``."""

    path: Path
    content: JsonObject

    def save(self) -> None:
        """Write the content back."""
        self.path.write_text(yaml.safe_dump(self.content))


def load(paths: Sequence[Path], name: str | None) -> Context:
    """Return the named or the current context. The first file to define something wins. Raises ``AccessError``."""
    try:
        return _select([_read(path) for path in paths], name)
    except OSError as error:
        raise AccessError(f"{error.filename} cannot be read: {error.strerror}") from None
    except yaml.YAMLError, AttributeError, KeyError, RecursionError, TypeError, ValueError:
        why = "it must be a YAML mapping whose contexts, clusters and users are lists of named entries"
        raise AccessError(f"the kubeconfig cannot be read: {why}") from None


def convert[T](entry: JsonObject, kind: type[T], what: str) -> T:
    """Check the types of an entry. Raises ``AccessError``, which names types and paths but no values."""
    try:
        return msgspec.convert(entry, kind)
    except msgspec.ValidationError as error:
        raise AccessError(f"the kubeconfig cannot be read: {what}: {error}") from None


def _read(path: Path) -> _File:
    """Parse a file as kubectl does: it may be empty, and only its first YAML document counts."""
    data = path.read_bytes()
    # JSON may be indented with tabs, which YAML forbids.
    with contextlib.suppress(ValueError):
        return _File(path, json.loads(data) or {})
    try:
        document = next(yaml.safe_load_all(data), None)
    except yaml.MarkedYAMLError as error:
        line = f" at line {error.problem_mark.line + 1}" if error.problem_mark else ""
        raise AccessError(f"the kubeconfig cannot be read: {path} is not valid YAML{line}") from None
    return _File(path, document or {})


def _select(files: Sequence[_File], name: str | None) -> Context:
    name = name or next(filter(None, (file.content.get("current-context") for file in files)), "")
    if not name:
        raise AccessError("the kubeconfig has no current-context")
    context, _ = _find(files, "context", name)
    if not context:
        raise AccessError(f"the kubeconfig has no context {name!r}{_other_contexts(files, name)}")

    cluster, _ = _find(files, "cluster", context["cluster"])
    if not cluster:
        raise AccessError(f"the kubeconfig has no cluster {context['cluster']!r}")
    convert(cluster, _Cluster, f"cluster {context['cluster']!r}")

    user, user_file = _find(files, "user", context.get("user", ""))
    return Context(cluster, user, user_file.save if user_file else None, str(context.get("namespace", "default")))


def _other_contexts(files: Sequence[_File], missing: str) -> str:
    """Return a clause that lists the kubeconfig's contexts, beginning with those that resemble the missing one."""
    names = {str(named["name"]) for file in files for named in file.content.get("contexts") or ()} - {missing}
    if not names:
        return ""

    similar = similar_names(missing, sorted(names))
    others = sorted(names.difference(similar))
    return f" (it has {some([repr(name) for name in (*similar, *others)])})"


def _find(files: Sequence[_File], section: str, name: str) -> tuple[JsonObject, _File | None]:
    """Return the first context, cluster or user of this name, and its file. The entry is empty if there is none."""
    for file in files:
        for named in file.content.get(f"{section}s") or ():
            if named["name"] == name:
                entry = {key: value for key, value in (named.get(section) or {}).items() if value}
                return _with_absolute_paths(entry, file.path.absolute().parent), file
    return {}, None


def _with_absolute_paths(entry: JsonObject, folder: Path) -> JsonObject:
    absolute: JsonObject = {key: str(folder / entry[key]) for key in PATH_KEYS if key in entry}
    match entry:
        case {"exec": {"command": str(command)} as plugin} if "/" in command:
            absolute["exec"] = {**plugin, "command": str(folder / command)}
    return entry | absolute
