"""A pod that has inherited IPv4 forwarding does not route on its link, unless it is meant to."""

from tests.cluster.harness import objects
from tests.cluster.harness.scenarios import witness

ROUTER = {"securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}
LOOK = f"cd /proc/sys/net/ipv4/conf; echo $(cat eth0/forwarding net1/forwarding); {objects.FOREVER}"


def test_only_a_pod_that_can_be_a_router_forwards_on_its_link(case):
    app = objects.container("app", "nic", script=LOOK)
    containers = {"plain": app, "router": app | ROUTER}
    case.create(witness.nic(device_class="uplink"))
    with witness.held(case, *containers) as all_held:
        for name, container in containers.items():
            case.create(objects.pod(name, objects.of_template("nic"), containers=[container]))
        all_held()
        # The kernel copies the value from the machine's first namespace, which a test must not change.
        for handle in witness.namespaces(case):
            case.node.run("ip", "netns", "exec", handle.name, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward")

    case.running(*containers)
    seen = {name: case.until(lambda name=name: case.log(name).split(), f"{name} has looked") for name in containers}
    assert seen == {"plain": ["1", "0"], "router": ["1", "1"]}
