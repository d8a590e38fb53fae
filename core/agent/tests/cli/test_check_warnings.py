"""``config check`` warns of what a pod would run without."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.check import for_plugins
from dragoman.cli.main import main

from .test_check_manifests import DRIVER, device_class, entry, template


def warnings(*objects):
    result = CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump_all(objects))
    assert result.exit_code == 0, result.output
    return [line for line in result.stderr.splitlines() if line.startswith("Warning:")]


@pytest.mark.parametrize("holder", [template, device_class])
@pytest.mark.parametrize(
    ("parameters", "words"),
    [
        ({"upDelay": 250}, "upDelay 250 down to 200, a multiple of miimon 100; set it to 200 or 300"),
        ({"downDelay": 30, "miimon": 40}, "downDelay 30 down to 0"),
        ({"upDelay": 250, "miimon": 50}, ""),
        ({"miimon": 0}, ""),
        ({"bondMode": "balance-alb", "xmitHashPolicy": "layer3+4"}, "ignores xmitHashPolicy"),
        ({"bondMode": "balance-alb", "xmitHashPolicy": "layer3+4", "tlbDynamicLb": False}, ""),
        ({"failOverMac": "follow", "mac": "02:00:00:00:00:09"}, ""),
    ],
)
def test_a_parameter_that_a_bond_would_not_follow_is_a_warning(holder, parameters, words):
    assert [words in each for each in warnings(holder(entry(**parameters)))] == [True] * bool(words)


def test_a_delay_is_compared_with_the_miimon_of_its_class():
    assert warnings(device_class(entry(miimon=50)), template(entry(upDelay=250))) == []


def test_explain_does_not_take_a_managers_warning_for_a_refusal():
    claim = template(entry(upDelay=250))["spec"]
    found = for_plugins.check(claim, [device_class()], driver=DRIVER, managers={"r": ["bond"]})
    assert (found.errors, ["down to 200" in each.message for each in found.warnings]) == ([], [True])
