"""The ``dragoman.dev`` objects of each release are still valid and have the same meaning."""

from datetime import datetime
from functools import cache
from pathlib import Path

import jsonschema
import pytest
import yaml

from dragoman.cli import cluster_devices, descriptors
from dragoman.cli.cluster_objects import ClusterObjects, decode_claims
from dragoman.cli.status.cluster_overview import overview
from dragoman.reload.node_config import last_applied
from dragoman.settings.documents import check_document
from dragoman_addresses import pool_provider
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_cluster_config.objects import ClusterConfig, NodeConfig
from dragoman_hookspecs import Context, DeviceError, RecoverAddresses
from dragoman_kit.causes import NodeCauses, NodeChain
from dragoman_testkit.contract.addresses import RunningProvider
from plugins.addresses.tests.integration.conftest import api  # noqa: F401 - a fixture
from tests.compat.stored import (
    NETWORKS,
    NODES_WITH_OBJECTS,
    SINCE_0_1_1,
    SINCE_0_1_2,
    SINCE_0_1_3,
    opened,
    records,
)
from tests.objects.addresses import NODES, node_object

CRDS = Path(__file__).parents[2] / "deploy/crds"


@cache
def todays_crd(kind):
    return yaml.load((CRDS / f"{kind.lower()}s.yaml").read_text(), yaml.CSafeLoader)["spec"]


@pytest.mark.parametrize("stored", NODES_WITH_OBJECTS, ids=str)
def test_each_is_valid_under_todays_crd(stored):
    """CEL rules are not evaluated. A field that the API server would prune is missed by the listing of names."""
    for body in (each for each in stored.objects if each["apiVersion"].startswith("dragoman.dev/")):
        crd = todays_crd(body["kind"])
        [version] = (each for each in crd["versions"] if f"{crd['group']}/{each['name']}" == body["apiVersion"])
        assert version["served"]
        jsonschema.Draft4Validator(version["schema"]["openAPIV3Schema"]).validate(body)


def test_their_settings_are_accepted(stored):
    for body in (stored.one("ClusterConfig"), stored.one("NodeConfig")):
        report = check_document(body, descriptors.find())
        assert (report.faults, report.notes) == ([], [])


def test_the_controller_finds_the_node_config_applied_and_up_to_date(stored):
    config, node = ClusterConfig(stored.one("ClusterConfig")), NodeConfig.of(stored.one("NodeConfig"))
    assert config.selects({})
    assert (node.mirrors(config), node.observed, node.rejection) == (True, True, "")


def test_the_last_applied_config_is_read(stored):
    assert last_applied.read(stored.path("state"))["spec"] == stored.one("NodeConfig")["spec"]


@pytest.mark.variation
def test_another_node_gets_the_rest_of_the_pool_and_not_the_stored_block(api, stored, tmp_path):  # noqa: F811 - the fixture
    for path, body in (
        (NODES, node_object("other")),
        (POOLS, stored.one("AddressPool", "storage")),
        (BLOCKS, stored.one("AddressBlock", "198.51.100.")),
    ):
        metadata = {key: value for key, value in body["metadata"].items() if key in ("name", "labels")}
        api.create(path, body | {"metadata": metadata})
    context = Context(node_name="other", driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
    provider = RunningProvider(pool_provider, context, pool_provider.settings(wait_seconds=0), "storage")
    try:
        provider.call("recover_addresses", RecoverAddresses(leases=(), cluster=api))
        answers = [records(stored.node)["pool"].addresses, *(provider.assign().assigned for _ in range(3))]
        with pytest.raises(DeviceError, match="exhausted"):
            provider.assign()
    finally:
        provider.call("stop")

    assert {each.addresses for each in answers} == {(f"198.51.100.{host}/29",) for host in (3, 4, 5, 6)}
    assert len({each.routes for each in answers}) == 1


@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_the_status_of_the_cluster_shows_the_reports_problems(stored):
    status = stored.one("NodeReport")["status"]
    read_at = datetime.fromisoformat(status["renewTime"])
    found = ClusterObjects(reports=stored.all("NodeReport"), unreadable=["pods"], read_at=read_at)

    _, *problems = overview(found, "net.dragoman.dev").problems

    assert [each.message for each in problems] == [f"node sandbox: {each['message']}" for each in status["problems"]]


@pytest.mark.parametrize("stored", SINCE_0_1_2, ids=str)
def test_the_reports_links_and_withheld_entries_are_read(stored):
    node = NodeCauses.of(stored.one("NodeReport"), "net.dragoman.dev")
    withheld = {entry: cause.message for entry, cause in node.withheld.items()}
    assert ({"uplink0", "uplinked"} <= node.links, withheld) == (True, {"in-no-pool": "no pool matches it"})


@pytest.mark.parametrize("stored", SINCE_0_1_3, ids=str)
def test_the_facts_of_the_reports_causes_are_read(stored):
    cause = NodeCauses.of(stored.one("NodeReport"), "net.dragoman.dev").unhealthy["uplinked-port"]
    assert (cause.reason, cause.links) == ("LinkDown", ("eth9",))


@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_the_status_of_each_claim_is_read(stored):
    rows = cluster_devices.allocations(decode_claims(stored.all("ResourceClaim")), {}, "net.dragoman.dev")
    with opened(stored.node) as ledger:
        recorded = {(row.claim.uid, row.manager): row.parameters for row in ledger.allocations()}
    assert {(row.uid, row.manager): row.parameters for _, row in rows} == recorded


@pytest.mark.parametrize("stored", NETWORKS, ids=str)
def test_the_reports_chain_is_read(stored):
    chain = NodeChain.of(stored.one("NodeReport")["status"])
    assert chain.first_failure(["netdev"], pools=["fast"]) is None
    assert chain.first_failure(["sr-iov"]).reason == "NotConfigured"
