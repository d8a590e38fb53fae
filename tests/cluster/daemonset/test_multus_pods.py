"""What the spec of an annotated pod relies on, with the chart's policies and a real runtime."""

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios.flows import POLICY_CRD

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

LAN = {"type": "macvlan", "master": "uplink0"}


@pytest.fixture
def served(case):
    added = [name for name in (multus.CRD, POLICY_CRD) if not case.api.get("CustomResourceDefinition", name)]
    rules = {case.namespace: {"parents": ["uplink0"]}}
    case.agent.upgrade({"multus.namespaces": [case.namespace], "multus.rules": rules})
    case.node.kubectl("rollout", "status", "daemonset,deployment", f"--namespace={helm.NAME}", limit=600)
    multus.wait_for_policies(case.api)
    yield case
    case.node.kubectl("delete", f"pods,{multus.CRD}", "--all", f"--namespace={case.namespace}")
    generated = ("deviceclasses,configfragments", "--selector=multus.dragoman.dev/driver", "--output=name")
    case.until(lambda: "multus." not in case.node.kubectl("get", *generated), "the generated objects are gone")
    case.agent.repair()
    case.api.delete_crds(*added)


def reading(name, sysctls):
    """Return a pod whose init container prints its sysctls."""
    files = " ".join(f"/proc/sys/{each.replace('.', '/')}" for each in sysctls)
    context = {"sysctls": [{"name": key, "value": value} for key, value in sysctls.items()]}
    first = objects.container("first", script=f"cat {files}")
    return multus.annotated(name, "lan,lan@data", securityContext=context, initContainers=[first])


def test_the_sysctls_of_extra_links_are_set_before_the_first_container(served):
    own = {"net.ipv6.conf.net1.accept_ra": "2", "net.ipv4.conf.data.arp_ignore": "3", "net.ipv4.tcp_fin_timeout": "7"}
    served.create(multus.definition("lan", LAN), reading("own", own))
    served.create(reading("router", {"net.ipv4.conf.net1.proxy_arp": "1"}))
    served.running("own")
    assert served.log("own", "first").split() == list(own.values())

    served.event("router", "NetworkUnavailable", "net.ipv4.conf.net1.proxy_arp can be set only by the definition")
    tuning = {"type": "tuning", "sysctl": {"net.ipv4.conf.IFNAME.proxy_arp": "1"}}
    served.api.patch("NetworkAttachmentDefinition", "lan", multus.definition("lan", {"plugins": [LAN, tuning]}))
    served.running("router")
    assert served.log("router", "first").split() == ["1"]
