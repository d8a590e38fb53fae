"""Mistakes in manifests are named with their path and, where possible, their fix."""

import pytest

from dragoman_allocator.validation.manifests import problems

from .apiobjects import claim, template

NIC = {"name": "nic", "resourceClaimName": "x"}


def pod(claims=(NIC,), **container):
    spec = {"containers": [{"name": "c", "image": "i", **container}], "resourceClaims": list(claims)}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec}


def job(of):
    return {"apiVersion": "batch/v1", "kind": "Job", "spec": {"template": {"spec": of["spec"]}}}


REFUSED = {
    "did you mean config?": claim(Config=[]),
    "did you mean opaque?": claim(config=[{"Opaque": {}}]),
    "spec.config: unknown field (it belongs at spec.devices.config)": claim() | {"spec": {"config": []}},
    "it belongs at spec.spec.devices": template() | {"spec": claim()["spec"]},
    "requests.exactly.deviceClassName": claim({"name": "r", "deviceClassName": "c"}),
    "v1beta1 has no exactly": claim(version="v1beta1"),
    "did you mean ResourceClaim?": claim() | {"kind": "resourceclaim"},
    "apiVersion: v1 is not known": claim() | {"apiVersion": "v1"},
    "removed in Kubernetes 1.32": claim(version="v1alpha3") | {"spec": {"controller": "a.example.com"}},
    "a container in resources.claims": pod(claims=[NIC | {"claims": []}]),
    "it belongs at spec.resourceClaims": pod(resourceClaims=[NIC]),
    "exactly one of": pod(claims=[NIC | {"resourceClaimTemplateName": "t"}]),
    "resourceClaims[1].name: Duplicate": pod(claims=[NIC, NIC]),
    "claims[1]: Duplicate": pod(resources={"claims": [{"name": "nic"}, {"name": "nic", "request": "r"}]}),
    "spec.template.spec.containers[0].resources.claims[0]": job(pod(resources={"claims": [{"name": "gpu"}]})),
    "expected object, got str": pod(resources={"claims": ["nic"]}),
    "needs a limit": pod(resources={"requests": {"example.com/nic": 1}}),
    "must be an integer": pod(resources={"limits": {"example.com/nic": 0.5}}),
    "must not exceed the limit of 1": pod(resources={"requests": {"cpu": 2}, "limits": {"cpu": 1}}),
}


@pytest.mark.parametrize("text", REFUSED)
def test_the_first_problem_names_the_mistake(text):
    assert text in str(problems(REFUSED[text])[0])


@pytest.mark.parametrize(
    "body",
    [
        claim() | {"metadata": {"generateName": "nic-"}},
        job(pod(resources={"claims": [{"name": "nic", "request": "a"}, {"name": "nic", "request": "b"}]})),
        pod(resources={"limits": {"example.com/nic": "2", "hugepages-1Gi": "2Gi"}, "requests": {"cpu": "10m"}}),
        {"apiVersion": "example.com/v1", "kind": "ResourceClaim", "anything": 1},
        {"apiVersion": "v1", "kind": "ResourceQuota"},
        {"apiVersion": "v1", "kind": "Node"},
    ],
)
def test_valid_and_unrelated_objects_pass(body):
    assert problems(body) == []
