"""The results of ``dragoman config check`` as records, for ``-o json`` and ``-o yaml``."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from dragoman.settings import LayeredFault
from dragoman_check._check.results import Results
from dragoman_kit.commands.manifests import title

type Severity = Literal["error", "warning", "note"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """One error, warning or note. What is not known is None."""

    severity: Severity
    message: str
    file: str | None = None
    line: int | None = None
    column: int | None = None
    object: str | None = None
    """The kind and name of the Kubernetes object, or else the layer of settings, such as a variable."""
    path: str | None = None
    """The key within the object or file, such as ``spec.config[0].opaque.parameters.mtu``."""


def of(results: Results) -> Iterator[Finding]:
    """Yield the errors, then the warnings, then the notes."""
    for fault in results.faults:
        yield _placed("error", fault, results)

    texts_by_severity: dict[Severity, list[str]] = {"warning": results.warnings, "note": results.notes}
    for severity, texts in texts_by_severity.items():
        for text in dict.fromkeys(texts):
            placed = results.placed.get(text)
            yield _placed(severity, placed, results) if placed else Finding(severity=severity, message=text)


def _placed(severity: Severity, fault: LayeredFault, results: Results) -> Finding:
    file: str | None = None
    subject: str | None = None
    line, column = fault.line, None
    if document := results.documents.get(fault.layer):
        file = document.file
        subject = title(document.body) if "kind" in document.body else None
        if line is None and (position := document.position(fault)):
            line, column = position
    elif fault.layer in results.files:
        file = fault.layer
    else:
        subject = fault.layer

    path = fault.path or None
    return Finding(
        severity=severity, message=fault.message, file=file, line=line, column=column, object=subject, path=path
    )
