"""Collects the names of third-party plugins from the chart's values.

Such a plugin need not be installed where ``config check`` runs. Knowing its name keeps the check from reporting that
name, or the plugin's parameters, as a typing error.
"""

from dataclasses import dataclass, field
from typing import Final

from dragoman.cli.parameter_check.candidates import Plugins
from dragoman.model.claims import policy
from dragoman.model.claims.parameters import COMMON_KEYS
from dragoman.settings.installed import Installed
from dragoman.standard.plugins import PACKAGES
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at

_CONTAINER_PREFIX: Final = "plugin-"
"""The chart names the init container of each plugin's image with this prefix and the plugin's name."""


@dataclass(slots=True)
class Declared:
    """The third-party names from all checked values.

    They are pooled, because the check cannot tell which values are installed in the cluster that a manifest is for.
    """

    other_names: set[str] = field(default_factory=set)
    """The value ``thirdPartyNames``."""
    parameters: dict[str, set[str]] = field(default_factory=dict)
    """The third-party plugins under ``plugins``, each with its parameters."""
    admitted: set[str] = field(default_factory=set)
    """The parameters in the rendered admission policy: those of all plugins, without their owners."""

    @property
    def names(self) -> frozenset[str]:
        """All declared names."""
        return frozenset({*self.other_names, *self.parameters})

    def missing_plugins(self, installed: Installed) -> dict[str, set[str]]:
        """Return the plugins that are not installed here, each with its parameters."""
        installed_keys = {key for kind in Plugins.of(installed, ()).kinds for key in kind.keys}
        # The rendered chart does not say which plugin has which parameter. So a plugin without a list of its own gets
        # all admitted parameters that nothing installed here accounts for.
        unowned_keys = self.admitted - installed_keys - COMMON_KEYS - policy.KEYS
        return {
            name: keys or unowned_keys
            for name, keys in self.parameters.items()
            if not installed.named([name, f"dragoman-{name}"])
        }

    def add_values(self, values: JsonObject) -> None:
        """Add the names that a set of the chart's values declares."""
        self.other_names.update(map(str, list_at(values, "thirdPartyNames")))
        for name, entry in object_at(values, "plugins").items():
            if f"requiredPlugins.{name}" not in PACKAGES:  # not one of Dragoman's standard plugins
                self.parameters.setdefault(str(name), set()).update(map(str, list_at(entry, "parameters")))

    def add_agents(self, daemon_set: JsonObject) -> None:
        """Add the plugins that the rendered chart installs from images."""
        for container in objects_at(daemon_set, "spec", "template", "spec", "initContainers"):
            name = text_at(container, "name")
            if name.startswith(_CONTAINER_PREFIX):
                self.parameters.setdefault(name.removeprefix(_CONTAINER_PREFIX), set())
