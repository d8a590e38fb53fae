"""Compares the chart's DaemonSet, Deployment and values before and after a change, for ``dragoman config diff``.

A full comparison is not possible, for two reasons. The API server fills a workload with defaults, so a field that Helm
no longer renders cannot be told from a default. And the user may lack the right to read most of the chart's objects.

So the chart puts a checksum of each section of its values on the ConfigMap. A section whose checksum differs counts as
a change with an unknown effect.
"""

from typing import Final

from dragoman_check import _chart as chart
from dragoman_check._diff import fields
from dragoman_check._diff.release import AGENT, CONTROLLER, SETTINGS, Release, checksums
from dragoman_check._diff.report import Report
from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.manifests import title
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.schema import dotted
from dragoman_kit.wording import some

_PLACEMENT: Final = ("tolerations", "affinity")


def compare(old: Release, new: Release, report: Report) -> None:
    """Add the differences to the report."""
    for component, body in new.parts.items():
        if component not in old.parts:
            report.objects[title(body)] = "created"
        elif component != SETTINGS:
            _compare_workloads(component, old.parts[component], body, report)
    if CONTROLLER in old.parts.keys() - new.parts.keys():
        report.objects[title(old.parts[CONTROLLER])] = "deleted"
        report.consequences.append("the controller stops, and with it the cluster-wide part of every plugin")

    before, after = checksums(old.parts), checksums(new.parts)
    # Classes are compared as objects.
    sections = [key for key in sorted(before | after) if before.get(key) != after.get(key) and key != "deviceClasses"]
    if sections and SETTINGS in old.parts:
        report.objects[new.files.layers[0].name] = "changed"
        change = f"the chart changes in {', '.join(sections)}"
        if not (before and after):
            change = "only one of the two charts records its values, so any of them may differ"
        report.unknown.append(f"{change}; kubectl diff shows all of its objects")


def _compare_workloads(component: str, old: JsonObject, new: JsonObject, report: Report) -> None:
    """Report whether the agents or the controller would restart, and whether they might run on other nodes."""
    # ``causes`` are the changed parts that can be compared both ways. ``paths`` are all fields that the new manifest
    # sets to another value than the stored one.
    before, after = _without_defaults(old), _without_defaults(new)
    causes = [name for name in after if before[name] != after[name]]
    paths = list(fields.not_stored(new.get("spec"), old.get("spec"), ("spec",)))

    if causes or paths:
        report.objects[title(old)] = "changed"
    if causes or any("template" in path for path in paths):
        cause = " and ".join(causes) or "pod template"
        report.consequences.append(f"a rolling update restarts each {component}, for its {cause}")
    if "images" in causes:
        report.notes.append("the images change, but this forecast is by the plugins that are installed here")
    if placement := [name for name in causes if name in _PLACEMENT]:
        risk = "nodes may lose their agent, and all devices" if component == AGENT else "it may find no node"
        report.unknown.append(f"{title(old)} changes in {' and '.join(placement)}: {risk}")
    elif paths and not causes:
        report.unknown.append(f"{title(old)} changes in {some(list(map(dotted, paths)))}")


def _without_defaults(workload: JsonObject) -> dict[str, object]:
    """Return those parts of the pod template to which the API server adds nothing, so that a removal shows too."""
    template = object_at(workload, "spec", "template")
    pod = object_at(template, "spec")
    containers = [*objects_at(pod, "initContainers"), *objects_at(pod, "containers")]
    return {
        "settings": text_at(template, "metadata", "annotations", "checksum/settings"),
        "variables": chart.environment(workload),
        "images": [container.get("image") for container in containers],
        "nodeSelector": object_at(pod, "nodeSelector"),
        **{key: fields.without_zeros(pod.get(key)) or None for key in _PLACEMENT},
    }
