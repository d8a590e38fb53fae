"""The chaos checker finds real bugs in agents on a real cluster."""

import itertools

import pytest

from tests.chaos import planted, schedule
from tests.chaos.run import NODES, run
from tests.cluster.harness.session import require_root


@pytest.mark.extended
@pytest.mark.parametrize("name", planted.BUGS)
def test_a_planted_bug_fails_the_run(name, tmp_path):
    require_root()
    bug = planted.BUGS[name]
    # Without a rollback, so that every agent has the bug.
    faults = (fault for fault in schedule.faults(1, NODES, bug.restore_every) if fault.kind != "rollback")
    outcome = run(1, list(itertools.islice(faults, bug.faults)), tmp_path, bug=bug)
    assert bug.rules & {finding.rule for finding in outcome.violations}
