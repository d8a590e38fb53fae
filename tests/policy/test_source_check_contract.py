"""The source check's link plugin passes the contract suite against the kernel."""

from dataclasses import replace

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_policy._plugin import source_check
from dragoman_testkit.contract import LinkPluginContract
from tests.lab.features import EGRESS_HOOK, needs
from tests.policy import packets
from tests.policy.two_pods import TwoPods, known, ruleset

pytestmark = [pytest.mark.nftables, pytest.mark.kernel, needs(EGRESS_HOOK)]


class TestContract(LinkPluginContract):
    descriptor = source_check

    @pytest.fixture(autouse=True)
    def _one_agent_at_a_time(self):
        """The threads of a killed agent end. Here they would repair what the next one removes."""
        created = []

        def create(context, settings):
            if created:
                created.pop().stop()
            created.append(source_check.create(context, settings))
            return created[-1]

        self.descriptor = replace(source_check, create=create)

    def context(self, folder):
        return replace(super().context(folder), cluster=TwoPods())

    def describe_link(self, link):
        return known(link)

    def create_link(self, number):
        """Without carrier, no link-local address appears in the rules between two of the suite's comparisons."""
        super().create_link(number)
        with Netlink() as netlink:
            netlink.set_link(netlink.link(f"eth{number}-wire").index, up=False)

    def observe_pod(self):
        return ruleset()

    def observe_host(self, state_dir):
        return ruleset()

    def simulate_drift(self, link):
        packets.run(link.netns.path, "nft", "flush", "ruleset")
