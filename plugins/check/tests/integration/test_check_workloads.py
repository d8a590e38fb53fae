"""``config check`` finds the same mistakes in a pod template of any kind."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

APP = {"name": "app"}
MISTAKES = {
    "must be a name in spec.resourceClaims": {"spec": {"containers": [APP | {"resources": {"claims": [APP]}}]}},
    "did you mean resourceClaims?": {"spec": {"containers": [APP], "resourceClaim": []}},
    "trailing comma": {
        "metadata": {"annotations": {"k8s.v1.cni.cncf.io/networks": '[{"name": "a"},]'}},
        "spec": {"containers": [APP]},
    },
}


def check(version, kind, **spec):
    body = {"apiVersion": version, "kind": kind, "metadata": APP, "spec": spec}
    return CliRunner().invoke(main, ["config", "check", "-"], json.dumps(body))


@pytest.mark.variation
@pytest.mark.parametrize("words", MISTAKES)
def test_a_mistake_is_an_error_in_a_known_kind_and_a_warning_in_another(words):
    jobs = [{"template": {"spec": {"template": MISTAKES[words]}}}]
    known = check("jobset.x-k8s.io/v1alpha2", "JobSet", replicatedJobs=jobs)
    assert (known.exit_code, words in known.stdout) == (1, True)
    unknown = check("example.com/v1", "JobSet", replicatedJobs=jobs)
    assert (unknown.exit_code, words in unknown.stderr.partition("Warning: ")[2]) == (0, True)


def test_what_an_unknown_controller_may_add_or_read_is_no_mistake():
    result = check("example.com/v1", "App", worker={"containers": [{"image": "a"}], "minReplicas": 2})
    assert (result.exit_code, "Warning" in result.stderr) == (0, False)
    assert "spec.worker looks like a pod spec" in result.stderr


@pytest.mark.parametrize("command", ["pools", "addresses", "explain"])
def test_other_commands_count_what_they_do_not_use(command):
    claim = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": APP, "spec": {}}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": APP}
    assert "not used: 1 Service\n" in CliRunner().invoke(main, [command, "-f-"], json.dumps([claim, service])).stderr


def test_a_missing_template_and_a_wrong_version_are_named():
    result = check("v1", "Deployment")
    assert "apiVersion: must be apps/v1" in result.stdout
    assert "not checked: there is no pod spec at spec.template.spec" in result.stderr
