"""A hand-written fragment is reported if no node has the link that it names."""

from types import SimpleNamespace

import pytest

from dragoman_explain import _fragments
from dragoman_hookspecs import ExplainStatus, Problem

DRIVER = "net.dragoman.dev"
TYPO = {"macvlan": {"ifaces": [{"name": "lan", "parentIfName": "uplnk0"}]}}


def messages(managers, *, links=("uplink0",), selector=None, labels=None, offered="", classes=()):
    """Return the messages in a cluster whose node ``a`` has these links, and whose node ``b`` has eth9."""
    spec = {"nodeSelector": {"matchLabels": selector or {}}, "spec": {"deviceManagerConfigs": managers}}
    by_node = {"a": links and list(links), "b": ["eth9"]}
    device = {"attributes": {"entry": {"string": offered}, "parentMtu": {"int": 1500}}}
    stored = {
        "ConfigFragment": [{"metadata": {"name": "lan", "labels": labels}, "spec": spec}],
        "ResourceSlice": [{"spec": {"driver": DRIVER, "nodeName": "a", "devices": [device]}}],
        "DeviceClass": classes,
        "Node": [{"metadata": {"name": node, "labels": {"name": node}}} for node in by_node],
        "NodeReport": [
            {"spec": {"driver": DRIVER, "nodeName": node}, "status": {"links": own}} for node, own in by_node.items()
        ],
    }
    reader = SimpleNamespace(list=lambda kind: stored[kind.kind])
    found = _fragments.problems(ExplainStatus(objects=reader, driver=DRIVER))
    return [each.message for each in found if isinstance(each, Problem)]


@pytest.mark.parametrize(
    "managers",
    [
        TYPO,
        {"ipvlan": {"ifaces": [{"name": "lan", "selectors": [{"ifNames": ["uplnk0"]}]}]}},
        {"bridge": {"bridges": [{"name": "lan", "ifName": "uplnk0"}]}},
        {"sriov": {"groups": [{"name": "lan", "pfs": [{"ifNames": ["uplnk0"]}]}]}},
        {"netdev": {"selectors": [{"name": "lan", "ifNames": ["uplnk0"]}]}},
    ],
)
def test_a_misspelt_link_is_named(managers):
    assert messages(managers) == ["ConfigFragment lan needs link uplnk0, which no node has (did you mean uplink0?)"]


def test_only_the_selected_nodes_count():
    assert "which none of its nodes has" in messages(TYPO, links=["uplnk0"], selector={"name": "b"})[0]
    assert not messages(TYPO, selector={"name": "scaled-to-zero"})


def test_an_optional_entry_may_have_no_link_anywhere():
    assert not messages({"macvlan": {"ifaces": [{"name": "lan", "parentIfName": "eth7", "optional": True}]}})
    assert not messages({"sriov": {"groups": [{"name": "lan", "pfs": [{"ifNames": ["eth7"]}], "optional": "true"}]}})
    assert messages({"macvlan": {"ifaces": [{"name": "lan", "parentIfName": "eth7", "optional": False}]}})


@pytest.mark.parametrize(("mtus", "is_reported"), [([9000], True), ([9000, 1400], False), ([9000, None], False)])
def test_an_entry_is_unusable_only_if_its_parent_is_too_small_for_all_its_classes(mtus, is_reported):
    selectors = [{"cel": {"expression": f'device.attributes["{DRIVER}"].?entry.orValue("") == "lan"'}}]
    configs = ([{"opaque": {"driver": DRIVER, "parameters": {"mtu": mtu}}}] if mtu else [] for mtu in mtus)
    classes = [{"spec": {"selectors": selectors, "config": config}} for config in configs]
    found = messages(TYPO, links=["uplnk0"], selector={"name": "a"}, offered="lan", classes=classes)
    assert ["mtu is 9000" in message for message in found] == [True] * is_reported


def test_nothing_is_reported_without_proof():
    assert not messages(TYPO, links=["uplnk0"])
    assert not messages(TYPO, links=None)
    assert not messages(TYPO, offered="lan")
    assert not messages(TYPO, labels={"network.dragoman.dev/driver": DRIVER})
    assert not messages({"bridge": {"bridges": [{"name": "lan", "ifName": "br0", "create": True}]}})
    assert not messages({"netdev": {"selectors": [{"name": "lan", "ifNames": ["uplink*"]}]}})
