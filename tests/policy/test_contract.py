"""The contract suite for the link plugins of network policy and of the source check."""

from dataclasses import replace

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_policy._names import FOR_CLASSES, POLICIES
from dragoman_policy._plugin import link_plugin, source_check
from dragoman_testkit.contract import LinkPluginContract
from tests.lab.features import EGRESS_HOOK, needs
from tests.policy import packets
from tests.policy.two_pods import TwoPods, known, ruleset

pytestmark = pytest.mark.nftables

POLICY = {
    "metadata": {"namespace": "default", "name": "db", "annotations": {FOR_CLASSES: "storage"}},
    "spec": {"ingress": [{"from": [{"ipBlock": {"cidr": "192.0.2.0/25"}}], "ports": [{"port": 5432}]}]},
}


class OnePolicy(TwoPods):
    """A cluster with the suite's pods, and a policy that selects them."""

    def watch(self, path, on_event, stopped):
        if path.startswith("/api/v1/pods"):
            super().watch(path, on_event, stopped)
            return
        if path == POLICIES:
            on_event("ADDED", POLICY)
        on_event("SYNCED", {})
        stopped.wait()


class NftablesContract(LinkPluginContract):
    @pytest.fixture(autouse=True)
    def _one_agent_at_a_time(self):
        """The threads of a killed agent end. Here they would repair what the next one removes. Stop stores nothing."""
        plugin, created = self.descriptor, []

        def create(context, settings):
            if created:
                created.pop().stop()
            created.append(plugin.create(context, settings))
            return created[-1]

        self.descriptor = replace(plugin, create=create)

    def observe_pod(self):
        return ruleset()

    def simulate_drift(self, link):
        packets.run(link.netns.path, "nft", "flush", "ruleset")


class TestPolicy(NftablesContract):
    descriptor = link_plugin

    def describe_link(self, link):
        return known(link)

    def context(self, folder):
        return replace(super().context(folder), cluster=OnePolicy())


@pytest.mark.kernel
@needs(EGRESS_HOOK)
class TestSourceCheck(NftablesContract):
    descriptor = source_check

    def context(self, folder):
        return replace(super().context(folder), cluster=TwoPods())

    def describe_link(self, link):
        return known(link)

    def create_link(self, number):
        """Without carrier, no link-local address appears in the rules between two of the suite's comparisons."""
        super().create_link(number)
        with Netlink() as netlink:
            netlink.set_link(netlink.link(f"eth{number}-wire").index, up=False)

    def observe_host(self, state_dir):
        return ruleset()
