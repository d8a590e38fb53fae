"""Runs the checks that plugins add to ``dragoman config check``, such as the one for AddressPools.

A plugin registers a check for an API version and kind, for all workloads, or for the documents whose text matches a
pattern. A *header* here is such a pair of API version and kind.
"""

import contextlib
import json
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, cached_property, partial
from typing import Final

from dragoman.cli.command_plugins import (
    AddressPreview,
    KindCheck,
    NoteSource,
    PluginCheck,
    ReferenceFinder,
    SettingsReader,
    SourceKind,
    StaticAddressCheck,
)
from dragoman.model.spelling import is_typo, near_miss
from dragoman.settings.installed import PLUGIN_PART
from dragoman.settings.sections import is_disabled
from dragoman_allocator.validation.manifests import header_problem
from dragoman_check._check import addresses
from dragoman_check._check.references import References
from dragoman_check._check.results import Results
from dragoman_check._check.static_addresses import StaticAddresses
from dragoman_hookspecs import Fault, JsonObject, ObjectKind
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.workloads import BUILT_IN, pod_templates
from dragoman_kit.json_access import object_at
from dragoman_kit.redaction import described
from dragoman_kit.schema import json_errors

_WORKLOADS: Final = ("*", "*")
"""The header with which a plugin registers a check for all objects that have a pod template."""


class PluginKinds:
    """Collects the objects for the plugins' checks, and runs those last: a check may compare objects of its kind."""

    def __init__(self, results: Results, checks: Sequence[PluginCheck]) -> None:
        self._results = results
        self._checks = [check for check in checks if isinstance(check, KindCheck)]
        self._finders = [check for check in checks if isinstance(check, ReferenceFinder)]
        self._readers = [check for check in checks if isinstance(check, SettingsReader)]
        self._previews = [check for check in checks if isinstance(check, AddressPreview)]
        self._static_checks = [check for check in checks if isinstance(check, StaticAddressCheck)]
        self._note_sources = [check for check in checks if isinstance(check, NoteSource)]
        self.source_kinds = [check for check in checks if isinstance(check, SourceKind)]
        self._headers = {(check.api_version, check.kind) for check in self._checks} - {_WORKLOADS}
        """The headers against which misspellings are found: those of the checks, and of Kubernetes' workloads."""
        self._headers |= {(version, kind) for kind, version in BUILT_IN.items()}
        generating = [each.generator.kind for each in self.source_kinds]
        self._headers |= {(kind.api_version, kind.kind) for kind in generating}
        self._resembling = cache(partial(_resembling, frozenset(self._headers)))
        self.kinds = {check.kind for check in self._checks} | {kind.kind for kind in generating}
        self._objects: list[Manifest] = []
        """The objects for the checks that select by header."""
        self._matching: dict[re.Pattern[str], list[Manifest]] = {
            check.pattern: [] for check in self._checks if check.pattern
        }
        """The documents that each pattern matches."""

    def is_wanted(self, text: str) -> bool:
        """Return whether a plugin looks for anything in this text."""
        return any(pattern.search(text) for pattern in self._matching)

    def add_matching(self, manifest: Manifest) -> bool:
        """Pass on a document of any kind; return False if no plugin looks for anything in it."""
        text = json.dumps(manifest.body)
        patterns = [pattern for pattern in self._matching if pattern.search(text)]
        for pattern in patterns:
            self._matching[pattern].append(manifest)
        return bool(patterns)

    def share(self, manifest: Manifest) -> None:
        """Pass on an object that the command checks too, such as a pod, whose annotations may be a plugin's."""
        # The command itself reports the errors that ``header_problem`` finds.
        if not header_problem(manifest.body):
            self._results.add(manifest, self._header_faults(manifest.body))
        self._objects.append(manifest)

    def add(self, manifest: Manifest) -> bool:
        """Keep an object for the plugins' checks; return False if no plugin checks its kind.

        An object with a misspelt header, or one that is not plain JSON, is reported instead of kept.
        """
        body = manifest.body
        if not self._meant_headers(body):
            return False
        self._results.checked += 1
        if faults := self._header_faults(body) or json_errors(body):
            self._results.add(manifest, faults)
        else:
            self._objects.append(manifest)
        return True

    def add_patch(self, patch: Manifest) -> bool:
        """Pass on a Kustomize patch; return False if no plugin checks its kind."""
        # A list is searched, because the values in a malformed patch may not be hashable.
        is_checked = (patch.body.get("apiVersion"), patch.body.get("kind")) in list(self._headers)
        if is_checked:
            self._objects.append(patch)
        return is_checked

    def whole_objects(self, kind: ObjectKind) -> list[Manifest]:
        """Return the objects of a kind, without the patches."""
        header = kind.api_version, kind.kind
        objects = (each for each in self._objects if id(each.body) not in self._results.patches)
        return [each for each in objects if (each.body.get("apiVersion"), each.body.get("kind")) == header]

    def check(self, settings: Sequence[JsonObject]) -> None:
        """Run the checks, after the plugins have received their sections of these valid settings."""
        for reader in self._readers:
            sections = [object_at(values, PLUGIN_PART, reader.key) for values in settings]
            enabled = [section for section in sections if section and not is_disabled(section)]
            with self.reporting_crash(reader.owner, "reading of the settings"):
                reader.receive(
                    [{key: value for key, value in section.items() if key != "enabled"} for section in enabled]
                )

        for kind_check in self._checks:
            if inputs := self._input(kind_check):
                with self.reporting_crash(kind_check.owner, f"check of {kind_check.kind}"):
                    faults_by_input = kind_check.check([document.body for document in inputs])
                    for manifest, faults in zip(inputs, faults_by_input, strict=True):
                        self._results.add(manifest, faults)

    def check_addresses(self, uses: Sequence[addresses.AddressUse]) -> None:
        """Check parameters against the address sources that the checks have seen."""
        for preview in self._previews:
            with self.reporting_crash(preview.owner, "preview of addresses"):
                for use in uses:
                    # The requests of equal claims have the same object of values.
                    key = (id(preview), id(use.values), use.namespace, bool(use.routes_path))
                    check = partial(self._results.add, use.place, addresses.warnings(use, preview))
                    self._results.unless_passed(key, check)

    def check_static_addresses(self, static_addresses: StaticAddresses) -> None:
        """Check the claims' static addresses against the address sources that the checks have seen."""
        for static_check in self._static_checks:
            with self.reporting_crash(static_check.owner, "check of static addresses"):
                for place, faults, path in static_addresses.faults(static_check.check):
                    self._results.add(place, faults, path)

    def find_references(self, references: References) -> None:
        """Add the references that plugins find in the given objects."""
        for finder in self._finders:
            with self.reporting_crash(finder.owner, "search for references"):
                for manifest in references.objects:
                    references.add(manifest, finder.find(manifest.body))

    def collect_notes(self) -> None:
        """Add the plugins' notes on what they could not check."""
        for source in self._note_sources:
            with self.reporting_crash(source.owner, "list of notes"):
                self._results.notes += map(str, source.notes())

    @contextlib.contextmanager
    def reporting_crash(self, owner: str, work: str) -> Iterator[None]:
        """Report a plugin's exception as an error, because the objects that it did not check may be wrong."""
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a plugin may raise or return anything
            text = f"its {work} failed with {described(error)}; report this to its authors"
            self._results.add(owner, [Fault("", text)])

    def _input(self, check: KindCheck) -> list[Manifest]:
        if check.pattern:
            return self._matching[check.pattern]
        if (check.api_version, check.kind) == _WORKLOADS:
            return self._workloads
        of_kind = (manifest for manifest in self._objects if manifest.body.get("kind") == check.kind)
        return [manifest for manifest in of_kind if manifest.body.get("apiVersion") == check.api_version]

    @cached_property
    def _workloads(self) -> list[Manifest]:
        return [manifest for manifest in self._objects if pod_templates(manifest.body, include_missing=True)]

    def _meant_headers(self, body: JsonObject) -> list[tuple[str, str]]:
        return self._resembling(str(body.get("apiVersion")), str(body.get("kind")))

    def _header_faults(self, body: JsonObject) -> list[Fault]:
        """Return the errors in the ``apiVersion`` and ``kind`` of an object that is meant to be of a known kind."""
        meant = self._meant_headers(body)
        headers = {"apiVersion": {version for version, _ in meant}, "kind": {kind for _, kind in meant}}
        return [
            Fault(key, f"must be {' or '.join(sorted(valid))}")
            for key, valid in headers.items()
            if valid and str(body.get(key)) not in valid
        ]


def _resembling(headers: Iterable[tuple[str, str]], version: str, kind: str) -> list[tuple[str, str]]:
    return [header for header in headers if _is_meant(*header, version.rpartition("/")[0], kind)]


def _is_meant(api_version: str, kind: str, group: str, written: str) -> bool:
    """Return whether an object's ``group`` and ``written`` kind mean this API version and kind, allowing for typos.

    Another group may have a kind of the same name, as MetalLB has AddressPool.
    """
    own_group = api_version.rpartition("/")[0]
    if written.lower() == kind.lower() and group in {"", own_group}:
        return True
    if "." not in own_group:  # the names of built-in kinds and groups are too short to guess at
        return False
    if written != kind and not is_typo(written, kind):
        return False
    # The group is ours apart from its last part, such as ``.io`` for ``.dev``, or apart from a typing error.
    return group.rsplit(".", 1)[0] == own_group.rsplit(".", 1)[0] or bool(near_miss(group, [own_group]))
