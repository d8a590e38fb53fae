"""What ``dragoman config check`` says about Services."""

import pytest

from dragoman_endpoints._checks import check_services, references
from dragoman_hookspecs import ConfigWarning

from .objects import service


@pytest.mark.parametrize(
    "body",
    [
        service(),
        service() | {"metadata": service()["metadata"] | {"labels": {"dragoman.dev/network": "storage"}}},
        {"metadata": {"annotations": {"example.com/network": 1, "example.com/dragoman": 1, "dragoman": 1}}},
        {"metadata": [], "spec": 1},
    ],
)
def test_a_valid_or_unrelated_service_passes(body):
    assert check_services([body]) == [[]]


@pytest.mark.parametrize(
    ("body", "words"),
    [
        (service(clusterIP=None), "set clusterIP: None"),
        (service() | {"spec": {"clusterIP": "None", "selector": {"app": "db"}}}, "move it to the annotation"),
        (service(selector="app: db"), "must be a label selector"),
        (service(selector={"app": "db"}), 'must be text, such as "app=db"'),
        (service(network=""), "must name a DeviceClass"),
    ],
)
def test_a_service_that_would_get_no_endpoints_is_an_error(body, words):
    ((fault,),) = check_services([body])
    assert words in str(fault)
    assert not isinstance(fault, ConfigWarning)


@pytest.mark.parametrize(
    ("metadata", "words"),
    [
        ({"annotations": {"dragoman.dev/networks": "storage"}}, "did you mean dragoman.dev/network"),
        ({"annotations": {"net.dragoman.dev/selector": "app=db"}}, "dragoman.dev/selector"),
        ({"labels": {"dragoman.dev/network": "storage"}}, "move it to annotations"),
    ],
)
def test_a_key_that_the_controller_would_not_see_is_a_warning(metadata, words):
    ((fault,),) = check_services([{"metadata": metadata}])
    assert words in fault.message
    assert isinstance(fault, ConfigWarning)


def targets(body):
    return [(reference.name, reference.kinds, reference.namespace) for reference in references(body)]


@pytest.mark.parametrize(
    ("network", "target"),
    [
        ("storage", ("storage", ("DeviceClass", "NetworkAttachmentDefinition"), "shop")),
        ("infra/storage", ("storage", ("NetworkAttachmentDefinition",), "infra")),
    ],
)
def test_a_service_refers_to_its_network_and_to_the_labels_that_it_selects(network, target):
    assert targets(service(network)) == [target, ("db", ("app label",), "shop")]


@pytest.mark.parametrize(
    ("kind", "claims", "expected"),
    [
        ("StatefulSet", [{"name": "net"}], [("db", ("Service",), "shop")]),
        ("StatefulSet", [], []),
        ("Deployment", [{"name": "net"}], []),
    ],
)
def test_only_a_stateful_set_with_claims_refers_to_its_service(kind, claims, expected):
    spec = {"serviceName": "db", "template": {"spec": {"resourceClaims": claims}}}
    assert targets({"kind": kind, "metadata": {"namespace": "shop"}, "spec": spec}) == expected
