"""kubectl has the outcomes that ``core/agent/tests/kube/test_like_kubectl.py`` expects of our client."""

import subprocess

import pytest

from tests.cluster.harness.programs import build
from tests.support.client_table import ROWS, serving, write_certificates

COMMANDS = {"GET": ["version"], "POST": ["create", "namespace", "shop", "--validate=false"]}
"""With ``--raw``, kubectl streams the bodies, and repeats fewer requests than in its other commands."""


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    return write_certificates(tmp_path_factory.mktemp("certificates"))


@pytest.mark.parametrize("row", ROWS.values(), ids=ROWS)
def test_kubectl_has_the_outcome_in_the_table(row, certificates, tmp_path):
    command = [build.programs() / "kubectl", f"--kubeconfig={tmp_path / 'kubeconfig'}", *COMMANDS[row.method]]
    with serving(row, certificates, tmp_path) as server:
        result = subprocess.run(command, env={"HOME": tmp_path}, capture_output=True, timeout=120, check=False)
    assert (result.returncode == 0, server.requests) == (row.succeeds, row.requests), result.stderr
