"""The contract suite for link plugins, with a policy that selects the suite's pods."""

import subprocess
from dataclasses import replace

import pytest

from dragoman_policy._names import FOR_CLASSES, POLICIES
from dragoman_policy._plugin import link_plugin
from dragoman_testkit.contract import LinkPluginContract
from tests.policy import packets

POLICY = {
    "metadata": {"namespace": "default", "name": "db", "annotations": {FOR_CLASSES: "storage"}},
    "spec": {"ingress": [{"from": [{"ipBlock": {"cidr": "192.0.2.0/25"}}], "ports": [{"port": 5432}]}]},
}


class OnePolicy:
    """A cluster that has nothing else."""

    def watch(self, path, on_event, stopped):
        if path == POLICIES:
            on_event("ADDED", POLICY)
        on_event("SYNCED", {})
        stopped.wait()


@pytest.mark.nftables
class TestPolicy(LinkPluginContract):
    descriptor = link_plugin

    @pytest.fixture(autouse=True)
    def _one_agent_at_a_time(self):
        """The threads of a killed agent end. Here they would repair what the next one removes. Stop stores nothing."""
        created = []

        def create(context, settings):
            if created:
                created.pop().stop()
            created.append(link_plugin.create(context, settings))
            return created[-1]

        self.descriptor = replace(link_plugin, create=create)

    def context(self, folder):
        return replace(super().context(folder), cluster=OnePolicy())

    def observe_pod(self):
        listing = subprocess.run(["nft", "--stateless", "list", "ruleset"], check=True, text=True, capture_output=True)
        return sorted(listing.stdout.splitlines())

    def simulate_drift(self, link):
        packets.run(link.netns.path, "nft", "flush", "ruleset")
