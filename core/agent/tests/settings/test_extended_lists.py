"""A file's list with the item ``dynaconf_merge``."""

import json
from pathlib import Path

import jsonschema
import pytest

from dragoman.settings import SettingsError, Source
from dragoman.settings.layers import Layer, Stack

MERGE = "dynaconf_merge"
STORAGE = {"name": "storage", "filter": {}}
BACKUP = {"name": "backup", "filter": {}}


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(main, drop_in, node_config=None, **environ):
        Path("settings.yaml").write_text(json.dumps({"pools": main}))
        Path("conf.d/more.yaml").write_text(json.dumps({"pools": drop_in}))
        return Source(Path("settings.yaml"), environ=environ).load(node_config)

    monkeypatch.chdir(tmp_path)
    Path("conf.d").mkdir()
    return load


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ([[1], [2, MERGE], [MERGE, 3, MERGE]], [1, 2, 3]),
        ([[1], [1, MERGE]], [1, 1]),
        ([[1], [MERGE]], [1]),
        ([[], [MERGE]], []),
        ([[1], [2, MERGE], [3]], [3]),
        ([[2, MERGE]], [2]),
        ([[1], None, [2, MERGE]], [2]),
        (["text", [2, MERGE]], [2]),
        ([{"key": [1]}, [2, MERGE]], [2]),
        ([[1], [{"names": ["a", MERGE]}, MERGE]], [1, {"names": ["a"]}]),
        ([[1], ["@read_file /etc/hostname", MERGE]], [1, "@read_file /etc/hostname"]),
    ],
)
def test_it_extends_the_list_below_and_is_dropped(values, expected):
    assert Stack([Layer("file", {"list": value}) for value in values]).values() == {"list": expected}


def test_each_file_is_named_for_its_part(load):
    loaded = load([STORAGE], [BACKUP, MERGE])
    assert [pool.name for pool in loaded.settings.pools] == ["storage", "backup"]
    assert loaded.origin("pools") == "settings.yaml, conf.d/more.yaml"
    assert loaded.origin("pools[0].name") == "settings.yaml"
    assert loaded.losses == ()


def test_an_error_has_the_file_of_its_entry_and_its_index_there(load):
    with pytest.raises(SettingsError) as raised:
        load([STORAGE, {"name": "a", "colour": 1}], [{"name": "b", "size": 1}, MERGE])
    assert [(fault.layer, fault.path) for fault in raised.value.faults] == [
        ("settings.yaml", "pools[1].colour"),
        ("conf.d/more.yaml", "pools[0].size"),
    ]


def test_only_a_file_is_advised_to_use_it(load):
    of_file, of_node_config = load([STORAGE], [BACKUP], {"pools": []}).losses
    assert MERGE in str(of_file)
    assert MERGE not in str(of_node_config)


def test_it_is_refused_in_other_layers(load):
    with pytest.raises(SettingsError, match=r"NodeConfig: pools\[0\].*only in a settings file"):
        load([], [STORAGE], {"pools": [MERGE]})
    with pytest.raises(SettingsError, match=r"DRAGOMAN_POOLS: pools\[0\]"):
        load([], [STORAGE], DRAGOMAN_POOLS=json.dumps([MERGE]))


def test_the_editors_schema_takes_it_and_still_checks_the_other_items():
    schema = json.loads((Path(__file__).parents[4] / "deploy/settings.schema.json").read_text())
    is_valid = jsonschema.Draft7Validator(schema).is_valid
    assert is_valid({"pools": [BACKUP, MERGE], "deviceManagerConfigs": {"macvlan": {"ifaces": [MERGE]}}})
    assert not is_valid({"pools": ["dynaconf_merg"]})
    assert not is_valid({"pools": [BACKUP | {"colour": 1}, MERGE]})
