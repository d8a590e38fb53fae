"""Reads the files of ``convert -f``: objects, and also values files, patches and templates that may name a network."""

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
    """The contents of the input files."""

    objects: list[Manifest] = field(default_factory=list)
    """The Kubernetes objects."""
    others: list[Manifest] = field(default_factory=list)
    """The documents that are not objects, such as chart values."""
    unread: list[Manifest] = field(default_factory=list)
    """The files that were not parsed. Each has its text as its only value, which ``text_of`` returns."""
    files: dict[str, Path] = field(default_factory=dict)
    """The file of each manifest, by the manifest's ``source``."""


def read(paths: Sequence[Path], *, quiet: bool) -> Repository:
    """Read files and folders. Unless ``quiet``, report what is skipped on standard error. Raises ``Unreadable``."""
    repository = Repository()
    all_contents = []
    for file in manifests.files(paths):
        # A damaged file with these kinds is an error, because converted output that lacks its objects must not be
        # applied. The report (``quiet``) only counts such a file.
        contents = file.contents(() if quiet else (*KINDS, "ConfigMap", *workloads.KINDS))
        repository.objects.extend(contents.objects)
        repository.others.extend(contents.others)
        repository.files[file.name] = file.path
        repository.files.update((manifest.source, file.path) for manifest in (*contents.objects, *contents.others))
        if contents.error:
            repository.unread.append(Manifest(file.name, {_TEXT: file.text}))
        all_contents.append(contents)

    for file in manifests.files(filter(Path.is_dir, paths), _TEMPLATE_SUFFIXES):
        if any(mentions.find(file.text)):
            repository.files[file.name] = file.path
            repository.unread.append(Manifest(file.name, {_TEXT: file.text}))

    if not quiet:
        manifests.note_skipped(all_contents)
    return repository


def text_of(unread: Manifest) -> str:
    """Return the text of a file that could not be parsed."""
    return str(unread.body[_TEXT])
