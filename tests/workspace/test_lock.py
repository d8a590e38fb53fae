"""The lock files satisfy what the distributions declare, and work with any package index."""

import re

import pytest
from packaging.requirements import Requirement

from tools import distributions


def entries(file):
    text = (distributions.WORKSPACE / file).read_text().replace("\\\n", "")
    return [line for line in text.splitlines() if not line.startswith("#")]


def applying(texts):
    """Return the requirements that apply on Linux."""
    environment = {"sys_platform": "linux"}
    return [each for each in map(Requirement, texts) if not each.marker or each.marker.evaluate(environment)]


def test_the_locked_versions_satisfy_the_declared_dependencies():
    pins = applying(line.partition(" --hash")[0] for line in entries("requirements.lock"))
    locked = {pin.name: str(pin.specifier).removeprefix("==") for pin in pins}
    declared = applying(distributions.requirements())

    unsatisfied = [str(each) for each in declared if each.name not in locked or locked[each.name] not in each.specifier]

    assert {"pluggy", "dynaconf"} < {each.name for each in declared}
    assert unsatisfied == [], "run: tox run -e lock"


@pytest.mark.parametrize("file", ["requirements.lock", "requirements-build.lock"])
def test_every_entry_is_a_version_with_hashes_and_names_no_index(file):
    pinned = re.compile(r"[\w.-]+==[\w.]+( ; [^/@]+?)?( +--hash=sha256:[0-9a-f]{64})+")

    assert entries(file)
    assert [line for line in entries(file) if not pinned.fullmatch(line)] == []
