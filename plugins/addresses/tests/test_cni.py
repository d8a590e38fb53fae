"""The CNI protocol against plugins that misbehave. tests/cluster runs the reference plugins."""

import json
import time
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_addresses import cni_provider
from dragoman_addresses.cni.protocol import parse_result
from dragoman_addresses.settings import CniNetwork, CniSettings
from dragoman_hookspecs import (
    AttachAddresses,
    AttachPending,
    Context,
    DetachAddresses,
    DeviceError,
    IpamClaim,
    RecoverAddresses,
    Route,
    rules,
)
from dragoman_kit import netns as kit_netns
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod._routing import link_tables
from dragoman_testkit import netns
from dragoman_testkit.contract.addresses import RunningProvider

LOGGING = """echo "$CNI_COMMAND $CNI_ARGS $(cat)" >> "$0.log"; echo '{"ips": [{"address": "192.0.2.9/24"}]}'"""


def provider(folder, script=None, state="state", source="storage", **network):
    binary = folder / "ipam"
    if script:
        binary.write_text(f"#!/bin/sh\n{script}\n")
        binary.chmod(0o755)
    context = Context(node_name="node-1", driver_name="net.example.com", state_dir=folder / state, cdi_dir=folder)
    settings = CniSettings(networks=(CniNetwork(name="storage", binary=binary, **network),))
    return RunningProvider(cni_provider, context, settings, source)


@pytest.mark.parametrize(
    ("script", "timeout", "message"),
    [
        (None, 25, "cannot run CNI plugin .*: No such file"),
        ("""echo '{"code": 11, "msg": "busy", "details": "try later"}'; exit 1""", 25, "failed ADD: busy; try later"),
        ("echo panic >&2; exit 2", 25, "failed ADD: panic"),
        ("echo '{}'", 25, "unusable result: the field 'ips' is missing"),
        ("exec sleep 600", 0.1, "did not finish ADD within 0.1 s"),
    ],
)
def test_a_broken_plugin_fails_the_claim_but_not_its_release(tmp_path, script, timeout, message):
    running = provider(tmp_path, script, timeout_seconds=timeout)
    request = running.request()

    with pytest.raises(DeviceError, match=message):
        running.assign(request)
    running.release(request.lease)


@pytest.mark.parametrize("later", [{"ipam": {"range": "new"}}, {"ipam": {"range": "old"}, "state": "lost"}])
def test_del_gets_what_add_got_after_new_settings_or_a_lost_state_folder(tmp_path, later):
    lease = provider(tmp_path, LOGGING, ipam={"range": "old"}).assign()
    restarted = provider(tmp_path, **later)
    restarted.call("recover_addresses", RecoverAddresses(leases=[lease]))
    restarted.release(lease)

    add, delete = (tmp_path / "ipam.log").read_text().splitlines()
    assert "K8S_POD_NAMESPACE=default;K8S_POD_NAME=pod-of-claim-" in add
    (_, *added), (command, *deleted) = add.split(" ", 2), delete.split(" ", 2)
    result = {"cniVersion": "1.0.0", "ips": [{"address": "192.0.2.9/24"}]}
    assert (command, deleted[0]) == ("DEL", added[0])
    assert json.loads(deleted[1]) == json.loads(added[1]) | {"prevResult": result}


def test_a_plugin_that_reads_late_gets_a_configuration_that_is_larger_than_a_pipe(tmp_path):
    ipam = {"padding": "x" * 200_000}
    provider(tmp_path, f"sleep 0.3; {LOGGING}", ipam=ipam).assign()

    _command, _arguments, config = (tmp_path / "ipam.log").read_text().split(" ", 2)
    assert json.loads(config)["ipam"]["padding"] == ipam["padding"]


def test_a_plugin_that_does_not_read_its_configuration_fails_with_its_own_message(tmp_path):
    running = provider(tmp_path, "echo panic >&2; exit 2", ipam={"padding": "x" * 200_000})

    with pytest.raises(DeviceError, match="failed ADD: panic"):
        running.assign()


def test_del_has_no_previous_result_before_version_0_4(tmp_path):
    running = provider(tmp_path, LOGGING, cni_version="0.3.1")
    running.release(running.assign())

    add, delete = (tmp_path / "ipam.log").read_text().splitlines()
    assert delete == add.replace("ADD", "DEL")


def test_a_refused_claim_never_reaches_the_plugin(tmp_path):
    running = provider(tmp_path, LOGGING, namespaces=("default",))

    with pytest.raises(DeviceError, match="does not allow namespace other"):
        running.assign(running.request(namespace="other"))
    with pytest.raises(DeviceError, match="K8S_POD_NAME"):
        running.assign(replace(running.request(), pod_name="a;IP=192.0.2.1"))
    allocation = (request := running.request()).allocation
    parameters = replace(allocation.parameters, ipam_claim=IpamClaim(name="web"))
    with pytest.raises(DeviceError, match="cannot keep addresses for an IPAMClaim"):
        running.assign(replace(request, allocation=replace(allocation, parameters=parameters)))
    assert not (tmp_path / "ipam.log").exists()


def test_nv_ipam_gets_the_pools_and_addresses_that_a_claim_chooses_also_after_a_lost_state_folder(tmp_path):
    running = provider(tmp_path, LOGGING, source="storage/cidrpool/rail-4,rail-6", nv_ipam_pools=("rail-?",))
    allocation = (request := running.request()).allocation
    parameters = replace(allocation.parameters, requested_addresses=("192.0.2.9",))
    lease = running.assign(replace(request, allocation=replace(allocation, parameters=parameters)))
    restarted = provider(tmp_path, state="lost")
    restarted.call("recover_addresses", RecoverAddresses(leases=[lease]))
    restarted.release(lease)

    add, delete = (json.loads(line.split(" ", 2)[2]) for line in (tmp_path / "ipam.log").read_text().splitlines())
    assert add["ipam"] == delete["ipam"] == {"type": "ipam", "poolName": "rail-4,rail-6", "poolType": "cidrpool"}
    assert add["runtimeConfig"] == {"ips": ["192.0.2.9"]}


@pytest.mark.parametrize(
    ("source", "pod", "message"),
    [
        ("storage/ippool/rail-1,other", "web", "does not allow the pool other"),
        ("storage/rail-1", "web", "must be NETWORK"),
        ("storage/ippool/rail-1/x", "web", "must be NETWORK"),
        ("storage/ippool/rail-1", "", "reserved for no pod"),
    ],
)
def test_a_refused_choice_of_pools_never_reaches_nv_ipam(tmp_path, source, pod, message):
    running = provider(tmp_path, LOGGING, source=source, nv_ipam_pools=("rail-*",))
    with pytest.raises(DeviceError, match=message):
        running.assign(replace(running.request(), pod_name=pod))
    assert not (tmp_path / "ipam.log").exists()


def test_a_route_without_a_gateway_uses_the_first_of_its_family():
    ips = [{"address": "192.0.2.9/24", "gateway": "192.0.2.1"}, {"address": "2001:db8::9/64"}]
    ips.append({"address": "198.51.100.9/24", "gateway": "198.51.100.1"})
    routes = [{"dst": "0.0.0.0/0", "priority": 7}, {"dst": "::/0"}, {"dst": "203.0.113.0/24", "gw": "0.0.0.0"}]

    assert parse_result(json.dumps({"ips": ips, "routes": routes}).encode()).routes == (
        Route(destination="0.0.0.0/0", gateway="192.0.2.1", metric=7),
        Route(destination="::/0"),
        Route(destination="203.0.113.0/24"),
    )


def test_a_route_keeps_its_attributes_and_one_on_the_link_gets_no_gateway():
    ips = [{"address": "192.0.2.9/24", "gateway": "192.0.2.1"}]
    routes = [{"dst": "10.1.2.3/16", "mtu": 1400, "advmss": 1360, "table": 7}, {"dst": "10.2.0.0/16", "scope": 253}]

    assigned = parse_result(json.dumps({"ips": ips, "routes": routes}).encode())
    assert assigned.routes == (
        Route(destination="10.1.0.0/16", gateway="192.0.2.1", mtu=1400, advmss=1360, table=7),
        Route(destination="10.2.0.0/16", scope="link"),
    )
    assert assigned.gateways == ("192.0.2.1",)


@pytest.mark.parametrize(("attribute", "message"), [({"scope": 200}, "has scope 200"), ({"mtu": 5}, "an MTU is 68")])
def test_a_route_attribute_that_cannot_be_applied_is_refused(attribute, message):
    result = {"ips": [{"address": "192.0.2.9/24"}], "routes": [{"dst": "10.2.0.0/16"} | attribute]}
    with pytest.raises(ValueError, match=message):
        parse_result(json.dumps(result).encode())


VALUES = st.sampled_from([None, 1, 1e999, "", [1], {}, "192.0.2.9/24", "192.0.2.1"])
ENTRIES = VALUES | st.lists(
    VALUES | st.dictionaries(st.sampled_from(["address", "dst", "gw", "table", "scope", "mtu"]), VALUES)
)


@pytest.mark.variation
@given(ENTRIES | st.just([{"address": "192.0.2.9/24"}]), ENTRIES)
def test_a_result_is_valid_or_refused(ips, routes):
    try:
        assigned = parse_result(json.dumps({"ips": ips, "routes": routes}).encode())
    except ValueError:
        return
    assert {rules.interface_address(each) for each in assigned.addresses} == {None}
    assert not any(rules.route_destination(each.destination) for each in assigned.routes)


WAITING = """echo "$CNI_COMMAND" >> "$0.log"; [ "$CNI_COMMAND" = DEL ] && exit
[ -e "$0.hangs" ] && exec sleep 600
[ -e "$0.fails" ] && { echo '{"msg": "no more tries"}'; exit 1; }
echo '{"ips": [{"address": "192.0.2.9/24"}]}'"""


@pytest.fixture
def on_link(tmp_path):
    """A provider whose plugin needs the link, and the request to attach a link in a pod."""
    running = provider(tmp_path, WAITING, needs_link=True)
    with netns.pod() as pod:
        with pod.entered(), Netlink() as netlink:
            netlink.add_link("net1", "veth", peer="wire")
            netlink.set_link(netlink.link("net1").index, up=True)
        yield running, AttachAddresses(lease=running.assign(), netns=pod.netns, interface="net1")
        running.call("stop")


def answers(running, request):
    """Repeat the hook as the agent does; yield each message, and at last the result."""
    for _ in range(600):
        try:
            yield running.call("attach_addresses", request)
        except AttachPending as pending:
            yield str(pending)
        time.sleep(0.1)


@pytest.mark.variation
@pytest.mark.kernel
def test_an_add_on_the_link_that_fails_is_pending_until_it_succeeds(tmp_path, on_link):
    (tmp_path / "ipam.fails").touch()
    assert any("failed ADD: no more tries" in answer for answer in answers(*on_link))
    (tmp_path / "ipam.fails").unlink()
    assert next(answer for answer in answers(*on_link) if not isinstance(answer, str)).addresses == ("192.0.2.9/24",)


@pytest.mark.variation
@pytest.mark.kernel
def test_source_routing_covers_an_address_that_arrives_on_the_link(tmp_path, on_link):
    running, request = on_link
    result = {"ips": [{"address": "192.0.2.9/24", "gateway": "192.0.2.1"}]}
    (tmp_path / "ipam").write_text(f"#!/bin/sh\necho '{json.dumps(result)}'")
    with kit_netns.opened(request.netns) as handle, Netlink.inside(handle) as netlink:
        link = netlink.link("net1")
        link_tables.enable(netlink, link)
        next(answer for answer in answers(running, request) if not isinstance(answer, str))

        (table,) = (rule["table"] for rule in netlink.rules() if rule.get("src") == "192.0.2.9")
        routes = {(route.get("dst"), route.get("gateway")) for route in netlink.table(table)}
    assert routes == {("192.0.2.0", None), (None, "192.0.2.1")}


@pytest.mark.variation
@pytest.mark.kernel
def test_a_detach_does_not_wait_for_an_add_on_the_link(tmp_path, on_link):
    running, request = on_link
    (tmp_path / "ipam.hangs").touch()
    assert any(
        "has no address for net1 yet" in answer and (tmp_path / "ipam.log").exists() for answer in answers(*on_link)
    )
    running.call("detach_addresses", DetachAddresses(lease=request.lease, netns=request.netns))
    assert (tmp_path / "ipam.log").read_text().split() == ["ADD", "DEL"]
