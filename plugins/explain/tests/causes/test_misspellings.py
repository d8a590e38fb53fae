"""The first line names what a claim or class asks for and no device has."""

import pytest

from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    explained,
    held,
    node,
    request,
    run,
    save,
    slice_,
)

A = f'device.attributes["{DRIVER}"]'
ATTRIBUTES = {
    "pool": {"string": "storage"},
    "ifName": {"string": "eth1"},
    "vlan": {"int": 7},
    "k8s.io/numa": {"int": 0},
}
NIC = slice_(device("d1", attributes=ATTRIBUTES, capacity={"links": {"value": "4"}}, allowMultipleAllocations=True))
EXCLUSIVE = slice_(device("d1", attributes=ATTRIBUTES))


@pytest.fixture
def explain(tmp_path):
    return lambda *objects: run("claim/mine", "-f", save(tmp_path / "a.yaml", node(), *objects)).stdout.splitlines()


@pytest.mark.variation
@pytest.mark.parametrize(
    ("selector", "written", "hint"),
    [
        (f'{A}.pool == "storge"', 'pool "storge"', 'mean "storage"?'),
        (f"'Storage' == {A}['pool']", 'pool "Storage"', 'mean "storage"?'),
        (f'{A}.?pool.orValue("") in ["storge"]', 'pool "storge"', 'mean "storage"?'),
        (f'cel.bind(a, {A}, a.vlan == 7 && a.ifName == "eht1")', 'ifName "eht1"', 'mean "eth1"?'),
        (f'{A}.vlan == "7"', 'vlan "7"', "mean 7?"),
        (f'{A}.pool == "lan"', 'pool "lan"', 'they have "storage"'),
        ('device.driver == "dra.exmaple.com"', "dra.exmaple.com", f'mean "{DRIVER}"?'),
        (f'{A}.ifname.startsWith("eth")', "attribute ifname", "mean ifName?"),
        (f'has({A}.if_name) && {A}.if_name == "eth1"', "attribute if_name", "mean ifName?"),
        (f'"vlna" in {A}', "attribute vlna", "mean vlan?"),
        (f"{A}.numa == 0", f"attribute {DRIVER}/numa", "mean k8s.io/numa?"),
        ('device.attributes["example.com"].vlan > 1', "attribute example.com/vlan", f"mean {DRIVER}/vlan?"),
        (f"{A}.links > 1", "attribute links", "mean the capacity links?"),
        (f'device.capacity["{DRIVER}"].link.isGreaterThan(quantity("1"))', "capacity link,", "mean links?"),
    ],
)
def test_a_selector_of_a_class_or_a_request(explain, selector, written, hint):
    of_class = explain(NIC, device_class("nic", selector), claim())
    of_request = explain(NIC, device_class(), claim("mine", request(selectors=[{"cel": {"expression": selector}}])))
    for owner, lines in (("class nic", of_class), ("request r", of_request)):
        assert [each for each in (owner, written, hint) if each not in lines[0]] == []
        assert "has()" not in "".join(lines)
        assert ("immutable" in lines[1]) is (owner == "request r")


@pytest.mark.parametrize(
    ("wanted", "meant"),
    [
        (claim(constraints=[{"matchAttribute": f"{DRIVER}/numa"}]), "k8s.io/numa"),
        (claim("mine", request(capacity={"requests": {"link": "1"}})), "links"),
        (claim("mine", request(capacity={"requests": {f"{DRIVER}/links": "1"}})), "links"),
    ],
)
def test_a_constraint_or_a_capacity_request(explain, wanted, meant):
    assert explain(NIC, device_class(), wanted)[0].endswith(f"(did you mean {meant}?)")


@pytest.mark.parametrize("selector", [f'{A}.pool == "storge"', f'{A}.ifname == "eth1"'])
def test_it_is_found_while_every_device_is_in_use(explain, selector):
    assert "did you mean" in explain(EXCLUSIVE, held("theirs", "d1"), device_class("nic", selector), claim())[0]


@pytest.mark.parametrize(
    ("selector", "words"),
    [
        (f'{A}.ifName == "eth3"', "has no device there"),  # another node has it
        (f'{A}.pfName == "eth3"', "has()"),  # likewise
        (f"{A}.speed > 1", "has()"),
        ('device.driver == "gpu.example.com"', "has no device there"),
        (f'{A}.pool == "storge" || {A}.ifName == "eth1"', "in use"),
    ],
)
def test_what_is_not_misspelt_keeps_its_reason(explain, selector, words):
    here = slice_(
        device("d1", attributes=ATTRIBUTES), device("d2", attributes=ATTRIBUTES | {"ifName": {"string": "x"}})
    )
    far = device("d3", attributes={"ifName": {"string": "eth3"}, "pfName": {"string": "eth3"}})
    elsewhere = slice_(far, name="s2", of="node-b", pool={"name": "b", "resourceSliceCount": 1})
    assert words in explain(here, elsewhere, held("theirs", "d1"), device_class("nic", selector), claim())[0]


def test_json_keeps_the_schedulers_error(tmp_path):
    report, code = explained(tmp_path, "claim/mine", node(), NIC, device_class("nic", f"{A}.ifname == ''"), claim())
    assert (code, "no such key: ifname. consider using" in report["nodes"][0]["reasons"]["error"]) == (3, True)


@pytest.mark.parametrize(("written", "hint"), [("eth7", 'mean "eth1"?)'), ("wan", 'its class have "eth1")')])
def test_only_values_in_the_class_are_suggested_to_a_request(explain, written, hint):
    foreign = device("d2", attributes={"pool": {"string": "lan"}, "ifName": {"string": "eth4"}})
    wanted = claim("mine", request(selectors=[{"cel": {"expression": f'{A}.ifName == "{written}"'}}]))
    devices = slice_(device("d1", attributes=ATTRIBUTES), foreign)
    assert explain(devices, device_class("nic", f'{A}.pool == "storage"'), wanted)[0].endswith(hint)
