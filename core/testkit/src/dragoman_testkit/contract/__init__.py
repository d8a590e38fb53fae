"""The contract suite for device managers. Subclass it, name the descriptor, say what the host needs:

    class TestMine(ManagerContract):
        descriptor = plugin

        def settings(self) -> MySettings:
            return MySettings(count=2)

Each test runs in a private network namespace that stands for the host, so links may be made and broken there at will.
"""

from __future__ import annotations

import pytest

from dragoman_testkit.contract._life_cycle import LifeCycle
from dragoman_testkit.contract._observed import ObservedDevice, reconfigure_link
from dragoman_testkit.contract.addresses import AddressProviderContract
from dragoman_testkit.contract.attaching import Attaching
from dragoman_testkit.contract.describing import Describing
from dragoman_testkit.contract.dying import Dying
from dragoman_testkit.contract.in_place import InPlaceDevices
from dragoman_testkit.contract.inventory import Inventories
from dragoman_testkit.contract.preparing import Preparing
from dragoman_testkit.contract.restarting import Restarting

__all__ = ["AddressProviderContract", "ManagerContract", "ObservedDevice", "reconfigure_link"]


@pytest.mark.kernel
class ManagerContract(Inventories, Preparing, Attaching, InPlaceDevices, Restarting, Dying, Describing, LifeCycle):
    """The behaviour that the agent needs from every manager. ``limit`` is each hook's timeout in seconds."""
