"""The hand-written CRD agrees with the code that reads AddressPools."""

from pathlib import Path

import jsonschema
import pytest
import yaml

from dragoman_addresses._checks import LIMITS
from dragoman_kit import schema
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import FixedSpec
from dragoman_kit.pools.spec import PoolSpec, RangeSpec, RouteSpec

CRDS = Path(__file__).parents[4] / "deploy" / "crds"


def spec_of(plural):
    (version,) = yaml.safe_load((CRDS / f"{plural}.yaml").read_text())["spec"]["versions"]
    return version["schema"]["openAPIV3Schema"]["properties"]["spec"]


POOL = spec_of("addresspools")["properties"]
RANGE, ROUTE, FIXED = (POOL[key]["items"]["properties"] for key in ("ranges", "routes", "fixed"))


@pytest.mark.parametrize(
    ("fields", "model"), [(POOL, PoolSpec), (RANGE, RangeSpec), (ROUTE, RouteSpec), (FIXED, FixedSpec)]
)
def test_it_has_the_same_fields_and_no_defaults(fields, model):
    assert set(fields) == set(schema.keys(model))
    assert not [name for name, each in fields.items() if "default" in each]


@pytest.mark.parametrize(("fields", "model"), [(POOL, PoolSpec), (RANGE, RangeSpec), (FIXED, FixedSpec)])
def test_the_api_server_keeps_each_null_that_is_an_error(fields, model):
    refused = {fault.path for fault in schema.empty_errors(model, dict.fromkeys(fields))}
    assert {name for name, each in fields.items() if each.get("nullable")} == refused


def test_config_check_knows_its_limits():
    assert {name: each["maxItems"] for name, each in (POOL | RANGE).items() if "maxItems" in each} == LIMITS


def test_the_longest_block_fits():
    longest = ipset.cidr(ipset.parse(":".join(["ffff"] * 8), "n" * 63))

    assert jsonschema.Draft4Validator(spec_of("addressblocks")).is_valid({"cidr": longest, "nodeName": "a"})
