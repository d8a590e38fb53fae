"""Collects the results and the card's facts, as Markdown that can be pasted into a bug report."""

import platform
import struct
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes
from dragoman_kit.netlink import Netlink
from tests.hardware.card import Card, read, run

CARD = pytest.StashKey[Card]()
_ETHTOOL_GDRVINFO, _DRVINFO_WORDS = 3, 48


class Results:
    """A pytest plugin. It provides the card, and leaves out the tests for other kinds of device."""

    def __init__(self, card: Card) -> None:
        self._card = card
        self._stopped = False
        self._uses: dict[str, str] = {}
        self._outcomes: dict[str, pytest.TestReport] = {}

    def stop(self, *_signal: object) -> None:
        """Stop after the current test. An exception now would leave a hook's thread changing the card."""
        self._stopped = True

    def pytest_runtest_teardown(self, item: pytest.Item) -> None:
        if self._stopped:
            item.session.shouldstop = "stopped by a signal"

    def pytest_configure(self, config: pytest.Config) -> None:
        config.stash[CARD] = self._card

    def pytest_collection_modifyitems(self, items: list[pytest.Function]) -> None:
        foreign = {"link": {"in_place"}, "vfio": {"in_place", "movable"}, "rdma": {"movable"}}
        items[:] = [item for item in items if foreign[item.cls.use].isdisjoint(item.fixturenames)]
        self._uses = {item.nodeid: item.cls.use for item in items}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        earlier = self._outcomes.get(report.nodeid)
        if (report.when == "call" or not report.passed) and not (earlier and earlier.failed):
            self._outcomes[report.nodeid] = report

    def lines(self) -> Iterator[str]:
        """Yield a count for each use of the card, the reasons for skips, and each failure."""
        by_use = defaultdict(list)
        for nodeid, report in self._outcomes.items():
            by_use[self._uses[nodeid]].append(report)
        for use, reports in by_use.items():
            counts = Counter(report.outcome for report in reports)
            yield f"- {use}: " + ", ".join(f"{counts[each]} {each}" for each in ("passed", "failed", "skipped"))
            for reason in sorted({report.longrepr[2] for report in reports if report.skipped}):
                yield f"  - skipped: {reason.removeprefix('Skipped: ')}"
            for report in (report for report in reports if report.failed):
                crash = getattr(report.longrepr, "reprcrash", None)
                message = (crash.message if crash else report.longreprtext).partition("\n")[0]
                yield f"  - failed: `{report.nodeid.rpartition('::')[2]}`: {message[:200]}"


def facts(card: Card) -> Iterator[str]:
    """Yield the versions of Dragoman, the kernel, the driver and the firmware."""
    commit = "unknown"
    with suppress(OSError):
        commit = run("git", "-C", Path(__file__).parent, "rev-parse", "--short", "HEAD").strip()
    driver, version, firmware = _driver_info(card.link)
    rdma = next(card.path.glob("infiniband/*"), None)
    driver = driver or (card.path / "driver").resolve().name
    yield f"- Dragoman: {commit}"
    yield f"- kernel: {platform.release()} {platform.machine()}"
    yield f"- card: {card}, {read(card.path / 'vendor')}:{read(card.path / 'device')}"
    yield f"- driver: {driver} {version or read(card.path / 'driver/module/version')}".rstrip()
    yield f"- firmware: {firmware or (rdma and read(rdma / 'fw_ver')) or 'unknown'}"
    if rdma:
        shared = read(card.sys / "module/ib_core/parameters/netns_mode") != "N"
        yield f"- RDMA: {rdma.name}, {'shared' if shared else 'exclusive'} mode"


def _driver_info(link: str | None) -> list[str]:
    """Return the driver's name and version and the firmware's version, with which ``ethtool_drvinfo`` begins."""
    if link:
        with suppress(OSError), Netlink() as netlink:
            reply = to_bytes(Ioctl(netlink, link).ethtool(_ETHTOOL_GDRVINFO, *[0] * _DRVINFO_WORDS))
            return [each.partition(b"\0")[0].decode() for each in struct.unpack_from("32s32s32s", reply)]
    return ["", "", ""]
