from dragoman_hookspecs import Attachment
from dragoman_kit.pod import open_link
from dragoman_link_group import GroupParameters, plugin
from dragoman_testkit.contract import LinkBench, LinkPluginContract


class TestLinkGroup(LinkPluginContract):
    descriptor = plugin

    def parameters(self) -> GroupParameters:
        return GroupParameters(id=7)

    def simulate_drift(self, link: Attachment) -> None:
        with open_link(link) as (netlink, found):
            netlink.set_link(found.index, group=1)

    def test_the_link_is_in_the_group(self, bench: LinkBench, link: Attachment) -> None:
        with open_link(bench.attach(link)) as (_, found):
            assert (found.name, found.group) == ("net1", 7)
