"""The tables of fields in the hook reference. ``tox run -e generated`` renders the real ones."""

import runpy
from dataclasses import make_dataclass
from pathlib import Path

import pytest

describe = runpy.run_path(str(Path(__file__).resolve().parents[2] / "tools" / "field_tables.py"))["describe"]


def port(meanings):
    return make_dataclass("Port", [("name", "str"), ("mtu", "int")], namespace={"__doc__": f"A port.\n\n{meanings}"})


def test_each_meaning_is_in_the_row_of_its_field():
    rows = describe(port("``mtu``: in\nbytes. ``name``: on the host.")).splitlines()

    assert rows[-2:] == ["| `name` | `str` | on the host. |", "| `mtu` | `int` | in bytes. |"]


@pytest.mark.parametrize("rest", ["", "``mtu`` is in bytes.", "``name``, ``mtu``: as the kernel has them."])
def test_a_table_with_an_empty_meaning_is_refused(rest):
    with pytest.raises(ValueError, match="Port gives no meaning for mtu:"):
        describe(port(f"``name``: on the host.\n{rest}"))
