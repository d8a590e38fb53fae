"""The chart's admission policies on the real API server. Parameters get the same verdicts as from ``config check``."""

import base64
import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until
from tests.cluster.shared.wire import slice_of

SIXTEEN = [f"192.0.2.{host}/24" for host in range(1, 17)]
GOOD = {
    "podIfName": ["net1", "a" * 15, "x.1", "net{n}", None],
    "mtu": [68, 65536, "1500", 1500.0],
    "vlan": [0, 4094],
    "mac": ["02:00:00:00:00:01", "0A:BB:CC:DD:EE:FF", "02-00-00-00-00-01", "0200.0000.0001", "020000000001"],
    "addresses": [["2001:DB8::1/64"], SIXTEEN],
    "routes": [
        [{"destination": "default", "gateway": "192.0.2.1"}],
        [{"destination": "10.0.0.0/8", "metric": 5, "mtu": "1400", "advmss": 1360}],
        [{"destination": "10.0.0.1", "metric": "5", "scope": "LINK"}, {"destination": "Default"}],
    ],
    "rules": [[{"table": 7, "source": "10.0.0.0/8"}], [{"table": "7", "source": "2001:db8::1"}]],
    "sourceRouting": [True],
    "clusterNetworks": [["10.96.0.0/12", "fd00::a"]],
    "interfaceSysctlIPv4": [{"arp_filter": "1"}, {"arp_filter": 1}, {"arp_filter": True}],
    "ethtool": [{"features": {"rx-gro": False}, "rings": {"rx": 512}}, {"features": {"rx-gro": "off"}}],
    "vrf": [{"name": "red", "table": 2**32 - 1}],
    "addressFrom": [{"pool": "storage"}],
    "gsoMaxSize": [524280],
    "txQueueLength": [0, 1_000_000],
    "allMulticast": [True, "off"],
    "rateLimit": [{"ingress": "100M", "egress": 8000, "egressBurst": 2**32 - 1}, {"egress": "10Gbit"}],
    "podSysctls": [{"net.core.somaxconn": 500, "net.ipv4.conf.IFNAME.arp_filter": "1"}],
    "hairpin": [True],
    "trust": [False, "No", 0],
    "vlanProtocol": ["802.1q"],
    "maxTxRate": [100, "100", "10Gbit", "2.5G"],
    "guid": ["0x0002c90300010203"],
}
BAD = {
    "podIfName": ["", "a" * 16, "lo", "..", "a/b", "a b", "né", 1],
    "mtu": [67, 65537, "67", "01500", "9" * 30, 1500.5, True, [1500]],
    "vlan": [-1, 4095],
    "mac": ["01:00:00:00:00:01", "00:00:00:00:00:00", "0100.0000.0001", "00-00-00-00-00-00", "02:00", 20000000001],
    "addresses": ["192.0.2.1/24", ["192.0.2.1"], ["192.0.2.1/33"], [1], None, [*SIXTEEN, "192.0.2.17/24"]],
    "routes": [
        [{}],
        ["default"],
        [{"destination": "default", "mtu": 67}],
        [{"destination": "10.0.0.1/8"}],
        [{"destination": "0.0.0.0"}],
        [{"destination": "default", "via": "192.0.2.1"}],
    ],
    "clusterNetworks": [["10.96.0.1/12"]],
    "rules": [[{"table": 0}], [{"source": "10.0.0.0/8"}]],
    "interfaceSysctlIPv4": [{"arp_filter": 1.5}, {"net.ipv4.forwarding": "1"}, {"arp_filter": ""}],
    "ethtool": [{"features": {"rx-gro": "fixed"}}, {"ring": {}}],
    "vrf": [{"name": "red", "table": 2**32}, "red"],
    "inherit": [["neighbors"]],
    "gsoMaxSize": [0, 524281],
    "txQueueLength": [1_000_001],
    "rateLimit": [{"ingress": 100}, {"egress": "10GB"}, {"egress": "1M", "egressBurst": 0}, {"rate": "1M"}],
    "podSysctls": [{"kernel.shmmax": 1}, {"net/core/somaxconn": 1}, {"net.core.somaxconn": ""}],
    "trust": ["maybe", 2],
    "vlanProtocol": ["802.1", 802.1],
    "maxTxRate": ["10GB", "100m"],
    "locked": ["mtu", ["address"], []],
    "allowed": [
        {"vlan": {"maximum": 1}},
        {"addresses": {"within": ["10.0.0.1/8"]}},
        {"vlans": {}},
        {"mtu": {"max": None}},
        {"mtu": {"min": 1280, "max": None}},
    ],
    "namespaces": ["red", ["Red"], None],
    "namespaceSelector": ["team=red", {"matchLabel": {"team": "red"}}, None],
    "podIfname": ["net1"],
}
ONLY_IN_CLASSES = {
    "namespaces": [["red", "blue"]],
    "namespaceSelector": [{"matchLabels": {"team": "red"}, "matchExpressions": [{"key": "a", "operator": "Exists"}]}],
    "reportAs": [{"name": "red/storage", "dns": {"search": ["example.com"]}}],
    "locked": [["*", "interfaceSysctlIPv4.forwarding"]],
    "allowed": [
        {"vlan": {"min": 1, "max": "9"}},
        {"maxTxRate": {"max": "1Gbit"}},
        {"mtu": {"values": [1500], "max": None}},
    ],
}
ONLY_IN_CLAIMS = {
    "vlan": [None],
    "addresses": [[]],
    "maxTxRate": [None],
    "rateLimit": [None, {"egress": None}],
    "linkPlugins": [None, {"sourceCheck": None}],
}
KINDS = {
    "class": lambda values: objects.device_class("any", values),
    "claim": lambda values: objects.claim("any", objects.request("net", "lab"), config=[objects.config(values)]),
    "template": lambda values: objects.template("any", objects.request("net", "lab"), config=[objects.config(values)]),
}


def refusal(api, manifest):
    try:
        api.request("POST", api.path(manifest["kind"]), manifest, query={"dryRun": "All"})
    except ApiError as error:
        if "ValidatingAdmissionPolicy" not in str(error):
            raise
        return str(error)
    return ""


def test_parameters_of_third_party_managers_and_of_other_drivers_pass(node, agent):
    bad = KINDS["claim"]({"mtu": 1})
    assert "mtu must be an integer from 68 to 65536" in until(lambda: refusal(node.api, bad), "the policy is in force")
    bad["spec"]["devices"]["config"][0]["opaque"]["driver"] = "gpu.example.com"
    assert not refusal(node.api, bad)
    assert not refusal(node.api, KINDS["class"]({"vlan": None, "allowed": {"vlan": {"required": True}}}))
    assert not refusal(node.api, KINDS["class"]({"addresses": [], "dhcp": True, "rateLimit": {}}))
    assert not refusal(node.api, KINDS["class"]({"wavelength": {"nm": 1550}, "locked": ["wavelength.nm"]}))


def test_the_policy_and_config_check_agree(node, agent, tmp_path):
    agent.upgrade({"admission.unknownParameters": "Deny", "admission.extraParameters": ["wavelength"]})
    until(lambda: refusal(node.api, KINDS["claim"]({"colour": 1})), "unknown keys are refused")
    until(lambda: not refusal(node.api, KINDS["claim"]({"wavelength": 1})), "a listed key passes")
    cases = {}
    for kind, make in KINDS.items():
        for table, valid in (
            (GOOD, True),
            (BAD, False),
            (ONLY_IN_CLASSES, kind == "class"),
            (ONLY_IN_CLAIMS, kind != "class"),
        ):
            for parameters in ({key: value} for key, values in table.items() for value in values):
                manifest = make(parameters)
                manifest["metadata"]["name"] = name = f"case-{len(cases)}"
                (tmp_path / f"{name}.json").write_text(json.dumps(manifest))
                cases[f"{name}.json"] = manifest, valid
    checked = CliRunner().invoke(main, ["config", "check", str(tmp_path)], catch_exceptions=False)
    wrong = []
    for file, (manifest, valid) in cases.items():
        errors = [line for line in checked.stdout.splitlines() if file in line]
        refused = refusal(node.api, manifest)
        if (not errors, not refused) != (valid, valid):
            wrong.append((manifest, errors, refused))
    agent.upgrade({})
    assert wrong == []


def test_a_token_from_a_secret_can_write_slices(node, agent):
    secrets = f"/api/v1/namespaces/{helm.NAME}/secrets"
    metadata = {"name": "token", "annotations": {"kubernetes.io/service-account.name": "dragoman-agent"}}
    node.api.request("POST", secrets, {"metadata": metadata, "type": "kubernetes.io/service-account-token"})
    data = until(lambda: node.api.request("GET", f"{secrets}/token").get("data"), "the Secret has its token")
    account = node.api.bearing(base64.b64decode(data["token"]).decode())
    assert not refusal(account, slice_of("d.example.com", nodeName="elsewhere"))


def test_an_agent_cannot_write_the_node_config_status_of_another_node(node, agent):
    path = "/apis/dragoman.dev/v1alpha1/nodeconfigs"
    config = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": "other"}, "spec": {}}
    node.api.request("POST", path, config)
    account, change = node.api.bearing(agents.request_token(node)), {"status": {"observedGeneration": 1}}
    with pytest.raises(ApiError, match="nodeconfigs of that node only"):
        account.request("PATCH", f"{path}/other/status", change, content="application/merge-patch+json")
    node.api.request("DELETE", f"{path}/other")
