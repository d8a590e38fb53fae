from dragoman_hookspecs import Parameters
from dragoman_multus._node_tags import NodeTagSettings, Tag, manager
from dragoman_testkit.contract import ManagerContract


class TestNodeTags(ManagerContract):
    descriptor = manager

    def settings(self):
        return NodeTagSettings(tags=(Tag(name="zone-a"), Tag(name="rack-1")))

    def parameters(self):
        return Parameters()
