"""Runs ``dragoman connectivity`` as the administrator, in a test's namespace."""

import json
import subprocess
import sys

from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case


def start(case: Case, *words: str) -> subprocess.Popen[bytes]:
    """Start the command with these arguments."""
    options = [f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}", f"--namespace={case.namespace}"]
    command = [sys.executable, "-m", "dragoman", "connectivity", *words, *options]
    return case.node.spaces.start(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def run(case: Case, *words: str) -> tuple[int, Object, str]:
    """Return the exit code, the report and standard error."""
    with start(case, *words, "--output=json") as process:
        output, errors = process.communicate()
    assert output, errors.decode()
    print(errors.decode(), output.decode())  # noqa: T201 - shown with a failure
    return process.returncode, json.loads(output), errors.decode()
