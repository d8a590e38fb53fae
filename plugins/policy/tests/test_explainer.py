"""What ``dragoman explain`` shows of a running pod's policies."""

from plugins.policy.tests.cluster import device_class, policy
from plugins.policy.tests.explanations import explained

REST = "all others are dropped"
SQL = policy("sql", ingress=[{"from": [{"podSelector": {"matchLabels": {"app": "web"}}}], "ports": [{"port": "sql"}]}])


def test_it_puts_the_rules_into_words():
    out = policy("out", egress=[{"to": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}, {"ports": [{"port": "dns"}]}])
    assert explained(SQL, out) == [
        [],
        [
            "policies: out, sql",
            f"incoming connections: from pods with app=web in namespace shop on sql/TCP (5432) (sql); {REST}",
            f"outgoing connections: to 10.0.0.0/8 on any port (out); to anywhere on dns/TCP (out); {REST}",
        ],
    ]


def test_a_policy_that_drops_everything_is_a_cause_unless_it_is_not_enforced():
    assert explained(policy("deny"))[0] == ["policy deny drops all incoming connections on net1"]
    (cause,), facts = explained(policy("deny"), filtered=False)
    assert "the link plugin policy is off on node-1" in cause
    assert facts[0] == "policies: deny (not enforced)"


def test_a_misspelt_network_is_named_but_not_another_network_or_one_that_may_exist():
    (cause,), _ = explained(policy(network="lann"))
    assert "shop/lann does not exist; did you mean NetworkAttachmentDefinition shop/lan?" in cause
    assert explained(policy(network="wan"), device_class("wan", "shop/wan"))[0] == []
    assert explained(policy(network="lann"), unknown="NetworkAttachmentDefinition")[0] == []


def test_a_policy_for_other_pods_shows_its_selector():
    _, (fact,) = explained(policy(podSelector={"matchLabels": {"app": "bd"}}))
    assert "none selects this link; db selects only pods with app=bd" in fact


def test_policies_that_cannot_be_read_are_not_taken_for_none():
    assert explained(unknown="MultiNetworkPolicy")[1][0].startswith("policies: unknown")
