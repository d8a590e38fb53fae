"""A layer that takes away the devices of an earlier one is reported, and one that does not is not."""

import json
from pathlib import Path

import pytest

from dragoman.settings import SettingsError, Source

MERGE = "dynaconf_merge"


def managers(**sections):
    return {"deviceManagerConfigs": sections}


def macvlan(*parents, merge=False):
    return managers(macvlan={"ifaces": [{"parentIfName": name, "count": 2} for name in parents] + [MERGE] * merge})


def pool(name, **fields):
    return {"name": name, "filter": fields}


ON_ETH2 = {"pools": [pool("backup", parentIfNames=["eth2"])]}


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(main, *drop_ins, node_config=None):
        Path("settings.yaml").write_text(json.dumps(main))
        for number, drop_in in enumerate(drop_ins, start=1):
            Path(f"conf.d/{number}.yaml").write_text(json.dumps(drop_in))
        return Source(Path("settings.yaml"), environ={}).load(node_config)

    monkeypatch.chdir(tmp_path)
    Path("conf.d").mkdir()
    return load


def test_the_first_pool_is_reported_with_a_filter_that_keeps_the_other_network(load):
    drop_in = macvlan("eth2", merge=True) | ON_ETH2
    (loss,) = map(str, load(macvlan("eth1"), drop_in).losses)
    assert loss.startswith("conf.d/1.yaml: pools: no pool matches macvlan parentIfName=eth1 of settings.yaml")
    assert '{deviceManagers: ["macvlan"], parentIfNames: ["eth1"]}' in loss

    advised = {"pools": [pool("old", deviceManagers=["macvlan"], parentIfNames=["eth1"]), MERGE]}
    assert load(macvlan("eth1"), drop_in, advised).losses == ()


@pytest.mark.parametrize(
    ("main", "later", "lost"),
    [
        (macvlan("eth1"), macvlan("eth1", "eth2") | ON_ETH2, "parentIfName=eth1"),
        (macvlan("eth1") | {"pools": [pool("backup")]}, ON_ETH2, "parentIfName=eth1"),
        (macvlan("eth1"), {"pools": [{"name": "no-filter"}]}, "parentIfName=eth1"),
        (macvlan("eth1"), {"pools": [pool("vfs", deviceManagers=["sr-iov"])]}, "parentIfName=eth1"),
        (managers(dummy={"count": 2}), ON_ETH2, "the section dummy"),
        (managers(netdev={"selectors": [{"ifNames": ["eth3"]}]}), ON_ETH2, "netdev"),
        (managers(bridge={"bridges": [{"name": "eth2", "ifName": "br0"}]}), ON_ETH2, "bridge eth2"),
        (managers(modem={"count": 1}), {"pools": [pool("lan", deviceManagers=["macvlan"])]}, "the section modem"),
    ],
)
def test_an_earlier_entry_that_no_pool_can_match_is_reported(load, main, later, lost):
    (loss,) = load(main, node_config=later).losses
    assert (loss.layer, lost in loss.message) == ("NodeConfig", True)


@pytest.mark.parametrize(
    "layers",
    [
        [macvlan("eth2"), ON_ETH2],
        [macvlan("eth1", "eth2") | ON_ETH2],
        [macvlan("eth1", "eth2") | ON_ETH2, {"pools": [pool("more", parentIfNames=["eth3"]), MERGE]}],
        [macvlan("eth2"), macvlan("eth3", merge=True) | ON_ETH2],
        [macvlan("eth1"), {"pools": [pool("all")]}],
        [macvlan("eth1"), {"pools": [pool("one", ifNames=["eth1-mv0"])]}],
        [macvlan("eth1"), ON_ETH2, {"pools": None}],
        [macvlan("eth1"), managers(macvlan={"enabled": False}) | ON_ETH2],
        [managers(macvlan={"ifaces": [{"selectors": [{"defaultRoute": True}]}]}), ON_ETH2],
        [managers(sriov={"ifaces": [{"ifName": "ens1"}]}, bond={"bonds": [{"name": "b"}]}), ON_ETH2],
        [managers(dummy={"count": 0}), ON_ETH2],
        [managers(modem={"count": 1}), {"pools": [pool("lte", deviceManagers=["lte-modem"])]}],
    ],
)
def test_nothing_is_reported_if_an_entry_may_match_or_never_did(load, layers):
    assert load(*layers).losses == ()


STORAGE = macvlan("eth1") | {"pools": [pool("storage", parentIfNames=["eth1"])]}


def test_a_marker_inside_a_pool_keeps_its_meaning_and_is_reported_with_the_whole_list(load):
    loaded = load(STORAGE, macvlan("eth2", merge=True) | {"pools": [pool("storage", parentIfNames=["eth2", MERGE])]})
    assert loaded.settings.pools[0].filter.parent_if_names == ("eth2",)
    (loss,) = map(str, loaded.losses)
    assert loss.startswith("conf.d/1.yaml: pools[0].filter.parentIfNames: dynaconf_merge has no effect")
    assert loss.endswith('drops eth1 of settings.yaml; to keep both, write ["eth1", "eth2"]')


def test_a_marker_inside_a_new_pool_does_not_hide_what_that_pool_withdraws(load):
    marker, unpooled = load(macvlan("eth1"), {"pools": [pool("backup", parentIfNames=["eth2", MERGE])]}).losses
    assert ("no effect" in marker.message, "eth1" in unpooled.message) == (True, True)


def test_a_pool_that_is_added_under_an_earlier_name_is_refused_with_the_other_file(load):
    with pytest.raises(SettingsError, match=r"1.yaml: pools\[0\].name: .*settings.yaml has storage too"):
        load(STORAGE, {"pools": [pool("storage", parentIfNames=["eth2", MERGE]), MERGE]})


@pytest.mark.parametrize("drop_in", [{MERGE: True}, {"logging": {MERGE: True}}, managers(dynaconf_merge=True)])
def test_the_key_dynaconf_merge_is_refused_with_what_works(load, drop_in):
    with pytest.raises(SettingsError, match=r"objects are always merged.*the item dynaconf_merge extends a list"):
        load(STORAGE, drop_in)


@pytest.mark.parametrize("name", ["settings.local.yaml", "settings.local.toml"])
def test_a_local_file_is_not_read_and_the_warning_names_conf_d(load, name):
    Path(name).write_text("")
    (warning,) = load(STORAGE).warnings
    assert (warning.startswith(f"{name} is not read"), warning.endswith("conf.d")) == (True, True)
