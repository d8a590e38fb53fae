"""Debian's own programs behind fixed addresses, as in docs/workloads/lan-service.md. The switch is their client.

Each has one replica and the default strategy, and no item has ``failoverSeconds``, except in the page's own example.
"""

import json
import socket
import struct
from typing import NamedTuple

import pytest

from dragoman_addresses.pool.reservations._pool_watches import _NOT_OF_REPLICAS
from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.lan_service import LINK, hears_holder, recipe
from tests.cluster.fleet.networks import LIMIT, VALUES, generated, joined, wait_ready
from tests.cluster.harness.programs import build
from tests.cluster.harness.programs.debian_images import LAN_PROGRAMS
from tests.cluster.harness.waiting import until

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
]

DNS, HTTP = 53, 8080
TXT_QUERY = struct.pack("!6H", 1, 0x0100, 1, 0, 0, 0) + b"\x03pod\x03lan\x00" + struct.pack("!2H", 16, 1)
"""For the name ``pod.lan``, whose record has the name of the server's pod."""
DNSMASQ = """
exec /usr/sbin/dnsmasq --keep-in-foreground --log-facility=- --no-resolv --bind-interfaces --interface=lan,eth0 \
    --txt-record=pod.lan,$HOSTNAME $OPTION
"""
UNBOUND = """
cat >/tmp/conf <<END
server:
    interface: 0.0.0.0
    interface: ::0
    access-control: 0.0.0.0/0 allow
    access-control: ::/0 allow
    use-syslog: no
    local-data: 'pod.lan. TXT "$HOSTNAME"'
END
exec /usr/sbin/unbound -d -c /tmp/conf $OPTION
"""
SUBSCRIBER = f"""
mkdir -p /tmp/www; cd /tmp/www; echo $HOSTNAME >index.html
trap exit TERM
mosquitto_sub -h $BROKER -i $HOSTNAME -t lamp $OPTION >>index.html &
until grep -q retained index.html; do kill -0 $! || exit 1; sleep 0.2; done
busybox httpd -f -p {HTTP} & wait
"""
"""Becomes ready only once it has a message from the broker on the LAN. Its page has its name and all messages."""
BROKER = "printf 'listener 1883\\nallow_anonymous true\\n' >/tmp/conf; exec /usr/sbin/mosquitto -c /tmp/conf"


class Program(NamedTuple):
    name: str
    script: str
    port: int
    addresses: tuple[str, str]
    networks: tuple[str, ...] = ("lan",)


MQTT = Program("mqtt", SUBSCRIBER, HTTP, ("192.168.1.55", "fd00:1::55"), ("lan", "lan-own"))
PROGRAMS = (
    Program("dnsmasq", DNSMASQ, DNS, ("192.168.1.53", "fd00:1::53")),
    Program("unbound", UNBOUND, DNS, ("192.168.1.54", "fd00:1::54")),
    MQTT,
)


@pytest.fixture(scope="module")
def _release(session_cluster):
    cluster = session_cluster
    cluster.repair()
    cluster.install(VALUES, "--wait")
    own = [f"{recipe().gateway} dev {LINK}", f"fd00:1::1/64 dev {LINK} nodad"]
    cluster.switch.ip(*(f"address add {each}" for each in own))
    yield
    cluster.switch.ip(*(f"address delete {each}" for each in own))
    cluster.uninstall()


@pytest.fixture
def lan(_release, cluster, case):
    """The page's objects, not yet applied. Afterwards all workloads and Networks are deleted."""
    yield recipe()
    cluster.kubectl("uncordon", *(node.name for node in cluster.nodes))
    kinds = "deployments,statefulsets,daemonsets,pods"
    cluster.kubectl("delete", kinds, "--all", f"--namespace={case.namespace}", "--wait=false")
    case.until(lambda: not case.api.list("Pod") and not case.api.list("ResourceClaim"), "the pods are gone")
    cluster.kubectl("delete", "networks,addressreservations", "--all")
    until(lambda: not generated(cluster), "the generated objects are gone")


def apply_network(cluster, network, **spec):
    cluster.api.apply(network | {"spec": network["spec"] | spec})
    wait_ready(cluster, network["metadata"]["name"])


def schedule_on(cluster, number):
    for node in cluster.nodes:
        cluster.api.patch("Node", node.name, {"spec": {"unschedulable": node.number != number}})


def drain(cluster, number):
    cluster.kubectl("drain", f"node-{number}", "--ignore-daemonsets", "--delete-emptydir-data", limit=300)


def pod_spec(script, port, networks, **env):
    container = {
        "name": "app",
        "image": LAN_PROGRAMS.reference,
        "command": ["/bin/sh", "-c", script],
        "env": [{"name": name, "value": value} for name, value in env.items()],
        "readinessProbe": {"tcpSocket": {"port": port}, "periodSeconds": 2, "timeoutSeconds": 10},
        "resources": {"limits": {LIMIT + network: 1 for network in networks}},
    }
    return {"containers": [container]}


def workload(kind, name, spec, **labels):
    template = {"metadata": {"labels": {"app": name} | labels}, "spec": spec}
    body = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": body}


def roll_out(case, broker, version, option=""):
    for program in PROGRAMS:
        spec = pod_spec(program.script, program.port, program.networks, BROKER=broker, OPTION=option)
        case.api.apply(workload("Deployment", program.name, spec, version=version))


def start_broker(case):
    """Run a broker with an ordinary address on the LAN, and return that."""
    spec = pod_spec(BROKER, 1883, ["lan-own"])
    case.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "broker"}, "spec": spec})
    case.until(lambda: is_ready(case.pod("broker")), "the broker is ready")
    case.exec("broker", "mosquitto_pub", "-t", "lamp", "-m", "retained", "--retain")
    return case.exec("broker", "busybox", "ip", "-o", "-4", "address", "show", "lan-own").split()[3].partition("/")[0]


def pods(case, app, version):
    return case.api.list("Pod", labelSelector=f"app={app},version={version}")


def ask(cluster, host, port):
    """Return a server's answer. The socket is connected, so an answer from another address is lost."""
    kind, request = (socket.SOCK_DGRAM, TXT_QUERY) if port == DNS else (socket.SOCK_STREAM, b"GET / HTTP/1.0\r\n\r\n")
    with cluster.switch.spaces.network():
        client = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, kind)
    with client, client.makefile("rb") as stream:
        client.settimeout(2)
        client.connect((host, port))
        client.send(request)
        return (client.recv(512) if port == DNS else stream.read()).decode("latin-1")


def wait_served(cluster, case, program, version, number):
    """Wait until the version's only pod runs on that node and answers at both addresses. Return its name."""

    def serving():
        match pods(case, program.name, version):
            case [pod] if is_ready(pod) and pod["spec"]["nodeName"] == f"node-{number}":
                name = pod["metadata"]["name"]
                return all(name in ask(cluster, host, program.port) for host in program.addresses) and name
        return None

    name = case.until(serving, f"version {version} of {program.name} serves from node-{number}")
    assert case.pod(name)["status"]["containerStatuses"][0]["restartCount"] == 0
    return name


def check_served(cluster, case, broker, version, number):
    """Check all programs, and the subscriber's old and new connections. Return the pods' names."""
    names = {program: wait_served(cluster, case, program, version, number) for program in PROGRAMS}

    subscriber, fixed = names[MQTT], MQTT.addresses[0]
    publisher = f"from-{subscriber}"
    case.exec(subscriber, "mosquitto_pub", "-h", broker, "-i", publisher, "-t", "lamp", "-m", publisher)
    case.until(lambda: publisher in ask(cluster, fixed, HTTP), f"{subscriber} still gets messages")
    case.until(lambda: f" as {publisher} " in case.log("broker"), "the broker logs the publisher")
    lines = case.log("broker").splitlines()
    assert all(f"from {fixed}:" in line for line in lines if f" as {publisher} " in line)
    assert len([line for line in lines if f" as {subscriber} " in line]) == 1, "the subscriber has had to reconnect"
    return list(names.values())


def wait_crashing(case, version):
    def crashes(program):
        statuses = (
            each for pod in pods(case, program.name, version) for each in pod["status"].get("containerStatuses", ())
        )
        return any(status["restartCount"] for status in statuses)

    case.until(lambda: all(map(crashes, PROGRAMS)), f"version {version} of each program crashes")


def test_real_programs_serve_after_an_update_a_failed_update_and_a_drain(lan, cluster, case):
    cluster.import_images(LAN_PROGRAMS.archive())
    items = [
        {"namespace": case.namespace, "podLabels": {"app": each.name}, "addresses": each.addresses} for each in PROGRAMS
    ]
    apply_network(cluster, lan.network, fixed=items)
    apply_network(cluster, lan.second_network)
    schedule_on(cluster, 3)
    broker = start_broker(case)

    schedule_on(cluster, 1)
    roll_out(case, broker, "1")
    check_served(cluster, case, broker, "1", 1)

    schedule_on(cluster, 2)
    roll_out(case, broker, "2")
    updated = check_served(cluster, case, broker, "2", 2)
    for name in updated:
        case.event(name, "AddressTakenOver")

    schedule_on(cluster, 1)
    roll_out(case, broker, "3", option="--misspelt")
    wait_crashing(case, "3")
    assert check_served(cluster, case, broker, "2", 2) == updated

    # The failed version is the only standby when the healthy one is evicted, and has to give the address back.
    drain(cluster, 2)
    replaced = check_served(cluster, case, broker, "2", 1)

    cluster.kubectl("rollout", "undo", f"--namespace={case.namespace}", "deployment", *(each.name for each in PROGRAMS))
    case.until(lambda: not case.api.list("Pod", labelSelector="version=3"), "the failed version is gone")
    assert check_served(cluster, case, broker, "2", 1) == replaced

    schedule_on(cluster, 2)
    drain(cluster, 1)
    check_served(cluster, case, broker, "2", 2)


def test_the_agents_watch_has_the_fixed_addresses_without_those_of_replicas(lan, cluster, case):
    (item,) = lan.network["spec"]["fixed"]
    apply_network(cluster, lan.network, fixed=[item | {"namespace": case.namespace}], stable=True)
    replica = joined("replica", "lan")["spec"]
    case.create(lan.deployment, workload("StatefulSet", "set", replica), workload("DaemonSet", "daemon", replica))
    case.until(lambda: len(cluster.api.list("AddressReservation")) == 5, "the hub and four replicas have reservations")

    fields = {"spec.pool": cluster.api.list("AddressReservation")[0]["spec"]["pool"]} | _NOT_OF_REPLICAS
    query = {"watch": "true", "timeoutSeconds": "5", "fieldSelector": ",".join(map("=".join, fields.items()))}
    events = cluster.api.raw("GET", cluster.api.path("AddressReservation"), query=query).splitlines()
    assert {json.loads(event)["object"]["spec"]["owner"]["kind"] for event in events} == {"FixedAddress"}

    # An agent learns whom to ask from that watch alone.
    def standbys():
        return [pod for pod in case.api.list("Pod", labelSelector="app=hub") if hears_holder(case, pod)]

    case.until(standbys, "the standby hears the holder")
