"""Helps ``dragoman config check`` to skip the files and objects that a repository holds for other programs.

It recognizes those that only look like ours, and sums up everything that was skipped in one note.
"""

import json
import re
from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Final

from dragoman.model.spelling import near_miss
from dragoman.settings import Settings
from dragoman_hookspecs import JsonObject
from dragoman_kit import schema
from dragoman_kit.commands import manifests
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.documents import DocumentError, parse_settings
from dragoman_kit.wording import some

_TOP_LEVEL_KEY: Final = re.compile(r"""^["']?([\w-]+)["']?:""", re.MULTILINE)
_CLAIM_FIELD: Final = re.compile(r'"(resourceClaim\w*|claims)":', re.IGNORECASE)
_KINDS_SHOWN: Final = 4


@dataclass(slots=True)
class Skipped:
    """What the check has skipped."""

    kinds: Counter[str] = field(default_factory=Counter)
    """The number of unchecked objects of each kind."""
    not_objects: list[str] = field(default_factory=list)
    """The places of documents that are not Kubernetes objects."""
    unreadable: list[str] = field(default_factory=list)
    """The files that cannot be parsed, such as templates."""
    patches: list[str] = field(default_factory=list)
    """The files with JSON patches or inline patches."""

    def summary(self) -> str:
        """Return a one-line summary, or "" if nothing was skipped."""
        parts = []
        if common := self.kinds.most_common(_KINDS_SHOWN):
            listed = ", ".join(f"{count} {kind}" for kind, count in common)
            rest = self.kinds.total() - sum(count for _, count in common)
            parts.append(f"not checked: {listed}" + (f" and {rest} of other kinds" if rest else ""))
        for reason, places in (("not Kubernetes objects", self.not_objects), ("templates or invalid", self.unreadable)):
            if places:
                shown = 3 if len(places) <= 3 else 1  # a short list whole, a long one by one example
                parts.append(f"skipped, as {reason}: {some(places, shown)}")
        if self.patches:
            advice = "to check their result, pipe in the output of `kustomize build`"
            parts.append(f"JSON patches and inline patches are not applied: {some(self.patches)}; {advice}")
        return "; ".join(parts)


def has_foreign_keys(file: manifests.File, own_kinds: Collection[str]) -> bool:
    """Return whether a file that is named like our settings is another program's.

    That is so if none of its keys resembles a setting, if it is a JSON list, or if it is an object of none of
    ``own_kinds``. The file may be a template, and so not valid YAML.
    """
    try:
        documents = parse_settings(file.content, toml=file.path.suffix == ".toml")
    except DocumentError:
        keys = _TOP_LEVEL_KEY.findall(file.text)
    else:
        keys = [str(key) for document in documents if isinstance(document, dict) for key in document]
        if not keys:
            return file.path.suffix == ".json" and any(isinstance(document, list) for document in documents)
    if "kind" in keys:
        return not any(kind.lower() in file.text.lower() for kind in own_kinds)
    known = schema.keys(Settings)
    return bool(keys) and not any(key in known or near_miss(key, known) for key in keys)


def only_resembles_pods(body: JsonObject) -> bool:
    """Recognize an object without claims that has the shape of a pod spec somewhere, as Kyverno's policies do."""
    templates = pod_templates(body, include_missing=True)
    # A template is ``partial`` if it was found by its shape, in an object of an unknown kind.
    is_guess = bool(templates) and all(template.partial for template in templates)
    return is_guess and not _CLAIM_FIELD.search(json.dumps(body))
