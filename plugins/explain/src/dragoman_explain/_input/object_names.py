"""Parses object names on the command line: ``claim/NAME``, ``claim NAME``, ``pod/NAMESPACE/NAME`` or a file."""

import re
import shlex
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from dragoman_explain._model.store import ALL_WORKLOADS, CUSTOM_WORKLOADS, NAMESPACED, Key, Misused
from dragoman_kit.commands.terminal import printable
from dragoman_kit.wording import similar_names

_WORDS: Final = {
    "ResourceClaim": ("claim", "claims", "resourceclaim", "resourceclaims"),
    "ResourceClaimTemplate": ("template", "templates", "resourceclaimtemplate", "resourceclaimtemplates"),
    "Pod": ("pod", "pods", "po"),
    "Deployment": ("deployment", "deployments", "deploy"),
    "StatefulSet": ("statefulset", "statefulsets", "sts"),
    "DaemonSet": ("daemonset", "daemonsets", "ds"),
    "ReplicaSet": ("replicaset", "replicasets", "rs"),
    "Job": ("job", "jobs"),
    "CronJob": ("cronjob", "cronjobs", "cj"),
    **{kind: (kind.lower(), f"{kind.lower()}s") for kind in CUSTOM_WORKLOADS},
    "ResourceSlice": ("slice", "slices", "resourceslice", "resourceslices"),
    "DeviceClass": ("class", "classes", "deviceclass", "deviceclasses"),
    "DeviceTaintRule": ("rule", "rules", "devicetaintrule", "devicetaintrules"),
    "Node": ("node", "nodes", "no"),
    "Namespace": ("namespace", "namespaces", "ns"),
}
_KINDS: Final = {word: kind for kind, words in _WORDS.items() for word in words} | {"lws": "LeaderWorkerSet"}
_GROUP: Final = re.compile(r"(\.v\d\w*)?\.(resource\.k8s\.io|apps|batch|\w+\.x-k8s\.io|ray\.io|kubeflow\.org)$")
"""The optional version and the API group after a kind, as in ``deployment.v1.apps``."""
SUBJECTS: Final = ("ResourceClaim", "ResourceClaimTemplate", "Pod")
_EXPLAINABLE: Final = (*SUBJECTS, *ALL_WORKLOADS)
_REMOVABLE: Final = tuple(kind for kind in _WORDS if kind not in ALL_WORKLOADS)


def is_file(text: str) -> bool:
    """Return whether a subject names a file, a folder or standard input."""
    return text == "-" or (bool(text) and Path(text).exists())


def joined(words: Sequence[str]) -> Sequence[str]:
    """Turn kubectl's ``KIND NAME...`` into ``KIND/NAME...``, and return any other subjects as they are."""
    if len(words) < 2 or _kind(words[0]) is None:
        return words
    kind, *names = words
    # A folder may be called deploy or pods.
    if is_file(kind) and all(is_file(name) or "/" in name for name in names):
        return words
    return [f"{kind}/{name}" for name in names]


def check_subject(text: str) -> None:
    """Raise ``Misused`` unless the text names a file, or an object that can be explained."""
    if is_file(text):
        return

    word, _, name = text.partition("/")
    kind = _kind(word)
    if kind == "Node":
        command = shlex.join(["dragoman", "status", printable(name) or "NODE"])
        raise Misused(f"{text!r} cannot be explained: for a node, use {command}")
    if kind is not None and kind not in _EXPLAINABLE:
        raise Misused(f"{text!r} cannot be explained: give a file, or one of the kinds {_listed(_EXPLAINABLE)}")
    if _key(text, "") is None:
        raise Misused(
            f"{text!r} names no object or file: {_misspelt(word)}give a kind and a name, such as {_example(text)}; "
            f"kinds are {_listed(_EXPLAINABLE)}; for any other workload, name one of its pods or give its file"
        )


def parse(text: str, namespace: str) -> Key:
    """Read ``KIND/NAME`` or ``KIND/NAMESPACE/NAME``, of a checked subject or of ``--without``. Raises ``Misused``."""
    if (key := _key(text, namespace)) is None:
        raise Misused(
            f"{text!r} names no object: give KIND/NAME or KIND/NAMESPACE/NAME; kinds are {_listed(_REMOVABLE)}"
        )
    return key


def short_name(key: Key) -> str:
    """Return an object's display name, such as ``claim default/nic``."""
    name = f"{key.namespace}/{key.name}" if key.namespace else key.name
    return f"{_WORDS[key.kind][0]} {name}"


def _kind(word: str) -> str | None:
    """Return the kind that a word names. A version and group may follow, as in ``kubectl get -o name``."""
    return _KINDS.get(_GROUP.sub("", word.lower()))


def _key(text: str, namespace: str) -> Key | None:
    word, *names = text.split("/")
    kind = _kind(word)
    if kind is None or not all(names):
        return None
    match names:
        case [name]:
            return Key(kind, namespace if kind in NAMESPACED else "", name)
        case [own_namespace, name] if kind in NAMESPACED:
            return Key(kind, own_namespace, name)
    return None


def _misspelt(word: str) -> str:
    """Return the start of a sentence that asks whether a similar kind was meant, or ""."""
    similar = similar_names(word, (known for known, kind in _KINDS.items() if kind in _EXPLAINABLE))
    if _kind(word) or not similar:
        return ""
    return f"did you mean {_WORDS[_KINDS[similar[0]]][0]}/NAME? Otherwise "


def _example(text: str) -> str:
    if kind := _kind(text.partition("/")[0]):
        return f"{_WORDS[kind][0]}/NAME"
    # A name with a dot is more likely that of a missing file.
    return f"pod/{text}" if re.fullmatch(r"([a-z0-9-]+/)?[a-z0-9-]+", text) else "pod/NAME"


def _listed(kinds: Sequence[str]) -> str:
    return ", ".join(_WORDS[kind][0] for kind in kinds)
