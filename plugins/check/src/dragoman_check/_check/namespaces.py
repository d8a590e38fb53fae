"""Checks the namespace of a claim or pod against the ``namespaceSelector`` of its classes."""

from collections import defaultdict
from collections.abc import Sequence

from dragoman.cli.parameter_check.requests import Request
from dragoman_check._check.results import Results
from dragoman_hookspecs import ConfigWarning, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.namespace_access import NamespaceAccess


class Namespaces:
    """The labels of the input's namespaces. The cluster may have further labels, so a mismatch is only a warning."""

    def __init__(self, results: Results) -> None:
        self._results = results
        self._labels: defaultdict[str, list[JsonObject]] = defaultdict(list)
        """By name, for each version of the namespace, as in Kustomize overlays."""

    def add(self, body: JsonObject) -> None:
        """Keep the labels of a Namespace."""
        self._labels[text_at(body, "metadata", "name")].append(object_at(body, "metadata", "labels"))

    def check(self, place: Manifest, path: str, namespace: str, requests: Sequence[Request]) -> None:
        """Report the requests whose class does not select the namespace, which is "" if the object names none."""
        rules = {
            (request.device_class, str(access)): access
            for request in requests
            for entry in request.configs
            if (access := NamespaceAccess.of(entry.parameters)) and access.needs_labels(namespace)
        }
        for (name, served), access in rules.items():
            if not (versions := self._labels.get(namespace)):
                note = f"the namespaceSelector of {name} is not checked for namespaces that are not in the input"
                if note not in self._results.notes:
                    self._results.notes.append(note)
            elif not any(access.admits(namespace, labels) for labels in versions):
                message = f"namespace {namespace} may not use {name}, whose namespaces are: {served}"
                self._results.add(place, [ConfigWarning("", message)], path)
