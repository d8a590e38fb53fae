"""What ``dragoman config check`` finds in the parameters of the source check."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

VRRP = {"addresses": ["192.0.2.1", "2001:DB8::/120"], "routed": ["0.0.0.0/0"], "macs": ["00-00-5E-00-01-33"]}


def check(folder, of_class, of_claim=()):
    def config(entry):
        return [{"opaque": {"driver": "net.dragoman.dev", "parameters": {"linkPlugins": dict(entry)}}}]

    requests = [{"name": "net", "exactly": {"deviceClassName": "red"}}]
    specs = {
        "DeviceClass": {"config": config({"sourceCheck": of_class})},
        "ResourceClaim": {"devices": {"requests": requests, "config": config(of_claim)}},
    }
    for kind, spec in specs.items():
        body = {"apiVersion": "resource.k8s.io/v1", "kind": kind, "metadata": {"name": "red"}, "spec": spec}
        (folder / f"{kind}.json").write_text(json.dumps(body))
    return CliRunner().invoke(main, ["config", "check", *(str(folder / f"{kind}.json") for kind in specs)])


def test_a_vrrp_pair_passes(tmp_path):
    done = check(tmp_path, VRRP | {"router": True, "dhcpServer": "yes", "netRaw": "refuse"})
    assert done.exit_code == 0, done.output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("of_class", "of_claim", "words"),
    [
        ({"addresses": ["192.0.2.7/24"]}, {}, "write 192.0.2.0/24, or 192.0.2.7 for that host alone"),
        ({"macs": ["01:00:5e:00:00:12"]}, {}, "sourceCheck.macs[0]"),
        ({"routed": [f"10.0.0.{each}" for each in range(65)]}, {}, "at most 64 entries"),
        ({"adresses": []}, {}, "did you mean addresses"),
        ({}, {"sourceCheck": None}, "cannot be removed by the claim"),
        ({}, {"sourceCheck": {"routed": ["::/0"]}}, "sourceCheck.routed: is locked"),
        ({"netRaw": "refuse"}, {"sourceCheck": {"netRaw": "allow"}}, "sourceCheck.netRaw: is locked"),
    ],
)
def test_mistakes_and_a_claim_that_weakens_the_check_are_found(tmp_path, of_class, of_claim, words):
    done = check(tmp_path, of_class, of_claim)
    assert (done.exit_code, words in done.output) == (1, True), done.output
