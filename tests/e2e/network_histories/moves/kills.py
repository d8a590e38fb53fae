"""Kills an agent or the controller right after a chosen step of a move. ``install`` runs in that process."""

import functools
import os
import signal
from pathlib import Path

from dragoman.reconcile.addresses.roles.executor import Executor
from dragoman.reconcile.addresses.roles.state import LinkState
from dragoman_addresses.controller._failover.reconciler import Failovers
from dragoman_addresses.pool.reservations._reconciler import Reconciler
from dragoman_addresses.pool.reservations._reservation_rules import Write
from dragoman_hookspecs import AddressRole
from dragoman_kit import pod
from dragoman_testkit.sandbox.runtime import enter_network

HOLDER_STEPS = ("stored standby", "muted", "released", "stored unconfirmed")
SUCCESSOR_STEPS = ("taken", "probed", "stored active", "unmuted", "announced")
CONTROLLER_STEP = "named"
_WRITE_STEPS = {Write.TAKE: "taken", Write.RELEASE: "released"}
PRELUDE = f"{__name__}:install"
FOLDER = "KILLS_FOLDER"
"""The variable with a folder. A file in it that is named after a step kills the process once."""
NETNS = "KILLS_NETNS"
"""The variable with the path of an agent's network namespace."""


def install():
    if path := os.environ.get(NETNS):
        enter_network(os.open(path, os.O_RDONLY))

    # A restart also mutes and unmutes links, which is no step of a move.
    stored_roles = set()
    _kill_after(LinkState, "record_muted", lambda link, _role: "muted" if link.answer is AddressRole.STANDBY else "")
    _kill_after(pod, "probe_muted", lambda *_: "probed")
    _kill_after(pod, "unmute_link", lambda *_: "unmuted" if AddressRole.ACTIVE in stored_roles else "")
    _kill_after(pod, "announce_link", lambda *_: "announced")
    _kill_after(Reconciler, "_write", lambda _self, _changed, decision: _WRITE_STEPS.get(decision.write))
    _kill_after(Failovers, "_write", lambda *_: CONTROLLER_STEP)

    store = Executor._store

    def store_and_kill(self, link, role):
        store(self, link, role)
        stored_roles.add(role)
        _reach(f"stored {role}")

    Executor._store = store_and_kill


def _kill_after(owner, name, step_of):
    original = getattr(owner, name)

    @functools.wraps(original)
    def call_and_kill(*arguments, **options):
        result = original(*arguments, **options)
        if step := step_of(*arguments):
            _reach(step)
        return result

    setattr(owner, name, call_and_kill)


def _reach(step):
    try:
        Path(os.environ[FOLDER], step).unlink()
    except FileNotFoundError:
        return
    os.kill(os.getpid(), signal.SIGKILL)
