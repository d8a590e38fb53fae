"""``dragoman policy check`` on a dump."""

import json
import re

import pytest

from dragoman_hookspecs import DragomanError
from plugins.policy.tests.check_command import DB, WEB_ONLY, linked, run
from plugins.policy.tests.cluster import attached, claim, device_class, multus_pod, pod, policy


def test_it_names_the_rule_that_allows_each_ip_family():
    result = run("web db 5432")

    assert (result.exit_code, result.stdout.splitlines()) == (
        0,
        [
            "NETWORK   FROM         TO           PORT      EGRESS  INGRESS         VERDICT",
            "shop/lan  192.0.2.2    192.0.2.1    5432/TCP  open    sql ingress[0]  allowed",
            "shop/lan  2001:db8::2  2001:db8::1  5432/TCP  open    sql ingress[0]  allowed",
        ],
    )


def test_json_has_the_ends_the_isolating_policies_and_why_each_rule_misses():
    ends = {"namespace": "shop", "interface": "net1", "network": "shop/lan"}
    misses = [
        {"policy": "deny", "rule": None, "reason": "has no ingress rule"},
        {
            "policy": "sql",
            "rule": 0,
            "reason": "allows only pods with app=web in namespace shop, and pod shop/batch has app=batch",
        },
    ]

    assert json.loads(run("batch db sql -o json").stdout) == [
        {
            "from": {"address": "192.0.2.3", "pod": "batch", **ends},
            "to": {"address": "192.0.2.1", "pod": "db", **ends},
            "protocol": "TCP",
            "port": 5432,
            "allowed": False,
            "enforced": True,
            "egress": {"allowed": True, "isolatedBy": [], "allowedBy": [], "misses": [], "warnings": []},
            "ingress": {
                "allowed": False,
                "isolatedBy": ["deny", "sql"],
                "allowedBy": [],
                "misses": misses,
                "warnings": [],
            },
            "notes": [],
        }
    ]


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        ("pod/web shop/db sql", 0, "5432/TCP"),
        ("pods/shop/web 2001:DB8:0::1 TCP/5432", 0, "2001:db8::2  2001:db8::1"),
        ("192.0.2.2/32 db 5432/tcp --network lan", 0, "allowed"),
        ("web db 5432 --network shop.lan", 0, "allowed"),
        ("web db dns", 3, "53/UDP"),
        ("web db 5432/sctp", 3, "sql ingress[0] allows this peer only sql/TCP (5432)"),
        ("web db icmp", 3, "Pod shop/db is isolated for ingress on net1:"),
        ("web db icmp", 3, "Note: ICMP passes regardless on nodes that have pluginConfigs.policy.allowIcmp"),
        ("other/guest db 5432", 3, "allows only pods with app=web in namespace shop"),
        ("db other/guest 80", 0, "open    open"),
        ("198.51.100.1 db 5432", 3, "no pod has 198.51.100.1 on an extra network"),
        ("far db 5432", 3, "the link of pod shop/far is on no network that the policy names"),
        ("db far 80", 0, "the pods have no network in common"),
        ("web db 0", 2, "not a number from 1 to 65535"),
        ("web db 80/http", 2, "must be tcp, udp or sctp"),
        ("192.0.2.0/24 db 80", 2, "without a prefix length"),
        ("192.0.2.256 db 80", 2, "is not an IP address"),
        ("web a/b/c 80", 2, "is not an IP address"),
    ],
)
def test_arguments_and_exit_codes(arguments, code, words):
    result = run(arguments)

    assert (result.exit_code, words in result.output) == (code, True), result.output


@pytest.mark.parametrize(
    ("arguments", "more", "words"),
    [
        ("guest db 80", [], "the dump has no pod shop/guest; did you mean other/guest?"),
        ("web db http", [], "pod shop/db has no port http; give a number or one of sql/tcp, dns/udp"),
        ("web 198.51.100.1 sql", [], "give its number"),
        ("web db 80 --network wan", [], "pod shop/web is not on that network, but on shop/lan"),
        ("batch far 80", [], "no IP family in common"),
        ("db 192.0.2.1 80", [], "the same pod"),
        ("10.0.0.1 10.0.0.2 80", [], "no pod has either"),
        ("web db 80", [DB | {"status": {"phase": "Failed"}}], "pod shop/db has ended"),
        ("web db 80", [DB | {"spec": {}}], "does not apply to eth0"),
        ("web db 80", [DB | {"spec": {"resourceClaims": 5}}], "Pod shop/db is malformed"),
        ("web db 80 --driver example.com", [], "has no link of example.com in the dump"),
    ],
)
def test_a_question_without_an_answer_is_an_error(arguments, more, words):
    with pytest.raises(DragomanError) as raised:
        run(arguments, *more)

    assert words in str(raised.value)


def test_a_dump_that_lacks_the_policies_does_not_pass_for_an_open_network():
    with pytest.raises(DragomanError, match="no MultiNetworkPolicy is in it"):
        run("web db 80", policies=[])


@pytest.mark.parametrize(
    ("more", "code", "words"),
    [
        ([policy("sql", ingress=[{"from": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]}])], 4, "allows only 192.0.2.0/24"),
        ([policy("sql", ingress=[{"ports": [{"port": "1-9"}]}])], 3, "spec.ingress[0].ports[0].port: must be"),
        ([policy("out", podSelector={}, policyTypes=["Egress"])], 3, "Pod shop/web is isolated for egress"),
        (linked(pod("heir", "batch"), "192.0.2.2/24"), 4, "another pod also reports 192.0.2.2"),
        (linked(pod("web", "web")), 3, "pod shop/web has no address in its claim's status"),
    ],
    ids=["one IP family", "mistake", "egress", "duplicate address", "no address"],
)
def test_it_says_why_nothing_matched(more, code, words):
    result = run("web db 5432", *more)

    assert (result.exit_code, words in result.stdout) == (code, True), result.stdout


@pytest.mark.parametrize(
    ("more", "words"),
    [
        ([pod("db", "db", securityContext={"privileged": True})], "is privileged"),
        ([claim(DB, "192.0.2.1/24", filtered=False)], "the link plugin policy is off on node-1"),
        ([claim(DB, target=None, attachment=None)], "as under vfio"),
        ([multus_pod("db", "db", '[{"name": "lan", "ips": ["192.0.2.1"]}]')], "is from Multus"),
        ([policy("sql", ingress=[{"from": [{"namespaceSelector": {"matchLabels": {"a": "b"}}}]}])], "are not known"),
        ([policy("sql", podSelector={"matchLabels": {"auth": "<redacted>"}})], "redacted in the support bundle"),
    ],
)
def test_a_denial_that_real_traffic_may_not_follow_has_a_warning_and_its_own_exit_code(more, words):
    result = run("batch db 80", *more)

    assert (result.exit_code, "denied, but see the warning" in result.stdout) == (4, True)
    assert words in result.stdout.partition("Warning: ")[2]


@pytest.mark.parametrize(
    ("data", "code", "words"),
    [
        ({"unrepairedLinkPlugins": ["policy"]}, 4, "its link net1 is open, or keeps earlier rules"),
        ({"unrepairedLinkPlugins": ["node-access"]}, 3, "denied"),
    ],
    ids=["the rules", "another plugin's work"],
)
def test_a_failed_repair_is_a_warning_if_it_concerns_the_rules(data, code, words):
    drifted = claim(DB, "192.0.2.1/24", **data)
    condition = {"type": "Ready", "status": "False", "reason": "Drifted", "message": "it has failed"}
    drifted["status"]["devices"][0]["conditions"] = [condition]

    result = run("batch db 80", drifted)

    assert (result.exit_code, words in result.stdout) == (code, True), result.stdout


@pytest.mark.parametrize(
    ("seen", "code", "remark"),
    [
        ({"autoconfigured": ["2001:db8:5::2/64"]}, 0, ""),
        ({"autoconfigured": [f"2001:db8:{each}::2/64" for each in range(1, 17)]}, 4, "Warning: .* at most 16"),
    ],
)
def test_it_says_why_a_peer_may_send_from_an_address_that_is_not_let_in(seen, code, remark):
    body = claim(web := pod("web", "web"), "192.0.2.2/24", "2001:db8::2/64", attachment=attached(web, **seen))
    routed = claim(DB, "192.0.2.1/24", "2001:db8::1/32")

    result = run("web db 5432", body, routed)

    assert result.exit_code == code, result.stdout
    assert re.match(f"{remark}.*" if remark else "$", result.stdout.partition("\n\n")[2]), result.stdout


def test_a_link_local_address_is_not_taken_for_an_outside_host():
    assert run("fe80::2 db 5432").exit_code == 3
    result = run("web fe80::1 5432")

    assert (result.exit_code, "fe80::1 is link-local" in result.stdout) == (4, True), result.stdout
    assert "no route" not in result.stdout


def test_a_stranger_with_a_peers_address_on_another_network_is_denied():
    namesake = linked(pod("far", "web"), "192.0.2.3/24", network="shop/wan")

    assert run("batch db 80", *namesake, policies=[policy(network="lan,wan", ingress=[WEB_ONLY])]).exit_code == 3


def test_one_side_that_drops_the_flow_is_enough():
    out = policy("out", podSelector={}, policyTypes=["Egress"])

    assert run("batch db 80", out, claim(DB, "192.0.2.1/24", filtered=False)).exit_code == 3


def test_an_allowed_connection_without_a_route_has_a_warning():
    result = run("web 198.51.100.9 80")

    assert result.stdout.splitlines()[1].endswith("allowed, but no route")
    assert "Warning: pod shop/web has no route to 198.51.100.9 on net1" in result.stdout
    routed = linked(pod("web", "web"), "192.0.2.2/24", addresses={"routes": [{"destination": "198.51.100.0/24"}]})
    assert "route" not in run("web 198.51.100.9 80", *routed).stdout


@pytest.mark.parametrize(("source_routing", "warns"), [(True, False), ("true", False), (False, True), ("false", True)])
def test_only_source_routing_that_is_on_stands_in_for_a_route_back(source_routing, warns):
    db = claim(DB, "192.0.2.1/24")
    db["status"]["allocation"]["devices"]["config"][0]["opaque"]["parameters"]["sourceRouting"] = source_routing

    result = run("198.51.100.9 db 80", db, policies=[policy(podSelector={"matchLabels": {"app": "other"}})])

    assert ("pod shop/db has no route back to 198.51.100.9 on net1" in result.stdout) == warns


def definition(name, namespace="shop"):
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": metadata}


def test_a_policy_whose_network_does_not_exist_is_named():
    result = run("web db 80", definition("lan"), device_class(), policies=[policy(network="lann")])

    assert result.exit_code == 0
    assert result.stdout.splitlines()[-1] == (
        "Note: policy db selects pod shop/db and none of its links: the policy protects no link, and its new pods on "
        "Networks wait: there is no ready Network lann, and NetworkAttachmentDefinition shop/lann does not "
        "exist; did you mean NetworkAttachmentDefinition shop/lan?"
    )


@pytest.mark.parametrize(
    ("pods", "objects"),
    [
        ("web db", [definition("wan")]),
        ("web db", [definition("lan"), device_class("wan", "shop/wan")]),
        ("web db", [definition("lan", "other")]),
        ("web batch", [definition("lan")]),
    ],
)
def test_a_policy_is_not_named_if_its_network_may_exist_or_it_selects_neither_pod(pods, objects):
    result = run(f"{pods} 80 -o json", *objects, policies=[policy(network="wan")])

    assert json.loads(result.stdout)[0]["notes"] == []


@pytest.mark.parametrize(("second", "code"), [("192.0.2.9/24", 4), ("198.51.100.9/24", 3)])
def test_a_senders_other_link_counts_if_it_has_the_destinations_subnet(second, code):
    web = pod("web", "web")
    web["spec"]["resourceClaims"].append({"name": "second", "resourceClaimName": "second"})
    other = claim(web, second, network="shop/wan")
    other["metadata"]["name"] = "second"
    other["status"]["devices"][0]["networkData"]["interfaceName"] = "net2"
    no_egress = policy("deny", podSelector={}, policyTypes=["Egress"])

    assert run("web batch 80", web, other, policies=[no_egress]).exit_code == code
