"""The tables of fields in the hook reference. ``tox run -e generated`` renders the real ones."""

import runpy
from dataclasses import dataclass
from pathlib import Path

import pytest

describe = runpy.run_path(str(Path(__file__).resolve().parents[2] / "tools" / "field_tables.py"))["describe"]


@dataclass
class Port:
    """A port.

    It has a ``name``.
    """

    name: str
    """Its name, as in ``ip link``."""
    mtu: int = 1500
    """The largest packet,
    in bytes."""


@dataclass
class TaggedPort(Port):
    """A port with a VLAN."""

    vlan: int = 0
    """The VLAN ID."""


@dataclass
class PartlyDescribed:
    """A port. ``mtu``: in bytes."""

    name: str
    """Its name."""
    mtu: int


@dataclass
class Undescribed:
    """A port and its ``name``."""

    name: str


def test_each_meaning_is_in_the_row_of_its_field():
    assert describe(Port).splitlines() == [
        "A port.",
        "",
        "| field | type | default | meaning |",
        "| --- | --- | --- | --- |",
        "| `name` | `str` |  | Its name, as in `ip link`. |",
        "| `mtu` | `int` | `1500` | The largest packet, in bytes. |",
        "",
        "It has a `name`.",
    ]


def test_an_inherited_field_refers_to_its_base_class():
    assert describe(TaggedPort).splitlines()[-2:] == [
        "| `mtu` | `int` | `1500` | see [`Port`](#port) |",
        "| `vlan` | `int` | `0` | The VLAN ID. |",
    ]


def test_a_class_that_describes_no_field_has_no_column_of_meanings():
    assert describe(Undescribed).splitlines()[-3:] == ["| field | type |", "| --- | --- |", "| `name` | `str` |"]


def test_a_table_with_an_empty_meaning_is_refused():
    with pytest.raises(ValueError, match="PartlyDescribed gives no meaning for mtu:"):
        describe(PartlyDescribed)
