"""The chart's schema gives settings the same verdict as ``config check``."""

import json
from pathlib import Path

import jsonschema
import pytest
import yaml

from dragoman.cli import descriptors
from dragoman.settings.documents import check_document

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
VALUES = json.loads((DEPLOY / "chart" / "values.schema.json").read_text())
SCHEMA = VALUES["properties"]["settings"]
REFUSED_BY_TEMPLATES = ("driverName", "nodeName", "podUid", "paths")
NUMBERS = [-1, 0, 0.001, 0.5, 1, 61, 601, 3601, 4095, 65536, 86401, 604801, 1000001]
ITEMS = {
    "pools": {"name": "a"},
    "bridges": {"name": "br0"},
    "bonds": {"name": "a"},
    "tags": {"name": "a"},
    "networks": {"name": "a", "binary": "/a"},
    "selectors": {"drivers": ["ice"]},
    "pfs": {"drivers": ["ice"]},
    "groups": {"name": "a", "pfs": [{"drivers": ["ice"]}]},
    "rxQueue": {"ifName": "eth1"},
    "sriov": {"ifName": "eth1"},
    "vlan": {"parentIfName": "eth1", "vlans": [1]},
    "ifaces": {"parentIfName": "eth1"},
}
"""A valid item of each list, by the list's key or the section that it is in."""


def variants(schema, path=()):
    """Yield values for a schema, each of which has one key or item that may be wrong."""
    yield from (None, [[]]) if path else ()
    if {"integer", "number"} & set(schema["type"] if isinstance(schema["type"], list) else [schema["type"]]):
        yield from NUMBERS
    yield from schema.get("enum", ())
    if "enum" in schema or "properties" in schema:
        yield {"misspelt": 1} if schema.get("additionalProperties") is False else "misspelt"
    if "items" in schema:
        section = path[1] if path[-1] == "ifaces" and path[1] in ITEMS else path[-1]
        for item in variants(schema["items"], (*path, "[]")):
            yield [ITEMS[section] | item] if isinstance(item, dict) else [item]
    for key, below in schema.get("properties", {}).items():
        if path or key not in REFUSED_BY_TEMPLATES:
            yield from ({key: value} for value in variants(below, (*path, key)))


def passes_check(document, installed):
    """Settings with an empty value that lifts a restriction still load, but are an error too."""
    report = check_document(document, installed)
    return not (report.faults or report.verdict.loaded.empty_values)


def disagreements(documents):
    validator, installed = jsonschema.Draft7Validator(SCHEMA), descriptors.find()
    verdicts = [(each, validator.is_valid(each), passes_check(each, installed)) for each in documents]
    assert {valid for _, valid, _ in verdicts} == {True, False}
    return [
        (each, f"the chart {'accepts' if chart else 'refuses'} it") for each, chart, agent in verdicts if chart != agent
    ]


@pytest.mark.variation
def test_types_ranges_choices_and_nulls_get_the_same_verdict():
    assert disagreements(variants(SCHEMA)) == [], "correct _RULES in tools/chart_files.py"


def test_formats_and_combinations_get_the_same_verdict():
    def ifaces(section, *items):
        return [{"deviceManagerConfigs": {section: {"ifaces": [item]}}} for item in items]

    selectors, eth1 = {"selectors": [{"drivers": ["ice"]}]}, {"parentIfName": "eth1"}
    attributes = [{}, {"value": 1}, {"fromNodeLabel": "a"}, {"value": 1, "fromNodeLabel": "a"}]
    documents = [
        yaml.safe_load((DEPLOY / "settings.yaml").read_text()),
        *({"monitoring": {"listen": each}} for each in ("off", ":0", "[::]:65535", ":65536", "9473", "a:b")),
        *({"nri": {key: each}} for key in ("index", "name") for each in ("05", "5", "A", "")),
        *({"kubernetes": {key: each}} for key in ("kubeconfig", "server") for each in ("/a", "a", "https://a")),
        *({"pools": [{"name": each}]} for each in ("", "a/b", "a" * 64, "a" * 65, "A b")),
        *({"pools": [{"name": "a", "attributes": {"rack": each}}]} for each in attributes),
        {"pools": [{"name": "a", "filter": {"ifNames": [""]}}]},
        *ifaces("macvlan", {}, selectors, selectors | eth1, {"selectors": [{}]}, {"parentIfName": "a" * 16}),
        *ifaces(
            "macvlan", *(eth1 | {"bandwidth": each, "shared": True} for each in ("2.5G", "1e9", "1Gi", "1Gbit", "1GB"))
        ),
        *ifaces("macvlan", *(eth1 | {"bandwidth": 10**9, "shared": each} for each in (False, "no", "Yes", 1, "maybe"))),
        *ifaces("macvlan", eth1 | {"bandwidth": "1G"}, *(eth1 | {"count": each} for each in ("4", "04", "four"))),
        *ifaces("macvlan", *(eth1 | {"count": 65537, "shared": each} for each in (False, True))),
        *({"inventory": {"interval": each}} for each in ("60", "60s", "1m30s", "1M", "soon")),
        *({"pools": [{"name": "a", "filter": {"pciAddrs": [each]}}]} for each in ("3B:00.1", "nonsense")),
        *({"pools": [{"name": "a", "filter": {"vendorIDs": [each]}}]} for each in ("8086", "0x15B3", 8086, "intel")),
        *ifaces("vlan", eth1, *(eth1 | {"vlans": each} for each in ([], ["1-9", "20 - 30", "40"], ["1..9"]))),
        *ifaces("sriov", {}, selectors, {"ifName": "a/b"}, {"ifName": "eth1", "bandwidth": "25G"}),
    ]
    assert disagreements(documents) == []


def test_the_default_values_are_valid_and_complete():
    defaults = yaml.safe_load((DEPLOY / "chart" / "values.yaml").read_text())
    jsonschema.validate(defaults, VALUES)
    assert defaults.keys() == VALUES["properties"].keys()
