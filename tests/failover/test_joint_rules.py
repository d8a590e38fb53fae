"""Under random faults at most one link is unmuted, except as the guarantees say, and in the end one link answers."""

import os

from dragoman_addresses.controller._failover.facts import Cause
from tests.failover.history import History

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_FAILOVER_SEEDS", "0:150").split(":")))


def test_random_histories_keep_the_guarantees():
    moves, causes = 0, set()
    for seed in SEEDS:
        history = History(seed)
        history.run()
        moves += history.cluster.moves
        causes |= history.cluster.causes
    assert moves >= len(SEEDS) // 2, "the faults move the address too seldom to test anything"
    assert Cause.SILENT in causes, "no report from the wire has moved the address"


def test_no_fault_of_a_standby_alone_moves_the_address():
    for seed in SEEDS[::5]:
        history = History(seed, spares_holder=True)
        history.run()
        assert not history.cluster.causes, f"seed {seed}"
