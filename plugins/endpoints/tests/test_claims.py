"""Which links a claim's status reports, and which configuration counts for them."""

import copy
from ipaddress import ip_address

import pytest

from dragoman_endpoints._claims import read_links

from .objects import DRIVER, claim, pod

V4, V6 = "192.0.2.7/24", "2001:db8::7/64"
DB = pod("db-0")


def published(body):
    return [str(address) for link in read_links(body, DRIVER) or () for address in link.addresses]


def allocation(body):
    return body["status"]["allocation"]["devices"]


def test_devices_of_other_drivers_and_formats_and_those_for_monitoring_are_no_links():
    assert read_links(claim(DB, V4), "gpu.example.com") is None
    later, monitoring = claim(DB, V4), claim(DB, V4)
    later["status"]["devices"][0]["data"]["apiVersion"] = "status.dragoman.dev/v2"
    allocation(monitoring)["results"][0]["adminAccess"] = True
    assert [read_links(each, DRIVER) for each in (later, monitoring, {}, {"status": {}})] == [None] * 4


def test_each_share_of_a_device_has_the_class_of_its_own_request():
    body = claim(DB, V4)
    alternatives = [{"name": "fast", "deviceClassName": "vf"}, {"name": "slow", "deviceClassName": "backup"}]
    body["spec"]["devices"]["requests"].append({"name": "second", "firstAvailable": alternatives})
    (result,), (entry,) = allocation(body)["results"], body["status"]["devices"]
    allocation(body)["results"] = [result | {"shareID": "a"}, result | {"shareID": "b", "request": "second/slow"}]
    body["status"]["devices"] = [entry | {"shareID": share} for share in "ab"]
    assert [link.device_class for link in read_links(body, DRIVER)] == ["storage", "backup"]


def test_a_device_that_is_attached_to_no_pod_belongs_to_all_pods_of_its_claim():
    body = claim(DB, V4)
    body["status"]["reservedFor"] = [{"uid": "uid-db-0"}, {"uid": "uid-db-1"}]
    assert [link.pod_uid for link in read_links(body, DRIVER)] == ["uid-db-0"]
    del body["status"]["devices"][0]["data"]["attachment"]
    assert [link.pod_uid for link in read_links(body, DRIVER)] == ["uid-db-0", "uid-db-1"]


@pytest.mark.parametrize(
    ("fields", "counts"),
    [
        ({"requests": ["net"]}, True),
        ({"requests": ["other", "net/slow"]}, True),
        ({"requests": ["net/fast"]}, False),
        ({"opaque": {"driver": "gpu.example.com", "parameters": {"addresses": [V4]}}}, False),
        ({"opaque": None}, False),
    ],
)
def test_only_the_class_config_of_this_request_and_driver_vouches_for_an_address(fields, counts):
    body = claim(DB, V4, assigned={}, of_class={"addresses": [V4]})
    body["spec"]["devices"]["requests"] = [
        {"name": "net", "firstAvailable": [{"name": "slow", "deviceClassName": "a"}]}
    ]
    allocation(body)["results"][0]["request"] = "net/slow"
    allocation(body)["config"][0] |= fields
    (link,) = read_links(body, DRIVER)
    assert link.addresses == ((ip_address("192.0.2.7"),) if counts else ())


def test_the_last_config_of_a_class_counts():
    body = claim(DB, V4, V6, assigned={}, of_class={"addresses": [V4]})
    allocation(body)["config"].append(later := copy.deepcopy(allocation(body)["config"][0]))
    later["opaque"]["parameters"] = {"addresses": [V6]}
    assert published(body) == ["2001:db8::7"]


def test_a_rule_for_another_parameter_does_not_vouch_for_an_address():
    body = claim(DB, V4, assigned={}, of_class={"allowed": {"mtu": {}}}, of_claim={"addresses": [V4]})
    assert [link.refused for link in read_links(body, DRIVER)] == [(ip_address("192.0.2.7"),)]


def test_one_limit_among_the_configs_of_a_definition_is_enough():
    of_class = {"reportAs": {"name": "shop/lan"}, "allowed": {"addresses": {"values": [V4]}}}
    body = claim(DB, V4, assigned={}, of_class=of_class, of_claim={"addresses": [V4]})
    unlimited = {"driver": DRIVER, "parameters": {"allowed": {"addresses": {}}}}
    allocation(body)["config"].append({"source": "FromClass", "opaque": unlimited})
    assert published(body) == ["192.0.2.7"]


def test_objects_in_the_configs_of_a_class_merge_as_on_the_node():
    body = claim(DB, V4, of_class={"reportAs": {"name": "shop/lan"}})
    later = {"driver": DRIVER, "parameters": {"reportAs": {"dns": {"domain": "example.com"}}}}
    allocation(body)["config"].append({"source": "FromClass", "opaque": later})
    assert [link.definition for link in read_links(body, DRIVER)] == ["shop/lan"]


def test_inherited_addresses_count_in_both_ip_versions():
    body = claim(DB, V4, V6, assigned={}, of_class={"inherit": ["addresses"]})
    assert published(body) == ["192.0.2.7", "2001:db8::7"]


def test_dhcp_vouches_only_for_ipv4():
    assert published(claim(DB, V4, V6, assigned={}, of_claim={"dhcp": True})) == ["192.0.2.7"]


def test_a_link_without_addresses_is_still_a_link():
    body = claim(DB)
    body["status"]["devices"][0]["networkData"] = {}
    del allocation(body)["config"]
    assert [link.addresses for link in read_links(body, DRIVER)] == [()]
