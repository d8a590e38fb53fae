"""The entry point of ``dragoman config check``: reads the input files and runs all checks on them.

First each file is sorted by what it holds: settings, the chart's values, Kubernetes objects, a Kustomize patch, or
something for another program. Then come the checks that need the whole input, such as a claim against its class.

A file that the user names is always checked. A file that is found in a folder (``in_folder``) may be for another
program, and is skipped unless it looks like ours. An agent's settings are one *main file*, and the *drop-ins* in the
folder ``conf.d`` beside it. A *manifest* is one parsed document of a file, with its position.
"""

import re
import sys
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Final

from dragoman.cli.command_plugins import PluginCheck
from dragoman.cli.parameter_check.candidates import Plugins
from dragoman.reload.fragments import fragment
from dragoman.settings import DEFAULT_FILE, LayeredFault, Settings, SettingsError, files
from dragoman.settings.documents import is_cluster_object
from dragoman.settings.installed import Installed
from dragoman.settings.kinds import API_VERSION, CLUSTER_CONFIG, NODE_CONFIG
from dragoman_allocator.validation.manifests import DRA_KINDS
from dragoman_allocator.validation.unknown_fields import closest
from dragoman_check._check import cluster, node_reports, patches, unrelated, values
from dragoman_check._check.charts import Charts, seems_our_values
from dragoman_check._check.generated import Generated
from dragoman_check._check.objects import Objects
from dragoman_check._check.plugin_kinds import PluginKinds
from dragoman_check._check.references import References
from dragoman_check._check.results import Results
from dragoman_check._check.settings import SettingsInputs
from dragoman_check._check.variables import has_variable
from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.commands import manifests, workloads
from dragoman_kit.commands.kinds import NODE_REPORTS, NODES
from dragoman_kit.commands.manifests import title
from dragoman_kit.documents import DocumentError
from dragoman_kit.schema import json_errors
from dragoman_kit.wording import some

_CONFIG_KINDS: Final = (NODE_CONFIG, CLUSTER_CONFIG, fragment.KIND)
_KINDS: Final = frozenset({*DRA_KINDS, *workloads.KINDS, *_CONFIG_KINDS})
_KIND: Final = re.compile(r"^kind: *(\w+)", re.MULTILINE)
"""Finds the top-level ``kind`` lines in a file that cannot be parsed."""
_SETTINGS_KEY: Final = re.compile(rb"^\[{0,2}(?:deviceManagerConfigs|pluginConfigs)[:.\]]", re.MULTILINE)
"""A top-level key that only our settings have, at the start of a line of YAML or TOML."""
_TYPO_SIMILARITY: Final = 0.9
"""A kind that is at least this similar to one of ours is taken for a typing error, which the check then reports."""


def check_paths(
    paths: Iterable[Path],
    installed: Installed,
    driver: str | None,
    checks: Sequence[PluginCheck] = (),
    stored: Sequence[manifests.Manifest] | None = None,
) -> Results:
    """Check files, folders and the ``stored`` objects of a cluster.

    Parameters are checked for ``driver``, or those that the settings name. Raises ``Unreadable`` if a file
    cannot be opened.
    """
    return check_files(find_files(paths), installed, driver, checks, stored)


def find_files(paths: Iterable[Path]) -> Iterator[manifests.File]:
    """Yield the files that are checked. Raises ``Unreadable``."""
    return manifests.files(paths, {*manifests.SUFFIXES, *files.SUFFIXES})


def check_files(
    given: Iterable[manifests.File],
    installed: Installed,
    driver: str | None,
    checks: Sequence[PluginCheck],
    stored: Sequence[manifests.Manifest] | None = None,
) -> Results:
    """Check files that have been read already, as ``check_paths`` does."""
    given = list(given)
    checker = _Checker(installed, checks, patches.Patches(given))
    # These two decide whether a value such as ``${VLAN}`` is an error, or a variable that Helm or Flux will replace.
    checker.results.is_repository = stored is None and all(file.in_folder for file in given)
    checker.results.has_renderer = any(file.path.name == "Chart.yaml" or b"postBuild" in file.content for file in given)
    checker.results.files.update(file.name for file in given)
    if installed.broken:
        checker.results.warnings.append(_broken_plugins(installed))

    for file in given:
        if file.path == manifests.STDIN and not file.content.strip():
            checker.results.add(file.name, [Fault("", "is empty; did the command before the pipe fail?")])
            continue
        with manifests.within_limits(file.name):
            checker.read(file)
    if stored is not None:
        with manifests.within_limits(cluster.SOURCE):
            checker.add_stored(stored)
    checker.add_generated_without_source()
    if summary := checker.skipped.summary():
        checker.results.notes.append(summary)

    # The settings come first, because they name the drivers and pools against which parameters are checked. The chart's
    # values may declare plugins that the nodes get, but that are not installed on this machine (``elsewhere``).
    installed = replace(installed, declared=checker.charts.declared.names)
    checker.generated.add_fragments(driver or Settings().driver_name)
    valid_settings = checker.settings.check(installed)
    elsewhere = checker.charts.declared.missing_plugins(installed)
    for name in elsewhere:
        checker.results.notes.append(f"the plugin {name} is not installed here, so its parameters are not checked")

    # The drivers are the given one, else those that the settings name, else the default.
    drivers = checker.results.drivers = sorted(
        {driver} if driver else valid_settings.drivers or {Settings().driver_name}
    )
    checker.generated.add_others(drivers[0], installed)
    checker.objects.check_parameters(drivers, replace(Plugins.of(installed, valid_settings.pools), elsewhere=elsewhere))

    # Then run the checks that plugins add, and look up the names by which objects refer to each other.
    checker.plugin_kinds.check(valid_settings.settings)
    checker.plugin_kinds.check_addresses(checker.objects.address_uses)
    checker.plugin_kinds.check_static_addresses(checker.objects.static_addresses)
    checker.plugin_kinds.find_references(checker.references)
    checker.plugin_kinds.collect_notes()
    checker.references.follow()
    for report, warning in node_reports.warnings(checker.node_reports):
        checker.results.add(report, [warning])

    if places := list(dict.fromkeys(checker.results.unrendered)):
        advice = "pipe in the output of `flux build kustomization` or `helm template` with -f -"
        checker.results.notes.append(f"not checked, for a variable in the value: {some(places, 1)}; {advice}")
    return checker.results


def _broken_plugins(installed: Installed) -> str:
    advice = "on Windows, run the check in WSL" if sys.platform == "win32" else "dragoman plugins lists each cause"
    return f"plugins cannot be imported here, so what they read is not checked: {some(installed.broken, 1)}; {advice}"


class _Checker:
    """Sorts the content of each file, and hands it to the part of the check that is responsible for it."""

    def __init__(self, installed: Installed, checks: Sequence[PluginCheck], patch_files: patches.Patches) -> None:
        self.results = Results()
        self.references = References(self.results)
        self.objects = Objects(self.results, self.references)
        self.settings = SettingsInputs(self.results, self.references, installed)
        self.charts = Charts(self.results, self.settings, self.objects, self.references, installed)
        self.plugin_kinds = PluginKinds(self.results, checks)
        """Runs the checks that plugins add, for objects of their kinds and for documents that match their patterns."""
        self.generated = Generated(self.results, self.references, self.settings, self.objects, self.plugin_kinds)
        self.node_reports: list[manifests.Manifest] = []
        self.skipped = unrelated.Skipped()
        self._patches = patch_files
        self._has_our_settings = cache(_has_our_settings)
        self._kinds = _KINDS | self.plugin_kinds.kinds
        """All kinds of object that are checked."""
        self._own_kinds = self._kinds - workloads.KINDS - {"Service"}
        """The checked kinds without the workloads and Services, which any repository has."""
        self._seen: dict[str, list[JsonObject]] = {}
        """The objects that were read so far, by their titles."""
        self._set_aside: list[tuple[manifests.File, manifests.Manifest]] = []
        """The objects that a controller has generated, as in a dump. Their sources may come later."""

    def read(self, file: manifests.File) -> None:
        """Sort one file, and report the errors that show without the other files."""
        if file.path.name in patches.KUSTOMIZATIONS or file.path in self._patches:
            self._kustomize_file(file)
            return
        if self.charts.add_file(file):
            return

        is_settings_path = _is_settings_path(file.path) and not self._is_foreign(file)
        # In a folder, a file without a kind may be any program's YAML. It counts as settings only by its path or keys.
        objects_only = file.in_folder and not is_settings_path and not _SETTINGS_KEY.search(file.content)
        if file.path.suffix.lower() == ".toml":
            if objects_only:
                self.skipped.not_objects.append(file.name)
            else:
                self._settings_file(file)
            return

        try:
            documents = self._objects(file) if objects_only else list(file.objects())
            self.results.name_documents(file.name, documents)
            if _is_fragment_drop_in(file, documents) or (not objects_only and _is_settings_file(file, documents)):
                self._settings_or_values(file, documents)
            else:
                self._manifests(file, documents)

            # kubectl may change a number that is written without quotes. An agent reads its own files without kubectl.
            if documents and not is_settings_path:
                self._check_unquoted_numbers(file, documents)
        except manifests.Unreadable as error:
            is_settings = is_settings_path or "kind" not in file.text
            faults = _syntax_errors(file) if is_settings else ()
            if faults:
                self.results.faults += faults
            else:
                self._unreadable(file, error)

    def add_stored(self, objects: Sequence[manifests.Manifest]) -> None:
        """Hand the objects of a cluster to their checks."""
        self.results.files.add(cluster.SOURCE)
        self.results.name_documents(cluster.SOURCE, objects)
        file = manifests.File(Path(cluster.SOURCE), b"", in_folder=False)
        for manifest in filter(self._add_if_new, objects):
            self._whole_object(file, manifest, is_wanted=True)

    def add_generated_without_source(self) -> None:
        """Check the generated objects whose source is not in the input like any others."""
        for file, manifest in self._set_aside:
            if not self.generated.adopt(manifest.body):
                self._object(file, manifest, is_wanted=True)

    def _is_foreign(self, file: manifests.File) -> bool:
        """Return whether a file that is named like our settings is another program's, as any ``conf.d`` may be."""
        if not (file.in_folder and unrelated.has_foreign_keys(file, _CONFIG_KINDS)):
            return False
        # An agent reads all files of its own conf.d.
        return not (files.is_drop_in(file.path) and self._has_our_settings(file.path.absolute().parent.parent))

    def _check_unquoted_numbers(self, file: manifests.File, documents: Sequence[manifests.Manifest]) -> None:
        if unquoted := values.unquoted_numbers(file.text):
            for manifest in documents:
                self.results.add(manifest, values.changed_by_kubectl(manifest.body, unquoted))

    def _kustomize_file(self, file: manifests.File) -> None:
        """Read a patch or a kustomization. Neither holds settings, even without a kind."""
        try:
            self._manifests(file, self._objects(replace(file, in_folder=True)))
        except manifests.Unreadable as error:
            self._unreadable(file, error)

    def _unreadable(self, file: manifests.File, error: manifests.Unreadable) -> None:
        text = str(error.__cause__ or error.detail)
        line = error.__cause__.line if isinstance(error.__cause__, DocumentError) else None
        self.results.faults.append(LayeredFault("", text, file.name, line=line))

    def _objects(self, file: manifests.File) -> Sequence[manifests.Manifest]:
        """Return a file's Kubernetes objects, and record what is skipped.

        The file's other documents go to the plugins whose patterns match them. Raises ``Unreadable`` if a file that
        seems to hold our chart's values cannot be parsed.
        """
        contents = file.contents(self._kinds)
        is_wanted = self.plugin_kinds.is_wanted(file.text)  # whether a plugin's pattern matches anywhere in the file

        # A file that cannot be parsed may be a template. It gets a warning only if it seems to concern Dragoman.
        if contents.error and seems_our_values(file) and not has_variable(file.text):
            raise manifests.Unreadable(contents.error, contents.error_detail)
        if contents.error and (is_wanted or not self._own_kinds.isdisjoint(_KIND.findall(file.text))):
            advice = "if it is a template, pipe in the output of `helm template` with -f -"
            self.results.warnings.append(f"skipped: {contents.error}; {advice}")
        elif contents.error:
            self.skipped.unreadable.append(file.name)

        matched = 0
        if is_wanted:
            for document in contents.others:
                if self.plugin_kinds.add_matching(document):
                    matched += 1
        self.results.checked += matched

        if self._has_unapplied_patch(file, contents):
            self.skipped.patches.append(file.name)
        elif not matched:
            self.skipped.not_objects += contents.skipped
        return contents.objects

    def _has_unapplied_patch(self, file: manifests.File, contents: manifests.Contents) -> bool:
        """Return whether a file is a JSON patch, or a kustomization with an inline patch."""
        if file.path.name in patches.KUSTOMIZATIONS:
            return any(patches.has_inline_patch(document.body) for document in (*contents.objects, *contents.others))
        return any("op" in document.body for document in contents.others) and file.path in self._patches

    def _settings_or_values(self, file: manifests.File, documents: Sequence[manifests.Manifest]) -> None:
        """Check a file without a kind as settings, or pass it to a plugin whose pattern matches it.

        The second case is for the values of another chart, which may set a pod annotation that the plugin reads.
        """
        is_ours = _is_settings_path(file.path) or _SETTINGS_KEY.search(file.content)
        if not is_ours and len(documents) == 1 and self.plugin_kinds.add_matching(documents[0]):
            self.results.checked += 1
        else:
            self._settings_file(file)

    def _settings_file(self, file: manifests.File) -> None:
        """Read the file again as the agent does, for which ``0x8086`` and ``on`` are strings."""
        try:
            document = files.parse(file.content, file.name)
        except SettingsError as error:
            self.results.faults += error.faults
            return
        if is_cluster_object(document) and not _is_settings_path(file.path):
            self.settings.add_object(file.name, document)
        else:
            self.settings.add_file(file, document)

    def _manifests(self, file: manifests.File, documents: Iterable[manifests.Manifest]) -> None:
        """Hand each Kubernetes object of a file to its check."""
        is_wanted = self.plugin_kinds.is_wanted(file.text)
        is_patch = file.path in self._patches
        for manifest in filter(self._add_if_new, documents):
            if is_patch:
                self._patch(manifest, is_wanted=is_wanted)
            else:
                self._whole_object(file, manifest, is_wanted=is_wanted)

    def _add_if_new(self, manifest: manifests.Manifest) -> bool:
        """Record an object and its names; return False for an exact copy of an earlier one.

        Copies that differ, as in Kustomize overlays, are each checked.
        """
        copies = self._seen.setdefault(title(manifest.body), [])
        if any(manifests.same(manifest.body, copy) for copy in copies):
            return False
        copies.append(manifest.body)
        self.references.add_object(manifest)
        return True

    def _whole_object(self, file: manifests.File, manifest: manifests.Manifest, *, is_wanted: bool) -> None:
        if self.generated.has_source(manifest.body):
            self._set_aside.append((file, manifest))
        else:
            self._object(file, manifest, is_wanted=is_wanted)

    def _object(self, file: manifests.File, manifest: manifests.Manifest, *, is_wanted: bool) -> None:
        body = manifest.body
        if self.charts.add(file.name, manifest):
            return

        kind = str(body.get("kind"))
        is_matched = is_wanted and self.plugin_kinds.add_matching(manifest)
        if _resembles_config_kind(kind) and _may_be_ours(body):
            # The checks of settings are not run on an object that is not plain JSON, such as one nested too deeply.
            if too_deep := json_errors(body):
                self.results.checked += 1
                self.results.add(manifest, too_deep)
            else:
                self.settings.add_object(file.name, body)
        elif (body.get("apiVersion"), kind) == (API_VERSION, NODE_REPORTS.kind):
            self.node_reports.append(manifest)
        else:
            self._other_object(file, manifest, is_matched=is_matched)

    def _other_object(self, file: manifests.File, manifest: manifests.Manifest, *, is_matched: bool) -> None:
        """Check an object that holds no settings: a DRA object, a workload, or one of a plugin's kinds.

        ``is_matched`` is whether a plugin's pattern matches the object. Each ``add`` returns whether it took it.
        """
        kind = str(manifest.body.get("kind"))
        is_false_workload = file.in_folder and unrelated.only_resembles_pods(manifest.body)
        if not is_false_workload and self.objects.add(manifest):
            self.plugin_kinds.share(manifest)  # plugins may check it too, such as a pod's annotations
        elif self.plugin_kinds.add(manifest):
            return
        elif is_matched:
            self.results.checked += kind != NODES.kind  # A Node only tells which networks it is meant to offer.
            self.plugin_kinds.share(manifest)
        else:
            self.skipped.kinds[kind] += 1

    def _patch(self, manifest: manifests.Manifest, *, is_wanted: bool) -> None:
        """Check the values that a Kustomize patch replaces whole. Only Kustomize knows the resulting object."""
        kind = str(manifest.body.get("kind"))
        patch = None if json_errors(manifest.body) else patches.written_values(manifest)
        if patch is not None and self._add_own_patch(patch):
            self.results.patches[id(patch.body)] = patch
            self.results.note(patch, "is a patch; to check the whole object, pipe in the output of `kustomize build`")
        elif is_wanted and self.plugin_kinds.add_matching(manifest):
            self.results.checked += 1
            self.plugin_kinds.share(manifest)
        else:
            self.skipped.kinds[f"{kind} patch"] += 1

    def _add_own_patch(self, patch: manifests.Manifest) -> bool:
        """Hand a patch to its check; return False if its kind is not checked."""
        kind = patch.body.get("kind")
        if kind in _CONFIG_KINDS and _may_be_ours(patch.body):
            self.settings.add_object_patch(patch)
        elif kind in DRA_KINDS:
            self.objects.add_patch(patch)
        elif not self.charts.add_patch(patch):
            return kind in self._own_kinds and self.plugin_kinds.add_patch(patch)
        return True


def _syntax_errors(file: manifests.File) -> Sequence[LayeredFault]:
    """Return the syntax errors as an agent would report them. Its parser names more causes than that of manifests."""
    try:
        files.parse(file.content, file.name)
    except SettingsError as error:
        return error.faults
    return ()


def _is_settings_path(path: Path) -> bool:
    return files.is_main(path) or files.is_drop_in(path)


def _has_our_settings(folder: Path) -> bool:
    """Return whether the folder's main file, or one of its drop-ins, is ours. Raises ``Unreadable``."""
    paths = filter(Path.is_file, files.candidates(folder / DEFAULT_FILE.name))
    return not all(unrelated.has_foreign_keys(file, _CONFIG_KINDS) for file in find_files(paths))


@cache
def _resembles_config_kind(kind: str) -> bool:
    return bool(closest(kind, _CONFIG_KINDS, _TYPO_SIMILARITY))


def _may_be_ours(body: JsonObject) -> bool:
    """Return whether the API group may be ours. Other projects, such as eksctl, have a ClusterConfig kind too."""
    group = str(body.get("apiVersion")).rpartition("/")[0]
    return "." not in group or bool(closest(group, [API_VERSION.partition("/")[0]]))


def _is_fragment_drop_in(file: manifests.File, documents: Sequence[manifests.Manifest]) -> bool:
    """Return whether a drop-in holds a ConfigFragment. That has a kind, but the agent reads it with its settings."""
    return files.is_drop_in(file.path) and any(files.is_fragment(manifest.body) for manifest in documents)


def _is_settings_file(file: manifests.File, documents: Sequence[manifests.Manifest]) -> bool:
    """Return whether a file's documents are to be read as a settings file instead of as Kubernetes objects."""
    if not documents:
        # The file is empty settings, unless it is a Kubernetes List whose ``items`` are empty.
        return b"items" not in file.content
    if any(document.in_list for document in documents):
        return False

    # Plain settings have neither ``kind`` nor ``apiVersion``.
    bodies = [document.body for document in documents]
    if any({"kind", "apiversion"}.isdisjoint(map(str.lower, body)) for body in bodies):
        return True

    # A settings file may also be written as a NodeConfig. But several documents with an ``apiVersion`` are manifests.
    if not all(body.get("kind") == NODE_CONFIG for body in bodies):
        return False
    return len(bodies) == 1 or not any("apiVersion" in body for body in bodies)
