"""What ConfigFragments add to a node's settings, where their devices go, and what ``config check`` says of them."""

from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest
import yaml

import dragoman_ipvlan
import dragoman_macvlan
import dragoman_netdev
from dragoman.devices.inventory import merge
from dragoman.devices.publication import Publishing, publication
from dragoman.model.devices.host_links import Topology
from dragoman.reload.fragments import saved
from dragoman.reload.fragments.composition import compose
from dragoman.reload.fragments.fragment import essentials, parse
from dragoman.reload.fragments.placement import Placement
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman_check._check.files import check_paths
from dragoman_hookspecs import Device, DeviceManager, InvalidConfig, Inventory
from dragoman_kit import schema


@dataclass(frozen=True, kw_only=True)
class Tunnel:
    name: str
    port: int = 0
    key_file: Path | None = None


@dataclass(frozen=True, kw_only=True)
class Tunnels:
    tunnels: tuple[Tunnel, ...] = field(default_factory=tuple)

    def __post_init__(self):
        ports = [each.port for each in self.tunnels]
        for index, port in enumerate(ports):
            if port in ports[:index]:
                raise InvalidConfig.at(f"tunnels[{index}].port", "is taken")


TUNNEL = DeviceManager(type="tunnel", settings_key="tunnel", settings=Tunnels, create=object)
INSTALLED = Installed([dragoman_macvlan.plugin, dragoman_ipvlan.plugin, dragoman_netdev.plugin, TUNNEL])
OWN = {"macvlan": {"ifaces": [{"parentIfName": "eth1"}, {"name": "own", "parentIfName": "eth2"}]}}


def entry(name, **more):
    return {"name": name, "parentIfName": "eth1", **more}


def body(name, *entries, selector=None, pools=(), **sections):
    sections |= {"macvlan": {"ifaces": list(entries)}} if entries else {}
    spec = {"nodeSelector": selector, "spec": {"deviceManagerConfigs": sections, "pools": list(pools)}}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ConfigFragment", "metadata": {"name": name}, "spec": spec}


def composed(*bodies, **settings):
    own = schema.decode(Settings, {"deviceManagerConfigs": OWN} | settings)
    return own, compose(own, [parse(essentials(each), INSTALLED) for each in bodies])


def names(composition, manager="macvlan", key="ifaces"):
    return [each.get("name") for each in composition.settings.device_manager_configs[manager][key]]


def left_out(composition):
    return {fragment.name: "; ".join(map(str, faults)) for fragment, faults in composition.left_out.items()}


def test_entries_are_appended_in_order_and_equal_ones_merge_in_any_spelling():
    own, result = composed(
        body("a", entry("red"), entry("own", parentIfName="eth2")),
        body("b", entry("blue"), entry("red", count="1", mode="bridge")),
    )
    assert (names(result), left_out(result)) == ([None, "own", "red", "blue"], {})
    assert list(result.added) == [("macvlan", "red"), ("macvlan", "blue")]
    assert own.device_manager_configs == OWN


@pytest.mark.parametrize(
    ("bad", "words"),
    [
        (body("bad", entry("x"), entry("y", count=-1)), "macvlan.ifaces[1].count: must be 0 or more"),
        (body("bad", entry("x"), entry("red", count=2)), "red is the name of a different entry in ConfigFragment a"),
        (body("bad", entry("own")), "own is the name of a different entry in the node's settings"),
        (body("bad", entry("No_Label")), "spec.spec.deviceManagerConfigs.macvlan.ifaces[0].name: 'No_Label' is not"),
        (body("bad", {"parentIfName": "eth3"}), "ifaces[0]: needs a name"),
        (body("bad", entry("x", count=10**9)), "asks for more than 4096 devices"),
        (body("bad", macvlan={"enabled": True}), "macvlan.enabled: cannot be in a fragment, which can add only ifaces"),
        (body("bad", macvlan={"ifaces": None}), "ifaces: must be a list"),
        (body("bad", macvaln={"ifaces": []}), "did you mean macvlan"),
        (body("bad", entry("x"), selector={"matchLables": {}}), "did you mean matchLabels"),
        (body("bad", entry("x"), pools=[{"name": "mine"}]), "mine is the name of another pool in the node's settings"),
        (body("bad", entry("x"), pools=[{"name": "a/b"}]), "spec.spec.pools[0].name: must not contain '/'"),
        (body("bad", tunnel={"tunnels": [{"name": "x", "keyFile": "/k"}]}), "keyFile: can only be set in the node's"),
        (body("bad", entry("x"), tunnel={"tunnels": [{"name": "x"}]}), "tunnel.tunnels[0].port: is taken"),
        (body("bad") | {"spec": {"spec": {"blockedPlugins": []}}}, "spec.spec.blockedPlugins: is not a known key"),
        (body("bad") | {"spec": ["x"]}, "spec: must be an object"),
    ],
)
def test_a_bad_fragment_is_left_out_as_a_whole_and_alone(bad, words):
    first = body("a", entry("red"), tunnel={"tunnels": [{"name": "t"}]})
    _, result = composed(first, bad, body("z", entry("blue")), pools=[{"name": "mine", "filter": {}}])
    assert (names(result), names(result, "tunnel", "tunnels")) == ([None, "own", "red", "blue"], ["t"])
    assert list(left_out(result)) == ["bad"]
    assert words in left_out(result)["bad"]


@pytest.mark.variation
def test_a_few_conflicts_among_hundreds_cost_no_other_fragment():
    bodies = [body(f"f{n}", entry(f"e{n}") if n % 100 else entry("e1", count=n + 2)) for n in range(1, 501)]
    _, result = composed(*bodies)
    assert (list(left_out(result)), len(result.added)) == (["f100", "f200", "f300", "f400", "f500"], 495)


@pytest.mark.parametrize("section", [{"enabled": False}, {"enabled": "no", "ifaces": []}, {"ifaces": 7}])
def test_a_manager_that_is_disabled_or_misconfigured_gets_nothing(section):
    fragment = body("a", entry("red"), ipvlan={"ifaces": [entry("blue")]})
    _, result = composed(fragment, deviceManagerConfigs={"macvlan": section})
    assert result.settings.device_manager_configs["macvlan"] == section
    assert (names(result, "ipvlan"), left_out(result)) == (["blue"], {})


def test_a_record_is_no_part_of_what_the_agent_reloads_and_saves():
    plain = body("a", entry("a"))
    annotations = {"dragoman.dev/retired": "", "dragoman.dev/record": '{"retired":"","later":1}'}
    assert essentials(plain | {"metadata": plain["metadata"] | {"annotations": annotations}}) == essentials(plain)


def test_the_saved_copy_has_the_fragments_in_order_and_a_damaged_one_none(tmp_path):
    saved.write(tmp_path, [parse(essentials(body(name, entry(name))), INSTALLED) for name in "ba"])
    assert [each.entries[0].name for each in saved.read(tmp_path, INSTALLED)] == ["b", "a"]
    (tmp_path / saved.FILE).write_text('[{"name": "b"')
    assert saved.read(tmp_path, INSTALLED) == ()


def stacked(name, of=None, parent="eth1", mode="bridge", **more):
    attributes = {"mode": mode} | ({"entry": of} if of else {})
    return Device(name=name, identity=f"tag:{name}", attributes=attributes, depends_on=(parent,), **more)


def nic(link, of=None):
    attributes = {"entry": of} if of else {}
    return Device(name=f"nic-{link}", identity=f"mac:{link}", link=link, attributes=attributes, selected_by_name=True)


HOST = Topology(uplinks=frozenset({"eth0"}), host_use={"eth0": "the uplink", "eth5": "link eth5 has a default route"})
RED, BLUE = body("a", entry("red")), body("b", ipvlan={"ifaces": [entry("blue")]})
NIC = body("c", netdev={"selectors": [{"name": "whole", "ifNames": ["eth1"]}]})


def published(bodies, devices, **settings):
    """Return the pool of each published device, and the warnings."""
    own, result = composed(*bodies, **settings)
    placement = Placement(own, result, INSTALLED)
    lists = placement.adjust({key: Inventory(devices=tuple(each)) for key, each in devices.items()}, [], HOST)
    rules = Publishing(node="n", driver="d.example", pools=own.pools, own_pools=placement.pools)
    decisions = publication(rules, merge(lists, [], HOST)).decisions
    warnings = "; ".join(warning for each in lists.values() for warning in each.warnings)
    return {each.device.name: each.pool for each in decisions if not each.refusal}, warnings


@pytest.mark.parametrize(
    ("pools", "own"),
    [([], {"own0": None}), ([{"name": "all", "filter": {}}], {"own0": "all"}), ([{"name": "none"}], {})],
)
def test_pools_of_the_node_and_of_fragments_take_only_their_own_devices(pools, own):
    green = body("g", entry("green"), pools=[{"name": "green", "filter": {}}])
    devices = [stacked("own0", "own"), stacked("red0", "red"), stacked("green0", "green"), stacked("old0", "deleted")]
    found, _ = published([RED, green], {"macvlan": devices}, pools=pools)
    assert found == own | {"red0": "dragoman.dev/fragments", "green0": "green", "old0": "dragoman.dev/fragments"}


@pytest.mark.parametrize(
    ("bodies", "devices", "offered", "words"),
    [
        ([BLUE], {"ipvlan": [stacked("iv", "blue")], "macvlan": [stacked("mv")]}, {"mv"}, "is used by device mv"),
        ([RED, BLUE], {"ipvlan": [stacked("iv", "blue")], "macvlan": [stacked("mv", "red")]}, {"mv"}, "Fragment b"),
        ([BLUE, RED], {"ipvlan": [stacked("iv", "blue")], "macvlan": [stacked("mv", "red")]}, {"iv"}, "Fragment a"),
        (
            [NIC],
            {"netdev": [nic("eth1", "whole")], "macvlan": [stacked("mv")]},
            {"mv"},
            "take link eth1 from device mv",
        ),
        ([RED], {"macvlan": [stacked("mv", "red")], "netdev": [nic("eth1")]}, {"nic-eth1"}, "it needs link eth1"),
        ([RED], {"macvlan": [stacked("mv", "red", "eth0")], "netdev": [nic("eth0")]}, {"mv"}, ""),
        ([NIC], {"netdev": [nic("eth5", "whole")]}, set(), "link eth5 has a default route"),
        ([RED], {"macvlan": [stacked("mv", "red", "eth0", takes_over=("eth0",))]}, set(), "the uplink"),
        ([BLUE], {"ipvlan": [stacked("x", "blue", "eth2")], "macvlan": [stacked("x")]}, {"x"}, "the name x belongs"),
        ([NIC], {"netdev": [nic("vf0", "whole")], "sr-iov": [replace(nic("vf0"), name="vf")]}, {"vf"}, "device vf"),
    ],
)
def test_a_device_of_a_fragment_gives_way_to_the_host_and_to_earlier_devices(bodies, devices, offered, words):
    found, warnings = published(bodies, devices)
    assert (set(found), words in warnings, bool(warnings)) == (offered, True, bool(words)), warnings


def cluster_config(selector):
    spec = {"nodeSelector": selector, "spec": {"deviceManagerConfigs": OWN}}
    return body("workers") | {"kind": "ClusterConfig", "spec": spec}


RACK_1, RACK_2 = ({"matchLabels": {"rack": rack}} for rack in "12")


@pytest.mark.parametrize(
    ("objects", "words"),
    [
        ([RED, BLUE, NIC], None),
        ([body("b", entry("red", mode="vepa", cuont=1))], "b: spec.spec.deviceManagerConfigs.macvlan.ifaces[0].cuont"),
        ([RED, body("b", entry("red", count=2), selector=RACK_1)], "different entry in ConfigFragment a"),
        ([body("a", entry("red"), selector=RACK_2), body("b", entry("red", count=2), selector=RACK_1)], None),
        ([RED, body("a", entry("red", count=2))], None),
        ([cluster_config(RACK_1), body("b", entry("own"))], "different entry in the node's settings"),
        ([cluster_config(RACK_1), body("b", entry("own"), selector=RACK_2)], None),
        ([RED | {"apiVersion": "dragoman.dev/v1"}], "apiVersion: must be dragoman.dev/v1alpha1"),
    ],
)
def test_config_check_finds_the_errors_of_fragments_that_meet_on_a_node(tmp_path, objects, words):
    (tmp_path / "all.yaml").write_text(yaml.safe_dump_all(objects))
    results = check_paths([tmp_path / "all.yaml"], INSTALLED, None)
    assert results.checked == len(objects)
    assert [words in str(each) for each in results.faults] == [True] * bool(words), results.faults


@pytest.mark.parametrize(
    ("manager", "key", "attributes", "is_reported"),
    [("tunnel", "tunnels", {}, True), ("tunnel", "tunnels", {"entry": "vx"}, False), ("macvlan", "ifaces", {}, False)],
)
def test_a_network_learns_that_the_devices_of_its_manager_lack_the_attribute(manager, key, attributes, is_reported):
    item = {"name": "vx"} | ({"selectors": [{"ifNames": ["eth9"]}]} if manager == "macvlan" else {})
    own, composition = composed(body("network.vx.0123456789", **{manager: {key: [item]}}))
    listed = Inventory(devices=(Device(name="first", identity="tag:first", attributes=attributes),))

    causes = Placement(own, composition, INSTALLED).adjust({manager: listed}, [], None)[manager].causes

    expected = [(("vx",), "the devices of manager tunnel lack the attribute entry")] if is_reported else []
    assert [(cause.entries, cause.evidence) for cause in causes] == expected
