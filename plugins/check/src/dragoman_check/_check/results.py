"""Collects the errors, warnings and notes of one run of ``dragoman config check``, each with its file and object."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman.settings import LayeredFault
from dragoman_check._check import patches
from dragoman_check._check.variables import is_in_variable_text, is_variable
from dragoman_hookspecs import ConfigWarning, Fault, GeneratedObject
from dragoman_kit.commands.manifests import Manifest, title
from dragoman_kit.schema import below


@dataclass(slots=True)
class Results:
    """Everything that a run of the check reports."""

    checked: int = 0
    """The number of documents that were checked."""
    drivers: list[str] = field(default_factory=list)
    """The drivers whose parameters were checked."""
    faults: list[LayeredFault] = field(default_factory=list)
    """The errors."""
    notes: list[str] = field(default_factory=list)
    """Remarks, mostly on what could not be checked."""
    warnings: list[str] = field(default_factory=list)
    is_repository: bool = False
    """Only folders were given, so their files may be templates, and most are for other programs."""
    unrendered: list[str] = field(default_factory=list)
    """The places in a repository whose value cannot be judged, because it has a variable."""
    has_renderer: bool = False
    """The repository has a Helm chart, or has Flux substitute variables, so JSON inside a string may have some too."""
    patches: dict[int, Manifest] = field(default_factory=dict)
    """The Kustomize patches of the kinds that are checked, by the ``id`` of their body."""
    files: set[str] = field(default_factory=set)
    """The names of the input files."""
    documents: dict[str, Manifest] = field(default_factory=dict)
    """The documents, by each name that messages use for them or for a place in them."""
    placed: dict[str, LayeredFault] = field(default_factory=dict)
    """Those warnings and notes that concern one file or object, by their text."""
    _sources: dict[int | str, tuple[Manifest, GeneratedObject]] = field(default_factory=dict)
    """The generated objects with their sources, by the ``id`` of the body or by the name of their place."""
    _reported: int = 0
    """How often ``add`` and ``note`` have received findings."""
    _passed: dict[Hashable, Any] = field(default_factory=dict)
    """The return values of the checks that have reported nothing, by their keys."""

    def unless_passed[T](self, key: Hashable, check: Callable[[], T]) -> T:
        """Run a check and return its value, unless one with an equal key has run without a finding.

        The key must have all that decides the outcome. So one of many correct replicas is checked, and each of those
        with a mistake, which thus gets findings of its own. With the key None, the check always runs.
        """
        if key in self._passed:
            passed: T = self._passed[key]
            return passed
        before = self._reported
        value = check()
        if key is not None and self._reported == before:
            self._passed[key] = value
        return value

    def redirect(self, place: str | Manifest, source: Manifest, generated: GeneratedObject) -> None:
        """Report the findings in a generated object at its source, which is what the user wrote."""
        self._sources[_key(place)] = source, generated

    def is_generated(self, place: str | Manifest) -> bool:
        """Return whether the findings at a place are redirected."""
        return _key(place) in self._sources

    def add(self, place: str | Manifest, faults: Iterable[Fault], base: str = "") -> None:
        """Add the errors and warnings of one file or object. ``base`` is put before the path of each.

        ``place`` is a file's name or a parsed document. A fault that is a ``ConfigWarning`` becomes a warning.
        """
        if not (faults := list(faults)):
            return
        self._reported += 1
        if self.is_generated(place):
            place, generated = self._sources[_key(place)]
            faults = [replace(each, path=generated.source_path(below(base, each.path)), location="") for each in faults]
            base = ""

        for fault in dict.fromkeys(faults):
            path = below(base, fault.path)
            patch = self.patches.get(id(place.body)) if isinstance(place, Manifest) else None
            if patch and not patches.is_certain(patch.body, replace(fault, path=path)):
                continue  # the object that is patched may supply what the patch lacks

            # A ``LayeredFault`` is a fault together with the name of the file and object in which it is.
            name = self._named(place, Fault(path, "", location=fault.location))
            placed = LayeredFault(path, fault.message, name, location=fault.location)
            if isinstance(fault, ConfigWarning):
                self.warn(placed)
            elif isinstance(place, Manifest) and self._is_unrendered(place, path, fault.location):
                self.unrendered.append(place.place(Fault(path, "", location=fault.location)))
            else:
                self.faults.append(placed)

    def warn(self, placed: LayeredFault) -> None:
        """Add a warning that has its place already."""
        self.placed[str(placed)] = placed
        self.warnings.append(str(placed))

    def _is_unrendered(self, place: Manifest, path: str, location: str) -> bool:
        """Return whether the faulty value has a variable, such as ``${VLAN}``, that a tool has yet to replace."""
        if not self.is_repository:
            return False
        if is_variable(place.body, path):
            return True
        return self.has_renderer and is_in_variable_text(place.body, location or path)

    def note(self, place: str | Manifest, text: str, *, path: str = "") -> None:
        """Add a note on one file or object. With a ``path``, the text continues a sentence that begins with it."""
        self._reported += 1
        if self.is_generated(place):
            place, generated = self._sources[_key(place)]
            path = path and generated.source_path(path)
        text = f"{path} {text}" if path else text
        placed = LayeredFault("", text, self._named(place, Fault("", text)))
        self.placed[str(placed)] = placed
        self.notes.append(str(placed))

    def name_documents(self, file: str, documents: Sequence[Manifest]) -> None:
        """Record a file's documents under the names that errors in settings use, which have no line."""
        for document in documents:
            self.documents[f"{file}: {title(document.body)}"] = document
        if len(documents) == 1:
            self.documents[file] = documents[0]

    def _named(self, place: str | Manifest, fault: Fault) -> str:
        """Return the name of a place for messages. For a document, the fault serves only to find the position."""
        if isinstance(place, str):
            return place
        name = f"{place.place(fault)}: {title(place.body)}"
        self.documents[name] = place
        return name


def _key(place: str | Manifest) -> int | str:
    return place if isinstance(place, str) else id(place.body)
