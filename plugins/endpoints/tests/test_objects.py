"""Which pods and Services the controller keeps, whatever optional fields they lack."""

import pytest

from dragoman_endpoints._objects import read_pod, read_service

from .objects import pod, service

EXTENDED = {"extendedResourceClaimStatus": {"resourceClaimName": "db-0-extended"}}


@pytest.mark.parametrize(
    ("parts", "kept"),
    [
        ({"spec": {"nodeName": "node-1"}}, False),
        ({"spec": {"resourceClaims": [{"name": "net"}]}}, False),
        ({"spec": None}, False),
        ({"status": {"phase": "Failed"}}, False),
        ({"spec": {"nodeName": "node-1"}, "status": EXTENDED}, True),
    ],
)
def test_only_a_scheduled_pod_with_a_claim_can_be_an_endpoint(parts, kept):
    assert (read_pod(pod("db-0") | parts) is not None) == kept


def test_a_pod_without_labels_or_a_status_is_not_ready():
    metadata = {"namespace": "shop", "name": "db-0", "uid": "uid"}
    read = read_pod(pod("db-0") | {"metadata": metadata, "status": None})
    assert (read.labels, read.ready) == ({}, False)


def test_a_pod_is_ready_by_that_condition_alone():
    def is_ready(**conditions):
        listed = [{"type": type_, "status": status} for type_, status in conditions.items()]
        return read_pod(pod("db-0") | {"status": {"conditions": listed}}).ready

    assert [is_ready(Ready="True", DisruptionTarget="False"), is_ready(Ready="False", Initialized="True")] == [
        True,
        False,
    ]


def test_a_named_port_is_that_of_the_first_container_or_sidecar():
    def container(name, number, **fields):
        return {"ports": [{"name": name, "containerPort": number}], **fields}

    sidecars = [container(name, 3, restartPolicy="Always") for name in ("sql", "proxy")]
    body = pod("db-0", containers=[{}, container("sql", 1)], initContainers=[container("setup", 2), *sidecars])
    assert read_pod(body).ports == {("sql", "TCP"): 1, ("proxy", "TCP"): 3}


@pytest.mark.parametrize(
    ("metadata", "kept"),
    [
        ({"annotations": None}, False),
        ({"deletionTimestamp": "2026-01-01T00:00:00Z"}, False),
        ({"annotations": {"dragoman.dev/network": "storage"}}, True),
        ({"annotations": {"dragoman.dev/selector": "app=db"}}, True),
    ],
)
def test_one_annotation_is_enough_for_a_service_to_get_advice(metadata, kept):
    assert (read_service({"metadata": service()["metadata"] | metadata}) is not None) == kept
