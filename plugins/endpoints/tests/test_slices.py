"""From a Service, pods and claims to EndpointSlices and warnings."""

import pytest

from dragoman_endpoints._claims import read_links
from dragoman_endpoints._objects import read_pod, read_service
from dragoman_endpoints._slices import plan, read_slice

from .objects import DRIVER, claim, pod, service

V4, V6 = "192.0.2.7/24", "2001:db8::7/64"
DB = pod("db-0", hostname="db-0")


def planned(body, pods, claims, existing=None):
    links = [link for each in claims for link in read_links(each, DRIVER) or ()]
    return plan(read_service(body), filter(None, map(read_pod, pods)), links, existing or {})


def endpoints(result):
    return {each["addresses"][0]: each for body in result.slices.values() for each in body["endpoints"]}


def test_each_family_has_a_slice_with_the_pods_hostname():
    result = planned(service(), [DB], [claim(DB, V4, V6)])
    found = {body["addressType"]: body["endpoints"] for body in result.slices.values()}
    assert {family: (each["addresses"], each["hostname"]) for family, (each,) in found.items()} == {
        "IPv4": (["192.0.2.7"], "db-0"),
        "IPv6": (["2001:db8::7"], "db-0"),
    }
    assert list(endpoints(planned(service(ipFamilies=["IPv6"]), [DB], [claim(DB, V4, V6)]))) == ["2001:db8::7"]


def test_a_slice_belongs_to_its_service_and_has_no_empty_fields():
    """The API server would drop those, and the slice would then be rewritten for ever."""
    body = service(ports=[{"name": "a", "port": 80, "appProtocol": "http"}, {"name": "b", "port": 81}])
    body["metadata"]["labels"] = {"team": "shop"}
    (found,) = planned(body, [pod("db-0")], [claim(DB, V4)]).slices.values()
    assert found["metadata"]["ownerReferences"] == [
        {"apiVersion": "v1", "kind": "Service", "name": "db", "uid": "service-uid", "controller": True}
    ]
    assert found["metadata"]["labels"].items() > {"team": "shop", "kubernetes.io/service-name": "db"}.items()
    assert found["ports"] == [
        {"name": "a", "port": 80, "protocol": "TCP", "appProtocol": "http"},
        {"name": "b", "port": 81, "protocol": "TCP"},
    ]
    assert "hostname" not in found["endpoints"][0]
    empty = read_slice(found | {"ports": None, "endpoints": None})
    assert (empty["ports"], empty["endpoints"]) == ([], [])


def test_an_address_that_two_pods_report_belongs_to_the_one_that_is_not_terminating():
    old, new = pod("db-1"), pod("db-0")
    old["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    (found,) = endpoints(planned(service(), [old, new], [claim(new, V4), claim(old, V4)])).values()
    assert found["targetRef"]["name"] == "db-0"


@pytest.mark.parametrize(
    ("other", "role"), [(pod("db-1"), "standby"), (pod("db-1"), "unconfirmed"), (pod("db-1", ready=False), "active")]
)
def test_a_fixed_address_belongs_to_the_pod_that_answers_and_not_to_a_standby_or_one_on_a_dead_node(other, role):
    claims = [
        claim(each, V4, assigned={"addresses": [V4], "role": has}) for each, has in ((DB, "active"), (other, role))
    ]
    (found,) = endpoints(planned(service(), [DB, other], claims)).values()
    assert (found["targetRef"]["name"], found["conditions"]["ready"]) == ("db-0", True)


def test_a_standby_alone_is_not_published_and_causes_no_warning():
    result = planned(service(), [DB], [claim(DB, V4, assigned={"addresses": [V4], "role": "standby"})])
    assert (endpoints(result), result.notices) == ({}, ())


def test_the_network_is_reported_as_not_found_only_if_ready_pods_have_others_and_none_has_it():
    def notices(*pods_and_classes):
        claims = [claim(each, V4, device_class=name) for each, name in pods_and_classes]
        return [each.message for each in planned(service(), [each for each, _ in pods_and_classes], claims).notices]

    assert "they have backup;" in notices((DB, "backup"))[0]
    assert notices((DB, "backup"), (DB, "storage")) == notices((pod("db-1", ready=False), "backup")) == []


@pytest.mark.parametrize(
    ("ready", "deleted", "publish", "expected"),
    [
        (True, False, False, (True, True, False)),
        (False, False, False, (False, False, False)),
        (True, True, False, (False, True, True)),
        (False, True, True, (True, False, True)),
    ],
)
def test_conditions_follow_the_pod(ready, deleted, publish, expected):
    one = pod("db-0", ready)
    one["metadata"] |= {"deletionTimestamp": "2026-01-01T00:00:00Z"} if deleted else {}
    (found,) = endpoints(planned(service(publishNotReadyAddresses=publish), [one], [claim(one, V4)])).values()
    assert found["conditions"] == dict(zip(("ready", "serving", "terminating"), expected, strict=True))


def test_only_running_pods_with_the_labels_and_a_link_on_the_network_are_listed():
    web, other, ended, earlier = pod("web", app="web"), pod("db-1"), pod("db-2"), pod("db-3")
    ended["status"]["phase"] = "Succeeded"
    claims = [claim(each, f"192.0.2.{number}/24") for number, each in enumerate((DB, web, ended, earlier), 1)]
    claims.append(claim(other, V4, device_class="backup"))
    successor = earlier | {"metadata": earlier["metadata"] | {"uid": "another"}}
    assert list(endpoints(planned(service(), [DB, web, other, ended, successor], claims))) == ["192.0.2.1"]


@pytest.mark.parametrize(
    ("network", "definition", "found"),
    [("lan", "shop/lan", True), ("infra/lan", "infra/lan", True), ("lan", "infra/lan", False)],
)
def test_a_multus_definition_is_named_as_in_a_pods_annotation(network, definition, found):
    result = planned(service(network), [DB], [claim(DB, V4, of_class={"reportAs": {"name": definition}})])
    assert bool(endpoints(result)) == found
    notices = [(each.reason, f"they have {definition};" in each.message) for each in result.notices]
    assert notices == ([] if found else [("NetworkNotFound", True)])


STATIC, RULE = {"addresses": [V4]}, {"allowed": {"addresses": {"within": ["192.0.2.0/24"]}}}


@pytest.mark.parametrize(
    ("assigned", "of_class", "of_claim", "published"),
    [
        ({}, STATIC, None, True),
        ({}, RULE, STATIC, True),
        ({}, None, {"dhcp": "yes"}, True),
        ({}, {"inherit": ["addresses"]}, None, True),
        ({"needs_link": True}, None, None, True),
        ({}, {"allowed": {"addresses": {}}}, STATIC, True),
        ({}, RULE | {"reportAs": {"name": "default/lan"}}, STATIC, True),
        ({}, {"allowed": {"addresses": {"required": True}}, "reportAs": {"name": "default/lan"}}, STATIC, False),
        ({}, None, STATIC, False),
        ({}, None, STATIC | RULE, False),
        ({}, {"addresses": ["192.0.2.8/24"]}, STATIC, False),
        ({}, {"inherit": ["addresses"]}, STATIC, False),
        ({"needs_link": True}, None, STATIC, False),
        ({"addresses": ["192.0.2.8/24"]}, None, STATIC, False),
    ],
)
def test_an_address_that_the_tenant_chose_needs_a_rule_of_the_class(assigned, of_class, of_claim, published):
    result = planned(service(), [DB], [claim(DB, V4, assigned=assigned, of_class=of_class, of_claim=of_claim)])
    assert list(endpoints(result)) == (["192.0.2.7"] if published else [])
    assert [each.reason for each in result.notices] == ([] if published else ["AddressNotPublished"])


@pytest.mark.parametrize(
    ("entry", "expected"), [("network-storage-0123456789", "network storage"), ("uplinks", "DeviceClass storage")]
)
def test_a_refused_address_names_the_object_that_lacks_the_rule(entry, expected):
    body = claim(DB, V4, assigned={}, of_claim=STATIC)
    body["status"]["devices"][0]["data"]["advertised"] = {"attributes": {"entry": {"string": entry}}}
    (notice,) = planned(service(), [DB], [body]).notices
    assert f"because {expected} neither" in notice.message


def test_addresses_that_the_pod_added_or_that_the_api_server_refuses_are_left_out():
    special = ["169.254.1.1/16", "127.0.0.2/8", "::ffff:a00:1/128", "224.0.0.5/32", "0.0.0.0/8"]
    body = claim(DB, V4, "192.0.2.99/24", *special, assigned={"addresses": [V4, *special]}, of_class=RULE)
    assert list(endpoints(planned(service(), [DB], [body]))) == ["192.0.2.7"]


@pytest.mark.parametrize("parameters", [{"addresses": 7}, {"addresses": ["x"]}, {"reportAs": "x"}, {"allowed": 1}])
def test_a_malformed_claim_is_skipped(parameters):
    assert read_links(claim(DB, V4, of_class=parameters), DRIVER) is None


def test_pods_whose_named_port_differs_are_in_different_slices():
    pods = [pod(f"db-{port}", containers=[{"ports": [{"name": "sql", "containerPort": port}]}]) for port in (1, 2)]
    ports = [{"name": "a", "port": 80, "targetPort": "sql"}, {"name": "b", "port": 53, "protocol": "UDP"}]
    claims = [claim(each, f"192.0.2.{number}/24") for number, each in enumerate((*pods, DB), 1)]
    slices = planned(service(ports=ports), [*pods, DB], claims).slices.values()
    assert {body["endpoints"][0]["addresses"][0]: [each["port"] for each in body["ports"]] for body in slices} == {
        "192.0.2.1": [1, 53],
        "192.0.2.2": [2, 53],
        "192.0.2.3": [53],
    }


def test_many_pods_fill_several_slices_and_one_change_rewrites_one():
    pods = [pod(f"db-{number}") for number in range(250)]
    claims = [claim(each, f"192.0.2.{number}/24") for number, each in enumerate(pods, 1)]
    first = planned(service(), pods, claims).slices
    assert sorted(len(body["endpoints"]) for body in first.values()) == [50, 100, 100]
    second = planned(service(), pods[1:], claims, first).slices
    assert sum(first[name] != second[name] for name in first | second) == 1
    assert planned(service(), pods, claims, second).slices == first


@pytest.mark.parametrize(
    ("body", "advice"),
    [
        (service(clusterIP="10.96.0.9"), "set clusterIP: None"),
        (service() | {"spec": {"clusterIP": "None", "selector": {"app": "db"}}}, "move it to the annotation"),
        (service(network=" "), "dragoman.dev/network must name a DeviceClass"),
        (service(selector=""), "dragoman.dev/selector must be a label selector"),
    ],
)
def test_an_invalid_service_gets_advice_and_no_endpoints(body, advice):
    result = planned(body, [DB], [claim(DB, V4)])
    assert not result.slices
    assert [(each.reason, advice in each.message) for each in result.notices] == [("InvalidService", True)]


@pytest.mark.parametrize("publishes_all", [False, True])
@pytest.mark.parametrize("is_lost", [False, True])
def test_a_dead_or_lost_link_is_ready_only_if_the_service_publishes_all(publishes_all, is_lost):
    body = claim(DB, V4)
    if is_lost:
        body["status"]["devices"][0]["conditions"] = [{"type": "NetworkReady", "status": "False", "reason": "LinkLost"}]
    wanted = read_service(service(publishNotReadyAddresses=publishes_all))
    result = plan(wanted, [read_pod(DB)], read_links(body, DRIVER), {}, lambda _: () if is_lost else ["eth1-mv0"])
    conditions = endpoints(result)["192.0.2.7"]["conditions"]
    assert (conditions["ready"], conditions["serving"]) == (publishes_all, False)
