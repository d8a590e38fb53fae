"""``explain`` on a dump with a Network whose parent is shared."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER


def named(api_version, kind, name, spec, **metadata):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def explained(limit, amount, *, is_shared=True):
    network = named("dragoman.dev/v1alpha1", "Network", "lan", {"type": "macvlan", "parent": "eth1"})
    translation = translate(network, DRIVER)
    device = {"name": "mv", "attributes": {"entry": {"string": translation.entries[0]}}}
    pool = {"name": "a", "generation": 1, "resourceSliceCount": 1}
    devices = [device | {"allowMultipleAllocations": is_shared}]
    published = {"driver": DRIVER, "nodeName": "a", "pool": pool, "devices": devices}
    container = {"name": "app", "resources": {"limits": {f"deviceclass.resource.kubernetes.io/{limit}": amount}}}
    dump = [
        *(network, *translation.objects, named("v1", "Node", "a", {})),
        named("resource.k8s.io/v1", "ResourceSlice", "a", published),
        named("v1", "Pod", "web", {"containers": [container]}, namespace="default"),
    ]
    return CliRunner().invoke(main, ["explain", "pod/default/web", "-f", "-"], json.dumps(dump)).output


@pytest.mark.parametrize("is_shared", [True, False])
def test_a_limit_of_two_is_blamed_on_sharing_only_if_the_device_is_shared(is_shared):
    output = explained("lan", 2, is_shared=is_shared)
    assert ("a limit of 2 asks for 2 different devices, and network lan has one shared" in output) is is_shared
    assert ("network lan" in output, "class lan" in output) == (True, False), output


def test_a_misspelt_limit_is_the_main_cause():
    assert "stuck because there is no Network or DeviceClass lna; did you mean lan?" in explained("lna", 1)
