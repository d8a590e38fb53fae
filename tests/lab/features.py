"""What tests need of the kernel, and older kernels lack. This module is a pytest plugin.

A test marked ``needs(FEATURE)`` is skipped, with the feature's name, where the probe does not find it. The newest
kernel has every feature, so there the test fails instead: a broken probe must not hide tests.
"""

import platform
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest

from dragoman_kit.hardware import queues
from tests.lab import hardware
from tests.lab.vm.initramfs import read_module

needs = pytest.mark.needs


@dataclass(frozen=True)
class Feature:
    name: str
    present: Callable[[], bool]


def option(name: str) -> Feature:
    """An option of the kernel's configuration, built in or as a module."""

    def present() -> bool:
        places = (Path(f"/boot/config-{platform.release()}"), Path(f"/usr/lib/modules/{platform.release()}/config"))
        config = next(place for place in places if place.exists())
        return f"\nCONFIG_{name}=" in config.read_text()

    return Feature(f"CONFIG_{name}", present)


def _rxe_has(function: str) -> bool:
    module = hardware.sh("modinfo --filename rdma_rxe").strip()
    return function.encode() in read_module(Path(module))


def since(version: str, name: str) -> Feature:
    """A behaviour that only the test itself could probe."""
    return Feature(f"{name} (Linux {version})", lambda: _numbers(platform.release()) >= _numbers(version))


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


NETDEVSIM = Feature("the module netdevsim", Path("/sys/bus/netdevsim").exists)
QUEUE_LEASES = Feature("RX queue leases", queues.can_lease)
EGRESS_HOOK = option("NETFILTER_EGRESS")
RXE_MOVES = Feature("rxe devices that can change namespace", lambda: _rxe_has("rxe_disassociate_ucontext"))
RXE_IN_PODS = Feature("rxe traffic outside the host's namespace", lambda: _rxe_has("register_pernet_subsys"))
TCX = option("NET_XGRESS")
GRO_SIZE = Feature("a link's gro_max_size", lambda: "gro_max_size" in hardware.ip("link show lo")[0])


def pytest_addoption(parser):
    parser.addini("require_features", "fail a test whose kernel feature is missing", type="bool", default=False)


def pytest_runtest_setup(item):
    for marker in item.iter_markers("needs"):
        for feature in marker.args:
            if not feature.present():
                stop = pytest.fail if item.config.getini("require_features") else pytest.skip
                stop(f"Linux {platform.release()} lacks {feature.name}")
