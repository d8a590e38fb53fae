"""Objects that ``dragoman sandbox apply`` refuses, because an API server would."""

import copy
from typing import Any

import pytest

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox import samples
from dragoman_testkit.sandbox.command._admission import errors

POD = samples.pod("web", "nic")
CLASS = samples.device_class("lab")


def changed(obj: JsonObject, path: str, value: object) -> JsonObject:
    """Return the object with another value at a path of keys and indexes; None takes the key away."""
    new = copy.deepcopy(obj)
    *parents, last = [int(word) if word.isdigit() else word for word in path.split(".")]
    inner: Any = new
    for key in parents:
        inner = inner[key]
    inner[last] = value
    if value is None:
        del inner[last]
    return new


@pytest.mark.parametrize(
    "good",
    [
        POD,
        CLASS,
        samples.template("nic", "lab", {"mtu": 1400}),
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "x"}},
        changed(changed(POD, "metadata.name", None), "metadata.generateName", "web-"),
        changed(POD, "spec.containers.0.command", ["sh", "-c", "true"]),
    ],
)
def test_what_is_right_is_taken(good: JsonObject) -> None:
    assert errors(good) == []


@pytest.mark.parametrize(
    ("bad", "why"),
    [
        ({}, "kind: is required"),
        ({"apiVersion": 7, "kind": ["Pod"]}, "kind: is required"),
        ({"apiVersion": "apps/v1", "kind": "Deployment"}, "spec.template: Required"),
        ({"apiVersion": "v1", "kind": "Service"}, "no such kind; it knows "),
        (changed(CLASS, "apiVersion", "resource.k8s.io/v1alpha2"), "v1alpha2 is not known"),
        (changed(POD, "metadata", None), "metadata.name: "),
        (changed(POD, "metadata", "web"), "metadata: must be an object"),
        (changed(POD, "metadata.name", "A B"), "metadata.name: "),
        (changed(POD, "spec", None), "spec.containers: Required value"),
        (changed(POD, "spec", 3), "spec: "),
        (changed(POD, "spec.containers", "app"), "spec.containers: "),
        (changed(POD, "spec.containers", []), "spec.containers: Required value"),
        (changed(POD, "spec.containers.0.name", None), "spec.containers[0].name: "),
        (changed(POD, "spec.terminationGracePeriodSeconds", "5"), "spec.terminationGracePeriodSeconds: must be"),
        (
            changed(POD, "spec.containers.0.lifecycle", {"preStop": {"sleep": {"seconds": -1}}}),
            "spec.containers[0].lifecycle.preStop.sleep.seconds: must be a non-negative integer",
        ),
        (changed(POD, "spec.containers.0.command", "sleep 1"), "spec.containers[0].command: must be a list of strings"),
        (changed(POD, "spec.securityContext", {"sysctls": [{"name": "net.a", "value": 1}]}), "sysctls: must be a list"),
        (changed(POD, "spec.securityContext", {"sysctls": {"net.a": "1"}}), "sysctls: must be a list"),
        (changed(POD, "spec.containers.0.args", [1]), "spec.containers[0].args: must be a list of strings"),
        (changed(POD, "spec.containers", POD["spec"]["containers"] * 2), "containers[1].name: Duplicate value"),
        (changed(POD, "spec.resourceClaims", None), 'spec.containers[0].resources.claims[0]: Invalid value: "nic"'),
        (changed(POD, "spec.resourceClaims.0.name", None), "spec.resourceClaims[0].name: "),
        (changed(POD, "spec.resourceClaims.0.resourceClaimName", "x"), "must set exactly one of"),
        (changed(CLASS, "spec.selectors.0.cel.expression", "device."), "spec.selectors[0].cel.expression: "),
        (changed(CLASS, "spec.selektors", []), "spec.selektors: unknown field"),
        (changed(CLASS, "spec", 3), "spec"),
    ],
)
def test_what_is_wrong_is_named_by_its_field(bad: JsonObject, why: str) -> None:
    assert why in "; ".join(errors(bad))
