"""Checks the settings in the input of ``dragoman config check``.

It groups the settings files by node and merges each group as an agent would. NodeConfigs, ClusterConfigs and
ConfigFragments are then checked on top of the files.

A node has one *main file* and any number of *drop-ins* in the folder ``conf.d`` beside it. Each is a *layer* that
overrides the earlier ones, and one node's list of files is a *stack*. A *place* is the name under which a finding is
reported: the file, and the object in it.

The agent's own code does the merging, and returns a ``Report``. Its ``verdict.loaded`` has the merged settings, or None
if they cannot be loaded. A ``Files`` holds the parsed files of one node, and a ``Source`` adds the environment to them.
"""

import contextlib
import os
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from dragoman.plugins.blocked import block_effects, ineffective_blocks
from dragoman.reload.fragments import fragment
from dragoman.settings import DEFAULT_FILE, LayeredFault, Settings, SettingsError, Source, controller_sections, files
from dragoman.settings.cluster_config import ClusterConfigSpec
from dragoman.settings.documents import Report, check_document, check_files, header_errors
from dragoman.settings.installed import Installed, section_part, section_schemas
from dragoman.settings.kinds import CLUSTER_CONFIG, NODE_CONFIG
from dragoman.settings.layers import Layer
from dragoman.settings.loading import Files, layer_name
from dragoman.settings.sections import is_disabled
from dragoman.settings.verdict import many_devices
from dragoman_check._check import fragments, overlaps, values
from dragoman_check._check.references import References
from dragoman_check._check.results import Results
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.commands import manifests
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.labels import LabelSelector


@dataclass(slots=True)
class ValidSettings:
    """The settings that passed the check, as they were written, and their driver names and pools."""

    settings: list[JsonObject] = field(default_factory=list)
    drivers: set[str] = field(default_factory=set)
    pools: list[JsonObject] = field(default_factory=list)


class SettingsInputs:
    """Collects settings files and objects, and checks them last: a layer depends on those below it."""

    def __init__(self, results: Results, references: References, installed: Installed) -> None:
        self._references = references
        self._results = results
        self._installed = installed
        self._source = Source(DEFAULT_FILE, environ=os.environ, sections=lambda: section_schemas(installed.descriptors))
        self._files: dict[Path, tuple[manifests.File, Any]] = {}
        """Each settings file with its document, by absolute path."""
        self._objects: list[tuple[str, Any]] = []
        """The NodeConfigs and ClusterConfigs, as (place, document)."""
        self._fragments: list[tuple[str, Any]] = []
        """The ConfigFragments, as (place, document)."""
        self._patches: list[tuple[manifests.Manifest, str, JsonObject]] = []
        """Each Kustomize patch, the path at which it has settings, and those settings."""
        self._patch_faults: list[tuple[manifests.Manifest, list[Fault]]] = []
        """The errors that patches have outside their settings."""
        self._embedded: list[Files] = []
        """The main files that are part of another document, such as the chart's values."""
        self._locators: dict[str, Callable[[Fault], LayeredFault]] = {}
        """By an embedded file's name, the function that finds an error's place in the surrounding document."""
        self._valid = ValidSettings()

    def add_file(self, file: manifests.File, document: Any) -> None:
        """Add a settings file with its only document."""
        self._files[file.path.absolute()] = file, document
        # Warn about a file for local overrides that lies beside a main file, because an agent does not read it.
        main = _main_in(file.path.parent)
        if file.path in files.local_files(main) and main.exists():
            self._results.warnings.append(files.unread_local_file(file.path))

    def add_embedded(self, layer: Layer, locate: Callable[[Fault], LayeredFault] | None = None) -> None:
        """Add a main file that is part of another document. ``locate`` finds an error's place in that document."""
        self._results.checked += 1
        self._embedded.append(Files((layer,)))
        if locate:
            self._locators[layer.name] = locate

    def add_driver(self, name: str) -> None:
        """Add a driver name that is set outside the settings."""
        self._valid.drivers.add(name)

    def add_object(self, name: str, document: Any) -> str:
        """Add a NodeConfig, ClusterConfig or ConfigFragment from the file of that name, and return its place."""
        place = _place(name, document)
        if document.get("kind") == fragment.KIND:
            self._fragments.append((place, document))
        else:
            self._objects.append((place, document))
        return place

    def add_patch(self, patch: manifests.Manifest, path: str, settings: JsonObject) -> None:
        """Add the part of the settings that a Kustomize patch has at this path."""
        self._patches.append((patch, path, settings))

    def add_object_patch(self, patch: manifests.Manifest) -> None:
        """Add a Kustomize patch of a NodeConfig, ClusterConfig or ConfigFragment."""
        # A patch with a target may have any apiVersion.
        faults = [fault for fault in header_errors(patch.body) if fault.path != "apiVersion"]
        if patch.body.get("kind") == NODE_CONFIG:
            self.add_patch(patch, "spec", object_at(patch.body, "spec"))
        else:
            self.add_patch(patch, "spec.spec", object_at(patch.body, "spec", "spec"))
            try:
                # A ConfigFragment has the same keys around its settings.
                schema.decode(ClusterConfigSpec, {"spec": {}, **object_at(patch.body, "spec")}, "spec")
            except InvalidConfig as error:
                faults += error.faults
        self._patch_faults.append((patch, faults))

    def check(self, installed: Installed) -> ValidSettings:
        """Check each node's files, and each NodeConfig, ClusterConfig and ConfigFragment.

        If the input has the files of exactly one node, the objects are merged over those files. The files are then not
        checked alone, because an object may complete them.

        ``installed`` replaces the constructor's. It also knows the plugins that the chart's values declare.
        """
        self._installed = installed
        on_disk = [self._read(stack) for stack in self._stacks()]
        nodes = [*on_disk, *self._embedded]
        self._add_names(nodes)

        # The chart's agents run in pods, and so never get the variables of this shell.
        without_environment = replace(self._source, environ={})
        with_sources = [(self._source, node) for node in on_disk]
        with_sources += [(without_environment, node) for node in self._embedded]
        only_node = with_sources[0] if len(nodes) == 1 else None

        self._results.checked += len(self._objects) + len(self._fragments)
        reports = [(place, check_document(document, installed, only_node)) for place, document in self._objects]
        files_are_checked = only_node is not None and any(report.verdict.loaded for _, report in reports)
        if not files_are_checked:
            # The files' reports go first, in the order of ``nodes``. ``_check_fragments`` relies on that.
            file_reports = [("", check_files(source, node, installed)) for source, node in with_sources]
            reports = [*file_reports, *reports]
        for place, report in reports:
            self._add(place, report)

        self._check_fragments(nodes, reports)
        for patch, faults in self._patch_faults:
            self._results.add(patch, faults)
        for patch, path, settings in self._patches:
            self._results.add(patch, check_document(settings, installed).faults, path)
            self._results.add(patch, controller_sections.errors(settings, installed), path)
        for place, document in self._objects:
            keys = ("spec", "spec") if document.get("kind") == CLUSTER_CONFIG else ("spec",)
            self._results.add(place, controller_sections.errors(object_at(document, *keys), installed), ".".join(keys))
        for place, warning in overlaps.warnings(self._cluster_configs()):
            self._results.add(place, [warning])

        self._results.faults = list(dict.fromkeys(self._results.faults))
        return self._valid

    def _add_names(self, nodes: Sequence[Files]) -> None:
        """Pass the names that the settings define, such as those of pools, to the check of references."""
        documents = [*self._objects, *self._fragments]
        for node in nodes:
            documents += [(layer.name, layer.data) for layer in (*node.layers, *node.fragments)]
        for place, document in documents:
            # Settings are in ``spec.spec`` of a ClusterConfig or fragment, in ``spec`` of a NodeConfig, or at the top.
            settings = object_at(document, "spec", "spec") or object_at(document, "spec") or document
            self._references.add_settings(place, settings)

    def _cluster_configs(self) -> list[overlaps.Config]:
        """Return the ClusterConfigs whose selector is valid."""
        configs = []
        for place, document in self._objects:
            if document.get("kind") == CLUSTER_CONFIG:
                with contextlib.suppress(InvalidConfig):
                    selector = schema.decode(ClusterConfigSpec, document.get("spec")).node_selector or LabelSelector()
                    configs.append(overlaps.Config(place, text_at(document, "metadata", "name"), selector))
        return configs

    def _check_fragments(self, nodes: Sequence[Files], reports: list[tuple[str, Report]]) -> None:
        """Check the fragments against the settings that they would be added to.

        A node's drop-ins may hold fragments too. These are checked together with the ConfigFragment objects, but only
        against the settings of their own node.
        """
        if len(nodes) == 1:
            self._check_fragments_over(reports, drop_ins=nodes[0].fragments)
            return

        self._check_fragments_over(reports, drop_ins=())
        for node, report in zip(nodes, reports, strict=False):  # the objects' reports come last, and have no node
            if node.fragments:
                self._check_fragments_over([report], drop_ins=node.fragments)

    def _check_fragments_over(self, reports: list[tuple[str, Report]], *, drop_ins: Sequence[Layer]) -> None:
        if drop_ins or self._fragments:
            bases = self._bases(reports)
            self._valid.pools += fragments.check(drop_ins, self._fragments, bases, self._installed, self._results)

    def _bases(self, reports: list[tuple[str, Report]]) -> list[tuple[LabelSelector, Settings]]:
        """Return the valid settings, each with the nodes that it is for."""
        selectors = {config.place: config.selector for config in self._cluster_configs()}
        return [
            (selectors.get(place, LabelSelector()), report.verdict.loaded.settings)
            for place, report in reports
            if report.verdict.loaded and not report.faults
        ]

    def _add(self, place: str, report: Report) -> None:
        """Add one report to the results. If its settings loaded, also add their warnings, and keep them."""
        self._results.add(place, report.faults)
        for fault in report.other_layers:  # errors in the files or variables that were merged
            locate = self._locators.get(fault.layer)
            self._results.faults.append(locate(fault) if locate else fault)
        self._results.notes += [*report.notes, *report.verdict.unchecked]
        self._results.warnings += report.verdict.warnings

        if loaded := report.verdict.loaded:
            self._results.notes += block_effects(loaded.settings.blocked_plugins)
            self._results.warnings += ineffective_blocks(loaded.settings.blocked_plugins, self._installed)

            found = [*values.invisible_characters(loaded.raw), *many_devices(loaded, self._installed)]
            findings = [(loaded.origin(fault.path), fault) for fault in found]
            # ``losses`` are the values of one layer that a later layer overrides.
            for loss in loaded.losses:
                warning: Fault = ConfigWarning(schema.dotted(loss.path), loss.message)
                if locate := self._locators.get(loss.layer):
                    self._results.warn(locate(warning))
                else:
                    findings.append((loss.layer, warning))
            for empty in loaded.empty_values:
                if locate := self._locators.get(empty.layer):
                    self._results.faults.append(locate(empty))
                else:
                    findings.append((empty.layer, Fault(empty.path, empty.message)))
            blocked = loaded.settings.blocked_plugins
            for unread in _unread_sections(loaded.raw, blocked, self._installed):
                findings.append((loaded.origin(unread.path), unread))
            # A fragment's section for a plugin that these settings block has no effect either.
            for name, document in self._fragments:
                added = object_at(document, "spec", "spec")
                self._results.add(name, _unread_sections(added, blocked, self._installed), "spec.spec")
            # The merging calls any NodeConfig's layer by one generic name. Show the checked object's place instead.
            node_config_layer = layer_name({"kind": NODE_CONFIG})
            for origin, finding in findings:
                self._results.add(place if origin == node_config_layer else origin, [finding])

            self._valid.settings.append(loaded.raw)
            self._valid.drivers.add(loaded.settings.driver_name)
            self._valid.pools += loaded.raw.get("pools", ())

    def _stacks(self) -> list[list[Path]]:
        """Group the files into one stack for each node.

        Files that are named on the command line merge in order, and a second main file starts the next stack. A file
        that was found in a folder has its own stack.
        """
        named: list[list[Path]] = []
        from_folders: list[list[Path]] = []
        for file, _ in self._files.values():
            if files.is_drop_in(file.path):
                continue
            if file.in_folder:
                # The drop-ins of a folder belong to its main file, not to another file beside that.
                main = _main_in(file.path.parent)
                beside_main = main != file.path and main.exists()
                from_folders.append([file.path] if beside_main else self._with_drop_ins(file.path))
                continue

            is_second_main = bool(named) and files.is_main(file.path) and any(map(files.is_main, named[-1]))
            if not named or is_second_main:
                named.append(self._with_drop_ins(file.path))
            else:
                named[-1] += [path for path in self._with_drop_ins(file.path) if not _contains(named[-1], path)]

        # What remains are the drop-ins whose main file is not in the input. A named one without a main file on disk
        # joins the last named stack. Any other is checked with the files that are around it on disk.
        for file, _ in self._files.values():
            if not any(_contains(stack, file.path) for stack in (*named, *from_folders)):
                main = _main_in(file.path.absolute().parent.parent)
                if named and not file.in_folder and not main.exists():
                    named[-1].append(file.path)
                else:
                    from_folders.append([path for path in self._with_drop_ins(main) if path.exists()])
        return [*named, *from_folders]

    def _with_drop_ins(self, main: Path) -> list[Path]:
        """Return a main file and its drop-ins on disk. Errors and warnings about their folder go to the results."""
        if main == manifests.STDIN:
            return [main]
        try:
            drop_ins, warnings = files.drop_ins(main)
        except SettingsError as error:
            self._results.faults += error.faults
            return [main]
        self._results.warnings += warnings
        return [main, *drop_ins]

    def _read(self, paths: list[Path]) -> Files:
        """Return the layers of a stack, reading from disk what is not in the input. Errors go to the results."""
        self._results.checked += len(paths)
        contents = Files(())
        for path in paths:
            try:
                if path.absolute() in self._files:
                    file, document = self._files[path.absolute()]
                    name = file.name if files.is_fragment(document) else _place(file.name, document)
                else:
                    name, document = str(path), files.read(path)
                contents = contents.plus(name, document, is_drop_in=files.is_drop_in(path))
            except SettingsError as error:
                self._results.faults += error.faults
        return contents


def _unread_sections(settings: JsonObject, blocked: Sequence[str], installed: Installed) -> Iterator[Fault]:
    """Yield a warning for each enabled section whose plugin is blocked."""
    for name in blocked:
        for descriptor in installed.named([name]):
            part = section_part(descriptor)
            section = object_at(settings, part, descriptor.settings_key)
            if section and not is_disabled(section):
                switch = f"plugins.{name.removeprefix('dragoman-')}.enabled in the chart"
                text = f"has no effect, because {name} is turned off (blockedPlugins, or {switch})"
                yield ConfigWarning(f"{part}.{descriptor.settings_key}", text)


def _place(name: str, document: Any) -> str:
    return f"{name}: {manifests.title(document)}" if isinstance(document, dict) and "apiVersion" in document else name


def _main_in(folder: Path) -> Path:
    """Return the path of the folder's main file, which need not exist."""
    return files.main_file(folder / DEFAULT_FILE.name)[0]


def _contains(stack: list[Path], path: Path) -> bool:
    return path.absolute() in map(Path.absolute, stack)
