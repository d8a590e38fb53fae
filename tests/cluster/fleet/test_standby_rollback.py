"""On three nodes, fixed addresses keep moving while the release is upgraded and rolled back, by the changelog's steps.

The chart has its defaults, so a rollout takes one node at a time, and both releases serve for over a minute.
With ``-s``, the test prints each move.
"""

import contextlib
import sys
import time

import pytest

from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.lan_client import Client
from tests.cluster.fleet.lan_service import LINK, has_role, hears_holder, recipe
from tests.cluster.fleet.networks import LIMIT, generated, release_pods, wait_ready
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.programs import build, helm
from tests.cluster.harness.programs.agent_image import RELEASED, STANDARD, released_chart
from tests.cluster.harness.waiting import until

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
]

TIMEOUT = 300
"""The kubelet may repeat a failed prepare only after 90 s."""
PAGE = "/tmp/index.html"
"""A pod is ready while it has this file."""


def tag_of(pod):
    return pod["spec"]["containers"][0]["image"].rpartition(":")[2]


def releases(cluster):
    """Return the tag of each node's youngest ready agent, which is the one that serves."""
    agents = sorted(filter(is_ready, release_pods(cluster, "agent")), key=lambda pod: pod["status"]["startTime"])
    return {pod["spec"]["nodeName"]: tag_of(pod) for pod in agents}


def is_rolled_out(cluster, tag):
    api = cluster.api.within(helm.NAME)
    # The remedy of docs/operate/upgrade.md for a rollout that stalls.
    woken = {"metadata": {"annotations": {"woken": str(int(time.time()) // 10)}}}
    available = api.patch("DaemonSet", "dragoman-agent", woken)["status"].get("numberAvailable")
    return available == 3 and [is_ready(pod) and tag_of(pod) == tag for pod in release_pods(cluster)] == [True] * 4


def dragoman(cluster, *words):
    """Run today's command as the administrator. Raises ``Failed``."""
    machine = cluster.control_plane
    return machine.run(sys.executable, "-m", "dragoman", *words, f"--kubeconfig={machine.disk / 'admin.kubeconfig'}")


class Service:
    """A Deployment like that of docs/workloads/lan-service.md, and a client of its fixed address."""

    def __init__(self, cluster, case, name, network, address):
        self.cluster, self.case, self.name, self.network = cluster, case, name, network
        self.item = {"namespace": case.namespace, "podLabels": {"app": name}, "addresses": [address]}
        self.client = Client(address, interval=0.2)

    def create(self, replicas):
        deployment, labels = recipe().deployment, {"app": self.name}
        spec, template = deployment["spec"], deployment["spec"]["template"]
        deployment["metadata"]["name"], spec["replicas"], template["metadata"]["labels"] = self.name, replicas, labels
        spec["selector"] = template["spec"]["topologySpreadConstraints"][0]["labelSelector"] = {"matchLabels": labels}
        (container,) = template["spec"]["containers"]
        container["resources"] = {"limits": {LIMIT + self.network: 1}}
        container["readinessProbe"] |= {"failureThreshold": 1, "timeoutSeconds": 10}
        self.case.create(deployment)

    def scale(self, replicas):
        self.case.api.patch("Deployment", self.name, {"spec": {"replicas": replicas}})

    def pods(self):
        pods = self.case.api.list("Pod", labelSelector=f"app={self.name}")
        return {pod["metadata"]["name"]: pod for pod in pods}

    def settle(self):
        """Wait until all replicas are ready, one answers and the others stand by. Return the holder's name."""

        def holder():
            replicas, pods = self.case.api.get("Deployment", self.name)["spec"]["replicas"], self.pods()
            ready = [is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods.values()]
            if ready != [True] * replicas or (name := self.client.pod) not in pods:
                return None
            return all(has_role(self.case, pods[each], "standby") == (each != name) for each in pods) and name

        return self.case.until(holder, f"{self.name} has a holder, and its other pods stand by", TIMEOUT)

    def standbys(self):
        holder = self.settle()
        return [name for name in self.pods() if name != holder]

    def fail_holder(self):
        with self._moving("unready") as holder:
            self.case.exec(holder, "sh", "-c", f"rm {PAGE}")
        self.case.exec(holder, "sh", "-c", f"hostname >{PAGE}")

    def delete_holder(self):
        with self._moving("deleted") as holder:
            self.case.api.delete("Pod", holder)

    def update(self):
        with self._moving("updated") as holder:
            template = {"metadata": {"annotations": {"replaces": holder}}}
            self.case.api.patch("Deployment", self.name, {"spec": {"template": template}})

    @contextlib.contextmanager
    def _moving(self, cause):
        """Yield the holder's name. After the block, wait until another pod answers."""
        holder = self.settle()
        source, start = self._place(holder), time.monotonic()
        yield holder

        def successor():
            return (name := self.client.pod) != holder and name

        target = self._place(self.case.until(successor, f"another pod than {holder} answers", TIMEOUT))
        pause = self.client.longest_pause(start)
        sys.stdout.write(f"{self.name} is {cause}: from {source} to {target}, with a pause of {pause:.1f} s\n")

    def _place(self, pod):
        node = self.case.pod(pod)["spec"]["nodeName"]
        return f"{node} ({releases(self.cluster).get(node)})"


class Site:
    """``hub`` fails over by its Network's ``failoverSeconds``, and ``solo`` moves only in updates.

    ``pair`` has a ``failoverSeconds`` of its own between the upgrade and the rollback.
    """

    def __init__(self, cluster, case):
        self.cluster = cluster
        self.hub = Service(cluster, case, "hub", "lan", "192.168.1.50")
        self.solo = Service(cluster, case, "solo", "lan-own", "192.168.1.51")
        self.pair = Service(cluster, case, "pair", "lan-own", "192.168.1.52")
        self.services = (self.hub, self.solo, self.pair)

    def apply_lan(self, *, has_gateway):
        network = recipe().network
        network["spec"] |= {"fixed": [self.hub.item], "failoverSeconds": 3}
        if not has_gateway:
            del network["spec"]["gateways"]
        self._apply(network)

    def apply_lan_own(self, **of_pair):
        network = recipe().second_network
        network["spec"]["fixed"] = [self.solo.item, self.pair.item | of_pair]
        self._apply(network)

    def move(self):
        self.hub.fail_holder()
        self.solo.update()
        self.hub.delete_holder()

    def move_until_rolled_out(self, tag):
        """Begin when the first node has that release, and end with moves between nodes that all have it."""
        until(lambda: tag in releases(self.cluster).values(), f"an agent of {tag} serves", TIMEOUT)
        while not is_rolled_out(self.cluster, tag):
            self.move()
        self.move()

    def _apply(self, network):
        self.cluster.api.apply(network)
        wait_ready(self.cluster, network["metadata"]["name"])


@pytest.fixture
def site(cluster, case):
    """The last release with the three services."""
    site = Site(cluster, case)
    cluster.install({"image.tag": RELEASED, "uninstall.enabled": False}, "--wait", chart=released_chart())
    cluster.switch.ip(f"address add {recipe().gateway} dev {LINK}")
    try:
        site.apply_lan(has_gateway=False)
        site.apply_lan_own()
        with contextlib.ExitStack() as stack:
            for service in site.services:
                service.create(replicas=3 if service is site.hub else 1)
                stack.enter_context(service.client.asking(cluster.switch))
            for service in site.services:
                service.settle()
            until(lambda: is_rolled_out(cluster, RELEASED), "the last release is available", TIMEOUT)
            yield site
    finally:
        cluster.switch.ip(f"address flush dev {LINK} to {recipe().gateway}", f"link set {LINK} promisc off")
        cluster.kubectl("delete", "deployments,pods", "--all", f"--namespace={case.namespace}", "--wait=false")
        case.until(lambda: not case.api.list("Pod") and not case.api.list("ResourceClaim"), "the pods are gone")
        cluster.kubectl("delete", "networks,addressreservations", "--all")
        until(lambda: not generated(cluster), "the generated objects are gone", TIMEOUT)
        cluster.uninstall()


@pytest.mark.timeout(3600)
def test_addresses_move_between_the_releases_and_never_have_two_pods(cluster, case, site):
    hub, pair = site.hub, site.pair
    first_holder = pair.settle()
    dragoman(cluster, "config", "check", "--cluster")
    cluster.helm("upgrade", helm.NAME, str(helm.CHART), "--reset-then-reuse-values", f"--set=image.tag={STANDARD}")
    site.move_until_rolled_out(STANDARD)
    assert pair.settle() == first_holder

    # The steps that turn on what is new.
    site.apply_lan(has_gateway=True)
    case.delete(*hub.standbys())
    for name in hub.standbys():
        case.until(lambda name=name: hears_holder(case, case.pod(name)), f"{name} hears its holder")
    hub.delete_holder()
    site.apply_lan_own(failoverSeconds=3)
    pair.scale(2)
    pair.fail_holder()
    second_holder = pair.settle()

    site.apply_lan_own()
    cluster.helm("rollback", helm.NAME, "1")
    site.move_until_rolled_out(RELEASED)
    assert pair.settle() == second_holder
    with pytest.raises(ApiError, match="failoverSeconds"):
        site.apply_lan_own(failoverSeconds=3)

    # The last release unmutes a link that today's has muted.
    pair.delete_holder()
    assert pair.client.pod == first_holder
    pair.scale(1)
    for service in site.services:
        service.settle()
        assert service.client.arp_requests(answered_by=1) > 0
        assert service.client.arp_requests(answered_by=2) == 0, service.name
    dragoman(cluster, "status", "--cluster")
