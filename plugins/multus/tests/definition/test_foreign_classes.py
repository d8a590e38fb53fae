"""Which hand-written classes ``config check`` reports for selecting a definition's devices."""

import pytest

from dragoman_hookspecs import ConfigWarning, Fault
from dragoman_multus._definition import foreign_classes, generated
from plugins.multus.tests.definitions import DRIVER, MACVLAN, network

ATTRIBUTES = f'device.attributes["{DRIVER}"]'
BY_MANAGER, BY_ENTRY = f'{ATTRIBUTES}.deviceManager == "macvlan"', f'{ATTRIBUTES}.entry == "own"'


def selectors(*expressions):
    return [{"cel": {"expression": expression}} for expression in expressions]


def findings(expression, request, parameters=None, fragment_name="multus.apps.blue"):
    blue = network(MACVLAN)
    fragment, definition_class = generated.objects(blue, DRIVER)
    device = {"name": "link", "attributes": {key: {"string": text} for key, text in blue.link.attributes.items()}}
    config = [{"opaque": {"driver": DRIVER, "parameters": parameters or {}}}]
    requests = [{"name": "net", "exactly": {"deviceClassName": "own", **request}}] if request is not None else []
    bodies = [
        {
            "kind": "DeviceClass",
            "metadata": {"name": "own"},
            "spec": {"selectors": selectors(expression), "config": config},
        },
        definition_class,
        fragment | {"metadata": {"name": fragment_name}},
        {"kind": "ResourceSlice", "spec": {"driver": DRIVER, "devices": [device]}},
        {"kind": "ResourceClaimTemplate", "spec": {"spec": {"devices": {"requests": requests}}}},
    ]
    return [type(fault) for faults in foreign_classes.check(bodies) for fault in faults]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ((BY_MANAGER, {}), [Fault]),
        ((BY_MANAGER, {}, {"reportAs": {"name": "apps/red"}}), [Fault]),
        ((BY_MANAGER, None), [ConfigWarning]),
        ((BY_MANAGER, {"adminAccess": True}), [ConfigWarning]),
        ((BY_MANAGER, {"selectors": selectors(BY_ENTRY)}), [ConfigWarning]),
        ((BY_ENTRY, {}), []),
        ((BY_MANAGER, {}, {"reportAs": {"name": "apps/blue"}}), []),
        ((BY_MANAGER, {}, {}, "sriov.resource"), []),
    ],
    ids=["used", "other name", "unused", "admin access", "narrowed", "by entry", "stands for it", "of a resource"],
)
def test_a_class_is_an_error_only_if_a_claim_would_be_refused(arguments, expected):
    assert findings(*arguments) == expected
