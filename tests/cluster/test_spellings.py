"""The real API server takes the spellings of values that the agent takes, by the CRDs in ``deploy/``."""

from pathlib import Path

import pytest
import yaml

from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver import configs

POOL_CRD = Path(__file__).parents[2] / "deploy" / "crds" / "addresspools.yaml"
RANGES = {"ranges": [{"cidr": "192.0.2.0/24"}]}


def macvlan(**iface):
    return {"deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": "eth1", **iface}]}}}


@pytest.fixture(scope="module")
def api(session_node):
    session_node.repair()
    configs.install(session_node)
    session_node.api.apply(yaml.safe_load(POOL_CRD.read_text()))
    session_node.kubectl("wait", "--for=condition=Established", "--timeout=120s", "crd/addresspools.dragoman.dev")
    return session_node.api


def stored(api, kind, spec):
    path = f"/apis/dragoman.dev/v1alpha1/{kind.lower()}s"
    return api.request("POST", path, configs.manifest(kind, "spelt", spec), query={"dryRun": "All"})["spec"]


def test_other_spellings_are_stored_as_typed(api):
    for spec in (
        macvlan(count=4, shared=True, mode="vepa", bandwidth="10G") | {"inventory": {"interval": None, "settle": 0.5}},
        macvlan(count="4", shared="yes", mode="VEPA", bandwidth="10Gbit") | {"inventory": {"interval": "1m30s"}},
        macvlan(shared=1, bandwidth=10**10) | {"logging": {"level": "INFO"}},
    ):
        assert stored(api, "NodeConfig", spec) == spec
        assert stored(api, "ClusterConfig", {"spec": spec}) == {"spec": spec}
    for route, detect in (
        ({"destination": "default", "metric": 0, "table": 2**32 - 1}, False),
        ({"destination": "198.51.100.7", "metric": "5", "table": "100"}, "yes"),
    ):
        pool = RANGES | {"routes": [route], "detectConflicts": detect}
        assert stored(api, "AddressPool", pool) == pool


@pytest.mark.parametrize(
    ("kind", "spec", "field"),
    [
        ("NodeConfig", macvlan(count="four"), "count"),
        ("NodeConfig", macvlan(count=1.5), "count"),
        ("NodeConfig", macvlan(shared="maybe"), "shared"),
        ("NodeConfig", macvlan(mode="brigde"), "mode"),
        ("NodeConfig", macvlan(shared=2), "shared"),
        ("NodeConfig", {"inventory": {"interval": "soon"}}, "interval"),
        ("NodeConfig", {"pools": [{"name": "a", "filter": {"vendorIDs": [0x8086]}}]}, "vendorIDs"),
        ("AddressPool", RANGES | {"routes": [{"destination": "nowhere"}]}, "destination"),
        ("AddressPool", RANGES | {"routes": [{"destination": "default", "table": 0}]}, "table"),
        ("AddressPool", RANGES | {"detectConflicts": "maybe"}, "detectConflicts"),
    ],
)
def test_an_invalid_value_is_still_refused(api, kind, spec, field):
    with pytest.raises(ApiError, match=rf"is invalid: .*\.{field}"):
        stored(api, kind, spec)
