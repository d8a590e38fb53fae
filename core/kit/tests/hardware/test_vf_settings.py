"""What no emulated card shows: GUIDs and VFs that reset. The other settings are checked against iproute2 in the lab."""

import random

import pytest
from pyroute2.netlink.rtnl.ifinfmsg import ifinfmsg

from dragoman_kit.hardware import vf_settings
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netlink import nlattr, wire

VFINFO_LIST, VF_INFO, HEADERS = 22, 1, bytes(32)
QINQ = VfSettings(mac="02:00:00:00:00:01", vlan=7, vlan_qos=3, vlan_protocol="802.1ad", spoof_check=True, trust=False)
QINQ = QINQ.updated(VfSettings(min_tx_rate=0, max_tx_rate=100, link_state="auto"))


class Pf:
    """Takes the place of the socket. A reply has the attributes of a request, so ``entry`` builds them with one."""

    def __init__(self, *replies):
        self.replies, self.sent = list(replies), []

    def request(self, kind, type_, entry):
        self.sent.append(wire.encode(kind, entry, type_, 0, 1))
        return [self.replies.pop(0)] if self.replies else []


def request(index, settings):
    vf_settings.set_vf(pf := Pf(), 5, index, settings)
    return pf.sent[0]


def entry(index, settings):
    """The kernel reports the VLAN in both of its forms."""
    both = (request(index, settings), request(index, VfSettings(vlan=settings.vlan)))
    return nlattr.pack(VF_INFO, *(dict(nlattr.split(each, len(HEADERS)))[VFINFO_LIST][4:] for each in both))


def reply(*entries):
    return HEADERS + nlattr.pack(VFINFO_LIST, *entries)


@pytest.mark.parametrize("seed", range(5))
def test_guids_are_encoded_as_pyroute2_reads_them_and_are_read_back(seed):
    chance = random.Random(seed)
    index, node, port = chance.randrange(256), chance.randbytes(8).hex(":"), chance.randbytes(8).hex(":")
    guids = VfSettings(node_guid=node, port_guid=port)
    # pyroute2 reads past the end of these attributes.
    message = wire.decode(ifinfmsg, request(index, guids) + bytes(32))
    info = message.get_attr("IFLA_VFINFO_LIST").get_attr("IFLA_VF_INFO")
    assert info.get_attr("IFLA_VF_IB_NODE_GUID")["ib_node_guid"] == node
    assert info.get_attr("IFLA_VF_IB_PORT_GUID")["ib_port_guid"] == port

    listed = vf_settings.list_vfs(Pf(reply(entry(index, QINQ.updated(guids)))), "ib0")
    assert listed == {index: VfSettings(node_guid=node, port_guid=port, link_state="auto")}


def read(pf):
    return vf_settings.when_ready(lambda: vf_settings.of_vf(vf_settings.list_vfs(pf, "ens1"), 1))


def test_a_vf_that_is_left_out_is_read_again():
    pf = Pf(reply(), reply(entry(0, QINQ)), reply(entry(0, QINQ), entry(1, QINQ)))
    assert read(pf) == QINQ


def test_a_driver_without_a_list_has_no_settings():
    assert read(Pf(HEADERS)) == VfSettings()
