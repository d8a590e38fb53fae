"""Has plugins check the objects of their own kinds."""

from __future__ import annotations

from collections.abc import Sequence

from dragoman.cli.check.results import Results
from dragoman.cli.command_plugins import KindCheck
from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.redaction import described
from dragoman_kit.schema import json_errors


class PluginKinds:
    """Collects objects, because a check may compare those of its kind with each other."""

    def __init__(self, results: Results, checks: Sequence[KindCheck]) -> None:
        self._results = results
        self._checks = checks
        self._objects: list[Manifest] = []

    def share(self, manifest: Manifest) -> None:
        """Pass on an object that the command checks too, such as a pod, whose annotations may be a plugin's."""
        self._objects.append(manifest)

    def add(self, manifest: Manifest) -> bool:
        """Check an object's header and depth; return False if no plugin checks its kind."""
        body = manifest.body
        meant = [each for each in self._checks if _is_meant(each, body)]
        if not meant:
            return False
        self._results.checked += 1
        headers = {"apiVersion": {each.api_version for each in meant}, "kind": {each.kind for each in meant}}
        faults = [
            Fault(key, f"must be {' or '.join(sorted(valid))}")
            for key, valid in headers.items()
            if str(body.get(key)) not in valid
        ]
        if faults := faults or json_errors(body):
            self._results.add(manifest, faults)
        else:
            self._objects.append(manifest)
        return True

    def check(self) -> None:
        """Run the checks. One that fails is an error, because its objects may be wrong."""
        for each in self._checks:
            header = each.api_version, each.kind
            if own := [one for one in self._objects if (one.body.get("apiVersion"), one.body.get("kind")) == header]:
                try:
                    for manifest, faults in zip(own, each.check([one.body for one in own]), strict=True):
                        self._results.add(manifest, faults)
                except Exception as error:  # noqa: BLE001 - a plugin may raise or return anything
                    text = f"its check of {each.kind} failed with {described(error)}; report this to its authors"
                    self._results.add(each.owner, [Fault("", text)])


def _is_meant(check: KindCheck, body: JsonObject) -> bool:
    """Another group may have a kind of the same name, as MetalLB has AddressPool."""
    group = str(body.get("apiVersion")).rpartition("/")[0]
    return str(body.get("kind")).lower() == check.kind.lower() and group in {"", check.api_version.rpartition("/")[0]}
