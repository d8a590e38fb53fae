"""Run the contract suite on a real card. It asks before it changes anything, and restores the card afterwards."""

import argparse
import os
import shutil
import signal
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from dragoman_hookspecs import DragomanError
from tests.hardware import report
from tests.hardware.card import Card, Refused
from tests.hardware.function import Function

_CHANGES = {
    ("sriov", ""): "set the PF up, and create and delete two VFs several times, which may reset the card",
    ("sriov", "link"): "put the VFs into VLAN 100, move them into network namespaces, and reload their driver",
    ("sriov", "vfio"): "put the VFs into VLAN 100, bind them to vfio-pci, and open them",
    ("netdev", "link"): "move the link into network namespaces, and reload its driver",
    ("netdev", "vfio"): "bind the card to vfio-pci and open it, which resets it",
    ("netdev", "rdma"): "reload its driver and, in exclusive mode, move the RDMA device into network namespaces",
    ("", "link"): "change name, MAC, MTU and ethtool settings there, and announce 192.0.2.200 on the card's network",
}
_LINK_KEYS = ("ifname", "address", "mtu", "txqlen", "group", "ifalias", "altnames", "promiscuity", "master")
_PYTEST = (
    "--import-mode=importlib --disable-plugin-autoload -p dragoman_testkit.plugin -p no:cacheprovider --tb=short -v"
)


def main(arguments: Sequence[str]) -> int | str:
    """Return the exit code, or the reason why nothing was done."""
    parser = argparse.ArgumentParser(prog="tox run -e hardware --", description=__doc__)
    parser.add_argument("manager", choices=("sriov", "netdev"), help="test the card's VFs, or the card as a whole")
    parser.add_argument("card", help="the name of its link or RDMA device, or its PCI address")
    parser.add_argument("--only", choices=("link", "vfio", "rdma"), help="test one way to use it")
    parser.add_argument("-k", default="", metavar="EXPRESSION", help="select tests, as in pytest")
    parser.add_argument("--yes", action="store_true", help="do not ask")
    options = parser.parse_args(arguments)
    try:
        card = Card.find(Path("/sys"), options.card)
        uses = _uses(card, options.only)
        _check(card, options.manager)
        _say("The suite will:", *(f"- {change}" for change in _changes(options.manager, uses)))
        if not options.yes:
            _confirm(card)
    except Refused as error:
        return f"Nothing was changed: {error}"
    return run_suite(card, options.manager, uses, options.k)


def _uses(card: Card, only: str | None) -> list[str]:
    uses = ["rdma"] if not card.link else ["link", "vfio"] if card.address else ["link"]
    if only and only not in uses:
        raise Refused(f"{card} cannot be tested as {only}, only as {' or '.join(uses)}")
    return [only] if only else uses


def _check(card: Card, manager: str) -> None:
    if os.geteuid() != 0:
        raise Refused("the suite needs root")
    if missing := [tool for tool in ("ip", "ethtool") if not shutil.which(tool)]:
        raise Refused(f"install {' and '.join(missing)} first")
    if obstacles := list(card.obstacles(manager)):
        raise Refused(f"{card} cannot be tested:" + "".join(f"\n- {each}" for each in obstacles))


def _changes(manager: str, uses: Sequence[str]) -> Iterator[str]:
    keys = [(manager, ""), *(key for use in uses for key in ((manager, use), ("", use)))]
    return filter(None, map(_CHANGES.get, keys))


def _confirm(card: Card) -> None:
    try:
        answer = input(f"No agent or network daemon may use {card} meanwhile. Continue? [y/N] ")
    except EOFError, KeyboardInterrupt:
        answer = ""
    if answer.strip().lower() not in ("y", "yes"):
        raise Refused("not confirmed; answer y, or pass --yes")


def run_suite(card: Card, manager: str, uses: Sequence[str], expression: str) -> int:
    """Run the tests, restore the card and print the summary. Return the exit code."""
    function, results, facts = Function(card), report.Results(card), list(report.facts(card))
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, results.stop)
    before, suite = _state(function), Path(__file__).with_name("suite.py")
    classes = [f"{suite}::Test{manager.title()}{use.title()}" for use in uses]
    try:
        options = [*_PYTEST.split(), "-c", os.devnull, "--rootdir", str(suite.parent), "-k", expression]
        code = pytest.main([*options, *classes], plugins=[results])
    finally:
        left = _restore(function, before)
    _say("", f"### Contract suite: {manager}", *facts, *results.lines())
    if expression or code == pytest.ExitCode.INTERRUPTED:
        _say("- not all tests were run")
    _say(f"- the card was NOT restored: {left}" if left else "- the card is as it was found")
    return int(code) or int(bool(left))


def _restore(function: Function, before: dict[str, object]) -> str:
    """Return what could not be restored."""
    try:
        function.put_back()
        after = _state(function)
    except (OSError, DragomanError) as error:
        return str(error)
    return "; ".join(f"{key} was {was} and is {after[key]}" for key, was in before.items() if after[key] != was)


def _state(function: Function) -> dict[str, object]:
    state = {"driver": function.state(), "VFs": len(list(function.card.path.glob("virtfn*")))}
    if function.card.link:
        link = function.card.link_info()
        state |= {key: link.get(key) for key in _LINK_KEYS} | {"up": "UP" in link["flags"]}
    return state


def _say(*lines: str) -> None:
    sys.stdout.writelines(f"{line}\n" for line in lines)
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
