"""What ``dragoman config check`` reports about definitions and annotations."""

import json

import pytest

from dragoman_hookspecs import ConfigWarning, RegisterChecks
from dragoman_multus._checks import register
from dragoman_multus._definition.names import NETWORKS_ANNOTATION

from .definitions import MACVLAN, definition, ipam, manifest, pod, template

SUBNET = "192.0.2.0/24"
OWN, TOO_FEW = {"dst": SUBNET}, "leaves no address of 192.0.2.0/24 to assign"
STATIC = [{"address": "192.0.2.5/24"}]


def check(*objects):
    """Return the findings of all objects as texts, with ``!`` before each error."""
    checks = []
    register(RegisterChecks(add=lambda _, kind, function: checks.append((kind, function))))
    found = [function([each for each in objects if kind in (each["kind"], "*")]) for kind, function in checks]
    faults = [fault for of_kind in found for of_object in of_kind for fault in of_object]
    return [str(each) if isinstance(each, ConfigWarning) else f"!{each}" for each in faults]


@pytest.mark.parametrize(
    ("config", "path", "words"),
    [
        ({"type": "macvlan", "mastr": "eth1"}, "mastr", "did you mean master?"),
        (MACVLAN | {"ipam": {"range": SUBNET}}, "ipam.range", "ipam has no type"),
        (ipam("whereabouts", range=SUBNET, range_start="192.0.3.1"), "ipam.range_start", "not an address in"),
        (ipam("whereabouts", range="192.0.2.0"), "ipam.range", SUBNET),
        (ipam("host-local", subnet=SUBNET, rangeStart="192.0.2.9", rangeEnd="192.0.2.8"), "ipam.rangeEnd", "before"),
        (MACVLAN | {"mtu": "1500"}, "mtu", "remove the quotes"),
        ({"type": "bridge", "hairpinMode": "false"}, "hairpinMode", "remove the quotes"),
        ({"type": "sriov", "deviceID": "0000:3b:00.1", "spoofchk": False}, "spoofchk", '"on", "off", not false'),
        ({"type": "macvlan", "master": "${IFACE}"}, "!master", "unrendered variable ${IFACE}"),
        ({"type": "host-device", "device": "$NIC"}, "!device", "unrendered variable $NIC"),
        ({"type": "{{ .Values.cni }}"}, "!type", "unrendered variable {{ .Values.cni }}"),
        (MACVLAN | {"mtu": "$(MTU)"}, "!mtu", "unrendered variable $(MTU)"),
        (MACVLAN | {"mode": "__MODE__"}, "!mode", "unrendered variable __MODE__"),
        (ipam("whereabouts", range=SUBNET, exclude=["<router>"]), "!ipam.exclude", "unrendered variable <router>"),
        (ipam("whereabouts", range=SUBNET, network_name="${NAME}"), "ipam.network_name", "unrendered variable"),
        ('{"type": "macvlan",}', "!spec.config", "trailing comma"),
        ({"type": "host-local", "subnet": SUBNET}, "!type", "belongs under ipam"),
        ({"plugins": [MACVLAN, {"type": "whereabouts"}]}, "!plugins[1].type", "belongs under ipam"),
        (ipam("bridge"), "!ipam.type", "assigns no addresses"),
        (ipam("host-local", subnet=SUBNET, routes=[{"dst": "10.0.0.0/8"}, OWN]), "ipam.routes[1]", "router 192.0.2.1"),
        (ipam("whereabouts", range=SUBNET, routes=[OWN | {"gw": "192.0.2.9"}]), "ipam.routes[0]", "own subnet"),
        (ipam("static", addresses=STATIC, routes=[OWN | {"gw": "192.0.2.9"}]), "ipam.routes[0]", "own subnet"),
        (ipam("dhcp") | {"allowPersistentIPs": True}, "allowPersistentIPs", "with dhcp"),
        (ipam("whereabouts", range=SUBNET, exclude=[SUBNET]), "ipam.exclude", TOO_FEW),
        (ipam("whereabouts", ipRanges=[{"range": SUBNET, "exclude": [SUBNET]}]), "ipam.ipRanges[0].exclude", TOO_FEW),
        (ipam("whereabouts", range="192.0.2.1-192.0.2.1/24", gateway="192.0.2.1"), "ipam.gateway", TOO_FEW),
        (ipam("whereabouts", range="192.0.2.1/32"), "ipam.range", "neither its network nor its broadcast"),
        (ipam("host-local", subnet=SUBNET, rangeEnd="192.0.2.1"), "ipam.rangeEnd", "keeps 192.0.2.1 for the gateway"),
        (ipam("host-local", subnet=SUBNET, rangeStart="192.0.2.255"), "ipam.rangeStart", TOO_FEW),
    ],
)
def test_a_mistake_is_reported_once_with_its_cause(config, path, words):
    (found,) = check(definition(config))
    assert found.startswith(f"{path}: ")
    assert words in found


def test_a_misspelt_config_key_is_named():
    _, warning = check(definition(MACVLAN) | {"spec": {"confg": "{}"}})
    assert warning.startswith("spec.confg: ignored, as by Multus; did you mean config?")


@pytest.mark.parametrize(
    "config",
    [
        ipam("host-local", subnet=SUBNET, rangeStart="192.0.2.9", rangeEnd="192.0.2.9", dataDir="/run/cni"),
        MACVLAN | {"args": {"cni": {"labels": []}, "team": "db"}},
        ipam("whereabouts", range=SUBNET, etcd_password="pa$sword"),
        ipam("whereabouts", range=SUBNET, routes=[OWN]),
        ipam("host-local", subnet=SUBNET, routes=[OWN | {"scope": 253}, OWN | {"table": 9}, OWN | {"priority": 9}]),
        ipam("host-local", subnet=SUBNET, routes=[OWN]) | {"mode": "private"},
        ipam("static", addresses=STATIC, routes=[OWN | {"gw": "192.0.2.5"}]),
    ],
)
def test_a_correct_definition_gets_no_warning(config):
    assert check(definition(config)) == []


NETWORKS = (
    definition(ipam("host-local", subnet=SUBNET, rangeEnd="192.0.2.99"), name="storage"),
    definition(ipam("whereabouts", range=SUBNET), name="shared"),
    definition({"type": "ovs"}, name="overlay"),
    definition(MACVLAN, name="anywhere", namespace=None),
    definition(
        {"type": "bond", "mode": "802.3ad", "miimon": "100", "linksInContainer": True}
        | {"links": [{"name": "net1"}, {"name": "net2"}]},
        name="bond",
    ),
)


def entry(name, **keys):
    return json.dumps([{"name": name, **keys}])


@pytest.mark.parametrize(
    ("annotation", "start"),
    [
        ('[{"name": "storage"},]', "!networks: has a trailing comma"),
        ("${NETWORK}", "!networks: has the unrendered variable ${NETWORK}"),
        ([{"name": "storage"}], "!networks: must be a string"),
        ("storage@a, overlay@a", '!networks[1].interface: the pod already has an interface "a"'),
        ("storge", "networks[0]: apps/storge is not among the definitions; did you mean apps/storage?"),
        ("other/storage", "networks[0]: other/storage is not among the definitions; did you mean apps/storage?"),
        (entry("storage", ips=["192.0.3.9"]), "!networks[0].ips: 192.0.3.9 is in no range of apps/storage"),
        (entry("storage", ips=["192.0.2.100"]), "!networks[0].ips: 192.0.2.100 is outside the assignable range"),
        (entry("storage", ips=["192.0.2.1"]), "!networks[0].ips: 192.0.2.1 is the gateway"),
        (entry("shared", ips=["192.0.3.9/24"]), "networks[0].ips: 192.0.3.9 is outside 192.0.2.0/24"),
        (entry("overlay", interfac="a"), "networks[0].interfac: ignored, as by Multus; did you mean interface?"),
        (entry("storage", deviceID="0000:3b:00.1"), "networks[0].deviceID: a pod cannot choose its device"),
        ("anywhere, anywhere@lan, bond", '!networks[2]: apps/bond bonds the interface "net2"'),
    ],
)
def test_a_mistake_in_an_annotation_is_an_error_unless_the_pod_may_still_run(annotation, start):
    (found,) = check(pod(annotation), *NETWORKS)[len(check(*NETWORKS)) :]
    assert found.startswith(start)


@pytest.mark.parametrize("annotation", ["storage, overlay, anywhere", entry("storage", ips=["192.0.2.99"]), ""])
def test_a_correct_annotation_gets_no_warning(annotation):
    without_namespace = pod(annotation) | template(annotation)
    assert check(pod(annotation), without_namespace, *NETWORKS) == check(*NETWORKS)


def test_no_network_is_unknown_without_any_definition():
    assert check(pod("storage")) == []


ASKS = {NETWORKS_ANNOTATION: "storage"}


@pytest.mark.parametrize(
    ("body", "words"),
    [
        (manifest("Deployment", metadata={"annotations": ASKS}), "move it to spec.template.metadata.annotations"),
        (manifest("CronJob", spec={"jobTemplate": {"metadata": {"annotations": ASKS}}}), "jobTemplate.spec.template"),
        (manifest("Pod", metadata={"labels": ASKS}), "move it to metadata.annotations"),
        (manifest("Pod", metadata={"annotations": {"k8s.v1.cni.cncf.io/network": "a"}}), "did you mean"),
        (manifest("Job", spec={"template": template("storage", hostNetwork=True)}), "because of hostNetwork"),
    ],
)
def test_an_annotation_without_effect_gets_a_warning(body, words):
    (found,) = check(body)
    assert (found.startswith("!"), words in found) == (False, True)


@pytest.mark.parametrize(
    ("config", "count"),
    [
        (ipam("whereabouts", range=SUBNET, gateway="192.0.3.1"), 1),
        (ipam("host-local", subnet=SUBNET, gateway="192.0.3.1", routes=[{"dst": "10.0.0.0/8"}]), 1),
        (ipam("whereabouts", range=SUBNET, routes=[{"dst": "10.0.0.0/8", "gw": "192.0.3.1"}]), 1),
        (ipam("static", addresses=[STATIC[0] | {"gateway": "192.0.3.1"}]), 1),
        (ipam("whereabouts", range=SUBNET, gateway="192.0.3.1", routes=[{"dst": "192.0.3.1/32", "scope": 253}]), 0),
        (ipam("whereabouts", range="2001:db8::/64", gateway="fe80::1"), 0),
    ],
)
def test_a_gateway_that_the_link_cannot_reach_gets_a_warning(config, count):
    expected = f"ipam: the gateway 192.0.3.1 is outside its subnet {SUBNET}"
    assert [each.partition(";")[0] for each in check(definition(config))] == [expected] * count


def test_a_broadcast_address_in_a_definition_or_an_annotation_gets_a_warning():
    in_definition = check(definition(ipam("static", addresses=[{"address": "192.0.2.255/24"}])))
    in_annotation = check(definition(ipam("static")), pod(json.dumps([{"name": "blue", "ips": ["192.0.2.255/24"]}])))
    assert ["192.0.2.255 is the broadcast address" in each for each in in_definition + in_annotation] == [True, True]


def test_definitions_that_assign_one_address_on_one_wire_name_each_other():
    local, shared = ipam("host-local", subnet=SUBNET), ipam("whereabouts", range=SUBNET)
    blue, green = check(definition(local), definition(shared, name="green"))
    assert (blue[:5], "apps/green" in blue, "apps/blue" in green) == ("ipam:", True, True)
    assert check(definition(local), definition(shared | {"master": "eth2"}, name="green")) == []
    assert check(definition(local), definition(local, name="green")) == []
    assert check(definition(shared), definition(shared, name="green")) == []


@pytest.mark.parametrize(
    ("config", "entry", "kind", "spec", "count"),
    [
        (ipam("static", addresses=STATIC), {}, "Deployment", {"replicas": 2}, 1),
        (ipam("static", addresses=STATIC), {}, "Deployment", {"replicas": 1}, 0),
        (ipam("static"), {"ips": ["192.0.2.5/24"]}, "Job", {"parallelism": 3}, 1),
        (ipam("host-local", subnet=SUBNET), {"ips": ["192.0.2.5"]}, "DaemonSet", {}, 1),
        (ipam("host-local", subnet=SUBNET), {}, "DaemonSet", {}, 0),
        ({"type": "bridge", "ipam": {"type": "static", "addresses": STATIC}}, {}, "DaemonSet", {}, 0),
    ],
)
def test_one_static_address_for_several_replicas_gets_a_warning(config, entry, kind, spec, count):
    workload = manifest(kind, spec=spec | {"template": template(json.dumps([{"name": "blue"} | entry]))})
    assert ["same static address 192.0.2.5" in each for each in check(definition(config), workload)] == [True] * count


@pytest.mark.parametrize(("strategy", "count"), [("RollingUpdate", 1), ("Recreate", 0)])
def test_an_update_whose_new_pod_waits_for_the_requested_address_gets_a_warning(strategy, count):
    config = ipam("host-local", subnet=SUBNET)
    pods = template(json.dumps([{"name": "blue", "ips": ["192.0.2.5"]}]))
    workload = manifest("Deployment", spec={"strategy": {"type": strategy}, "template": pods})
    found = check(definition(config), workload)
    assert sum("waits for the requested address 192.0.2.5" in each for each in found) == count


@pytest.mark.parametrize(("networks", "link", "count"), [("", "net1", 1), ("", "eth0", 0), ("blue", "net1", 0)])
def test_a_sysctl_that_the_runtime_writes_before_the_link_of_a_claim_exists_is_a_warning(networks, link, count):
    context = {"sysctls": [{"name": f"net.ipv4.conf.{link}.rp_filter", "value": "0"}]}
    found = check(pod(networks, securityContext=context, resourceClaims=[{"name": "nic"}]))
    assert [each.partition(",")[0] for each in found] == [
        "spec.securityContext.sysctls: if net1 comes from a claim"
    ] * count
