"""Reads the flags of multi-networkpolicy-iptables or -nftables from the workload that runs it.

These daemons enforce MultiNetworkPolicy under Multus, and ``policy_notes`` tells the user what replaces each flag.
The flags may stand in the container's arguments, in variables, or in a shell script. Nothing here reads a cluster.
The workload may come from a file, so any part of it may be malformed.
"""

import enum
import posixpath
import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at

NAME: Final = re.compile(r"\bmult(?:i|us)-?network-?policy\b")
"""The daemon in the names of workloads, images and programs. OpenShift calls it multus-networkpolicy."""

_FALSE: Final = frozenset({"0", "f", "F", "false", "False", "FALSE"})
"""The spellings of false that Go's flag parser accepts."""
# The nftables daemon also takes its flags with one dash.
_FLAG: Final = re.compile(r"--?(?P<name>[a-z0-9-]+)(?:=(?P<value>.*))?", re.DOTALL)
_RUNTIME_FLAG: Final = re.compile(r"--?container-runtime-endpoint(=|$)")
_SCRIPT_OPTION: Final = re.compile(r"-[a-z]{0,3}c[a-z]{0,3}")
"""A shell's option ``-c``, alone or in a group such as ``-ec``. The script follows it."""
_ASSIGNMENT: Final = re.compile(r"\w+\+?=(.*)", re.DOTALL)
"""A shell's ``NAME=value`` or ``NAME+=value``, with the value as group 1."""
_VARIABLE: Final = re.compile(r"\$(?:\([\w.-]+\)|\{\w+\}|[A-Za-z_]\w*)")
"""A variable as Kubernetes or a shell writes it: ``$(NAME)``, ``${NAME}`` or ``$NAME``."""
_COMMENT_OR_WORD: Final = re.compile(r"""#.*|((?:"(?:\\.|[^"\\])*"|'[^']*'|\$\([\w.-]+\)|\\.|[^\s;&|()<>'"\\])+)""")
"""A shell comment, or one word as group 1. A word may have quoted parts, ``$(NAME)`` and escaped characters."""
_MAX_NESTING: Final = 4
"""How many levels of scripts within scripts are split into words."""


class Flag(enum.StrEnum):
    """The flags that change which packets pass."""

    ICMP = "accept-icmp"
    ICMPV6 = "accept-icmpv6"
    SOURCE_PREFIX = "allow-ipv6-src-prefix"
    DESTINATION_PREFIX = "allow-ipv6-dst-prefix"
    PLUGINS = "network-plugins"
    V4_INGRESS = "custom-v4-ingress-rule-file"
    V4_EGRESS = "custom-v4-egress-rule-file"
    V6_INGRESS = "custom-v6-ingress-rule-file"
    V6_EGRESS = "custom-v6-egress-rule-file"


SWITCHES: Final = (Flag.ICMP, Flag.ICMPV6)
"""The boolean flags, which never take the next word as their value."""
_FILE_FLAGS: Final = (Flag.V4_INGRESS, Flag.V4_EGRESS, Flag.V6_INGRESS, Flag.V6_EGRESS)


class ConfigMapKey(NamedTuple):
    """An entry of a ConfigMap in the daemon's namespace."""

    name: str
    key: str


@dataclass(frozen=True, slots=True)
class RuleFile:
    """A file of custom rules."""

    path: str
    flags: Sequence[Flag]
    """The flags that name the file."""
    sources: Sequence[ConfigMapKey]
    """One of these holds the file, if a ConfigMap does."""


@dataclass(frozen=True, slots=True)
class Daemon:
    """The configuration of one container that runs the daemon."""

    flags: Mapping[Flag, str]
    """The flags in effect."""
    rule_files: Sequence[RuleFile]
    unread: Sequence[str]
    """The variables and start scripts that may hold more flags."""


def daemons(body: JsonObject) -> list[Daemon]:
    """Return a daemon for each container of a DaemonSet or Deployment that runs one."""
    if body.get("kind") not in ("DaemonSet", "Deployment"):
        return []

    pod = object_at(body, "spec", "template", "spec")
    containers = objects_at(pod, "containers")
    running = list(filter(_runs_daemon, containers))
    # If only the workload's name shows the daemon, take the containers that have its flags, or else the first.
    if not running and NAME.search(text_at(body, "metadata", "name")):
        running = [container for container in containers if _flags(_words(container))] or containers[:1]
    return [_daemon(container, pod) for container in running]


def _runs_daemon(container: JsonObject) -> bool:
    words = _words(container)
    names = (text_at(container, "name"), text_at(container, "image"), *map(posixpath.basename, words[:1]))
    if any(map(NAME.search, names)):
        return True
    # A mirrored image may have any name, but both daemons need the runtime's socket.
    return any(map(_RUNTIME_FLAG.match, words)) and bool(_flags(words))


def _daemon(container: JsonObject, pod: JsonObject) -> Daemon:
    words = _words(container)
    flags = _flags(words)

    files: dict[str, list[Flag]] = {}
    for flag in _FILE_FLAGS:
        if flag in flags:
            files.setdefault(flags[flag], []).append(flag)
    rule_files = [RuleFile(path, named, list(_sources(path, container, pod))) for path, named in files.items()]

    unread = list(_unresolved_variables(words))
    if container.get("command"):
        unread += _start_scripts(words)
    return Daemon(flags, rule_files, list(dict.fromkeys(unread)))


def _unresolved_variables(words: Sequence[str]) -> Iterator[str]:
    """Yield the variables that may stand for flags, and not just for the value of one."""
    for previous, word in pairwise(["", *words]):
        if _VARIABLE.fullmatch(word) and not _needs_value(previous):
            yield word


def _start_scripts(words: Sequence[str]) -> Sequence[str]:
    """Return the programs that a command runs in place of the daemon, which may add flags."""
    if any(NAME.search(posixpath.basename(word)) for word in words):
        return []
    if scripts := [word for word in words if word.endswith(".sh")]:
        return scripts
    # A program that gets the daemon's flags is the daemon under another name.
    return [] if _flags(words) else words[:1]


def _needs_value(word: str) -> bool:
    """Return whether a word is a flag whose value is the next word."""
    match = _FLAG.fullmatch(word)
    return match is not None and match["value"] is None and match["name"] not in SWITCHES


def _flags(words: Sequence[str]) -> dict[Flag, str]:
    """Return the last value of each flag, and leave out those that are off or empty."""
    values = {}
    for word, following in pairwise([*words, ""]):
        match = _FLAG.fullmatch(word)
        if match and match["name"] in tuple(Flag):
            flag = Flag(match["name"])
            values[flag] = _flag_value(flag, match["value"], following)
    return {flag: value for flag, value in values.items() if value}


def _flag_value(flag: Flag, after_equals: str | None, next_word: str) -> str:
    """Return a flag's value as Go reads it, or "" for a switch that is off."""
    if flag not in SWITCHES:
        return next_word if after_equals is None else after_equals
    if after_equals is None:
        return "true"
    return "" if after_equals in _FALSE else after_equals


def _words(container: JsonObject) -> list[str]:
    """Return the command line, with the container's literal variables filled in and its scripts split."""
    variables = {
        text_at(entry, "name"): text_at(entry, "value") for entry in objects_at(container, "env") if "value" in entry
    }

    def value_of(variable: re.Match[str]) -> str:
        return variables.get(variable[0].strip("$(){}"), variable[0])

    words = [*list_at(container, "command"), *list_at(container, "args")]
    filled = [_VARIABLE.sub(value_of, word) for word in words if isinstance(word, str)]
    return list(_with_scripts(filled, depth=0))


def _with_scripts(words: Sequence[str], depth: int) -> Iterator[str]:
    """Yield the words, with each embedded script replaced by its own words.

    A script is the first word after a shell's ``-c`` that is no option. Within a script (``depth`` above 0), the value
    of an assignment such as ``ARGS="--a --b"`` is split too.
    """
    expects_script = False
    for word in words:
        script = None
        if expects_script and not word.startswith("-"):
            script = word
            expects_script = False
        elif _SCRIPT_OPTION.fullmatch(word):
            expects_script = True
        elif depth > 0:
            assignment = _ASSIGNMENT.fullmatch(word)
            script = assignment[1] if assignment else None

        if script is not None and depth < _MAX_NESTING:
            yield from _with_scripts(_shell_words(script), depth + 1)
        else:
            yield word


def _shell_words(script: str) -> list[str]:
    """Split a script into its words, without comments and quotes."""
    # shlex alone would start a comment inside a word such as $#, and give up at an unmatched quote.
    words = _COMMENT_OR_WORD.findall(script.replace("\\\n", ""))
    return [" ".join(shlex.split(word)) for word in words if word]


def _sources(path: str, container: JsonObject, pod: JsonObject) -> Iterator[ConfigMapKey]:
    """Yield the entries of ConfigMaps that may be mounted at a path."""
    path = posixpath.normpath(posixpath.join(text_at(container, "workingDir"), path))
    mounts = {posixpath.normpath(text_at(entry, "mountPath")): entry for entry in objects_at(container, "volumeMounts")}
    # The mount with the longest matching path is the one that holds the file.
    enclosing = [point for point in mounts if f"{path}/".startswith(f"{point}/")]
    folder = max(enclosing, key=len, default="")
    if not folder:
        return

    # Find the file's path within the volume. That is the ConfigMap's key, unless ``items`` maps keys to other paths.
    mount = mounts[folder]
    inside = posixpath.normpath(posixpath.join(text_at(mount, "subPath"), path[len(folder) + 1 :]))
    for volume in (entry for entry in objects_at(pod, "volumes") if text_at(entry, "name") == text_at(mount, "name")):
        for source in (volume, *objects_at(volume, "projected", "sources")):
            config_map = object_at(source, "configMap")
            keys = {text_at(item, "path"): text_at(item, "key") for item in objects_at(config_map, "items")}
            name = text_at(config_map, "name")
            key = keys.get(inside) if keys else inside
            if name and key:
                yield ConfigMapKey(name, key)
