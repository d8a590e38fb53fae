"""Files under deploy/ that restate something of the code are current."""

import json
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Device
from dragoman_hookspecs import LinkPlugin
from tools import admission

CRDS = Path(__file__).parents[2] / "deploy" / "crds"


@dataclass(frozen=True)
class Group:
    id: int


def literal(value):
    """Write JSON as CEL without static types, as the API server passes opaque parameters."""
    if isinstance(value, dict):
        return f"dyn({{{', '.join(f'{json.dumps(key)}: {literal(each)}' for key, each in value.items())}}})"
    return f"dyn({json.dumps(value)})"


def test_the_admission_checks_are_current():
    assert admission.TARGET.read_text() == admission.render(), "run: python tools/admission.py"


@pytest.mark.parametrize(
    ("value", "admitted"),
    [
        ({"group": {"id": 7}}, True),
        ({"group": {}}, True),
        ({"group": None}, True),
        ({"thirdParty": {"any": "thing"}}, True),
        (None, True),
        ({"group": {"id": "seven"}}, False),
        ({"group": {"idd": 7}}, False),
        ({"thirdParty": 7}, False),
        ("group", False),
    ],
)
def test_the_parameters_of_a_standard_link_plugin_are_checked_at_admission(value, admitted):
    plugin = LinkPlugin(type="group", settings_key="group", parameters=Group, create=print)
    condition, _ = admission.link_plugins_check([plugin])
    program = Environment().compile(f"[{literal({'linkPlugins': value})}].all(p, {condition})")
    assert program.evaluate("d", decode(Device, {"name": "d"})) is admitted


@pytest.mark.parametrize("file", sorted(CRDS.glob("*.yaml")), ids=lambda file: file.stem)
def test_each_column_of_kubectl_get_shows_a_field_of_its_type(file):
    for version in yaml.load(file.read_text(), yaml.CSafeLoader)["spec"]["versions"]:
        for column in version.get("additionalPrinterColumns", ()):
            field, path = version["schema"]["openAPIV3Schema"], column["jsonPath"]
            if "[" in path or path.startswith(".metadata."):
                continue
            for key in path.split(".")[1:]:
                field = field["properties"][key]
            kind = field["type"]  # kubectl prints a list as a string
            assert column["type"] in (kind, "date") or (kind, column["type"]) == ("array", "string"), column
