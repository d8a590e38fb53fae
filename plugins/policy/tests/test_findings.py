"""What is reported about a policy and its pods."""

import re

import pytest

from dragoman_policy import _findings
from dragoman_policy._devices import read_devices
from dragoman_policy._pods import read_pod
from dragoman_policy._policy import read_policy
from dragoman_policy._topology import Topology
from plugins.policy.tests.check_command import run
from plugins.policy.tests.cluster import DRIVER, claim, pod, policy
from plugins.policy.tests.explanations import explained

SERVED = {"shop/lan", "class:multus.shop.lan", "default/storage", "class:fast"}


@pytest.mark.parametrize(
    ("network", "reason", "words"),
    [
        (" , ", "PolicyInvalid", "names no network"),
        (
            "lann",
            "PolicyNetworkUnknown",
            "shop/lann does not exist; did you mean NetworkAttachmentDefinition shop/lan?",
        ),
        ("storage", "PolicyNetworkUnknown", "did you mean NetworkAttachmentDefinition default/storage?"),
        (
            "fast",
            "PolicyNetworkUnknown",
            "did you mean fast, which goes into the annotation dragoman.dev/policy-for-class",
        ),
        ("overlay", "PolicyNetworkNotServed", "does not serve NetworkAttachmentDefinition shop/overlay"),
        ("lan@net1", "PolicyInvalid", "'lan@net1' is not a definition's name"),
    ],
)
def test_a_network_that_is_not_filtered_is_named(network, reason, words):
    (found,) = _findings.of_policy(read_policy(policy(network=network)), SERVED, {"shop/overlay"})
    assert (found.reason, words in found.message) == (reason, True), found.message


BAD = {"ports": [{"port": "80-90"}]}


@pytest.mark.parametrize(
    ("body", "is_open", "effect"),
    [
        (policy(network="lan@net1"), False, "isolates its pods for ingress on every other extra"),
        (policy(network="wan,lan@net1", ingress=[{}]), False, "on every other extra network"),
        (policy(network="lan,wan@net1", ingress=[{}]), True, "on every other extra network"),
        (policy(ingress=[BAD]) | {"metadata": {"namespace": "shop", "name": "db"}}, True, "no network|no effect"),
        (
            policy(policyTypes=["Egress"], ingress=[BAD]),
            True,
            "policyTypes lacks Ingress, so the policy leaves ingress open",
        ),
        (policy(ingress=[BAD, {}]), True, r"ingress\[1\] allows everything, so ingress stays open"),
        (policy(policyTypes=["Egress"], egres=[]), True, "it isolates egress, and leaves ingress open"),
        (policy(ingress=[BAD]), False, r"\(that rule is ignored\)"),
        (policy(ingres=[{}]), False, "all rules are ignored"),
    ],
)
def test_the_event_and_both_commands_say_what_a_mistake_does(body, is_open, effect):
    event = next(_findings.of_policy(read_policy(body), SERVED, ()))
    checked = run("web db 80", policies=[body])
    causes, _ = explained(body)

    assert checked.exit_code == (0 if is_open else 3)
    for text in (f"{event.message}; {_findings.ADVICE[event.reason]}", checked.stdout, " ".join(causes)):
        assert re.search(effect, text), text
        assert "allows nothing" not in text


def with_spec(**spec):
    body = pod("db", "db")
    return body | {"spec": body["spec"] | spec}


def capabilities(*names):
    return {"name": "setup", "securityContext": {"capabilities": {"add": list(names)}}}


VM = pod("db", "db")
VM["metadata"]["labels"]["kubevirt.io"] = "virt-launcher"
RDMA = {"link": "ens1f0v0", "companions": [{"kind": "rdma", "name": "mlx5_2"}]}


@pytest.mark.parametrize(
    ("body", "device", "expected"),
    [
        (with_spec(containers=[capabilities("NET_RAW", "IPC_LOCK")]), {}, None),
        (with_spec(initContainers=[capabilities("NET_ADMIN")]), {}, "container setup has NET_ADMIN"),
        (with_spec(ephemeralContainers=[capabilities("cap_net_admin")]), {}, "container setup has NET_ADMIN"),
        (with_spec(containers=[capabilities("ALL")]), {}, "container setup has ALL"),
        (pod("db", "db", securityContext={"privileged": True}), {}, "container app is privileged"),
        (with_spec(runtimeClassName="kata-qemu"), {}, "virtual machine"),
        (VM, {}, "virtual machine"),
        (pod("db", "db"), {"target": None, "attachment": None}, "vfio"),
        (pod("db", "db"), {"target": {"inPlace": "eth0"}, "filtered": False}, "is no link of the pod"),
        (pod("db", "db"), {"target": RDMA}, "has RDMA"),
        (pod("db", "db"), {"filtered": False}, "the link plugin policy is off on node-1"),
    ],
)
def test_a_selected_pod_that_the_rules_do_not_bind_is_named(body, device, expected):
    topology = Topology()
    topology.set_pod("shop/db", read_pod(body))
    topology.set_claim("shop/db", read_devices(claim(body, "192.0.2.1/24", **device), DRIVER))

    found = list(_findings.of_pods(topology.select(read_policy(policy()).subjects)))

    assert [(each.pod.name, expected in each.message) for each in found] == ([("db", True)] if expected else [])


@pytest.mark.parametrize(("network", "reported"), [("lan", True), ("lan,bonded", False), ("bonded", False)])
def test_a_policy_for_a_bonds_member_alone_is_reported(network, reported):
    body = pod("db", "db")
    member, bond = claim(body), claim(body, network="shop/bonded", target={"link": "b", "redundantPorts": ["net"]})
    request, (result,), (config,) = (
        bond["spec"]["devices"]["requests"][0],
        *bond["status"]["allocation"]["devices"].values(),
    )
    own, other = member["status"]["allocation"]["devices"], {"device": "bond0"}
    member["spec"]["devices"]["requests"].append(request | {"name": "bond"})
    own["results"].append(result | other | {"request": "bond"})
    own["config"].append(config | {"requests": ["bond"]})
    member["status"]["devices"].append(
        bond["status"]["devices"][0] | other | {"networkData": {"interfaceName": "bond0"}}
    )
    topology = Topology()
    topology.set_pod("shop/db", read_pod(body))
    topology.set_claim("shop/db", read_devices(member, DRIVER))

    found = _findings.of_pods(topology.select(read_policy(policy(network=network)).subjects))

    assert ["net1 is a member of bond0" in each.message for each in found] == [True] * reported
