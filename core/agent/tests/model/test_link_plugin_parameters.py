"""``linkPlugins`` is validated and ruled like a manager's own parameters."""

from dataclasses import dataclass, field

import pytest

from dragoman.model.claims import link_plugins
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import COMMON_KEYS, Kind, effective
from dragoman_hookspecs import InvalidConfig, LinkPlugin


@dataclass(frozen=True)
class Mirror:
    snap_length: int = 128
    everything: bool = field(default=False, metadata={"class_only": (True,)})


@dataclass(frozen=True)
class Older:
    link_plugins: str = ""


MIRROR = LinkPlugin(type="portMirror", settings_key="m", create=print, parameters=Mirror)
PLAIN = LinkPlugin(type="audit", settings_key="a", create=print)
VF = Kind.of("vf", COMMON_KEYS, None, in_place=False)
QUEUE = Kind.of("queue", frozenset(), None, in_place=True)
ON = {"portMirror": {}}
NOT_INSTALLED = "no link plugin of this name is installed"


def result(value, of_class=None, kind=VF, others=(), installed=(MIRROR, PLAIN)):
    entries = {"FromClass": of_class or {}, "FromClaim": {"linkPlugins": value}}
    configs = [OpaqueConfig(source=source, driver="d", parameters=each) for source, each in entries.items()]
    return effective(configs, "d", "net", kind, others, installed=installed)


def errors(*arguments, **options):
    with pytest.raises(InvalidConfig) as caught:
        result(*arguments, **options)
    return [str(each) for each in caught.value.faults]


def test_a_claim_adds_to_the_entries_of_its_class_and_values_get_their_normal_form():
    of_class = {"linkPlugins": {"portMirror": {"everything": "yes"}}}
    values, _ = result({"portMirror": {"snapLength": "64"}, "audit": {}}, of_class)
    assert link_plugins.named(values) == {"portMirror": {"everything": True, "snapLength": 64}, "audit": {}}


@pytest.mark.parametrize("value", [None, {"portMirror": None}])
@pytest.mark.parametrize("installed", [(), (MIRROR,)])
def test_null_takes_away_a_plugin_that_the_class_has_not_locked(value, installed):
    values, _ = result(value, {"linkPlugins": ON}, installed=installed)
    assert link_plugins.named(values) == {}


@pytest.mark.parametrize(
    ("name", "installed", "rest"),
    [
        ("portMiror", (MIRROR, PLAIN), ": did you mean portMirror?"),
        ("firewall", (MIRROR, PLAIN), " (there is audit, portMirror): correct the name, or install its distribution"),
        ("firewall", (), ": correct the name, or install its distribution"),
    ],
)
def test_a_plugin_that_is_not_installed_is_named_once(name, installed, rest):
    assert errors({name: {"any": 1}}, installed=installed) == [f"linkPlugins.{name}: {NOT_INSTALLED}{rest}"]


def test_all_mistakes_are_reported_together():
    found = errors({"portMirror": {"snapLen": 1}, "firewall": {}, "audit": {"level": 1}})
    assert [each.partition(":")[0].removeprefix("linkPlugins.") for each in found] == [
        "audit.level",
        "firewall",
        "portMirror.snapLen",
    ]


@pytest.mark.parametrize(
    ("value", "of_class", "start"),
    [
        ({"portMirror": True}, {}, "linkPlugins.portMirror: must be"),
        (["portMirror"], {}, "linkPlugins: must be"),
        ({"portMirror": {"everything": "on"}}, {}, "linkPlugins.portMirror.everything: can be true only if"),
        (ON, {"locked": ["*"]}, "linkPlugins.portMirror: is locked"),
        (ON, {"locked": ["linkPlugins"]}, "linkPlugins: is locked"),
        ({"portMirror": None}, {"linkPlugins": ON, "locked": ["linkPlugins.portMirror"]}, "linkPlugins.portMirror: is"),
        (None, {"linkPlugins": ON, "locked": ["linkPlugins.portMirror"]}, "linkPlugins.portMirror: is locked"),
        (None, {"linkPlugins": ON, "locked": ["*"]}, "linkPlugins.portMirror: is locked"),
        (ON, {"locked": ["linkPlugins.mirror"]}, "locked[0]: 'linkPlugins.mirror' names no parameter"),
        (
            {"portMirror": {"snapLength": "9000"}},
            {"allowed": {"linkPlugins.portMirror.snapLength": {"max": 256}}},
            "linkPlugins.portMirror.snapLength: is 9000, but the device class allows at most 256",
        ),
    ],
)
def test_wrong_types_and_what_the_class_forbids_are_refused(value, of_class, start):
    (error,) = errors(value, of_class)
    assert error.startswith(start)


def test_a_device_that_adds_no_link_takes_none_but_may_share_an_entry_with_one_that_does():
    assert errors(ON, kind=QUEUE)[0].startswith("linkPlugins: does not apply to a queue device")
    assert result(ON, kind=QUEUE, others=[VF])[0] == {}


def test_a_manager_that_already_has_a_parameter_of_this_name_keeps_it():
    _, parameters = result("a,b", kind=Kind.of("older", COMMON_KEYS, Older, in_place=False))
    assert parameters.own == Older("a,b")


ONLY_LENGTH = {"locked": ["*"], "allowed": {"linkPlugins.portMirror.snapLength": {}}}


@pytest.mark.parametrize("value", [None, {"portMirror": None}])
def test_a_claim_that_may_only_change_a_parameter_cannot_take_its_plugin_away(value):
    (error,) = errors(value, ONLY_LENGTH | {"linkPlugins": {"portMirror": {"snapLength": 64}}})
    assert error.startswith("linkPlugins.portMirror: is locked")


@pytest.mark.parametrize("of_class", [{}, {"linkPlugins": ON}])
def test_a_claim_may_set_the_allowed_parameter_of_a_plugin_that_has_none_from_the_class(of_class):
    values, _ = result({"portMirror": {"snapLength": 64}}, ONLY_LENGTH | of_class)
    assert link_plugins.named(values) == {"portMirror": {"snapLength": 64}}


@pytest.mark.parametrize("own", [None, Mirror])
def test_every_manager_that_adds_links_takes_link_plugins_beside_its_parameters(own):
    kind = Kind.of("vf", frozenset({"mtu"}), own, in_place=False)
    values, parameters = result(ON, {"mtu": 9000}, kind=kind)
    assert (values, parameters.own) == ({"mtu": 9000, "linkPlugins": ON}, own and own())
    assert "linkPlugins" not in Kind.of("queue", frozenset(), own, in_place=True).keys


GUARD = LinkPlugin(type="guard", settings_key="g", create=print, parameters=Mirror, locked=True)
DEMAND = {"linkPlugins": {"guard": {"snapLength": 64}}}
REMOVED = "linkPlugins.guard: is demanded by the device class"


@pytest.mark.parametrize(
    ("value", "allowed", "start"),
    [
        (None, {}, REMOVED),
        ({"guard": None}, {}, REMOVED),
        ({"guard": None}, {"linkPlugins.guard.snapLength": {}}, REMOVED),
        ({"guard": {"snapLength": 65}}, {}, "linkPlugins.guard.snapLength: is locked"),
        ({"guard": {"snapLength": None}}, {}, "linkPlugins.guard.snapLength: is locked"),
        ({"guard": {"snapLength": 65}}, {"linkPlugins": {}}, "linkPlugins.guard.snapLength: is locked"),
        ({"guard": {"everything": False}}, {"linkPlugins.guard.snapLength": {}}, "linkPlugins.guard.everything: is"),
    ],
)
def test_a_locked_plugin_needs_no_rule_of_the_class(value, allowed, start):
    assert errors(value, DEMAND | {"allowed": allowed}, installed=[GUARD])[-1].startswith(start)


@pytest.mark.parametrize(
    ("of_class", "length"),
    [(DEMAND, "64"), (DEMAND | {"allowed": {"linkPlugins.guard.snapLength": {"max": 99}}}, 99), ({}, 99)],
)
def test_a_claim_may_repeat_a_locked_plugin_change_what_is_allowed_or_add_it(of_class, length):
    values, _ = result({"guard": {"snapLength": length}, "audit": {}}, of_class, installed=[GUARD, PLAIN])
    assert link_plugins.named(values) == {"guard": {"snapLength": int(length)}, "audit": {}}
