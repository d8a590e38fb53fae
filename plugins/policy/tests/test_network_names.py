"""Which links a policy's names reach, and when a policy holds back pods, on the nodes and in the commands."""

from dataclasses import replace
from urllib.parse import urlsplit

import pytest

from dragoman_hookspecs import ApiRefused, ExplainSubject, PreviewChange
from dragoman_policy._commands import holding
from dragoman_policy._commands.explainer import explain_policies
from dragoman_policy._grants import queries_of
from dragoman_policy._node.lookup import NetworkLookup
from dragoman_policy._policy import read_policy
from dragoman_testkit.bench import context
from plugins.policy.tests.check_command import WEB_ONLY, run
from plugins.policy.tests.cluster import (
    DRIVER,
    claim,
    class_policy,
    device_class,
    network,
    network_claim,
    network_class,
    pod,
    policy,
)
from plugins.policy.tests.explanations import Objects

DB, WEB = pod("db", "db"), pod("web", "web")
ON_NETWORK = network_claim(DB, "192.0.2.1/24")


@pytest.mark.parametrize(
    ("body", "link", "is_selected"),
    [
        (policy(network="lan"), ON_NETWORK, True),
        (policy(network="shop/lan"), ON_NETWORK, False),
        (policy(network="lan"), claim(DB, "192.0.2.1/24", network="lan"), False),  # a hand-written class
        (class_policy("*"), ON_NETWORK, True),
        (class_policy("other, *"), claim(DB, "192.0.2.1/24", network="infra/wan"), True),
    ],
)
def test_a_bare_name_reaches_a_network_and_a_star_every_link(body, link, is_selected):
    assert run("192.0.2.99 db 80", link, policies=[body]).exit_code == (3 if is_selected else 0)


@pytest.mark.parametrize("body", [policy(ingress=[WEB_ONLY]), class_policy("*", ingress=[WEB_ONLY])])
def test_peers_are_on_the_network_and_on_the_definition(body):
    on_network = [ON_NETWORK, network_claim(WEB, "192.0.2.2/24")]
    for links in (on_network, on_network[:1], on_network[1:]):
        codes = [
            run(f"{address} 192.0.2.1 80", *links, policies=[body]).exit_code for address in ("192.0.2.2", "192.0.2.3")
        ]
        assert codes == [0, 3]


def test_a_star_lets_in_no_stranger_that_has_a_peers_address_from_another_network():
    peer_elsewhere = network_claim(WEB, "192.0.2.3/24", name="wan")
    stranger = network_claim(pod("batch", "batch"), "192.0.2.3/24")
    result = run("batch db 80", ON_NETWORK, peer_elsewhere, stranger, policies=[class_policy("*", ingress=[WEB_ONLY])])
    assert result.exit_code == 3


def test_a_bare_name_keeps_the_query_of_its_definition_which_older_agents_watch():
    bare, qualified = (read_policy(policy(network=name, ingress=[WEB_ONLY])) for name in ("lan", "shop/lan"))
    assert queries_of(bare).keys() == queries_of(qualified).keys()


DEFINITION = {"kind": "NetworkAttachmentDefinition", "metadata": {"namespace": "shop", "name": "overlay"}}
STORED = [
    *(network(name) for name in ("lan", "wan", "invalid")),
    *(network_class(name) for name in ("lan", "wan")),
    device_class("fast", report_as="shop/converted"),
    DEFINITION,
]
KINDS = {"networks": "Network", "deviceclasses": "DeviceClass", "network-attachment-definitions": DEFINITION["kind"]}


class Stored:
    """A cluster that has the objects in ``STORED``."""

    def __init__(self):
        self.requests = 0

    def list(self, path):
        self.requests += 1
        return [body for body in STORED if body["kind"] == KINDS[urlsplit(path).path.rpartition("/")[2]]]

    def get(self, path):
        collection, _, name = path.rpartition("/")
        for body in self.list(collection):
            if body["metadata"]["name"] == name:
                return body
        raise ApiRefused("not found", status=404)


def causes(body, network_name="lan"):
    limits = {f"deviceclass.resource.kubernetes.io/{network_name}": 1}
    waiting = pod("db", "db", resources={"limits": limits}) | {"status": {"phase": "Pending"}}
    request = ExplainSubject(subject=waiting, driver=DRIVER, objects=Objects([*STORED, body], ""), stuck=True)
    return [cause.text for cause in explain_policies(request)]


def consequences(before, after):
    readers = {"objects_before": Objects(before, ""), "objects_after": Objects(after, "")}
    request = PreviewChange(
        driver=DRIVER, settings_before=(), settings_after=(), check_settings=lambda _: (), **readers
    )
    return [consequence.text for consequence in holding.preview(request)]


@pytest.mark.parametrize(
    ("body", "holds_back"),
    [
        (class_policy(None), True),
        (class_policy("lna"), True),
        (class_policy("lna, wna"), True),
        (policy(network="lna"), True),
        (policy(network="fast"), True),  # a bare name does not match a hand-written class
        (class_policy("lna, wan"), False),
        (class_policy("fast"), False),
        (class_policy("invalid"), False),
        (class_policy("*"), False),
        (class_policy("LAN"), False),  # it isolates its pods instead
        (policy(network="wan"), False),
        (policy(network="overlay"), False),
        (policy(network="converted"), False),
        (policy(network="infra/gone"), False),
    ],
)
def test_nodes_and_commands_agree_on_which_policy_holds_back_pods(tmp_path, body, holds_back):
    lookup = NetworkLookup(replace(context(tmp_path), cluster=Stored(), driver_name=DRIVER))

    on_node = lookup.first_holding([read_policy(body)])

    answers = [on_node, causes(body), consequences(STORED, [*STORED, body])]
    assert list(map(bool, answers)) == [holds_back] * 3


def test_only_a_selected_pod_of_a_network_is_held_back():
    assert (
        causes(class_policy(None), "fast") == causes(class_policy(None, podSelector={"matchLabels": {"a": "b"}})) == []
    )


def test_deleting_a_policys_network_is_previewed():
    before = [*STORED, class_policy("wan")]
    (text,) = consequences(before, [body for body in before if body["metadata"]["name"] != "wan"])
    assert "MultiNetworkPolicy shop/db selects could not start" in text


def test_policies_for_one_network_share_a_request(tmp_path):
    cluster = Stored()
    lookup = NetworkLookup(replace(context(tmp_path), cluster=cluster))
    lookup.first_holding([read_policy(class_policy("wan", f"policy-{number}")) for number in range(50)])
    assert cluster.requests == 1
