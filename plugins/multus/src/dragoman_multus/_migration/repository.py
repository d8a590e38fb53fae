"""Reads files with all that may name a network: also values files, patches and templates, which are not objects."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from dragoman_kit.commands import manifests, workloads
from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import KINDS
from dragoman_multus._pod import mentions

_TEXT = "text"
_TEMPLATE_SUFFIXES = (".tpl", ".tmpl", ".gotmpl", ".j2", ".jsonnet", ".libsonnet", ".cue", ".tf")


@dataclass(frozen=True, slots=True)
class Repository:
    """``others`` are the documents that are not objects. Each of ``unread`` has a file's text as its only value.

    ``files`` has the file of each, by its ``source``.
    """

    objects: list[Manifest] = field(default_factory=list)
    others: list[Manifest] = field(default_factory=list)
    unread: list[Manifest] = field(default_factory=list)
    files: dict[str, Path] = field(default_factory=dict)


def read(paths: Sequence[Path], *, quiet: bool) -> Repository:
    """Unless ``quiet``, report what is skipped on standard error. Raises ``Unreadable``."""
    found, skipped = Repository(), []
    for file in manifests.files(paths):
        # The report counts a damaged file, but output that lacks its objects must not be applied.
        contents = file.contents(() if quiet else (*KINDS, "ConfigMap", *workloads.KINDS))
        found.objects.extend(contents.objects)
        found.others.extend(contents.others)
        found.files[file.name] = file.path
        found.files.update((manifest.source, file.path) for manifest in (*contents.objects, *contents.others))
        if contents.error:
            found.unread.append(Manifest(file.name, {_TEXT: file.text}))
        skipped.append(contents)
    for file in manifests.files(filter(Path.is_dir, paths), _TEMPLATE_SUFFIXES):
        if any(mentions.find(file.text)):
            found.files[file.name] = file.path
            found.unread.append(Manifest(file.name, {_TEXT: file.text}))
    if not quiet:
        manifests.note_skipped(skipped)
    return found


def text_of(unread: Manifest) -> str:
    """Return the text of a file that could not be parsed."""
    return str(unread.body[_TEXT])
