"""Which prepares a policy without an existing network holds back."""

from contextlib import contextmanager
from dataclasses import replace

import pytest

from dragoman_hookspecs import (
    AdmitDevice,
    AllocatedNetwork,
    Allocation,
    ApiRefused,
    Device,
    DeviceError,
    DragomanError,
    Link,
    Prepared,
    Record,
)
from dragoman_policy._node.plugin import PolicyPlugin
from dragoman_policy._settings import PolicySettings
from dragoman_testkit.bench import context
from plugins.policy.tests.cluster import class_policy, pod

MISSING = ApiRefused("not found", status=404)
LAN = AllocatedNetwork(name="lan")


class OnePolicy:
    """A cluster with one policy and one pod, which answers each ``get`` with an error."""

    def __init__(self, body, error=MISSING):
        self.body, self.error, self.requests = body, error, []

    def watch(self, path, on_event, stopped):
        if "multi-networkpolicies" in path:
            on_event("ADDED", self.body)
        on_event("SYNCED", {})
        stopped.wait()

    def list(self, path):
        self.requests.append(path)
        return [pod("db", "db")]

    def get(self, path):
        self.requests.append(path)
        raise self.error


@contextmanager
def started(folder, cluster):
    plugin = PolicyPlugin(replace(context(folder), cluster=cluster), PolicySettings())
    plugin.start()
    try:
        yield plugin
    finally:
        plugin.stop()


def request(network=LAN, **fields):
    claim = {"claim_uid": "uid", "claim_namespace": "shop", "claim_name": "db", "request": "net", "pool": "node-1"}
    device = Device(name="mv0", identity="mv0")
    allocation = Allocation(**claim, device=device, device_class="lan", network=network)
    prepared = Prepared(target=Link(name="mv0", identity="mv0"))
    return AdmitDevice(record=Record(allocation=allocation, prepared=prepared), manager="macvlan", **fields)


@pytest.mark.parametrize(
    ("error", "words"),
    [
        (MISSING, "MultiNetworkPolicy db selects pod db, but would leave it open.*lna.*correct the name"),
        (DragomanError("no connection"), "cannot read whether.*waits for the API server"),
        (ApiRefused("forbidden", status=403), "cannot read whether.*agent-access.yaml"),
    ],
)
def test_a_new_claim_waits_until_a_network_of_its_policy_is_known_to_exist(tmp_path, error, words):
    with started(tmp_path, OnePolicy(class_policy("lna"), error)) as plugin, pytest.raises(DeviceError, match=words):
        plugin.admit_device(request())


@pytest.mark.parametrize(
    ("classes", "admission"),
    [
        ("lna", request(was_prepared=True)),
        ("lna", request(network=None)),
        ("lan", request()),
    ],
)
def test_other_claims_pass_without_a_request(tmp_path, classes, admission):
    cluster = OnePolicy(class_policy(classes))
    with started(tmp_path, cluster) as plugin:
        plugin.admit_device(admission)
    assert cluster.requests == []
