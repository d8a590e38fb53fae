"""The node and ``config check`` agree on rules and keys that would not be in force."""

from dataclasses import dataclass, field, replace

import pytest
import yaml

import dragoman_bond
import dragoman_bridge
import dragoman_macvlan
import dragoman_netdev
import dragoman_sriov
from dragoman.cli.parameter_check.candidates import Candidates
from dragoman.model.allocations.plan import Known, UnusableClaim, plan_claim
from dragoman.model.claims.claim import AllocationResult, Claim, OpaqueConfig, StatusEntry
from dragoman.settings.installed import Installed
from dragoman_check._check import files
from dragoman_hookspecs import Device
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER


@dataclass(frozen=True, kw_only=True)
class AcmeParameters:
    zone: str | None = field(default=None, metadata={"binding": True})
    vlan: int = 0


ACME = replace(
    dragoman_netdev.plugin, type="acme", settings_key="acme", parameters=AcmeParameters, check_parameters=None
)
STANDARD = (dragoman_bond, dragoman_bridge, dragoman_macvlan, dragoman_netdev, dragoman_sriov)
MANAGERS = [*(module.plugin for module in STANDARD), ACME]
KINDS = {kind.type: kind for kind in Candidates(MANAGERS).kinds}
TAGGED, MEMBERS = {"vlan": 100, "locked": ["vlan"]}, ({"members": ["one", "two"]}, "bond")
NIC, PAIR = {"nic": "netdev"}, {"nic": "netdev", "side": "macvlan"}
NULL = {"values": None}
BOND = {"one": "macvlan", "two": "macvlan", "bond": "bond"}


def limit(name, **keys):
    return {"nic": {"allowed": {name: keys}}}


# Each case: the manager of each request, the parameters of each class by its requests, and the claim's entries.
REFUSED = [
    ("namespaces", NIC, {"nic": {"namespaces": None}}, []),
    ("allowed.addresses.within", NIC, limit("addresses", within=None), []),
    ("allowed.promiscuous.values", NIC, limit("promiscuous", values=None), []),
    ("allowed.mtu.max", NIC, limit("mtu", min=1280, max=None), []),
    ("allowed.mtu.min", NIC, limit("mtu", min=None, max=9000, values=[1500]), []),
    ("allowed.mtu.max", NIC, limit("mtu", min=0, max=None), []),
    ("allowed.mtu.max", NIC, limit("mtu", max=None, required=True), [({"mtu": 1400},)]),
    ("allowed.mtu.values", NIC, limit("mtu", values=None, min=None, max=None, within=None, required=False), []),
    ("allowed.promiscuous.values", NIC, {"nic": {"allowed": {"mtu": {"values": [1500]}, "promiscuous": NULL}}}, []),
    ("vlan", PAIR, {}, [({"vlan": 100},)]),
    ("vlan", PAIR, {}, [({"vlan": 100}, "nic", "side")]),
    ("vlan", BOND | {"two": "netdev"}, {}, [MEMBERS, ({"vlan": 100}, "bond", "one")]),
    ("vlan", BOND, {}, [MEMBERS, ({"vlan": 100},), ({"vlan": 0}, "two")]),
    ("vlan", PAIR, {}, [({"vlan": 100}, "nic")]),
    ("vlan", PAIR, {}, [({"mtu": 1400, "vlan": 100}, "nic")]),
    ("vlan", PAIR, {}, [({"vlan": 100}, "nic"), ({"vlan": 101},)]),
    ("driver", PAIR, {}, [({"driver": "kernel"}, "side")]),
    ("driver", PAIR, {"side": {"driver": "kernel"}}, []),
    ("vlan", PAIR, {"nic": TAGGED}, []),
    ("vlan", PAIR, {"nic": {"vlan": "100"}}, [({"vlan": 0},)]),
    ("vlan", PAIR, limit("vlan", min=100, required=True), [({"vlan": 100},)]),
    ("vlan", BOND, {"bond": TAGGED}, [MEMBERS]),
    ("vlan", BOND, {"bond": TAGGED, "one": TAGGED}, [MEMBERS]),
    ("vlan", BOND, {"bond": TAGGED, "one two": {"vlan": 101}}, [MEMBERS]),
    ("vlan", BOND | {"two": "netdev"}, {"bond": TAGGED, "one": TAGGED}, [MEMBERS]),
    ("vlan", BOND | {"two": "netdev"}, {"bond": TAGGED}, [MEMBERS, ({"vlan": 100}, "one", "two")]),
    ("vlan", BOND, {"one two": TAGGED}, [MEMBERS, ({"vlan": 100}, "bond")]),
]
VALID = [
    (NIC, {"nic": {"namespaces": ["default"], "mtu": None}}, []),
    (NIC, limit("mtu"), []),
    (NIC, limit("mtu", min=1280), []),
    (NIC, limit("mtu", values=[1500], min=None, max=None, within=None, required=False), []),
    (NIC, limit("mtu", values=None, min=1280, max=1500, within=None), []),
    (NIC, limit("addresses", values=None, within=[]), []),
    (PAIR, {}, [({"vlan": 100}, "side")]),
    (PAIR, {}, [({"vlan": 0},)]),
    (PAIR, {}, [({"driver": "kernel"},)]),
    (PAIR, {}, [({"vlan": None}, "nic")]),
    (PAIR, {"nic side": {"driver": "kernel"}}, []),
    (PAIR, {"nic side": {"vlan": 0, "locked": ["vlan"]}}, []),
    (BOND, {"one two bond": TAGGED}, [MEMBERS]),
    (BOND | NIC, {"one two bond": TAGGED}, [MEMBERS]),
    (BOND, {"bond": TAGGED, "one two": {"vlan": "100"}}, [MEMBERS]),
    (BOND, {"bond": TAGGED}, [MEMBERS, ({"vlan": 100}, "one", "two")]),
    (BOND, {}, [MEMBERS, ({"vlan": 100},)]),
]

POOL, STATIC = {"addressFrom": {"pool": "red"}}, {"addresses": ["192.0.2.9/24"]}
LIMITED = {"rateLimit": {"egress": "100M"}}
# Each case: the parameter in the error, or None if the claim is valid; the manager; the class's and claim's parameters.
BINDING = [
    *(("vlan", "macvlan", {"vlan": 100}, {"vlan": vlan}) for vlan in (0, None, 101)),
    ("vlan", "macvlan", {"vlan": 0}, {"vlan": 100}),
    ("vlan", "macvlan", {"vlan": 100, "allowed": {"mtu": {}}}, {"vlan": 0}),
    ("vlanProtocol", "sr-iov", {"vlan": 100}, {"vlanProtocol": "802.1ad"}),
    ("vlanTrunk", "bridge", {"vlanTrunk": [200]}, {"vlanTrunk": []}),
    ("vlan", "bridge", {"vlanTrunk": [200]}, {"vlan": 300}),
    ("preserveDefaultVlan", "bridge", {"vlanTrunk": [7], "preserveDefaultVlan": False}, {"preserveDefaultVlan": None}),
    ("addresses", "macvlan", POOL, STATIC),
    ("dhcp", "macvlan", STATIC, {"dhcp": True, "addresses": []}),
    ("addressFrom", "macvlan", POOL, {"addressFrom": {}}),
    ("addressFrom", "macvlan", POOL, {"addressFrom": {"pool": "blue"}}),
    ("addresses", "macvlan", {"dhcp": True}, {"addresses": ["2001:db8::9/64"]}),
    ("inherit", "netdev", POOL, {"inherit": ["Addresses"]}),
    ("addresses", "netdev", {"inherit": ["addresses"]}, STATIC),
    ("mac", "macvlan", {"mac": "02:00:00:00:00:01"}, {"mac": None}),
    *(("rateLimit", "macvlan", LIMITED, {"rateLimit": rate}) for rate in (None, {"egress": None}, {"egress": "1G"})),
    ("rateLimit", "macvlan", LIMITED, {"rateLimit": {"egress": "100M", "egressBurst": 10**9}}),
    ("maxTxRate", "sr-iov", {"maxTxRate": 100}, {"maxTxRate": 0}),
    ("spoofCheck", "sr-iov", {"spoofCheck": True}, {"spoofCheck": None}),
    ("guid", "sr-iov", {"guid": "02:00:00:00:00:00:00:01"}, {"guid": "02:00:00:00:00:00:00:02"}),
    ("forwarding", "macvlan", {"forwarding": False}, {"forwarding": True}),
    ("forwarding", "macvlan", {"interfaceSysctlIPv6": {"force_forwarding": "0"}}, {"forwarding": True}),
    ("zone", "acme", {"zone": "a"}, {"zone": "b"}),
    ("vlan", "acme", {"vlan": 100}, {"vlan": 0}),
    # Empty values in the class.
    ("vlan", "macvlan", {"vlan": None}, {}),
    ("addresses", "macvlan", {"addresses": []}, STATIC),
    ("rateLimit.egress", "macvlan", {"rateLimit": {"egress": None}}, {}),
    ("locked", "macvlan", {"locked": []}, {}),
    ("linkPlugins", "macvlan", {"linkPlugins": None}, {}),
    ("linkPlugins", "macvlan", {"linkPlugins": ""}, {"linkPlugins": {}}),
    ("zone", "acme", {"zone": None}, {}),
    (None, "macvlan", {"vlan": None, "allowed": {"vlan": {"min": 1, "required": True}}}, {"vlan": 5}),
    (None, "macvlan", POOL | {"addresses": [], "rateLimit": {}, "allowed": {}, "linkPlugins": {}}, LIMITED),
    # Defaults, values that change nothing, and what the class allows or leaves open.
    (None, "macvlan", {"mtu": 1400, "podIfName": "a", "routes": [{"destination": "10.0.0.0/8"}]}, {"routes": []}),
    (None, "macvlan", {"vlan": 100, "mtu": 1400, "podIfName": "a"}, {"vlan": "100", "mtu": 1300, "podIfName": "b"}),
    (None, "sr-iov", {"vlan": 100}, {"vlanProtocol": "802.1Q", "maxTxRate": 5} | STATIC),
    (None, "sr-iov", {"vlanProtocol": "802.1ad"}, {"vlan": 100}),
    (None, "netdev", POOL, {"dhcp": False, "addresses": [], "inherit": ["neighbours"]}),
    (None, "macvlan", {"dhcp": False}, STATIC),
    (None, "macvlan", {"vlan": 100, "allowed": {"vlan": {}}}, {"vlan": 0}),
    (None, "macvlan", POOL | {"allowed": {"addresses": {}}}, STATIC),
    (None, "macvlan", POOL | {"allowed": {"addressFrom.pool": {}}}, {"addressFrom": {"pool": "blue"}}),
    (None, "macvlan", LIMITED | {"allowed": {"rateLimit.ingress": {}}}, {"rateLimit": {"ingress": "1M"}}),
]
for path, manager, of_class, of_claim in BINDING:
    case = ({"net": manager}, {"net": of_class}, [(of_claim,)])
    if path:
        REFUSED.append((path, *case))
    else:
        VALID.append(case)
REFUSED.append(("vlan", BOND, {"one two bond": {"vlan": 7}}, [MEMBERS, ({"vlan": 8},)]))


def class_of(request, classes):
    return next((names.replace(" ", "-") for names in classes if request in names.split()), request)


def on_node(managers, classes, entries, *, status=(), admin=()):
    """Return the node's refusal, or "". Each request has its own copy of its class's entry."""
    results = [
        AllocationResult(
            request=name,
            driver=DRIVER,
            pool="node",
            device=name,
            device_class=class_of(name, classes),
            admin_access=name in admin,
        )
        for name in managers
    ]
    config = [OpaqueConfig(source="FromClaim", driver=DRIVER, parameters=p, requests=tuple(r)) for p, *r in entries]
    for names, parameters in classes.items():
        config += [
            OpaqueConfig(source="FromClass", driver=DRIVER, parameters=parameters, requests=(name,))
            for name in names.split()
        ]
    claim = Claim(uid="u", namespace="default", name="a", results=tuple(results), config=tuple(config), entries=status)

    def find(name):
        return Known(device=Device(name=name, identity=name), kind=KINDS[managers[name]], distribution="", version="")

    try:
        plan_claim(claim, DRIVER, "node", find, list(KINDS.values()))
    except UnusableClaim as error:
        return str(error)
    return ""


@pytest.fixture
def check(tmp_path):
    def run(*manifests):
        (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(manifests))
        return files.check_paths([tmp_path], Installed(MANAGERS), None)

    return run


def manifests(managers, classes, entries):
    parameters = {names.replace(" ", "-"): written for names, written in classes.items()}
    for name in dict.fromkeys(class_of(request, classes) for request in managers):
        yield objects.device_class(name, parameters=parameters.get(name))
    requests = [
        objects.request(name, class_of(name, classes), selectors=[{"cel": {"expression": objects.manager_is(manager)}}])
        for name, manager in managers.items()
    ]
    yield objects.template("a", objects.devices(requests, [objects.config(*entry) for entry in entries]))


@pytest.mark.parametrize(("path", "managers", "classes", "entries"), REFUSED)
def test_what_would_not_be_in_force_is_refused_unless_the_claim_was_prepared(check, path, managers, classes, entries):
    assert f"{path}: " in on_node(managers, classes, entries)
    assert f"{path}: " in str([str(fault) for fault in check(*manifests(managers, classes, entries)).faults])

    entry = StatusEntry(driver=DRIVER, pool="node", device="nic", data={})
    assert on_node(managers, classes, entries, status=(entry,)) == ""
    assert on_node(managers, classes, entries, status=(StatusEntry(driver="other", pool="p", device="d", data={}),))


@pytest.mark.parametrize(("managers", "classes", "entries"), VALID)
def test_harmless_nulls_and_entries_for_several_kinds_are_valid(check, managers, classes, entries):
    results = check(*manifests(managers, classes, entries))
    assert (on_node(managers, classes, entries), results.faults, results.warnings) == ("", [], [])


def test_a_device_with_admin_access_takes_no_key():
    assert "vlan: does not apply" in on_node(PAIR, {}, [({"vlan": 100},)], admin=["side"])


def test_a_class_for_a_manager_that_is_missing_here_has_its_nulls_checked(check):
    (fault,) = check(objects.device_class("a", objects.manager_is("serial"), {"namespaces": None})).faults
    assert fault.path == "spec.config[0].opaque.parameters.namespaces"


@pytest.mark.parametrize("name", ["two", "two/fast"])
def test_an_untagged_member_is_found_also_if_it_is_one_of_several_alternatives(name):
    managers = {"bond": "bond", "one": "macvlan", "two/fast": "macvlan"}
    refusal = on_node(managers, {"bond": TAGGED, "one": TAGGED}, [({"members": ["one", name]}, "bond")])
    assert "every member must get VLAN 100" in refusal


@pytest.mark.parametrize("name", ["net", "net/fast"])
def test_the_class_of_a_subrequest_binds_an_entry_for_it_or_for_its_request(name):
    refusal = on_node({"net/fast": "macvlan"}, {"net/fast": {"vlan": 100}}, [({"vlan": 0}, name)])
    assert "vlan: is set by the device class" in refusal


def test_a_class_that_selects_by_pool_binds_the_parameters_of_any_manager(check):
    by_pool = objects.device_class("a", f'device.attributes["{DRIVER}"].pool == "red"', {"maxTxRate": 100})
    devices = objects.devices([objects.request("net", "a")], [objects.config({"maxTxRate": 0})])
    (fault,) = check(by_pool, objects.template("a", devices)).faults
    assert "maxTxRate: is set by the device class" in str(fault)


def test_a_similar_driver_with_slices_is_no_misspelling(check):
    other = slice_of()
    other["spec"]["driver"] = "net2.dragoman.dev"
    config = {"opaque": {"driver": "net2.dragoman.dev", "parameters": {}}}
    template = objects.template("a", objects.devices([objects.request("net", "a")], [config]))
    assert (len(check(template).faults), len(check(template, other).faults)) == (1, 0)


@pytest.mark.parametrize(
    ("handler", "parameters", "errors"),
    [("kata-qemu", STATIC, 1), ("runsc", STATIC, 1), ("crun", STATIC, 0), ("kata", STATIC | {"driver": "vfio-pci"}, 0)],
)
def test_a_runtime_that_hides_links_is_found_by_its_handler(check, handler, parameters, errors):
    head = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "safe"}}
    pod = objects.pod("app", templates={"nic": "a"})
    pod["spec"]["runtimeClassName"] = "safe"
    results = check(pod, *manifests(NIC, {"nic": parameters}, []), head | {"handler": handler})
    assert [fault.path for fault in results.faults] == ["spec.runtimeClassName"] * errors


def test_a_bond_whose_members_have_an_unknown_class_is_not_refused(check):
    bond, *_, template = manifests({"bond": "bond", "one": "macvlan", "two": "macvlan"}, {"bond": TAGGED}, [MEMBERS])
    assert check(bond, template).faults == []


def slice_of(**managers):
    devices = [
        {"name": name, "attributes": {"deviceManager": {"string": manager}, f"{DRIVER}/rack": {"int": int(name[-1])}}}
        for name, manager in managers.items()
    ]
    head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": "node"}}
    return head | {"spec": {"driver": DRIVER, "devices": devices}}


@pytest.mark.parametrize(("rack", "warnings"), [(1, 0), (2, 1), (3, 0)])
def test_slices_show_that_a_class_with_a_vlan_also_selects_nics(check, rack, warnings):
    tagged = objects.device_class("a", f'device.attributes["{DRIVER}"].rack == {rack}', TAGGED)
    results = check(tagged, slice_of(mv1="macvlan", mv2="macvlan", nic2="netdev"))
    assert ["must not select netdev devices" in warning for warning in results.warnings] == [True] * warnings


def test_a_request_that_may_get_a_device_without_the_key_is_a_warning(check):
    either = objects.device_class("a", f'device.attributes["{DRIVER}"].deviceManager in ["netdev", "macvlan"]')
    side = objects.device_class("side", objects.manager_is("macvlan"))
    requests = [objects.request("net", "a"), objects.request("side", "side")]
    results = check(
        either, side, objects.template("a", objects.devices(requests, [objects.config({"vlan": 9}, "net")]))
    )
    assert (results.faults, ["vlan: does not apply to a netdev" in each for each in results.warnings]) == ([], [True])
