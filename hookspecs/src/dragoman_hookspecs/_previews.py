"""The types of ``Controller.preview``, with which ``dragoman config diff`` asks a controller what a change would do."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from dragoman_hookspecs._explainers import ObjectReader
from dragoman_hookspecs.allocations import JsonObject
from dragoman_hookspecs.errors import Fault


@dataclass(frozen=True, slots=True, kw_only=True)
class PreviewChange:
    """A change that ``dragoman config diff`` asks a controller's ``preview`` about."""

    driver: str
    """Dragoman's driver name."""
    objects_before: ObjectReader
    """Reads the cluster."""
    objects_after: ObjectReader
    """Reads the cluster as it would be with the given objects applied."""
    settings_before: Any
    """The controller's settings, or None if it is disabled or blocked."""
    settings_after: Any
    """The same after the change."""
    check_settings: Callable[[JsonObject], Sequence[Fault]]
    """Returns the errors of a NodeConfig or ClusterConfig."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedNodeConfig:
    """The NodeConfig that a controller would keep for a node."""

    node: str
    """The node's name."""
    spec: JsonObject | None
    """Its settings, or None if the controller would delete the object."""
    origin: str = ""
    """The object that the user wrote and that the settings come from, such as ``ClusterConfig workers``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Consequence:
    """Something that a controller would do differently after a change."""

    text: str
    """One line for the user."""
    device_class: str = ""
    """A class that new pods could no longer use. The command names the pods that use it now."""
    except_namespaces: Sequence[str] = ()
    """The namespaces that could still use that class."""
