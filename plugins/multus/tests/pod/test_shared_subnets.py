"""Two links in one subnet whose definitions name different routers."""

import json

from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from plugins.multus.tests.definitions import DRIVER
from plugins.multus.tests.pod_claims import claim, own_parameters

WIDE = {"destination": "10.0.0.0/8", "gateway": "192.0.2.1"}
NARROW = {"destination": "10.21.0.0/16", "gateway": "192.0.2.254"}


def parameters(rule):
    settings = decode(MultusSettings, {"namespaces": ["*"], "rules": {"apps": {"parents": ["eth1"]} | rule}})
    networks = []
    for name, address, route in (("first", "192.0.2.11/24", NARROW), ("second", "192.0.2.12/24", WIDE)):
        routes = [{"dst": route["destination"], "gw": route["gateway"]}]
        ipam = {"type": "static", "addresses": [{"address": address}], "routes": routes}
        config = json.dumps({"type": "macvlan", "master": "eth1", "ipam": ipam})
        body = {"metadata": {"name": name, "namespace": "apps"}, "spec": {"config": config}}
        networks.append(evaluate(body, settings, DRIVER).network)
    return own_parameters(claim("first,second", *networks))


def test_a_rule_lets_one_link_use_the_route_of_the_other():
    _, second = parameters({})
    assert second["rules"] == [{"source": "192.0.2.12/32", "destination": "10.21.0.0/16", "table": 254}]


def test_with_the_source_check_each_link_has_all_routes_and_no_rule():
    first, second = parameters({"sourceCheck": {}})
    assert first == {"routes": [NARROW, WIDE]}
    assert second == {"routes": [WIDE | {"metric": 1}, NARROW | {"metric": 1}]}
