import pytest

from dragoman_addresses._checks import check_pools
from dragoman_hookspecs import ConfigWarning


def pool(name, cidr="192.0.2.0/24", created=None, **fields):
    return {"metadata": {"name": name, "creationTimestamp": created}, "spec": {"ranges": [{"cidr": cidr, **fields}]}}


LAN = pool("lan")
RANGE_LIMITS = ("start", "end", "gateway", "exclude")
EMPTY = [("namespaces", None), ("namespaces", []), ("whereabouts", None)]
CASES = {
    "separate": ([LAN, pool("wan", "198.51.100.0/24")], [[], []]),
    "gateway elsewhere": ([pool("lan", gateway="192.0.3.1")], [["spec.ranges[0].gateway"]]),
    "overlap": ([LAN, pool("wan", "192.0.2.128/25")], [[], ["spec.ranges"]]),
    "overlap with a dump": ([LAN, pool("wan", created="2026-01-01T00:00:00Z")], [["spec.ranges"], []]),
    "overlap excluded": ([pool("lan", exclude=["192.0.2.128/25"]), pool("wan", "192.0.2.128/25")], [[], []]),
    "versions of one pool": ([LAN, pool("lan", "192.0.2.0/25")], [[], []]),
    "another network": ([LAN, pool("wan") | {"spec": LAN["spec"] | {"network": "red"}}], [[], []]),
    "default by name": ([LAN, pool("wan") | {"spec": LAN["spec"] | {"network": "default"}}], [[], ["spec.ranges"]]),
    "separate bounds": ([pool("lan", end="192.0.2.9"), pool("wan", "192.0.2.1/24", start="192.0.2.10")], [[], []]),
    "start elsewhere": ([pool("lan", start="192.0.3.1")], [["spec.ranges[0].start"]]),
    "most exclusions": ([pool("lan", exclude=["192.0.2.1"] * 256)], [[]]),
    "too many exclusions": ([pool("lan", exclude=["192.0.2.1"] * 257)], [["spec.ranges[0].exclude"]]),
    "no name": ([LAN | {"metadata": []}], [["metadata.name"]]),
    "invalid name": ([pool("Bad_Name"), pool("a.b-c")], [["metadata.name"], []]),
    "generated name": ([LAN | {"metadata": {"generateName": "lan-"}}], [[]]),
    "gateway in a /31": ([pool("lan", "192.0.2.0/31", gateway="192.0.2.1")], [[]]),
    "empty exclusions": ([pool("lan", exclude=[])], [["spec.ranges[0].exclude"]]),
    **{f"null {key}": ([pool("lan", **{key: None})], [[f"spec.ranges[0].{key}"]]) for key in RANGE_LIMITS},
    **{f"{key}: {value}": ([LAN | {"spec": LAN["spec"] | {key: value}}], [[f"spec.{key}"]]) for key, value in EMPTY},
    "harmless empty values": ([LAN | {"spec": LAN["spec"] | {"routes": [], "network": None, "whereabouts": {}}}], [[]]),
    "misplaced key": ([LAN | {"routes": [], "status": 1}], [["routes"]]),
}


@pytest.mark.parametrize(("pools", "paths"), CASES.values(), ids=CASES)
def test_errors_are_reported_for_the_pool_that_would_be_refused(pools, paths):
    assert [[each.path for each in faults] for faults in check_pools(pools)] == paths


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"exclude": ["192.0.2.0/25", "192.0.2.128/25"]}, "spec.ranges[0]: has no address left"),
        ({"gateway": "192.0.2.255"}, "gateway: 192.0.2.255 is the broadcast address"),
        ({"gateway": "192.0.2.0"}, "gateway: 192.0.2.0 is the network address"),
        ({"cidr": "10.7.0.128/24"}, "ranges[0].cidr: 10.7.0.128/24 has host bits, so it means all of 10.7.0.0/24"),
        ({"cidr": "2001:db8::100/64"}, "add start: 2001:db8::100"),
        ({"exclude": ["192.0.2.9/28"]}, "exclude[0]: 192.0.2.9/28 has host bits, so it means all of 192.0.2.0/28"),
    ],
)
def test_a_pool_that_is_accepted_but_probably_wrong_gets_a_warning(fields, words):
    ((warning,),) = check_pools([pool("lan", **fields)])
    assert isinstance(warning, ConfigWarning)
    assert words in str(warning)


@pytest.mark.parametrize("destination", ["default", "0.0.0.0/0"])
def test_a_default_route_without_any_gateway_gets_a_warning(destination):
    ((warning,),) = check_pools([LAN | {"spec": LAN["spec"] | {"routes": [{"destination": destination}]}}])
    assert (type(warning), warning.path, "has no gateway" in str(warning)) == (ConfigWarning, "spec.routes[0]", True)


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"routes": [{"destination": "::/0"}]}, "no range of the IP family of ::/0"),
        ({"routes": [{"destination": "default", "gateway": "192.0.3.1"}]}, "192.0.3.1 is not in the subnet"),
        ({"ranges": [{"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.64/26"}]}, "overlaps ranges[0] at 192.0.2.64"),
        ({"ranges": [{"cidr": "192.0.2.0"}]}, "add its subnet's prefix length"),
    ],
)
def test_an_error_names_its_cause(fields, words):
    ((fault,),) = check_pools([LAN | {"spec": LAN["spec"] | fields}])
    assert words in str(fault)
