"""Debian's CNI plugins against the translation of the same networks, on a sandbox node."""

from pathlib import Path

import pytest

from tests.cluster.harness.programs import runtime
from tests.cni import bench, intended
from tests.cni.networks import IN_THE_LAB, ON_ANY_KERNEL
from tests.e2e.workplace import workplace

PAGE = Path(__file__).parents[2] / "plugins" / "multus" / "README.md"


@pytest.mark.kernel
@pytest.mark.asyncio(loop_scope="session")
async def test_a_translated_network_differs_only_as_intended(subtests, tmp_path_factory):
    programs = runtime.installed() / "cni"
    async with workplace() as make:
        harness = await make(logging={"level": "info"})
        with bench.cabled():
            await harness.start()
            for case in ON_ANY_KERNEL:
                with subtests.test(case.name):
                    await bench.compare(harness, programs, tmp_path_factory.mktemp("cni"), case)


def test_each_intended_difference_has_a_case_and_a_row_on_the_page():
    named = {name for case in (*ON_ANY_KERNEL, *IN_THE_LAB) for name in case.differs}
    assert named | intended.ANYWHERE == set(intended.PATTERNS)
    assert {name for name in intended.PATTERNS if f"\n| {name} |" not in PAGE.read_text()} == set(intended.UNNOTICED)
