"""Which of a pod's two running sandboxes gets the devices."""

import pytest

from dragoman.model.allocations.placement import Candidate, choose_sandbox
from dragoman.model.claims.sandboxes import Sandbox

WINNER, LOSER = (
    Sandbox(id=name, pod_uid="uid", pod_namespace="default", pod_name="pod", netns_path=f"/run/netns/{name}")
    for name in ("winner", "loser")
)
CASES = {
    "the newer one": ({"started": 2}, {"started": 1, "has_devices": True, "chosen": True}),
    "the newer one while its lost link is restored": ({"started": 2, "leaving": True}, {"started": 1}),
    "after a restart, the one that has them": ({"has_devices": True}, {}),
    # Recovery runs before the runtime lists its sandboxes, so it has chosen the only one in the ledger.
    "after a restart, the one they were moving to": ({}, {"leaving": True, "chosen": True}),
    "otherwise the previous choice": ({"chosen": True}, {}),
}


@pytest.mark.parametrize(("winner", "loser"), CASES.values(), ids=CASES)
def test_choose_sandbox(winner, loser):
    candidates = [Candidate(sandbox=WINNER, **winner), Candidate(sandbox=LOSER, **loser)]
    assert choose_sandbox(candidates) == choose_sandbox(candidates[::-1]) == WINNER
