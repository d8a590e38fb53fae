"""Runs ``dragoman explain network NAME``. It shows whether the Network is ready, and plugins add the sections."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Final

from dragoman_explain._input import manifest_files
from dragoman_explain._input.object_names import is_file
from dragoman_explain._model.store import Misused
from dragoman_hookspecs import (
    Connect,
    DragomanError,
    ExplainNetwork,
    JsonObject,
    NetworkExplainer,
    ObjectKind,
    ObjectReader,
    Section,
)
from dragoman_kit.commands import kinds, manifests
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.redaction import described
from dragoman_kit.wording import similar_names

_KIND: Final = re.compile(r"(networks?|dnet)((\.v\d\w*)?\.dragoman\.dev)?", re.IGNORECASE)
_ROWS_SHOWN: Final = 20
_NOT_READY: Final = 3


def name_in(subjects: Sequence[str]) -> str:
    """Return the name in ``network NAME`` or ``network/NAME``, or "" for other subjects. Raises ``Misused``."""
    if not subjects:
        return ""
    kind, *names = (*subjects[0].split("/"), *subjects[1:])
    if not _KIND.fullmatch(kind):
        return ""
    has_one_name = len(names) == 1 and names[0] and "/" not in names[0]
    # A folder may be called networks, and stand beside other subjects.
    if is_file(subjects[0]) and (is_file(subjects[-1]) or not has_one_name):
        return ""
    if not has_one_name:
        raise Misused("give the name of one Network, as in: dragoman explain network lan")
    return names[0]


def run(
    name: str,
    options: Mapping[str, Any],
    connect: Connect,
    explainers: Sequence[NetworkExplainer],
    *,
    output: str,
    details: bool,
) -> tuple[str, int]:
    """Return the output and the exit code. Raises ``DragomanError``."""
    if options["what_if"] or options["without"]:
        raise Misused("--what-if and --without do not apply to a Network; dragoman config diff previews a change")

    with ExitStack() as stack:
        objects: ObjectReader
        if options["files"]:
            objects = _Files(options["files"], options["namespace"] or "default")
        else:
            access = options["kubeconfig"], options["context"], options["request_timeout"]
            objects = CompactReader(stack.enter_context(manifests.or_files(lambda: connect(*access))))
        network = _find(objects, name)
        sections = list(
            _sections(ExplainNetwork(network=network, objects=objects, driver=options["driver"]), explainers)
        )

    ready = next((each for each in objects_at(network, "status", "conditions") if each.get("type") == "Ready"), {})
    is_ready = ready.get("status") == "True"
    message = text_at(ready, "message") if ready else "no controller has served it yet"
    code = 0 if is_ready else _NOT_READY
    if output != "text":
        view = {"name": name, "ready": is_ready, "reason": text_at(ready, "reason"), "message": message}
        view |= {section.key: {"summary": section.summary, "items": list(section.rows)} for section in sections}
        return json.dumps(view, indent=2) if output == "json" else to_yaml(view).rstrip(), code

    headline = "; ".join(filter(None, ("ready", message))) if is_ready else f"not ready: {message}"
    lines = [printable(f"network {name}: {headline}")]
    for section in sections:
        lines += _lines(section, None if details else _ROWS_SHOWN)
    return "\n".join(lines), code


def _find(objects: ObjectReader, name: str) -> JsonObject:
    if (listed := objects.list(kinds.NETWORKS)) is None:
        raise DragomanError("you may not list networks, or the files have none")
    networks = {text_at(body, "metadata", "name"): body for body in listed}
    if name not in networks:
        similar = similar_names(name, networks, cutoff=0.6)
        raise DragomanError(f"there is no Network {name}" + (f"; did you mean {similar[0]}?" if similar else ""))
    return networks[name]


def _sections(request: ExplainNetwork, explainers: Sequence[NetworkExplainer]) -> Iterator[Section]:
    for explainer in explainers:
        try:
            yield from explainer(request)
        except Exception as error:  # noqa: BLE001 - the answer is useful without a plugin's part
            package = str(getattr(explainer, "__module__", "a plugin")).partition(".")[0]
            yield Section(key=package, summary=f"could not add what it knows: {described(error)}")


def _lines(section: Section, limit: int | None) -> Iterator[str]:
    yield ""
    yield printable(f"{section.key}: {section.summary}")
    if rows := section.rows[:limit]:
        yield from (f"  {line}" for line in table(list(rows[0]), (list(row.values()) for row in rows), omit_empty=True))
    if hidden := len(section.rows) - len(rows):
        yield f"  and {hidden} more; --details shows all"


class _Files:
    """An ``ObjectReader`` for the files of ``-f``."""

    def __init__(self, paths: Sequence[Path], namespace: str) -> None:
        self._bodies = [
            manifest.body | {"metadata": {"namespace": namespace} | manifest.body["metadata"]}
            for manifest in manifest_files.read(paths, namespace)
            if text_at(manifest.body, "metadata", "name")
        ]

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        group = kind.api_version.rpartition("/")[0]
        bodies = [
            body
            for body in self._bodies
            if (body.get("kind"), text_at(body, "apiVersion").rpartition("/")[0]) == (kind.kind, group)
        ]
        return [body for body in bodies if namespace in ("", body["metadata"]["namespace"])] if bodies else None
