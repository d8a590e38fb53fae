"""A test module can be changed, moved or deleted without breaking another."""

import re
from pathlib import Path

import pytest

WORKSPACE = Path(__file__).resolve().parents[2]
# Parsing whole files would take several seconds.
IMPORT = re.compile(r"^ *((?:from [\w.]+ )?import (?:\([^)]*\)|[\w., ]+))", re.MULTILINE)


def imported_tests(source, test_modules):
    found = set()
    for statement in IMPORT.findall(source):
        found.update(re.findall(r"\w+", statement))
    return found & test_modules


@pytest.mark.parametrize(
    "source",
    [
        "from tests.e2e.test_links import inside",
        "import tests.e2e.test_links as links",
        "def late():\n    from .test_links import inside",
        "from . import (\n    objects,\n    test_links,\n)",
    ],
)
def test_each_form_of_import_is_found(source):
    assert imported_tests(source, {"test_links", "test_dhcp"}) == {"test_links"}


def test_nothing_imports_a_test_module():
    paths = []
    for folder in (".", "hookspecs", "core/*", "plugins/*"):
        paths += WORKSPACE.glob(f"{folder}/tests/**/*.py")
    test_modules = {path.stem for path in paths if path.name.startswith("test_")}
    assert Path(__file__).stem in test_modules
    importers = {}
    for path in paths:
        if found := imported_tests(path.read_text("utf-8"), test_modules):
            importers[str(path.relative_to(WORKSPACE))] = found
    assert importers == {}, "move what they share to a module without tests, or a fixture to conftest.py"
