"""Asks the installed controller plugins what they would do about a change, for ``dragoman config diff``.

For example, a changed ClusterConfig reaches the nodes only as the NodeConfigs that its controller writes.
"""

from dataclasses import dataclass, field
from typing import Any

from dragoman.settings import Settings, SettingsError
from dragoman.settings.documents import check_document
from dragoman.settings.installed import Installed
from dragoman.settings.sections import decode_section
from dragoman_check._diff.release import CONTROLLER, Release
from dragoman_hookspecs import (
    Consequence,
    Controller,
    DragomanError,
    InvalidConfig,
    ObjectReader,
    PlannedNodeConfig,
    PreviewChange,
)
from dragoman_kit.redaction import described


@dataclass(slots=True)
class Previews:
    """The NodeConfigs that controllers decide, by node, and what else they foresee."""

    node_configs: dict[str, PlannedNodeConfig] = field(default_factory=dict)
    consequences: list[Consequence] = field(default_factory=list)


def preview(
    releases: tuple[Release, Release], objects: tuple[ObjectReader, ObjectReader], installed: Installed, driver: str
) -> Previews:
    """Collect what the controllers foresee. Raises ``DragomanError``.

    Each pair is the present state and the proposed one: of the chart's release, which has the settings files, and of
    the cluster's objects.
    """
    previews = Previews()
    before, after = (_settings(release, installed) for release in releases)
    for controller in installed.descriptors:
        if not isinstance(controller, Controller) or controller.preview is None:
            continue

        request = PreviewChange(
            driver=driver,
            objects_before=objects[0],
            objects_after=objects[1],
            settings_before=_section(controller, before, installed),
            settings_after=_section(controller, after, installed),
            check_settings=lambda document: check_document(document, installed).faults,
        )
        try:
            records = list(controller.preview(request))
        except DragomanError:
            raise
        except Exception as error:
            raise DragomanError(f"the preview of {controller.settings_key} failed with {described(error)}") from error

        for record in records:
            if isinstance(record, PlannedNodeConfig):
                previews.node_configs[record.node] = record
            else:
                previews.consequences.append(record)
    return previews


def _settings(release: Release, installed: Installed) -> Settings:
    try:
        return release.source(CONTROLLER, installed).combine(release.files).settings
    except SettingsError:  # reported for the nodes, which read the same files
        return Settings()


def _section(controller: Controller, settings: Settings, installed: Installed) -> Any:
    """Return a controller's settings, or None if it does not run."""
    try:
        enabled, section = decode_section(controller.settings, settings.plugin_configs.get(controller.settings_key), "")
    except InvalidConfig:
        return None
    return section if enabled and controller not in installed.named(settings.blocked_plugins) else None
