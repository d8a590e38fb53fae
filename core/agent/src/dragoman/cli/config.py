"""``dragoman config``: what is set and where it comes from, and checks of files without a node or a cluster."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import click

from dragoman.cli import descriptors, manifests
from dragoman.cli.config_show import show_config
from dragoman.cli.output import printable
from dragoman.config import LayeredFault, Settings, SettingsError
from dragoman.config.files import check_single, documents
from dragoman.config.kinds import CLUSTER_CONFIG, NODE_CONFIG
from dragoman.config.validation import check_document
from dragoman_hookspecs import Descriptor, Fault


@click.group()
def config() -> None:
    """Show and check settings and parameters."""


config.add_command(show_config)


@config.command("check")
@click.argument("files", nargs=-1, required=True, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--driver", metavar="NAME", help="Driver whose parameters are checked. [default: of the settings files]")
@click.pass_context
def check_config(ctx: click.Context, files: Sequence[Path], driver: str | None) -> None:
    """Check settings files, NodeConfigs, ClusterConfigs, and the parameters in claims, templates and classes.

    Each file is checked on its own, without a cluster; exit code 1 if there is any fault. Sections and parameters of
    plugins are checked as far as the plugins are installed here.
    """
    checker = _Checker(descriptors.installed())
    for path in files:
        checker.read(path)
    checker.check_manifests(driver)
    for line in checker.notes:
        click.echo(f"Note: {printable(line)}", err=True)
    for fault in checker.faults:
        click.echo(printable(str(fault)))
    count = len(checker.faults)
    click.echo(f"{checker.checked} checked, {count} {'fault' if count == 1 else 'faults'}", err=True)
    ctx.exit(1 if checker.faults else 0)


class _Checker:
    """Collects faults; manifests wait until all settings files are read, which may name the driver."""

    def __init__(self, installed: Sequence[Descriptor]) -> None:
        self.checked = 0
        self.faults: list[LayeredFault] = []
        self.notes: list[str] = []
        self._installed = installed
        self._drivers: set[str] = set()
        self._manifests: list[tuple[str, Mapping[str, Any]]] = []

    def read(self, path: Path) -> None:
        """Check a file's settings and note its manifests."""
        try:
            found = documents(path) or [{}]
        except SettingsError as error:
            self.faults += error.faults
            return
        if any(map(_is_bare, found)) or all(
            document["kind"] == NODE_CONFIG and "apiVersion" not in document for document in found
        ):
            self._single(str(path), found)
        for document in found:
            if _is_bare(document):
                self._settings(str(path), document)
                continue
            for each in manifests.objects(document):
                self._sort(str(path), each)

    def check_manifests(self, driver: str | None) -> None:
        """Check the parameters for the driver given, or for those that the settings files name."""
        kinds = descriptors.kinds(self._installed)
        names = sorted({driver} if driver else self._drivers or {Settings().driver_name})
        for path, manifest in self._manifests:
            layer = f"{path}: {manifests.title(manifest)}"
            found, faults = manifests.entries(manifest)
            for name in names:
                faults += manifests.check(found, name, kinds)
            self.faults += [LayeredFault(fault.path, fault.message, layer) for fault in faults]
            self.notes += [f"{layer}: {note}" for note in manifests.foreign(found, names)]

    def _sort(self, path: str, found: Mapping[str, Any] | Fault) -> None:
        if isinstance(found, Fault):
            self.faults.append(LayeredFault(found.path, found.message, path))
        elif found["kind"] in (NODE_CONFIG, CLUSTER_CONFIG):
            self._settings(f"{path}: {manifests.title(found)}" if "apiVersion" in found else path, found)
        elif str(found["kind"]) in manifests.KINDS:
            self.checked += 1
            self._manifests.append((path, found))
        else:
            self.notes.append(f"{path}: {manifests.title(found)} is not checked: it holds no parameters")

    def _single(self, path: str, found: Sequence[Any]) -> None:
        try:
            check_single(found, path)
        except SettingsError as error:
            self.faults += error.faults

    def _settings(self, path: str, document: Any) -> None:
        self.checked += 1
        report = check_document(document, self._installed)
        self.faults += [LayeredFault(fault.path, fault.message, path) for fault in report.faults]
        self.notes += report.notes
        self._drivers.update(filter(None, [report.driver]))


def _is_bare(document: Any) -> bool:
    """Tell settings that stand alone from objects of Kubernetes, of which a file may hold many."""
    return not isinstance(document, Mapping) or document.get("kind") is None
