"""Recognises Dragoman's Helm chart in users' files, for ``dragoman config check`` and ``config diff``.

The chart appears as a values file, as an object that holds values (such as a Flux HelmRelease), or as Helm's output.

Rendered objects have the chart's labels. Values have no header, so they are known by their keys. A top-level value
that is named after a plugin's settings key is that plugin's section.
"""

import json
import re
from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from dragoman.model.spelling import near_miss
from dragoman.settings import DEFAULT_FILE, Settings, files
from dragoman.settings.environment import PREFIX
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART, Installed, section_schemas
from dragoman.settings.layers import Layer
from dragoman.standard.plugins import PLUGIN_KEYS
from dragoman_hookspecs import JsonObject
from dragoman_kit import documents, schema
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.wording import as_utf8

NAME: Final = "dragoman"
LABELS: Final = {"app.kubernetes.io/name": NAME}
DRIVER_VARIABLE: Final = "DRAGOMAN_DRIVER_NAME"
SETTINGS_KEYS: Final = frozenset(schema.keys(Settings))
SECTION_KEYS: Final = frozenset(PLUGIN_KEYS) - SETTINGS_KEYS - {"metadata"}
"""The top-level values that are a standard plugin's section."""
VALUE_KEYS: Final = SECTION_KEYS | {
    "enabled",
    "nameOverride",
    "global",
    "image",
    "imagePullSecrets",
    "driverName",
    "settings",
    "thirdPartyNames",
    "deviceClasses",
    "plugins",
    "host",
    "apiServer",
    "agent",
    "controller",
    "crds",
    "admission",
    "monitoring",
    "uninstall",
}
"""All top-level keys of the chart's values."""
_COMPONENT_KINDS: Final = {
    "settings": "ConfigMap",
    "agent": "DaemonSet",
    "controller": "Deployment",
    "class": "DeviceClass",
}
_CHART_KEY: Final = r"chart|repository|chartRef:[\s{]+(?:kind: \w+[,\s]+)?name"
"""The keys that name a chart or an image: ``chart``, ``repository``, or the ``name`` in Flux's ``chartRef``."""
_SIGNS_OF_VALUES: Final = (
    rf"^[ \t]*{MANAGER_PART}:",
    rf"^(?:deviceClasses|{NAME}):",
    rf"""\b(?:{_CHART_KEY}): ["']?(?:\S*/)?{NAME}(?![\w./-])""",
)
"""Patterns that show our values in text that is not valid YAML: one of our own keys, or our chart's or image's name."""


class Values(NamedTuple):
    """Helm values found in a document, such as a values file or a Flux HelmRelease."""

    path: str
    """Where the values are in the document, such as ``spec.values``."""
    data: JsonObject
    elsewhere: str = ""
    """The key that refers to more values outside the document, such as ``spec.valuesFrom``."""
    error: str = ""
    """Why the values could not be parsed."""
    unparsed: str = ""
    """The original text, if parsing failed."""


def component(body: JsonObject) -> str:
    """Return which part of the chart a rendered object is: ``settings``, ``agent``, ``controller`` or ``class``.

    Returns "" for any other object.
    """
    labels = object_at(body, "metadata", "labels")
    name = text_at(labels, "app.kubernetes.io/component")
    is_ours = LABELS.items() <= labels.items()
    if is_ours and _COMPONENT_KINDS.get(name, "") == body.get("kind"):
        return name
    return ""


def instance(body: JsonObject) -> str:
    """Return the release that a rendered object belongs to."""
    return text_at(body, "metadata", "labels", "app.kubernetes.io/instance")


def settings_layer(config_map: JsonObject, name: str) -> Layer:
    """Read the rendered settings as an agent does. Raises ``SettingsError``."""
    content = text_at(config_map, "data", DEFAULT_FILE.name).encode()
    return Layer(name, files.spec(files.parse(content, name), name))


def environment(workload: JsonObject) -> dict[str, str]:
    """Return those of our variables whose values are written in the agents' or the controller's pod template."""
    variables = {}
    for container in objects_at(workload, "spec", "template", "spec", "containers"):
        for variable in objects_at(container, "env"):
            if text_at(variable, "name").startswith(PREFIX) and text_at(variable, "value"):
                variables[variable["name"]] = variable["value"]
    return variables


def admitted_parameters(body: JsonObject) -> list[str]:
    """Return the parameters that the rendered policy ``known-keys`` lists, and none for any other object."""
    labels = LABELS | {"app.kubernetes.io/component": "known-keys"}
    if not labels.items() <= object_at(body, "metadata", "labels").items():
        return []

    variables = {text_at(variable, "name"): variable for variable in objects_at(body, "spec", "variables")}
    try:
        # The chart writes this CEL list as JSON.
        return [str(key) for key in list_at(json.loads(text_at(variables, "known", "expression")))]
    except ValueError, RecursionError:
        return []


def find_values(document: JsonObject, installed: Installed, *, is_named: bool = False) -> list[Values]:
    """Return our values in a values file, or in an object that holds some.

    ``installed`` has the plugins on this machine, whose settings help to recognise our values. ``is_named`` means that
    the user has named this file, so that a weaker sign is enough.
    """
    our_values = []
    for chart, values in _candidates(document):
        is_our_chart = chart.rstrip("/").rpartition("/")[2] == NAME or resembles_values(values.unparsed)
        if nested := object_at(values.data, NAME):  # in a parent chart
            if _has_only_our_keys(nested) or _is_unmistakable(nested, installed):
                our_values.append(values._replace(path=schema.below(values.path, NAME), data=nested))
        elif is_our_chart or _is_unmistakable(values.data, installed) or (is_named and _has_only_our_keys(values.data)):
            our_values.append(values)
    return our_values


def resembles_values(text: str) -> bool:
    """Return whether YAML that cannot be parsed names our chart or image, or has a key that only our values have."""
    return any(re.search(sign, text, re.MULTILINE) for sign in _SIGNS_OF_VALUES)


def _candidates(document: JsonObject) -> Iterator[tuple[str, Values]]:
    """Yield the values of any chart that a document holds, as (chart name, values). The name is "" if not known."""
    spec = object_at(document, "spec")
    match document.get("kind"):
        case None:  # a plain values file
            yield "", Values("", document)
        case "HelmRelease":  # of Flux
            chart = text_at(spec, "chart", "spec", "chart") or text_at(spec, "chartRef", "name")
            elsewhere = "spec.valuesFrom" if spec.get("valuesFrom") else ""
            yield chart, _read("spec.values", spec.get("values"), elsewhere)
        case "HelmChart" if "valuesContent" in spec:  # of k3s and RKE2; Flux's kind of this name has no values
            yield text_at(spec, "chart"), _read("spec.valuesContent", spec["valuesContent"])
        case "ConfigMap":  # ``values.yaml`` is the key that Flux's valuesFrom reads by default
            yield "", _read("data.values.yaml", text_at(document, "data", "values.yaml"))
        case "Application":  # of Argo CD
            sources = {f"spec.sources[{index}]": source for index, source in enumerate(list_at(spec, "sources"))}
            for path, source in (sources or {"spec.source": spec.get("source")}).items():
                helm = object_at(source, "helm")
                key = "valuesObject" if "valuesObject" in helm else "values"
                elsewhere = " and ".join(f"{path}.helm.{more}" for more in ("valueFiles", "parameters") if more in helm)
                yield text_at(source, "chart"), _read(f"{path}.helm.{key}", helm.get(key), elsewhere)


def _read(path: str, content: Any, elsewhere: str = "") -> Values:
    """Read values that are written as an object, or as a string of YAML."""
    text, data = "", content
    try:
        if isinstance(content, str):
            text = content
            data = next(iter(documents.parse(as_utf8(text).encode())), None)
    except documents.DocumentError as error:
        return Values(path, {}, error=f"the values in this string cannot be read: {error}", unparsed=text)
    if not isinstance(data, dict | None):
        return Values(path, {}, error="the values must be an object", unparsed=text)
    return Values(path, data or {}, elsewhere)


def _has_only_our_keys(values: JsonObject) -> bool:
    """Return whether all keys are the chart's, or misspellings of those, and at least one is distinctive.

    A key is not distinctive if a settings file has it too, or if it is ``enabled``.
    """
    meant = {near_miss(key, VALUE_KEYS | SETTINGS_KEYS) or key for key in values}
    return meant <= VALUE_KEYS and bool(meant - SETTINGS_KEYS - {"enabled"})


def _is_unmistakable(values: JsonObject, installed: Installed) -> bool:
    """Return whether the values have content that another chart would not have, such as our image or settings."""
    settings = object_at(values, "settings")
    if settings.keys() & {MANAGER_PART, PLUGIN_PART} or text_at(values, "image", "repository").split("/")[-1] == NAME:
        return True

    # A plugin's section, pools and classes are weaker signs. They count only if there is no foreign key.
    sections = section_schemas(installed.descriptors)[PLUGIN_PART]
    has_plugin_setting = any(
        object_at(values, key).keys() & set(schema.keys(sections[key])) for key in sections.keys() & values.keys()
    )
    has_weak_sign = has_plugin_setting or "pools" in settings or bool(object_at(values, "deviceClasses"))
    return has_weak_sign and _has_only_our_keys(values)
