"""The IPAMClaim of a virtual machine, and its owners."""

from dragoman_addresses.pool.reservations._ipam_claims import ipam_claim_path

from .world import PODS

NAME = "web.lan"
PATH = ipam_claim_path("shop", NAME)


def owner(kind, name="web", uid=None, api="kubevirt.io/v1"):
    return {"apiVersion": api, "kind": kind, "name": name, "uid": uid or f"{kind}-{name}", "controller": True}


def create_claim(world, *owners, network="lan", namespace="shop"):
    body = {"metadata": {"name": NAME, "ownerReferences": list(owners)}, "spec": {"network": network, "interface": ""}}
    world.api.create(ipam_claim_path(namespace, NAME).removesuffix(f"/{NAME}"), body)


def set_phase(world, pod, phase):
    world.api.update(f"{PODS}/{pod}/status", world.api.get(f"{PODS}/{pod}") | {"status": {"phase": phase}})


def status(world):
    return world.api.get(PATH).get("status")
