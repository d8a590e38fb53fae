"""Generic netlink against the running kernel."""

import errno

import pytest
from pyroute2.netlink import CTRL_CMD_GETFAMILY, ctrlmsg

from dragoman_kit.netlink._genl import GenericNetlink


def test_the_controller_lists_itself_and_its_commands():
    with GenericNetlink("nlctrl") as controller:
        families = controller.dump(ctrlmsg, CTRL_CMD_GETFAMILY, {})
    ids = {family.get_attr("CTRL_ATTR_FAMILY_NAME"): family.get_attr("CTRL_ATTR_FAMILY_ID") for family in families}
    assert ids["nlctrl"] == 16  # GENL_ID_CTRL
    assert CTRL_CMD_GETFAMILY in controller.commands


def test_a_missing_family_is_named():
    with pytest.raises(FileNotFoundError, match="no generic netlink family 'nonesuch'"):
        GenericNetlink("nonesuch")


def test_an_unknown_command_raises_the_kernels_errno():
    with GenericNetlink("nlctrl") as controller, pytest.raises(OSError, match="not supported") as raised:
        controller.request(ctrlmsg, 200, {})
    assert raised.value.errno == errno.EOPNOTSUPP
