"""Finds Dragoman's Helm release, in the cluster and in the input of ``dragoman config diff``.

A release has the settings that all nodes share: the main file in its ConfigMap, and the variables in its pod templates.
Its *parts* are that ConfigMap, the agents' DaemonSet and the controller's Deployment.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Final

from dragoman.settings import DEFAULT_FILE, Source
from dragoman.settings.installed import Installed, section_schemas
from dragoman.settings.layers import Layer
from dragoman.settings.loading import Files
from dragoman_check import _chart as chart
from dragoman_check._diff.proposal import required
from dragoman_hookspecs import DragomanError, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at, text_at

SETTINGS: Final = "settings"
AGENT: Final = "agent"
CONTROLLER: Final = "controller"
COMPONENTS: Final = (SETTINGS, AGENT, CONTROLLER)
"""The names of a release's parts, which the chart writes in their label ``app.kubernetes.io/component``."""
_KINDS: Final = (
    ObjectKind("v1", "ConfigMap", "configmaps", namespaced=True),
    kinds.DAEMON_SETS,
    ObjectKind("apps/v1", "Deployment", "deployments", namespaced=True),
)

type Parts = Mapping[str, JsonObject]
"""A release's objects by component."""


@dataclass(frozen=True, slots=True)
class Release:
    """A release's objects, and the files that its agents and its controller read."""

    parts: Parts
    files: Files

    def with_parts(self, parts: Parts, main: Layer | None = None) -> Release:
        """Return the release as it is once these objects, or this main file, are applied. Raises ``SettingsError``."""
        if main is None and SETTINGS in parts:
            main = chart.settings_layer(parts[SETTINGS], f"ConfigMap {text_at(parts[SETTINGS], 'metadata', 'name')}")
        layers = (main, *self.files.layers[1:]) if main else self.files.layers
        merged = {**self.parts, **parts}
        if CONTROLLER not in parts and prunes(parts, self.parts, CONTROLLER):
            merged.pop(CONTROLLER, None)
        return Release(merged, replace(self.files, layers=layers))

    def source(self, component: str, installed: Installed) -> Source:
        """Return a loader of settings that has the environment variables of the agents or of the controller."""
        environ = chart.environment(self.parts.get(component, {}))
        return Source(DEFAULT_FILE, environ=environ, sections=lambda: section_schemas(installed.descriptors))

    @property
    def node_selector(self) -> Mapping[str, str]:
        """The labels of the nodes that have an agent."""
        return object_at(self.parts, AGENT, "spec", "template", "spec", "nodeSelector")


def given_parts(objects: Iterable[JsonObject], driver: str | None) -> Parts:
    """Return the release among the inputs, if there is one. Raises ``DragomanError``."""
    releases = [parts for parts in _releases(objects) if not driver or driver_of(parts) in (None, driver)]
    if len(releases) > 1:
        raise DragomanError("the input has several releases of the chart; choose one with --driver")
    return releases[0] if releases else {}


def installed_parts(reader: ClusterReader, driver: str) -> Parts:
    """Return the driver's release, or nothing in a cluster without the chart. Raises ``DragomanError``."""
    releases = _releases(body for kind in _KINDS for body in required(reader.list(kind, labels=chart.LABELS), kind))
    # The key is None for a release that does not show its driver, such as one without a DaemonSet.
    by_driver = {driver_of(parts): parts for parts in releases}
    if by_driver and by_driver.keys().isdisjoint({driver, None}):
        others = " and ".join(sorted(map(str, by_driver)))
        raise DragomanError(f"the cluster's chart has the driver {others}, not {driver}; check --driver and driverName")
    return by_driver.get(driver) or by_driver.get(None, {})


def driver_of(parts: Parts) -> str | None:
    """Return the driver name that the chart passes to the agents."""
    return chart.environment(parts.get(AGENT, {})).get(chart.DRIVER_VARIABLE)


def checksums(parts: Parts) -> dict[str, str]:
    """Return the checksum of each top-level section of the chart's values, which the chart writes on its ConfigMap.

    Plain manifests and charts before 0.1.5 have none.
    """
    entries = text_at(parts, SETTINGS, "metadata", "annotations", "checksum/values").split()
    return {entry.partition("=")[0]: entry for entry in entries}


def prunes(given: Parts, installed: Parts, section: str) -> bool:
    """Return whether applying ``given`` would delete the objects that it lacks, of one section of the values.

    That can be known only if the input is Helm's whole output, which is assumed if it has the ConfigMap and the
    DaemonSet. If the section's checksum is unchanged, the missing objects were just left out of the input.
    """
    is_whole = all(component in given and component in installed for component in (SETTINGS, AGENT))
    checksum = checksums(given).get(section)
    return is_whole and (checksum is None or checksum != checksums(installed).get(section))


def _releases(objects: Iterable[JsonObject]) -> list[Parts]:
    releases: dict[tuple[str, str], dict[str, JsonObject]] = defaultdict(dict)
    for body in objects:
        component = chart.component(body)
        if component in COMPONENTS:
            releases[text_at(body, "metadata", "namespace"), chart.instance(body)][component] = body
    return list(releases.values())
