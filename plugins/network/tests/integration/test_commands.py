"""``config check``, ``config diff`` and ``status`` speak of a Network, and never of the objects that it yields."""

import asyncio
import json
import tarfile

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import CORE, RESOURCES
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS

LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
LIMIT = "deviceclass.resource.kubernetes.io/"


def named(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def network(name="lan", **spec):
    written = {key: value for key, value in (LAN | spec).items() if (key, value) != ("ranges", [])}
    return named("dragoman.dev/v1alpha1", "Network", name, spec=written)


def pod(*limits, namespace="default"):
    container = {"name": "app", "image": "any", "resources": {"limits": dict.fromkeys(limits, 1)}}
    return named("v1", "Pod", "web", metadata={"name": "web", "namespace": namespace}, spec={"containers": [container]})


def on_node(body):
    return body | {"spec": body["spec"] | {"nodeName": "a"}}


def quota(key):
    return named("v1", "ResourceQuota", "team", spec={"hard": {key: 3}})


def policy(name):
    metadata = {"name": "deny", "annotations": {"dragoman.dev/policy-for-class": name}}
    return named("k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", "deny", metadata=metadata, spec={"podSelector": {}})


def check(*bodies, options=()):
    return CliRunner().invoke(main, ["config", "check", "--strict", "-", *options], yaml.safe_dump_all(bodies))


def asking(**resources):
    body = pod()
    body["spec"]["containers"][0]["resources"] = resources
    return body


def chart():
    body = pod(LIMIT + "lan")
    body["spec"]["containers"].append(body["spec"]["containers"][0] | {"name": "reloader"})
    return body


def annotated():
    return pod() | {"metadata": {"name": "web", "annotations": {"k8s.v1.cni.cncf.io/networks": "lan"}}}


BLUE = {"namespaceSelector": {"matchLabels": {"team": "blue"}}}


def namespace(name, **labels):
    return named("v1", "Namespace", name, metadata={"name": name, "labels": labels})


OTHER_DEFINITION = named(
    "k8s.cni.cncf.io/v1",
    "NetworkAttachmentDefinition",
    "san",
    spec={"config": json.dumps({"cniVersion": "1.0.0", "type": "macvlan", "master": "eth2"})},
)
MISTAKES = {
    f"to use that, remove lan from the annotation, and give a container the limit {LIMIT}lan": [network(), annotated()],
    "lan is a Network, which a pod cannot join by the annotation": [network(), annotated(), OTHER_DEFINITION],
    "requests app and reloader would both be lan": [network(type="sriov"), chart()],
    "Network lan: spec.rangs: is not a known key": [network(rangs=[])],
    "Network lan: sepc: is not a known key": [network() | {"sepc": {}}],
    "Netwrok lan: kind: must be Network": [network() | {"kind": "Netwrok"}],
    "Network lan: spec.entry.mode: must be": [network(entry={"mode": "l3"})],
    "Network lan: spec.parameters.trust: ": [network(parameters={"trust": True})],
    "Network lan: spec.allowed.macc: ": [network(allowed={"macc": {}})],
    "Network lan: spec.selectors[0].driver: ": [network(type="sriov", parent="", selectors=[{"driver": ["ice"]}])],
    "Network lan: spec.addressPool.netwrk: ": [network(addressPool={"netwrk": "blue"})],
    "Network lan: spec.gateways: 192.0.2.255 is the broadcast address": [network(gateways=["192.0.2.255"])],
    "host bits, so write 10.7.0.0/24": [network(ranges=["10.7.0.128/24"])],
    "Network two: spec.ranges: it overlaps network lan": [network(), network("two")],
    "Network lan: metadata.name: is taken by the hand-written DeviceClass": [network(), objects.device_class("lan")],
    "namespace team is not among": [network(namespaces=["default"]), pod(LIMIT + "lan", namespace="team")],
    "namespace default may not use lan": [network(**BLUE), pod(LIMIT + "lan"), namespace("default", team="red")],
    "Network lan: spec.namespaceSelector: is empty": [network(namespaceSelector={})],
    "would both be lan": [network(), network("two", ranges=[], podIfName="lan"), pod(LIMIT + "lan", LIMIT + "two")],
    "lna is not among the Networks or DeviceClasses; did you mean lan?": [network(), pod(LIMIT + "lna")],
    f"did you mean {LIMIT}lan?": [pod("deviceclass.resource.k8s.io/lan")],
    "lann is not among the Networks": [network(), asking(requests={LIMIT + "lann": 1})],
    "its request is 0": [network(), asking(limits={LIMIT + "lan": 1}, requests={LIMIT + "lan": 0})],
    "a fraction of a link": [network(), asking(limits={LIMIT + "lan": "500m"})],
    "did you mean lan? (the quota limits nothing)": [network(), quota("lna.deviceclass.resource.k8s.io/devices")],
    "limits nothing; write lan.deviceclass.resource.k8s.io/devices": [quota(f"limits.{LIMIT}lan")],
    "before Kubernetes 1.36; add lan.deviceclass.resource.k8s.io/devices": [network(), quota(f"requests.{LIMIT}lan")],
    "spec.nodeName: bypasses the scheduler": [network(), on_node(pod(LIMIT + "lan"))],
    "did you mean lan? (a policy that matches nothing": [network(), policy("lna")],
}


@pytest.mark.parametrize("expected", MISTAKES)
def test_a_mistake_is_named_where_it_is_written(expected):
    result = check(*MISTAKES[expected])
    assert (result.exit_code, expected in result.output) == (1, True), result.output
    assert not [word for word in ("ConfigFragment", "AddressPool", "opaque", "network-") if word in result.output]


@pytest.mark.parametrize(("spec", "exit_code"), [({}, 1), ({"namespaces": ["red"]}, 0)])
def test_a_networks_own_namespace_is_reported_and_is_an_error_if_all_may_use_it(spec, exit_code):
    body = network(**spec) | {"metadata": {"name": "lan", "namespace": "red"}}
    result = CliRunner().invoke(main, ["config", "check", "-"], yaml.safe_dump(body))
    assert result.exit_code == exit_code, result.output
    assert "metadata.namespace" in result.output
    assert "spec.namespaces" in result.output


def test_correct_files_pass_with_any_driver_and_only_they_are_counted():
    users = [chart(), policy("lan"), quota("lan.deviceclass.resource.k8s.io/devices")]
    result = check(network(), *users, options=["--driver", "example.com"])
    assert (result.exit_code, result.output) == (0, "4 checked, 0 faults\n")


def served(body, **options):
    """Yield a Network and its objects, with a node that offers it and a pod that uses it."""
    body = body | {"metadata": body["metadata"] | {"creationTimestamp": "2020-01-01T00:00:00Z", "generation": 1}}
    translation = translate(body, DRIVER, **options)
    yield body | {"status": {"observedGeneration": 1}}
    for manifest in translation.objects:
        manifest["metadata"]["creationTimestamp"] = body["metadata"]["creationTimestamp"]
        yield manifest | ({"status": {"size": 254, "free": 253}} if manifest["kind"] == "AddressPool" else {})

    yield named("v1", "Node", "a")
    report = {"spec": {"nodeName": "a", "driver": DRIVER}, "status": {"links": ["eth1", "uplink0"]}}
    yield named("dragoman.dev/v1alpha1", "NodeReport", "a", **report)
    texts = {"deviceManager": "macvlan", "entry": translation.entries[0], "parentIfName": "eth1"}
    attributes = {key: {"string": text} for key, text in texts.items()} | {"parentMtu": {"int": 1500}}
    pool = {"name": "a", "generation": 1, "resourceSliceCount": 1}
    device = f"{translation.entries[0]}-mv"
    spec = {"driver": DRIVER, "nodeName": "a", "pool": pool, "devices": [{"name": device, "attributes": attributes}]}
    yield named("resource.k8s.io/v1", "ResourceSlice", "a", spec=spec)
    status = {
        "allocation": {"devices": {"results": [{"request": "net", "driver": DRIVER, "pool": "a", "device": device}]}},
        "reservedFor": [{"resource": "pods", "name": "web", "uid": "web"}],
    }
    metadata = {"name": "web", "namespace": "default", "uid": "claim", "resourceVersion": "1"}
    spec = {"devices": {"requests": [objects.request("net", translation.name)]}}
    yield named("resource.k8s.io/v1", "ResourceClaim", "web", metadata=metadata, spec=spec, status=status)


@pytest.fixture
async def cluster(tmp_path):
    """Return a function that stores objects as they are, and returns a function that runs a command on them."""
    async with ApiServer(extra=EXTRA_KINDS) as api:
        settings = tmp_path / "settings.yaml"
        settings.write_text(json.dumps({"kubernetes": {"server": api.url}}))

        async def run(command, *given):
            arguments = ["--config", str(settings), *command.split()]
            result = await asyncio.to_thread(CliRunner().invoke, main, arguments, yaml.safe_dump_all(given))
            return result.exit_code, result.output

        def store(*bodies):
            contents, resources = api.snapshot(), {each.kind: each for each in (*CORE, *RESOURCES, *EXTRA_KINDS)}
            for body in bodies:
                contents.put(resources[body["kind"]], body)
            api.restore(contents)
            return run

        yield store


async def test_in_a_cluster_a_network_stands_for_its_stored_objects(cluster):
    # The Network, its claim and the nodes' settings.
    assert await cluster(*served(network()))("config check --cluster --strict") == (0, "3 checked, 0 faults\n")

    code, output = await cluster(*served(network("vf", ranges=[], parameters={"trust": True})))(
        "config check --cluster"
    )
    assert (code, output.count("trust")) == (1, 1), output
    assert "cluster: Network vf: spec.parameters.trust" in output


async def test_a_stored_network_that_takes_the_traffic_to_dns_is_found(cluster):
    services = named("networking.k8s.io/v1", "ServiceCIDR", "kubernetes", spec={"cidrs": ["192.0.2.0/23"]})
    run = cluster(*served(network()), services)
    code, output = await run("config check --cluster")
    assert (code, "Network lan: spec.ranges[0]: 192.0.2.0/24 is in the range of Services" in output) == (1, True), (
        output
    )
    _, output = await run("config diff -", network(ranges=["192.0.2.0/25"]))
    assert "network lan would be refused: spec.ranges[0]: 192.0.2.0/25 is in the range of Services" in output


@pytest.mark.parametrize("change", [namespace("default", team="red"), network(namespaces=["team"])])
async def test_a_diff_names_the_pods_whose_namespace_is_no_longer_selected(cluster, change):
    run = cluster(*served(network(**BLUE)), namespace("default", team="blue"))
    _, output = await run("config diff -", change)
    assert "namespace default would lose it" in output
    assert "could not get them again: default/web" in output


async def test_a_diff_names_the_address_that_stops_failing_over_when_the_field_moves_into_an_item(cluster):
    dns, hub = {"namespace": "a", "addresses": ["192.0.2.53"]}, {"namespace": "b", "addresses": ["192.0.2.80"]}
    run = cluster(*served(network(fixed=[dns, hub], failoverSeconds=3)))
    _, output = await run("config diff -", network(fixed=[dns | {"failoverSeconds": 3}, hub]))
    assert "the fixed address 192.0.2.80 of network lan no longer fails over" in output
    assert "the fixed address 192.0.2.53" not in output
    assert "changes for new pods" not in output


async def test_a_diff_of_failover_seconds_alone_concerns_running_pods(cluster):
    fixed = [{"namespace": "default", "addresses": ["192.0.2.53"]}]
    run = cluster(*served(network(fixed=fixed)))
    _, output = await run("config diff -", network(fixed=fixed, failoverSeconds=3))
    assert "fail over after 3 s, also those of running pods" in output
    assert "changes for new pods" not in output


CHANGES = {
    "Network two: created": network("two", ranges=["198.51.100.0/24"]),
    "new pods of network two could not start: it overlaps network lan": network("two"),
    "could not start: no node has uplnk0; did you mean uplink0?": network(parent="uplnk0"),
    "could not start: nodeSelector matches no node": network(nodeSelector={"matchLabels": {"rack": "1"}}),
    "could not start on node a: mtu is 9000, but eth1 has at most 1500": network(mtu=9000),
    "+ spec.mtu: 1400\n  pods that use it: default/web\n": network(mtu=1400),
    "could not get them again: default/web": network(namespaces=["team"]),
    "the address range of network lan becomes stable": network(stable=True),
    "network two asks for macvlan devices of uplink0 on node a": network("two", ranges=[], parent="uplink0"),
    "devices that network lan no longer offers on node a: macvlan links on eth1": network(parent="uplink0"),
    "network own would not be served: the DeviceClass own is hand-written": network("own"),
}


@pytest.mark.variation
@pytest.mark.parametrize("expected", CHANGES)
async def test_a_change_is_previewed(cluster, expected):
    code, output = await cluster(*served(network()), objects.device_class("own"))("config diff -", CHANGES[expected])
    assert (code, expected in output) == (1, True), output
    assert output.count("could not start") == expected.count("could not start"), output
    assert not [word for word in ("ConfigFragment", "AddressPool", "class lan", "network-") if word in output]


async def test_a_preview_names_the_nodes_that_would_lose_a_network(cluster):
    report = {"spec": {"nodeName": "b", "driver": DRIVER}, "status": {"links": ["eth9"]}}
    other = named("v1", "Node", "b"), named("dragoman.dev/v1alpha1", "NodeReport", "b", **report)
    run = cluster(*served(network()), *other)

    _, output = await run("config diff -", network(parent="eth9"))
    assert "devices of eth9 on node b," in output
    assert "network lan is left without devices on node a" in output
    assert "No node's settings change" not in output

    _, output = await run("config diff -", network(mtu=1400))
    assert ("No node's settings change" in output, "devices" in output) == (True, False), output

    settings = {"deviceManagerConfigs": {"macvlan": {"enabled": False}}}
    _, output = await run("config diff -", named("dragoman.dev/v1alpha1", "NodeConfig", "a", spec=settings))
    assert "network lan is left without devices on node a" in output


@pytest.mark.parametrize("has_conflict", [True, False])
async def test_a_preview_leaves_a_network_its_own_device_while_a_node_reports_the_conflict(cluster, has_conflict):
    own = translate(network(vlan=7), DRIVER, may_share=False).entries
    withheld = [{"cause": "VLAN 7 is taken", "facts": {"reason": "EntryConflict"}, "entries": own}]
    spec, status = {"nodeName": "b", "driver": DRIVER}, {"withheld": withheld if has_conflict else []}
    report = named("dragoman.dev/v1alpha1", "NodeReport", "b", spec=spec, status=status)
    run = cluster(*served(network(vlan=7), may_share=False), report)
    _, output = await run("config diff -", network(vlan=7, podIfName="data"))
    assert ("network lan changes for new pods" in output, "devices" in output) == (True, not has_conflict), output


async def test_a_preview_shows_what_each_node_gets_of_the_groups(cluster):
    nodes = [named("v1", "Node", name, metadata={"name": name, "labels": {"rack": name}}) for name in ("a", "b")]
    run = cluster(*served(network()), *nodes)
    groups = [{"values": ["a", "z"], "parent": "uplink0", "ranges": ["10.1.0.0/24"]}]

    _, output = await run("config diff -", network(ranges=[], groupBy="rack", groups=groups))
    assert "network lan asks for macvlan devices of uplink0 on node a" in output
    assert "new pods of network lan on node a get addresses from 10.1.0.0/24" in output
    assert "network lan has no node where rack is z" in output
    assert "network lan is not offered on node b: rack is in none of its groups" in output

    _, output = await run("config diff -", network(groupBy="rack", groups=[groups[0] | {"parent": "uplnk0"}]))
    assert "could not start where rack is a, z: no node has uplnk0; did you mean uplink0?" in output


async def test_a_deletion_is_previewed_and_frees_a_name(cluster):
    run = cluster(*served(network(stable=True)), objects.device_class("own"))
    assert (await run("config diff -", network(stable=True)))[0] == 0

    code, output = await run("config diff --delete network/lan")
    assert (code, "Network lan: deleted\n  pods that use it: default/web\n" in output) == (1, True), output
    assert "stable addresses are lost unless a network of this name returns" in output
    assert "could not get them again: default/web" in output
    assert "devices that network lan no longer offers on node a: macvlan links on eth1" in output
    assert await run("config diff --delete dnet/lan") == (code, output)

    _, output = await run("config diff - --delete deviceclass/own", network("own", ranges=[]))
    assert "would not be served" not in output


async def test_a_preview_blames_the_edit_for_an_overlap_and_says_that_a_rename_leaves_stable_addresses(cluster):
    newer = network("prod", ranges=["198.51.100.0/24"], stable=True)
    of_newer = [body for body in served(newer) if body["kind"] in ("Network", "AddressPool", "DeviceClass")]
    run = cluster(*served(network()), *of_newer)

    _, output = await run("config diff -", network(ranges=["198.51.100.0/24"]))
    assert "the edit of network lan would be refused: it overlaps network prod" in output
    assert "new pods of network prod" not in output

    _, output = await run("config diff - --delete network/prod", newer | {"metadata": {"name": "office"}})
    assert "its stable addresses belong to that name, so the pods of network office get others" in output
    assert "new pods of network office" not in output


async def test_status_has_a_row_for_each_network_and_says_why_one_is_not_ready(cluster):
    condition = {"type": "Ready", "status": "False", "reason": "NotOffered", "message": "no node has eht1"}
    broken = network("broken", parent="eht1", ranges=[]) | {
        "status": {"observedGeneration": 0, "conditions": [condition]}
    }
    _, output = await cluster(*served(network()), broken, network("new"))("status --cluster -o json")

    view = json.loads(output)
    rows = {row["name"]: (row["nodes"], row.get("freeAddresses")) for row in view["networks"]}
    assert rows == {"lan": (1, 253), "broken": (0, None), "new": (0, None)}
    assert "network broken: no node has eht1" in [problem["message"] for problem in view["problems"]]
    assert "network new has not been processed" in str(view["notes"])


async def test_status_does_not_advise_correcting_a_network_whose_cable_is_out(cluster):
    condition = {"type": "Ready", "status": "False", "reason": "Unhealthy", "message": "eth1 has no carrier"}
    dead = network() | {"status": {"observedGeneration": 0, "conditions": [condition]}}
    _, output = await cluster(dead)("status --cluster")
    assert "eth1 has no carrier\n    -> the Network becomes ready by itself" in output


async def test_a_bundle_has_the_networks_without_what_may_be_secret(cluster, tmp_path):
    foreign = network("other", type="wave", entryList="ports", entry={"login": "hunter2"})
    foreign["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(foreign)}
    await cluster(*served(network(entry={"mode": "vepa"})), foreign)(f"gather --cluster {tmp_path / 'all.tar.gz'}")

    with tarfile.open(tmp_path / "all.tar.gz") as archive:
        (text,) = (archive.extractfile(each).read() for each in archive if each.name.endswith("/networks.json"))
    lan, other = json.loads(text)
    assert (lan["kind"], lan["spec"]["entry"], lan["status"]) == (
        "Network",
        {"mode": "vepa"},
        {"observedGeneration": 1},
    )
    assert (other["spec"]["type"], b"hunter2" in text) == ("wave", False)
