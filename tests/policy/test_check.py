"""``dragoman policy check`` against the reference implementation, on random clusters."""

import collections
import json

import pytest
from click.testing import CliRunner

from dragoman_policy._commands.plugin import command
from plugins.policy.tests import cluster as bodies
from tests.policy.generate import HOSTS, NAMESPACES, Generator
from tests.policy.reference import Cluster

pytestmark = pytest.mark.variation


def dump(cluster):
    yield from cluster.policies
    for name, labels in cluster.namespaces.items():
        yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
    for pod in cluster.pods:
        body = bodies.pod(pod.name, "", pod.namespace, ports=pod.ports)
        body["metadata"]["labels"], body["spec"]["resourceClaims"] = pod.labels, []
        for index, (network, addresses) in enumerate(pod.addresses.items()):
            claim = bodies.claim(body, *addresses, network=network)
            claim["metadata"]["name"] = name = f"{pod.name}-{index}"
            body["spec"]["resourceClaims"].append({"name": name, "resourceClaimName": name})
            yield claim
        yield body


def test_the_command_allows_exactly_what_the_reference_allows():
    seen, group = collections.Counter(), command(None)
    for seed in range(30):
        random = Generator(seed)
        cluster = Cluster(
            {name: random.labels() for name in NAMESPACES},
            [random.pod(f"pod-{host}", host) for host in HOSTS],
            [random.policy(f"policy-{index}") for index in range(9)],
        )
        text = json.dumps(list(dump(cluster)))
        for name, labels in cluster.namespaces.items():
            labels["kubernetes.io/metadata.name"] = name
        for flow in random.flows(cluster.pods, 8):
            words = ["check", flow.source, flow.destination, f"{flow.port}/{flow.protocol}", "-f", "-"]
            result = CliRunner().invoke(group, words, input=text, catch_exceptions=False)
            assert result.exit_code == (0 if cluster.allows(flow) else 3), (seed, flow, result.output)
            seen.update(word for word in ("ingress[", "egress[", "denied") if word in result.output.splitlines()[1])
    assert len(seen) == 3
