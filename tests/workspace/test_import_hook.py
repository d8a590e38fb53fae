"""The standard plugins also pass their contract suites with the libraries as the agent imports them."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

WORKSPACE = Path(__file__).resolve().parents[2]
PROGRAM = """
import sys
from dragoman.cli import libraries

libraries.import_on_demand()
import pytest

def is_of_contract(item):
    return item.function.__module__.startswith("dragoman_testkit.contract")

class OnlyContracts:
    def pytest_collection_modifyitems(self, items):
        items[:] = filter(is_of_contract, items)

code = pytest.main(sys.argv[1:], plugins=[OnlyContracts()])
assert type(sys.modules["pyroute2"].__spec__.loader).__module__ == libraries.__name__, "the hook came too late"
sys.exit(code)
"""


def contract_files():
    files = (*WORKSPACE.glob("plugins/*/tests/**/test_*.py"), *WORKSPACE.glob("tests/policy/test_*.py"))
    return sorted(str(file) for file in files if re.search(r"(?m)^class \w+\(\w*Contract\)", file.read_text()))


@pytest.mark.soak
@pytest.mark.kernel
@pytest.mark.timeout(1800)
def test_the_contract_suites_pass_under_the_import_hook():
    command = [sys.executable, "-c", PROGRAM, "-m", "not variation and not soak", "-p", "no:cacheprovider"]
    done = subprocess.run([*command, *contract_files()], cwd=WORKSPACE, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stdout + done.stderr
    assert {"addresses", "bridge", "macvlan", "netdev", "sriov"} <= set(re.findall(r"(?m)^plugins/(\w+)/", done.stdout))
