"""What ``dragoman config check`` finds in a policy."""

import pytest

from dragoman_hookspecs import ConfigWarning
from dragoman_policy._commands.validation import check_policies
from plugins.policy.tests.cluster import policy


def with_metadata(**metadata):
    return policy() | {"metadata": {"name": "db", **metadata}}


def test_a_valid_policy_has_no_fault():
    assert check_policies([policy(), with_metadata(annotations={"dragoman.dev/policy-for-class": "lan"})]) == [[], []]


@pytest.mark.parametrize(
    ("body", "is_warning", "path", "words"),
    [
        (policy(ingress=[{}, {"ports": [{"port": "1-9"}]}]), False, "spec.ingress[1].ports[0].port", "endPort"),
        (policy(egress=[{"from": []}]), False, "spec.egress[0].from", "not a known key"),
        (policy(podSelector=None), False, "spec.podSelector", "is required"),
        (policy() | {"spec": "x"}, False, "spec", "must be"),
        (policy() | {"ingress": []}, False, "ingress", "not a known key"),
        (policy("No"), False, "metadata.name", ""),
        (policy(network="a b"), False, "metadata.annotations", "is not a definition's name"),
        (policy(policyTypes=["Ingress"], egress=[{}]), True, "spec.egress", "policyTypes lacks Egress"),
        (policy(egress=[]), True, "spec.egress", "only if policyTypes has Egress"),
        (with_metadata(), True, "metadata.annotations", "new pods on Networks wait"),
        (with_metadata(annotations={"k8s.cni.cncf.io/policy-for": "a"}), True, "metadata.annotations", "k8s.v1.cni"),
        (with_metadata(labels={"dragoman.dev/policy-for-class": "a"}), True, "metadata.labels", "the annotation"),
    ],
)
def test_a_mistake_is_reported_at_its_place(body, is_warning, path, words):
    [[fault]] = check_policies([body])

    assert (isinstance(fault, ConfigWarning), fault.path.startswith(path), words in fault.message) == (
        is_warning,
        True,
        True,
    )
