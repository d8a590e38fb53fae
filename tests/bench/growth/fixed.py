"""Inputs with a Network that has fixed addresses. All its pods are in one namespace, as are its items."""

import hashlib
import ipaddress
import json
from collections.abc import Iterator

from dragoman_addresses.model._identity import blank_reservation
from dragoman_addresses.model._reservations import FIXED, Owner
from dragoman_addresses.model.blocks import HOLDER_LABEL, SEGMENT_LABEL, holder_label, segment_label
from dragoman_kit.pools import ipset
from tests.bench.growth import inputs
from tests.bench.growth.inputs import DRIVER, Seed
from tests.bench.growth.programs import Sandbox, wait_until

_NAME = "lan-0"
_FIRST_FIXED, _FIRST_ORDINARY, _FIRST_SERVICE = (ipaddress.ip_address(f"10.128.{n}.10") for n in (0, 64, 128))
_ADDRESSES_OF_LIST = 7
"""Every second item has so many addresses, and the others have one. So 256 items reach the limit of 1,024."""
_UNMATCHED_PER_ITEM = 4
_OTHERS_PER_ITEM = 37
"""In a large namespace, which then has 10,000 pods at 250 items."""
_PODS_PER_NODE = 50
_ROLES = {"first-pod": "app-0", "spare-pod": "app-0", "plain-pod": "other"}
"""The seed's holder, standby and ordinary pod, each with its label."""


def network(items: int, *, failover: bool = True) -> dict:
    fixed = [
        {"namespace": "default", "podLabels": {"app": f"app-{item}"}, "addresses": _addresses(item)}
        for item in range(items)
    ]
    return inputs.network(0, ranges=["10.128.0.0/16"], fixed=fixed, **({"failoverSeconds": 5} if failover else {}))


def _addresses(item: int) -> list[str]:
    return [str(_FIRST_FIXED + 8 * item + slot) for slot in range(_ADDRESSES_OF_LIST if item % 2 else 1)]


def member(name: str, app: str) -> dict:
    body = inputs.member(name, _NAME)
    body["metadata"]["labels"] = {"app": app}
    return body


def seed_of(node: Sandbox) -> Seed:
    node.apply(network(1))
    node.wait_for_networks(1)
    for count, (name, app) in enumerate(_ROLES.items(), start=1):
        node.apply(member(name, app))
        node.wait_for_pods(count)
    wait_until(lambda: json.dumps(node.get("claims")).count("hardwareAddress") >= len(_ROLES))
    kinds = "nodes slices pods claims classes networks configfragments addresspools addressreservations addressblocks"
    seed = {f"fixed {kind}": node.get(kind) for kind in kinds.split()}
    del seed["fixed nodes"][0]["metadata"]["annotations"]  # They mark it as a sandbox.
    return seed


def manifests(items: int) -> Iterator[dict]:
    """Yield the Network, and five Deployments for each item. One in ten items matches none."""
    yield network(items, failover=False)
    for number in range((1 + _UNMATCHED_PER_ITEM) * items):
        app = f"app-{number}" if number % 10 != 9 else f"misspelt-{number}"
        yield _deployment(app, app, replicas=1)


def _deployment(name: str, app: str, replicas: int) -> dict:
    template = {"metadata": {"labels": {"app": app}}, "spec": member("", app)["spec"]}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": app}}, "template": template}
    return inputs.manifest("apps/v1", "Deployment", name, spec=spec | {"strategy": {"type": "Recreate"}})


def cluster(seed: Seed, items: int) -> Iterator[dict]:
    """Yield a dump. Each item has a holder, a waiting pod and a Job's pod, and each of its addresses a reservation."""
    dump = _Dump(seed, network(items, failover=False))
    for item in range(items):
        app, (held, *free) = f"app-{item}", _addresses(item)
        dump.add_holder(app, held)
        dump.add_waiting(app)
        dump.add_ordinary(app, job="backup")
        for address in free:
            dump.add_free_reservation(address)
        for _ in range(_UNMATCHED_PER_ITEM):
            dump.add_ordinary("other")
    yield from dump.objects


def large_namespace(seed: Seed, items: int) -> Iterator[dict]:
    """Yield a dump in which each item with one address has two standbys, and every tenth also a displaced pod."""
    dump = _Dump(seed, network(items))
    for item in range(items):
        app, (held, *free) = f"app-{item}", _addresses(item)
        dump.add_holder(app, held)
        for _ in range(0 if free else 2):
            dump.add_standby(app, held)
        if item % 10 == 0:
            dump.add_displaced(app, held)
        for _ in range(_OTHERS_PER_ITEM + bool(free)):
            dump.add_ordinary("other")
        yield _deployment(app, app, replicas=1 if free else 3)
    yield from dump.objects


def standbys(seed: Seed, count: int) -> Iterator[dict]:
    """Yield a dump with so many standbys for one address, and as many LoadBalancer Services in the Network's range."""
    dump = _Dump(seed, network(1))
    dump.add_holder("app-0", str(_FIRST_FIXED))
    for _ in range(count):
        dump.add_standby("app-0", str(_FIRST_FIXED))
    yield from dump.objects
    yield _deployment("app-0", "app-0", replicas=1 + count)
    for number in range(count):
        status = {"loadBalancer": {"ingress": [{"ip": str(_FIRST_SERVICE + number)}]}}
        service = inputs.manifest("v1", "Service", f"balancer-{number}", spec={"type": "LoadBalancer"}, status=status)
        service["metadata"] |= {"uid": inputs.uid_of("service", number)}
        yield service


class _Dump:
    """Collects copies of the seed's objects. Pods are called ``pod-0x``, ``pod-1x`` and so on."""

    def __init__(self, seed: Seed, manifest: dict) -> None:
        self._seed = seed
        self._pods = 0
        kinds = "networks", "addresspools", "classes", "configfragments"
        self.objects = inputs.copy([body for kind in kinds for body in seed[f"fixed {kind}"]], {}, 0)
        stored, pool, *_ = self.objects
        stored["spec"], pool["spec"]["fixed"] = manifest["spec"], manifest["spec"]["fixed"]
        (self._reservation,) = seed["fixed addressreservations"]
        self._fixed_block, self._block = sorted(seed["fixed addressblocks"], key=lambda body: body["spec"]["nodeName"])

    def add_holder(self, app: str, address: str) -> None:
        *_, reservation, _ = self._add_pod("first-pod", app, address, [self._reservation, self._fixed_block])
        use = {"podUID": reservation["spec"]["podUID"], "labels": {"app": app}}
        use["workload"] = {"kind": "Deployment", "name": app}
        reservation["metadata"]["annotations"]["dragoman.dev/last-use"] = json.dumps(use)

    def add_standby(self, app: str, address: str) -> None:
        self._add_pod("spare-pod", app, address)

    def add_displaced(self, app: str, address: str) -> None:
        self._add_pod("first-pod", app, address)

    def add_ordinary(self, app: str, job: str = "") -> None:
        address = _FIRST_ORDINARY + 2 * self._pods
        pod, _, block = self._add_pod("plain-pod", app, str(address), [self._block])
        block["metadata"]["name"], block["spec"]["cidr"] = f"{address}-31", f"{address}/31"
        _set_segment(block, str(address))
        if job:
            pod["metadata"]["ownerReferences"] = [_owner("batch/v1", "Job", job)]

    def add_waiting(self, app: str) -> None:
        pod, claim = self._add_pod("plain-pod", app, str(_FIRST_ORDINARY))
        del claim["status"]["devices"]
        scheduled, _ready = pod["status"]["conditions"]
        claim_status = pod["status"]["extendedResourceClaimStatus"]
        pod["status"] = {"extendedResourceClaimStatus": claim_status, "conditions": [scheduled], "phase": "Pending"}

    def add_free_reservation(self, address: str) -> None:
        originals = [self._reservation, self._fixed_block]
        reservation, block = inputs.copy(originals, self._address_words(address), len(self.objects))
        for key in ("annotations", "finalizers", "labels"):
            del reservation["metadata"][key]
        for key in ("nodeName", "lease", "nonce", "podName", "podUID"):
            del reservation["spec"][key]
        _set_segment(block, address)
        self.objects += reservation, block

    def _add_pod(self, original: str, app: str, address: str, further: list[dict] | None = None) -> list[dict]:
        """Add and return copies of one of the seed's pods, of its claim, and of the further objects."""
        number, node = self._pods, f"node-{self._pods // _PODS_PER_NODE}"
        self._pods += 1
        words = {'"sandbox"': f'"{node}"', "-sandbox-": f"-{node}-"}
        if number % _PODS_PER_NODE == 0:
            self.objects += inputs.copy([*self._seed["fixed nodes"], *self._seed["fixed slices"]], words, number)

        pod, claim = (
            next(body for body in self._seed[kind] if body["metadata"]["name"].startswith(original))
            for kind in ("fixed pods", "fixed claims")
        )
        (device,) = claim["status"]["devices"]
        words |= self._address_words(address) | {
            original: f"pod-{number}x",
            device["shareID"]: inputs.uid_of("share", number),
            device["networkData"]["ips"][0]: f"{address}/16",
            device["networkData"]["hardwareAddress"]: f"02:01:{number.to_bytes(4).hex(':')}",
            self._reservation["metadata"]["labels"][HOLDER_LABEL]: holder_label(DRIVER, node),
            self._reservation["spec"]["lease"]: hashlib.sha256(number.to_bytes(4)).hexdigest()[:32],
        }
        copies = inputs.copy([pod, claim, *(further or ())], words, len(self.objects))
        metadata, status = copies[0]["metadata"], copies[0]["status"]
        metadata["labels"] = {"app": app, "pod-template-hash": "5d4f"}
        metadata["ownerReferences"] = [_owner("apps/v1", "ReplicaSet", f"{app}-5d4f")]
        status["conditions"].append({"type": "Ready", "status": "True"})  # Otherwise the controller keeps polling.
        if self._fixed_block in (further or ()):
            _set_segment(copies[-1], address)
        self.objects += copies
        return copies

    def _address_words(self, address: str) -> dict[str, str]:
        reservation = blank_reservation(DRIVER, _NAME, "default", Owner(kind=FIXED, name=address), device="")
        words = {f'"{_FIRST_FIXED}{end}': f'"{address}{end}' for end in ('"', "-32", "/32")}
        return words | {self._reservation["metadata"]["name"]: reservation.name}


def _owner(api_version: str, kind: str, name: str) -> dict:
    return {"apiVersion": api_version, "kind": kind, "name": name, "uid": inputs.uid_of(name, 0), "controller": True}


def _set_segment(block: dict, address: str) -> None:
    block["metadata"]["labels"][SEGMENT_LABEL] = segment_label(ipset.number(address))
