"""What the command prints must be acceptable to the agent and the other plugins."""

import json
import re
import subprocess
import sys

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert

POOLED = {"type": "whereabouts", "range": "192.0.2.0/24", "gateway": "192.0.2.1", "routes": [{"dst": "0.0.0.0/0"}]}
LOCAL = {"type": "host-local", "ranges": [[{"subnet": "192.0.2.0/24"}], [{"subnet": "2001:db8::/64"}]]}
TUNING = {"type": "tuning", "promisc": True, "sysctl": {"net.ipv4.conf.all.arp_ignore": "1"}}
LIMIT = {"type": "bandwidth", "capabilities": {"bandwidth": True}}
MAC, IPS = "02:00:00:00:00:07", ["192.0.2.9/24"]
TRUNK = {"vlan": 5, "vlanTrunk": [{"id": 9}], "preserveDefaultVlan": True, "promiscMode": True, "isGateway": True}


def via(destination, gateway):
    return {"type": "static", "routes": [{"dst": destination, "gw": gateway}]}


ATTACHMENTS = [
    ([{"type": "macvlan", "ipam": POOLED}, {"type": "sbr"}], {"default-route": ["192.0.2.1"], "ips": IPS, "mac": MAC}),
    ([{"type": "ipvlan", "master": "eth2", "ipam": POOLED}, LIMIT], {"bandwidth": {"egressRate": 10**6}}),
    ([{"type": "vlan", "master": "eth1", "vlanId": 7, "ipam": {"type": "dhcp"}}, TUNING], {"mac": MAC}),
    ([{"type": "bridge", "ipam": LOCAL, **TRUNK}, {"type": "vrf", "vrfname": "red"}], {"ips": IPS}),
    ([{"type": "host-device", "hwaddr": MAC, "ipam": {"type": "static"}}, {"type": "sbr", "table": 9}], {"ips": IPS}),
    ([{"type": "sriov", "vlan": 9, "trust": "on", "spoofchk": "off"}, {"type": "rdma"}], {"mac": MAC}),
    ([{"type": "macvlan", "ipam": via("10.0.0.0/8", "198.51.100.1")}], {"ips": ["198.51.100.8/24"]}),
    ([{"type": "macvlan", "ipam": via("10.1.0.0/16", "198.51.100.2")}], {"ips": ["198.51.100.9/24"]}),
    ([{"type": "ib-sriov", "capabilities": {"infinibandGUID": True}}], {"infiniband-guid": f"{MAC}:00:01"}),
]


def manifests():
    resource = {"k8s.v1.cni.cncf.io/resourceName": "example.com/fast"}
    for number, (plugins, _) in enumerate(ATTACHMENTS):
        metadata = {"name": f"n{number}", "annotations": resource}
        yield {
            "kind": "NetworkAttachmentDefinition",
            "metadata": metadata,
            "spec": {"config": json.dumps({"plugins": plugins})},
        }
    entries = [{"name": f"n{number}", **keys} for number, (_, keys) in enumerate(ATTACHMENTS)]
    metadata = {"name": "web", "annotations": {"k8s.v1.cni.cncf.io/networks": json.dumps(entries)}}
    yield {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [{"name": "app"}]}}
    spec = {"resourceName": "fast", "numVfs": 4, "mtu": 9000, "linkType": "ib", "nicSelector": {"pfNames": ["ib0#0-1"]}}
    yield {"kind": "SriovNetworkNodePolicy", "metadata": {"name": "fast"}, "spec": spec | {"nodeSelector": {"a": "b"}}}
    resources = [{"resourceName": "rdma", "selectors": {"vendors": ["15b3"], "isRdma": True, "linkTypes": ["ether"]}}]
    yield {
        "kind": "ConfigMap",
        "metadata": {"name": "dp"},
        "data": {"config.json": json.dumps({"resourceList": resources})},
    }


@pytest.mark.variation
def test_the_output_for_every_plugin_passes_config_check(tmp_path):
    results = convert([Manifest("file", body) for body in manifests()], Options(driver="net.dragoman.dev"))
    assert [fault for result in results for fault in result.errors] == []
    items = [body for result in results for body in result.objects]
    (file := tmp_path / "native.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    done = subprocess.run(
        [sys.executable, "-m", "dragoman", "config", "check", file], capture_output=True, text=True, check=False
    )
    assert (done.stdout + done.stderr, done.returncode) == (f"{len(items)} checked, 0 faults\n", 0)


SLIPS = """\
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: comma}
spec:
  config: |
    {"type": "macvlan",
     "master": "eth1",}
---
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: variable}
spec:
  config: '{"type": "macvlan",
    "master": "${IFACE}"}'
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    metadata:
      annotations:
        k8s.v1.cni.cncf.io/networks: "[{\\"name\\": \\"comma\\", \\"mac\\": 7}]"
    spec: {containers: [{name: app}]}
"""


@pytest.mark.parametrize("command", [("config", "check"), ("multus", "convert", "-f")])
def test_a_slip_is_an_error_with_its_line_and_column(tmp_path, command):
    (file := tmp_path / "net.yaml").write_text(SLIPS)
    result = CliRunner().invoke(main, [*command, str(file)])
    places = re.findall(r"net\.yaml:(\d+):(\d+): \w+ (\w+): ", result.output)
    written = {name: SLIPS.splitlines()[int(row) - 1][int(column) - 1 :][:7] for row, column, name in places}
    assert (written, result.exit_code) == ({"comma": ",}", "variable": '"master', "web": '\\"mac\\"'}, 1)


def test_config_check_warns_of_a_definition_that_cannot_be_translated(tmp_path):
    kind = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    items = [
        kind | {"metadata": {"name": name}, "spec": {"config": json.dumps({"type": "macvlan", "mode": mode})}}
        for name, mode in (("good", "bridge"), ("typo", "brigde"))
    ]
    (file := tmp_path / "networks.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    result = CliRunner().invoke(main, ["config", "check", str(file)])
    warning, summary = result.stderr.splitlines()
    assert ("NetworkAttachmentDefinition typo: mode: " in warning, "brigde" in warning) == (True, True)
    assert (summary, result.exit_code) == ("2 checked, 0 faults, 1 warning", 0)
