"""The example's health check for Argo CD, on the statuses that the controllers write. Argo CD runs Lua 5.1."""

from pathlib import Path

import pytest
import yaml
from lupa import lua51

from dragoman_addresses.controller.status import Counts, pool_status
from dragoman_addresses.model.spec import RefusedPool
from dragoman_network._state import _status
from tests.compat.stored import RELEASES

DEPLOY = Path(__file__).parents[2] / "deploy"
SCRIPTS = yaml.safe_load((DEPLOY / "examples/argo-cd/health.yaml").read_text())["data"]
NOW = "2027-01-01T00:00:00Z"
SECOND_VERSION = {"metadata": {"name": "lan", "generation": 2}, "spec": {}}


def health(kind, body):
    lua = lua51.LuaRuntime()
    script = lua.eval("loadstring")(SCRIPTS[f"resource.customizations.health.dragoman.dev_{kind}"])
    # Argo CD's sandbox lacks most of the standard library, such as ``string``.
    names = {"obj": lua.table_from(body, recursive=True), "ipairs": lua.globals().ipairs}
    result = lua.globals().setfenv(script, lua.table_from(names))()
    return result.status, result.message


def network(reason, message="", *, is_stalled=False):
    verdict = _status.Verdict(reason, message)
    return SECOND_VERSION | {"status": _status.status(SECOND_VERSION, verdict, {}, NOW, is_stalled=is_stalled)}


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (network("Ready"), ("Healthy", None)),
        (network("NotOffered", "there is no eth9"), ("Progressing", "there is no eth9")),
        (network("InvalidSpec", "vlan is too large", is_stalled=True), ("Degraded", "vlan is too large")),
    ],
)
def test_a_network_has_the_health_of_its_conditions_until_it_is_edited(body, expected):
    assert health("Network", body) == expected
    assert health("Network", body | {"metadata": {"generation": 3}})[0] == "Progressing"


def test_a_sync_waits_for_a_network_that_has_only_the_crds_default_status():
    (version,) = yaml.load((DEPLOY / "crds/networks.yaml").read_text(), yaml.CSafeLoader)["spec"]["versions"]
    default = version["schema"]["openAPIV3Schema"]["properties"]["status"]["default"]
    assert health("Network", {"metadata": {"generation": 1}, "status": default})[0] == "Progressing"


@pytest.mark.parametrize(
    ("pool", "expected"),
    [
        ([Counts(size=2, used=2)], ("Healthy", None)),
        (RefusedPool("Overlap", "it overlaps"), ("Degraded", "it overlaps")),
    ],
    ids=["full", "refused"],
)
def test_only_a_refused_pool_is_degraded(pool, expected):
    assert health("AddressPool", SECOND_VERSION | {"status": pool_status(SECOND_VERSION, pool, (), NOW)}) == expected


@pytest.mark.parametrize("kind", ["ClusterConfig", "NodeConfig"])
def test_an_applied_config_is_healthy(kind):
    assert health(kind, RELEASES[-1].one(kind)) == ("Healthy", None)


def test_a_pool_is_healthy_without_a_controller():
    assert health("AddressPool", SECOND_VERSION) == ("Healthy", None)
