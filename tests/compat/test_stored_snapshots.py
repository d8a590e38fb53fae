"""``LinkSnapshot`` describes what every release stored. The kit relies on that without checking it at run time."""

from pathlib import Path

import msgspec
import pytest

from dragoman_kit.pod import LinkSnapshot
from tests.compat.stored import opened

RELEASED = Path(__file__).parent / "released"


@pytest.mark.parametrize("file", sorted(str(each.relative_to(RELEASED)) for each in RELEASED.rglob("*.db")))
def test_stored_snapshots_have_the_declared_keys_and_types(file):
    with opened(RELEASED / file) as ledger:
        snapshots = [row.snapshot for row in ledger.attachments() if row.snapshot]

    assert snapshots
    # The conversion fails for a missing key or a wrong type, and drops a key that is not declared.
    assert msgspec.convert(snapshots, list[LinkSnapshot]) == snapshots
