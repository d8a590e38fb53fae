"""The ``dragoman.dev`` objects of release 14ee1fc are still valid and have the same meaning."""

from pathlib import Path

import jsonschema
import pytest
import yaml

from dragoman.builtin.check.documents import check_document
from dragoman.builtin.node_config import last_applied
from dragoman.cli import descriptors
from dragoman_addresses import pool_provider
from dragoman_addresses.spec import BLOCKS, POOLS
from dragoman_cluster_config.objects import ClusterConfig, NodeConfig
from dragoman_hookspecs import Context, DeviceError, RecoverAddresses
from dragoman_testkit.contract.addresses import RunningProvider
from plugins.addresses.tests.integration.conftest import api  # noqa: F401 - a fixture
from tests.addresses.objects import NODES, node_object
from tests.compat.stored import NODE, STORED, records

OBJECTS = {each["kind"]: each for each in yaml.safe_load_all((STORED / "objects.yaml").read_text())}
CRDS = Path(__file__).parents[2] / "deploy/crds"


@pytest.mark.parametrize("kind", ["ClusterConfig", "NodeConfig", "AddressPool", "AddressBlock"])
def test_it_is_valid_under_todays_crd(kind):
    """CEL rules are not evaluated. A field that the API server would prune is missed by the listing of names."""
    stored, crd = OBJECTS[kind], yaml.safe_load((CRDS / f"{kind.lower()}s.yaml").read_text())["spec"]
    [version] = (each for each in crd["versions"] if f"{crd['group']}/{each['name']}" == stored["apiVersion"])
    assert version["served"]
    jsonschema.Draft4Validator(version["schema"]["openAPIV3Schema"]).validate(stored)


@pytest.mark.parametrize("kind", ["ClusterConfig", "NodeConfig"])
def test_its_settings_are_accepted(kind):
    report = check_document(OBJECTS[kind], descriptors.find())
    assert (report.faults, report.notes) == ([], [])


def test_the_controller_finds_the_node_config_applied_and_up_to_date():
    config, node = ClusterConfig(OBJECTS["ClusterConfig"]), NodeConfig.of(OBJECTS["NodeConfig"])
    assert config.selects({})
    assert (node.mirrors(config), node.observed, node.rejection) == (True, True, "")


def test_the_last_applied_config_is_read():
    assert last_applied.read(STORED / "state")["spec"] == OBJECTS["NodeConfig"]["spec"]


def test_another_node_gets_the_rest_of_the_pool_and_not_the_stored_block(api, tmp_path):  # noqa: F811 - the fixture
    for path, body in (
        (NODES, node_object("other")),
        (POOLS, OBJECTS["AddressPool"]),
        (BLOCKS, OBJECTS["AddressBlock"]),
    ):
        metadata = {key: value for key, value in body["metadata"].items() if key in ("name", "labels")}
        api.create(path, body | {"metadata": metadata})
    context = Context(node_name="other", driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
    provider = RunningProvider(pool_provider, context, pool_provider.settings(wait_seconds=0), "storage")
    try:
        provider.call("recover_addresses", RecoverAddresses(leases=(), cluster=api))
        answers = [records(NODE)["pool"].addresses, *(provider.assign().assigned for _ in range(3))]
        with pytest.raises(DeviceError, match="exhausted"):
            provider.assign()
    finally:
        provider.call("stop")

    assert {each.addresses for each in answers} == {(f"198.51.100.{host}/29",) for host in (3, 4, 5, 6)}
    assert len({each.routes for each in answers}) == 1
