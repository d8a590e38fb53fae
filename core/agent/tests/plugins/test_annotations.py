"""A third party's plugin loads, and its settings are read alike, however its annotations are written."""

from pathlib import Path

import pytest

from dragoman.plugins import PluginState, Sections, load
from dragoman.settings.host_only import host_only_paths
from dragoman_hookspecs import InPlace, InvalidConfig, Inventory, Link, Plugin, Target
from dragoman_kit import schema

FUTURE = "from __future__ import annotations\n"
PLUGIN = """
from dataclasses import field
from typing import TYPE_CHECKING, Annotated, Literal
from dragoman_hookspecs import values
from dragoman_kit import schema
lazy from pathlib import Path
lazy from no_such_library import Handle
if TYPE_CHECKING:
    from only_for_the_checker import Request

type Several[T] = tuple[T, ...]
type ByName[V, K = str] = dict[K, V]
type Maybe[T] = T | None
type Mac = values.MacAddress
type Count = int
type Rate = Annotated[Count, values.MEGABITS]
type Mode = Literal["fast", "Safe"]
type Tree = Count | dict[str, Tree]
type File = Maybe[Path]

@dataclass(frozen=True, kw_only=True)
class Port:
    macs: Several[Mac] = field(default=(), metadata=schema.NOT_EMPTY)
    key_file: File = None

@dataclass(frozen=True, kw_only=True)
class Settings:
    ports: Maybe[Several[Port]] = None
    rates: ByName[Maybe[Rate]] = field(default_factory=dict)
    mode: Mode = "fast"
    tree: Tree = 0
    later: Later | None = None

@dataclass(frozen=True, kw_only=True)
class Later:
    depth: Count = 1

class Annotating(Manager):
    handle: Handle

    def __init__(self, context: Handle, settings: Request) -> None:
        pass

    @hookimpl
    def discover_devices(self) -> Handle:
        return Inventory(devices=())

    @hookimpl
    def free_device(self, request: Request) -> None:
        pass

plugin = DeviceManager(type="own", settings_key="own", settings=Settings, parameters=Later, create=Annotating)
"""


@pytest.fixture(params=["", FUTURE], ids=["deferred", "future import"])
def plugin(request, site, context):
    file = site.folder / f"{site.install('dragoman-own', PLUGIN)}.py"
    file.write_text(request.param + file.read_text())
    plugins = load(site.entry_points(), Sections(), context=context)
    assert [(status.state, status.reason) for status in plugins.statuses] == [(PluginState.LOADED, "")]
    return plugins.loaded[0]


def test_the_annotations_of_hooks_are_not_evaluated(plugin):
    assert plugin.call("discover_devices") == Inventory(devices=())


def test_values_behind_aliases_are_normalised(plugin):
    written = {
        "ports": [{"macs": ["02-AB-00-00-00-01"], "keyFile": "/etc/key"}],
        "rates": {"a": "1Gbit/s", "b": None},
        "mode": "SAFE",
        "tree": {"a": {"b": 3}},
        "later": {"depth": "2"},
    }
    settings = schema.decode(plugin.descriptor.settings, written)

    assert (settings.ports[0].macs, settings.ports[0].key_file) == (("02:ab:00:00:00:01",), Path("/etc/key"))
    assert (settings.rates, settings.mode) == ({"a": 1000, "b": None}, "Safe")
    assert (settings.tree, settings.later.depth) == ({"a": {"b": 3}}, 2)


@pytest.mark.parametrize(
    ("port", "path", "words"), [({"macs": []}, "ports[0].macs", "is empty"), ({"mac": []}, "ports[0].mac", "macs")]
)
def test_errors_behind_aliases_are_found(plugin, port, path, words):
    with pytest.raises(InvalidConfig) as invalid:
        schema.decode(plugin.descriptor.settings, {"ports": [port]})

    (fault,) = invalid.value.faults
    assert fault.path == path
    assert words in fault.message


def test_a_path_behind_an_alias_is_host_only(plugin):
    written = {"ports": [{"keyFile": "/etc/shadow"}], "tree": {"a": 1}}
    assert list(host_only_paths(plugin.descriptor.settings, written)) == [("ports", 0, "keyFile")]


def test_the_public_unions_work_in_isinstance(plugin):
    assert isinstance(plugin.descriptor, Plugin)
    assert isinstance(None, Target)
    assert not isinstance(plugin.descriptor, Target)
    assert issubclass(Link, Target)
    assert issubclass(InPlace, Target)


def test_a_field_of_a_type_that_cannot_be_imported_leaves_the_plugin_out(site, context):
    source = """
        lazy from no_such_library import Handle

        @dataclass(frozen=True)
        class Settings:
            '''Has a field that cannot be read.'''
            handle: Handle | None = None

        plugin = DeviceManager(type="own", settings_key="own", settings=Settings, create=Manager)
    """
    site.install("dragoman-own", source)

    (status,) = load(site.entry_points(), context=context).statuses
    assert status.state is PluginState.FAILED
    assert "no_such_library" in status.reason
