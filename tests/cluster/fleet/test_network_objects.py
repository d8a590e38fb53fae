"""Networks on three nodes, as docs/workloads/networks.md sets them up. The chart has its defaults, so Multus is off."""

import contextlib
from http import HTTPStatus

import pytest

from dragoman_network.translate import DRIVER_LABEL, translate
from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.networks import (
    GENERATED_KINDS,
    PAGE,
    VALUES,
    address,
    addresses,
    create_network,
    generated,
    joined,
    reaches,
    release_pods,
    replace_release,
    wait_connected,
    wait_ready,
)
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes import tutorial
from tests.cluster.harness.programs import agent_image, build, helm
from tests.cluster.harness.waiting import until
from tests.docs.tutorial import follow, steps

pytestmark = pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36")

DRY_RUN = {"dryRun": "All"}


def follow_section(cluster, section):
    machine = cluster.control_plane

    def run(command):
        printed = machine.run(*tutorial.shell(machine.disk), "-c", f"exec 2>&1; {command}; true", limit=600)
        return printed.replace("uplink0", "eth1")

    for command, shown in steps(section, PAGE):
        follow(command, shown, run)


def check_new_pod(web, replicas):
    """Check that the replicas have kept their addresses, and that a new pod joins them. Returns its link's MTU."""
    web.create(joined("new", "lan"))
    web.running("new")
    assert addresses(web, "web", "lan") == replicas
    everyone = replicas | {"new": address(web, "new", "lan")}
    assert len(set(everyone.values())) == 4
    wait_connected(web, "lan", everyone)

    mtu = int(web.exec("new", "cat", "/sys/class/net/lan/mtu"))
    web.delete("new")
    return mtu


def update(api, kind, name, section, changes):
    """Change an object with the verb that the controller has. Raises ``ApiError``."""
    while True:
        stored = api.get(kind, name)
        try:
            return api.request("PUT", api.path(kind, name), stored | {section: stored[section] | changes})
        except ApiError as error:
            if error.code != HTTPStatus.CONFLICT:  # The status of a pool may change meanwhile.
                raise


def scale(case, deployment, replicas):
    case.api.patch("Deployment", deployment, {"spec": {"replicas": replicas}})
    case.until(lambda: list(map(is_ready, case.api.list("Pod"))) == [True] * replicas, f"{replicas} replicas run")


@contextlib.contextmanager
def router(cluster, uplink, target):
    """Let the switch answer to an address on one wire only."""
    # Otherwise the kernel answers for the address on each of its links.
    cluster.switch.run("sh", "-c", "echo 1 > /proc/sys/net/ipv4/conf/all/arp_ignore")
    cluster.switch.ip(f"address add {target}/24 dev {uplink}")
    try:
        yield target
    finally:
        cluster.switch.ip(f"address delete {target}/24 dev {uplink}")
        cluster.switch.run("sh", "-c", "echo 0 > /proc/sys/net/ipv4/conf/all/arp_ignore")


@contextlib.contextmanager
def stateful_set(cluster, case):
    """Run the StatefulSet ``db``, whose three replicas join the stable Network ``san`` and fill its range."""
    spec = {"type": "macvlan", "parent": "uplink0", "ranges": ["198.18.9.0/29"], "stable": True}
    spec["exclude"] = ["198.18.9.4-198.18.9.6"]
    create_network(cluster, "san", spec)
    try:
        wait_ready(cluster, "san")
        template = {"metadata": {"labels": {"app": "db"}}, "spec": joined("db", "san")["spec"]}
        spec = {"replicas": 3, "selector": {"matchLabels": {"app": "db"}}, "template": template}
        case.create({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec})
        yield
    finally:
        case.api.delete("StatefulSet", "db")
        case.delete("db-0", "db-1", "db-2")
        cluster.kubectl("delete", "addressreservations", "--all")
        cluster.api.delete("Network", "san")


def stable_links(case):
    """Wait until the StatefulSet is rolled out, and return the address and the MAC of each replica."""

    def is_rolled_out():
        body = case.api.get("StatefulSet", "db")
        status = body["status"]
        is_current = status.get("observedGeneration") == body["metadata"]["generation"]
        return (
            is_current
            and status.get("updatedReplicas") == status.get("readyReplicas") == 3
            and (status["currentRevision"] == status["updateRevision"])
        )

    case.until(is_rolled_out, "all replicas run with the present template", 600)
    names = ("db-0", "db-1", "db-2")
    return [(address(case, name, "san"), case.exec(name, "cat", "/sys/class/net/san/address")) for name in names]


@pytest.fixture(scope="module")
def web(session_cluster):
    """The namespace ``default`` after the page's first section."""
    cluster = session_cluster
    cluster.repair()
    cluster.install(VALUES, "--wait")
    tutorial.write(cluster.control_plane.disk)
    case = Case(cluster.control_plane, None, "default")
    try:
        follow_section(cluster, "Three replicas")
        yield case
    finally:
        cluster.kubectl("delete", "deployments,pods", "--all")
        case.until(lambda: not case.api.list("Pod") and not case.api.list("ResourceClaim"), "the pods are gone")
        cluster.kubectl("delete", "networks", "--all")
        until(lambda: not generated(cluster), "the generated objects are gone")
        cluster.uninstall()


@pytest.fixture
def team(cluster, web):
    """The namespace ``team-b`` after the page's second section."""
    case = Case(cluster.control_plane, None, "team-b")
    before = generated(cluster)
    try:
        follow_section(cluster, "A second team")
        yield case
    finally:
        case.api.delete("Deployment", "worker")
        case.close()
        cluster.api.delete("Network", "blue")
        until(lambda: generated(cluster) == before, "the team's generated objects are gone")


def test_the_replicas_ping_each_other_across_nodes(web):
    replicas = addresses(web, "web", "lan")

    assert len(set(replicas.values())) == 3
    assert len({web.pod(name)["spec"]["nodeName"] for name in replicas}) > 1
    wait_connected(web, "lan", replicas)


@pytest.mark.usefixtures("web")
@pytest.mark.parametrize("kind", GENERATED_KINDS)
def test_the_controller_may_write_only_objects_with_the_plugins_label(cluster, kind):
    token = cluster.kubectl("create", "token", "dragoman-controller", f"--namespace={helm.NAME}").strip()
    controller = cluster.api.bearing(token)
    spec = {"type": "macvlan", "parent": "absent0", "ranges": ["203.0.113.0/24"]}
    yielded = translate({"metadata": {"name": "other"}, "spec": spec}, DRIVER).objects
    (manifest,) = (each for each in yielded if each["kind"] == kind)

    def refused():
        return pytest.raises(ApiError, match="writes only the objects that it generates from Networks")

    def labelled(labels):
        return manifest | {"metadata": {"name": "other", "labels": labels}}

    controller.request("POST", controller.path(kind), labelled({DRIVER_LABEL: DRIVER}), query=DRY_RUN)
    for labels in ({}, {DRIVER_LABEL: "other.example.com"}):
        with refused():
            controller.request("POST", controller.path(kind), labelled(labels), query=DRY_RUN)

    cluster.api.create(labelled({}))
    try:
        with refused():
            update(controller, kind, "other", "metadata", {"labels": {DRIVER_LABEL: DRIVER}})
        with refused():
            controller.delete(kind, "other")
    finally:
        cluster.api.delete(kind, "other")


@pytest.mark.usefixtures("web")
def test_the_controller_may_give_no_class_an_extended_resource_name(cluster):
    token = cluster.kubectl("create", "token", "dragoman-controller", f"--namespace={helm.NAME}").strip()

    with pytest.raises(ApiError, match="no extendedResourceName"):
        update(cluster.api.bearing(token), "DeviceClass", "lan", "spec", {"extendedResourceName": "example.com/gpu"})


@pytest.mark.usefixtures("web")
def test_a_network_without_a_namespace_is_closed(cluster):
    def namespaces():
        parameters = cluster.api.get("DeviceClass", "closed")["spec"]["config"][0]["opaque"]["parameters"]
        return parameters["namespaces"], cluster.api.get("AddressPool", "closed")["spec"].get("namespaces")

    before = generated(cluster)
    spec = {"type": "macvlan", "parent": "uplink0", "ranges": ["198.18.11.0/24"], "namespaces": ["team-a"]}
    create_network(cluster, "closed", spec)
    try:
        wait_ready(cluster, "closed")
        cluster.api.patch("Network", "closed", {"spec": {"namespaces": []}})
        until(lambda: namespaces() == ([], []), "the class and the pool serve no namespace")
    finally:
        cluster.api.delete("Network", "closed")
        until(lambda: generated(cluster) == before, "the Network's generated objects are gone")


@pytest.mark.extended
@pytest.mark.usefixtures("web")
def test_a_deployments_network_is_renamed_by_a_rolling_update(cluster, case):
    """Follows "Rename a network" in docs/operate/maintain-nodes.md."""

    def template(network):
        return {"metadata": {"labels": {"app": "shop"}}, "spec": joined("shop", network)["spec"]}

    def replicas():
        cluster.kubectl("rollout", "status", "deployment/shop", f"--namespace={case.namespace}", "--timeout=100s")
        case.until(lambda: len(case.api.list("Pod", labelSelector="app=shop")) == 3, "only the new replicas are left")
        return addresses(case, "shop", "old")

    before = generated(cluster)
    # Five addresses: three replicas, the one that the update adds, and a pod that stays on the old name.
    spec = {"type": "macvlan", "parent": "uplink0", "ranges": ["198.18.10.0/29"], "exclude": ["198.18.10.6"]}
    create_network(cluster, "old", spec)
    try:
        wait_ready(cluster, "old")
        workload = {"replicas": 3, "selector": {"matchLabels": {"app": "shop"}}, "template": template("old")}
        case.create({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "shop"}, "spec": workload})
        case.create(joined("witness", "old"))
        case.running("witness")
        old_replicas, witness = replicas(), address(case, "witness", "old")

        create_network(cluster, "new", spec | {"podIfName": "old"})
        cluster.api.delete("Network", "old")
        wait_ready(cluster, "new")
        assert all(reaches(case, "witness", "old", target) for target in old_replicas.values())
        case.api.patch("Deployment", "shop", {"spec": {"template": template("new")}})

        everyone = replicas() | {"witness": witness}
        assert not everyone.keys() & old_replicas.keys()
        assert len(set(everyone.values())) == 4
        wait_connected(case, "old", everyone)
    finally:
        case.api.delete("Deployment", "shop")
        case.api.delete("Pod", "witness")
        for name in ("old", "new"):
            cluster.api.delete("Network", name)
    until(lambda: generated(cluster) == before, "both Networks' generated objects are gone")


@pytest.mark.extended
@pytest.mark.usefixtures("web")
def test_a_stateful_sets_network_moves_to_another_parent_by_a_rolling_update(cluster, case):
    before = generated(cluster)
    with stateful_set(cluster, case), router(cluster, "uplink1", "198.18.9.6") as on_new_wire:
        stable = stable_links(case)

        cluster.api.patch("Network", "san", {"spec": {"parent": "uplink1"}})
        wait_ready(cluster, "san")
        assert reaches(case, "db-0", "san", stable[1][0])
        assert not reaches(case, "db-0", "san", on_new_wire)

        cluster.kubectl("rollout", "restart", "statefulset/db", f"--namespace={case.namespace}")
        assert stable_links(case) == stable
        replicas = addresses(case, "db", "san")
        assert all(reaches(case, name, "san", on_new_wire) for name in replicas)
        wait_connected(case, "san", replicas)
        until(lambda: len(generated(cluster) - before) == len(GENERATED_KINDS), "the old fragment is gone")

    until(lambda: generated(cluster) == before, "the Network's generated objects are gone")


@pytest.mark.extended
def test_the_second_teams_network_quota_and_policy_hold(web, team):
    workers = addresses(team, "worker", "blue")
    assert [each.rpartition(".")[0] for each in workers.values()] == ["198.51.100"] * 2
    wait_connected(team, "blue", workers)

    team.create(joined("visitor", "blue"))
    team.running("visitor")
    visitor = address(team, "visitor", "blue")
    for name, target in workers.items():
        team.until(lambda name=name: reaches(team, name, "blue", visitor), f"{name} reaches the visitor")
        assert not reaches(team, "visitor", "blue", target)

    # A claim is the other way to a link, so it must count too.
    for network in ("blue", "lan"):
        for manifest in (joined("extra", network), objects.claim("extra", objects.request("net", network))):
            with pytest.raises(ApiError, match="exceeded quota"):
                team.create(manifest)

    web.create(joined("outsider", "blue"))
    web.event("outsider", "FailedPrepareDynamicResources", "namespace")
    assert web.pod("outsider")["status"]["phase"] == "Pending"
    web.delete("outsider")


@pytest.mark.extended
def test_what_changes_while_the_controller_is_killed_is_made_up_for(cluster, web):
    replicas = addresses(web, "web", "lan")
    (controller,) = release_pods(cluster, "controller")
    node = cluster.node(controller["spec"]["nodeName"])
    container = controller["status"]["containerStatuses"][0]["containerID"].partition("//")[2]
    pid = node.runtime.cri.inspect(container)["pid"]

    # Frozen first, so that this process sees neither change.
    node.run("sh", "-c", f"kill -STOP {pid}")
    cluster.api.patch("Network", "lan", {"spec": {"mtu": 1400}})
    cluster.api.delete("DeviceClass", "lan")
    node.run("sh", "-c", f"kill -KILL {pid}")

    wait_ready(cluster, "lan")
    assert check_new_pod(web, replicas) == 1400
    assert {web.exec(name, "cat", "/sys/class/net/lan/mtu") for name in replicas} == {"1500\n"}


@pytest.mark.extended
def test_a_network_survives_an_upgrade_of_the_chart(cluster, web):
    replicas, before = addresses(web, "web", "lan"), generated(cluster)

    replace_release(cluster, {"agent.resources.requests.cpu": "70m", "controller.resources.requests.cpu": "70m"})

    check_new_pod(web, replicas)
    wait_ready(cluster, "lan")
    assert generated(cluster) == before


@pytest.mark.extended
def test_a_network_survives_a_reinstall(cluster, web):
    cluster.install(VALUES | {"uninstall.enabled": True}, "--wait")
    before = generated(cluster)
    scale(web, "web", 0)
    web.until(lambda: not web.api.list("ResourceClaim"), "the claims are gone")

    cluster.helm("uninstall", helm.NAME)
    until(lambda: not release_pods(cluster), "the release's pods are gone")
    assert not cluster.api.list("ResourceSlice", fieldSelector=f"spec.driver={DRIVER}")
    cluster.install(VALUES, "--wait")

    scale(web, "web", 3)
    wait_connected(web, "lan", addresses(web, "web", "lan"))
    wait_ready(cluster, "lan")
    assert generated(cluster) == before


@pytest.mark.extended
def test_the_last_release_serves_the_generated_objects_and_the_next_upgrade_takes_them_back(cluster, web, case):
    replicas, before = addresses(web, "web", "lan"), generated(cluster)

    replace_release(cluster, {"image.tag": agent_image.RELEASED}, chart=agent_image.released_chart())
    check_new_pod(web, replicas)
    with stateful_set(cluster, case):
        stable = stable_links(case)
        assert len(set(stable)) == 3

        cluster.api.patch("Network", "lan", {"spec": {"mtu": 1300}})
        replace_release(cluster, {})
        wait_ready(cluster, "lan")
        assert check_new_pod(web, replicas) == 1300
        assert stable_links(case) == stable

        # Each edit changes the name that the scheduler gives the link's request.
        sidecar, (app,) = objects.container("metrics"), joined("db", "san")["spec"]["containers"]
        with_cpu = app | {"resources": app["resources"] | {"requests": {"cpu": "1m"}}}
        for containers in ([sidecar, app], [sidecar, with_cpu]):
            case.api.patch("StatefulSet", "db", {"spec": {"template": {"spec": {"containers": containers}}}})
            assert stable_links(case) == stable
        assert len(cluster.api.list("AddressReservation")) == 3

    until(lambda: generated(cluster) == before, "only the first Network's objects are left")
