"""The pods of a virtual machine that has no IPAMClaim."""

from dragoman_addresses.model._reservations import RESERVATIONS, Reservation

from .ipam_claims import owner, set_phase
from .world import PODS, until

INSTANCE = owner("VirtualMachineInstance")
EVENTS = "/api/v1/namespaces/shop/events"


def launch(world, agent, pod, node, *, is_target=False, **options):
    """Return the lease of a pod that runs."""
    (request,) = world.schedule(pod, node, **{"owner": INSTANCE, "pool": "lan", "pod_if_name": "pod1"} | options)
    if is_target:
        set_metadata(world, pod, labels={"kubevirt.io/migrationJobUID": "any"})
    lease = agent.assign(request)
    set_phase(world, pod, "Running")
    return lease


def set_metadata(world, pod, **metadata):
    body = world.api.get(f"{PODS}/{pod}")
    world.api.update(f"{PODS}/{pod}", body | {"metadata": body["metadata"] | metadata})


def holders(world):
    return [each.node for body in world.api.list(RESERVATIONS) for each in Reservation(body).holders]


def end(world, agent, lease, pod, remaining):
    set_phase(world, pod, "Succeeded")
    agent.release(lease)
    until(lambda: holders(world) == remaining, f"{pod} has released the addresses")


def warnings(world):
    events = (event for event in world.api.list(EVENTS) if event["reason"] == "AddressNotPersistent")
    return {event["involvedObject"]["name"]: event["message"] for event in events}
