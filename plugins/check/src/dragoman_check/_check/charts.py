"""Checks the settings and device classes that users write in the values of Dragoman's Helm chart.

It builds from the values the settings and DeviceClasses that the chart would render, and passes them to the usual
checks. Errors are reported at the path in the values. The chart's rendered ConfigMap is checked as settings too.

Values may be in a values file, or inside an object such as a Flux HelmRelease. A *layer* is one source of settings.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from dragoman.model.spelling import near_miss
from dragoman.settings import LayeredFault, Settings, SettingsError, files
from dragoman.settings.installed import PLUGIN_PART, Installed
from dragoman.settings.layers import Layer, Stack
from dragoman_check import _chart as chart
from dragoman_check._check import empty_values
from dragoman_check._check.declared import Declared
from dragoman_check._check.objects import Objects
from dragoman_check._check.references import References
from dragoman_check._check.results import Results
from dragoman_check._check.settings import SettingsInputs
from dragoman_check._check.variables import has_variable
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.commands import manifests
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import list_at, object_at, text_at


@dataclass(frozen=True, slots=True, kw_only=True)
class _ClassValues:
    """One item of the chart's value ``deviceClasses``."""

    pool: str = ""
    selectors: tuple[str, ...] = ()
    extended_resource_name: str = ""
    parameters: Mapping[str, Any] = field(default_factory=dict)


class Charts:
    """Finds the chart's values and rendered settings in the input, and has them checked.

    Each set of values, and each ConfigMap, counts as the settings files of another group of nodes.
    """

    def __init__(
        self, results: Results, settings: SettingsInputs, objects: Objects, references: References, installed: Installed
    ) -> None:
        self._references = references
        self._results = results
        self._settings = settings
        self._objects = objects
        self._installed = installed
        self.declared = Declared()
        """The plugins that the values or the rendered chart give the nodes, which may be missing on this machine."""

    def add_file(self, file: manifests.File) -> bool:
        """Check a values file; return False for any other file."""
        if files.is_main(file.path) or files.is_drop_in(file.path):
            return False
        if file.content.startswith(b"kind:") or b"\nkind:" in file.content or len(file.content) > files.MAX_BYTES:
            return False  # manifests are not worth parsing twice

        try:
            documents = list(file.objects())
        except manifests.Unreadable:
            return False
        is_bare = len(documents) == 1 and "kind" not in documents[0].body
        return is_bare and self._add_values(documents[0], file.name, is_named=not file.in_folder)

    def add(self, file_name: str, manifest: Manifest) -> bool:
        """Check an object that holds our values or settings; return False for any other object."""
        name = f"{file_name}: {manifests.title(manifest.body)}"
        # The chart labels each object that it renders with its component. The admission policy lists the plugins'
        # parameters, the ConfigMap holds the settings, and the agents' DaemonSet has the plugins and the driver name.
        self.declared.admitted.update(chart.admitted_parameters(manifest.body))
        match chart.component(manifest.body):
            case "settings":
                try:
                    self._settings.add_embedded(chart.settings_layer(manifest.body, name))
                except SettingsError as error:
                    self._results.faults += error.faults
                return True
            case "agent":
                self.declared.add_agents(manifest.body)
                if driver := chart.environment(manifest.body).get(chart.DRIVER_VARIABLE):
                    self._settings.add_driver(driver)
        return self._add_values(manifest, name, is_named=False)

    def add_patch(self, patch: Manifest) -> bool:
        """Check a patch of an object that holds our values; return False for any other patch."""
        value_sets = chart.find_values(patch.body, self._installed)
        for values in value_sets:
            self.declared.add_values(values.data)
            self._settings.add_patch(patch, f"{values.path}.settings", object_at(values.data, "settings"))
            if driver := text_at(values.data, "driverName"):
                self._settings.add_driver(driver)
        return bool(value_sets)

    def _add_values(self, manifest: Manifest, name: str, *, is_named: bool) -> bool:
        """Check the chart's values in a document; return False if it has none.

        ``is_named``: the document is a file that the user has named, not one that was found in a folder.
        """
        value_sets = chart.find_values(manifest.body, self._installed, is_named=is_named)
        # Values that cannot be parsed and have a variable are a template, which may be valid once rendered. Skip them.
        value_sets = [values for values in value_sets if not has_variable(values.unparsed)]
        for values in value_sets:
            if values.error:
                self._results.checked += 1
                self._results.add(manifest, [Fault(values.path, values.error)])
                continue

            self.declared.add_values(values.data)
            faults = [
                *_misplaced(values.data),
                *empty_values.in_chart_values(values.data),
                *self._add_classes(values, name),
            ]
            self._results.faults += [_placed(self._results, manifest, values, fault) for fault in faults]
            try:
                layer = _layer(values.data, name, self._installed)
                self._settings.add_embedded(layer, partial(_in_values, self._results, manifest, values))
            except SettingsError as error:
                self._results.faults += error.faults

            rest = f"the other values, and {values.elsewhere}" if values.elsewhere else "the other values"
            note = f"checked the chart's settings and classes; for {rest}, pipe in the output of helm template"
            if _has_unrendered_parameters(values.data):
                note += ", and give this file too, because that output lacks the plugins' parameters"
            self._results.note(name, note)
        return bool(value_sets)

    def _add_classes(self, values: chart.Values, place: str) -> list[Fault]:
        """Have the classes in the values checked as DeviceClasses. Return the errors of those that are malformed."""
        driver = text_at(values.data, "driverName") or Settings().driver_name
        self._settings.add_driver(driver)

        faults: list[Fault] = []
        for name, class_values in object_at(values.data, "deviceClasses").items():
            try:
                decoded = schema.decode(_ClassValues, _without_nulls(class_values or {}), f"deviceClasses.{name}")
            except InvalidConfig as error:
                faults += error.faults
            else:
                device_class = Manifest(place, _device_class(name, decoded, driver))
                self._objects.add(device_class)
                self._references.add_object(device_class)
        return faults


def seems_our_values(file: manifests.File) -> bool:
    """Recognize the chart's values, or an object that holds them, in a file that cannot be parsed."""
    is_named_so = "values" in file.path.name and chart.NAME in file.path.parent.name + file.path.name
    return is_named_so or chart.resembles_values(file.text)


def _has_unrendered_parameters(values: JsonObject) -> bool:
    """Return whether the values declare plugins' parameters, but turn off the admission policy that lists them."""
    admission = object_at(values, "admission")
    is_off = admission.get("enabled") is False or admission.get("unknownParameters") == "Ignore"
    return is_off and any(list_at(entry, "parameters") for entry in object_at(values, "plugins").values())


def _misplaced(values: JsonObject) -> Iterator[Fault]:
    """Yield the mistakes that would hide settings or classes from the check."""
    for key, value in values.items():
        if key in chart.SETTINGS_KEYS - chart.VALUE_KEYS:
            yield Fault(key, "is not a value of the chart; move it under settings")
        elif meant := near_miss(key, chart.VALUE_KEYS):
            yield Fault(key, f"is not a value of the chart; did you mean {meant}?")
        elif key in {"settings", "deviceClasses", *chart.SECTION_KEYS} and not isinstance(value, dict | None):
            yield Fault(key, "must be an object")


def _layer(values: JsonObject, name: str, installed: Installed) -> Layer:
    """Return the settings that the chart would render from the values. Raises ``SettingsError``.

    They are the value ``settings``, and on top of it what the chart derives from its other values.
    """
    derived: JsonObject = {"driverName": values["driverName"]} if values.get("driverName") else {}
    sections = {key: _without_nulls(values[key]) for key in sorted(chart.SECTION_KEYS) if object_at(values, key)}
    if sections:
        derived[PLUGIN_PART] = sections

    for plugin, entry in object_at(values, "plugins").items():
        package = f"{chart.NAME}-{plugin}"
        if object_at(entry).get("enabled") is False and installed.named([package]):
            if "blockedPlugins" not in derived:
                # This list replaces the one under ``settings``, so it starts as a copy of that.
                derived["blockedPlugins"] = [*list_at(values, "settings", "blockedPlugins")]
            derived["blockedPlugins"].append(package)

    # A file can extend a list with the marker ``dynaconf_merge``. The values cannot, because the chart's schema refuses
    # the marker, so these layers do not count as files.
    parts = [Layer(name, files.spec(part, name), is_file=False) for part in (object_at(values, "settings"), derived)]
    return Layer(name, Stack(parts).values(), is_file=False)


def _in_values(results: Results, manifest: Manifest, values: chart.Values, fault: Fault) -> LayeredFault:
    """Return an error in the rendered settings at the path in the values where the user wrote that setting."""
    section_path = fault.path.removeprefix(f"{PLUGIN_PART}.")
    top_level_keys = values.data.keys() & {"driverName", *chart.SECTION_KEYS}
    is_top_level = section_path.partition(".")[0] in top_level_keys
    path = section_path if is_top_level else f"settings.{fault.path}"
    return _placed(results, manifest, values, Fault(path, fault.message))


def _placed(results: Results, manifest: Manifest, values: chart.Values, fault: Fault) -> LayeredFault:
    """Locate a fault, whose path is relative to the values, in the document that holds them."""
    path = schema.below(values.path, fault.path)
    name = manifest.place(Fault(path, ""))
    results.documents[name] = manifest
    return LayeredFault(path, fault.message, name)


def _without_nulls(values: Any) -> Any:
    """Drop the keys whose value is null, which Helm treats as not set."""
    return {key: value for key, value in values.items() if value is not None} if isinstance(values, dict) else values


def _device_class(name: str, values: _ClassValues, driver: str) -> JsonObject:
    """Build the DeviceClass that the chart renders for one item of ``deviceClasses``."""
    # The user's selectors come first, so that their numbers in messages are those in the values.
    expressions = [*values.selectors, f"device.driver == {json.dumps(driver)}"]
    if values.pool:
        expressions.append(f"device.attributes[{json.dumps(driver)}].pool == {json.dumps(values.pool)}")

    spec: JsonObject = {"selectors": [{"cel": {"expression": expression}} for expression in expressions]}
    if values.extended_resource_name:
        spec["extendedResourceName"] = values.extended_resource_name
    if values.parameters:
        spec["config"] = [{"opaque": {"driver": driver, "parameters": dict(values.parameters)}}]
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}
