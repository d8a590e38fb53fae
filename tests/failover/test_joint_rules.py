"""Under random faults at most one link is unmuted, except as the guarantees say, and in the end one link answers."""

import os

from tests.failover.history import History

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_FAILOVER_SEEDS", "0:150").split(":")))


def test_random_histories_keep_the_guarantees():
    moves = 0
    for seed in SEEDS:
        history = History(seed)
        history.run()
        moves += history.cluster.moves
    assert moves >= len(SEEDS) // 2, "the faults move the address too seldom to test anything"
