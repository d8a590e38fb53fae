"""The providers of several nodes and the controller on the embedded API server."""

import itertools
import threading
from dataclasses import replace

from dragoman_addresses import pool_provider
from dragoman_addresses.controller.loop import AddressController
from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_addresses.settings import ControllerSettings, PoolSettings
from dragoman_hookspecs import (
    AddressLease,
    Allocation,
    ApiRefused,
    AssignAddresses,
    Context,
    Device,
    Parameters,
    RecoverAddresses,
    RunController,
)
from dragoman_testkit.contract.addresses import RunningProvider
from tests.cluster.harness import waiting
from tests.objects.addresses import NODES, address_pool, node_object

DRIVER = "net.dragoman.dev"
PODS = "/api/v1/namespaces/shop/pods"
CLAIMS = "/apis/resource.k8s.io/v1/namespaces/shop/resourceclaims"
SETS = "/apis/apps/v1/namespaces/shop/statefulsets"
OWNER = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "any"}


class World:
    """Plays the scheduler and the kubelets."""

    def __init__(self, api, folder):
        self.api, self.folder, self.providers = api, folder, []
        self._controllers = []
        self._problems = {}
        self._numbers = itertools.count()
        for name in "abc":
            api.create(NODES, node_object(name))
        pool = address_pool("stable", "192.0.2.0/28", "2001:db8::/64")
        api.create(POOLS, pool | {"spec": pool["spec"] | {"stable": True}})
        api.create(POOLS, address_pool("plain", "198.51.100.0/24"))
        api.create(SETS, {"metadata": {"name": "db"}, "spec": {"replicas": 2}})

    def context(self, node):
        context = Context(node_name=node, driver_name=DRIVER, state_dir=self.folder, cdi_dir=self.folder)
        return replace(context, report_problems=lambda problems: self._problems.update({node: list(problems)}))

    def reasons(self, node):
        return [each.reason for each in self._problems.get(node, ())]

    def agent(self, node, *leases, wait=0, idle=60, cluster=None, **known):
        settings = PoolSettings(wait_seconds=wait, idle_seconds=idle)
        provider = RunningProvider(pool_provider, self.context(node), settings, "stable")
        provider.call("recover_addresses", RecoverAddresses(leases=leases, cluster=cluster or self.api, **known))
        self.providers.append(provider)
        return provider

    def controller(self, *, cluster=None, metrics=lambda _: None, **settings):
        controller = AddressController(self.context(""), ControllerSettings(**settings))
        request = RunController(cluster=cluster or self.api, stopped=threading.Event(), metrics=metrics)
        thread = threading.Thread(target=controller.run_controller, args=(request,), daemon=True)
        thread.start()
        self._controllers.append((request.stopped, thread))

    def stop_controllers(self):
        """Stop all controllers, and wait for their threads."""
        # A controller that outlives the API client raises in its thread, which fails the next test.
        while self._controllers:
            stopped, thread = self._controllers.pop()
            stopped.set()
            thread.join()

    def schedule(self, pod, node, *, claim=None, count=1, owner=OWNER, pool="stable", requested=(), **parameters):
        """Replace the pod, as a forced deletion does, and return the request for each of its devices."""
        self.api.delete(f"{PODS}/{pod}")
        uid = self.api.create(
            PODS, {"metadata": {"name": pod, "ownerReferences": [owner] if owner else []}, "spec": {}}
        )
        uid = uid["metadata"]["uid"]
        generated = {"generateName": f"{pod}-", "annotations": {"resource.kubernetes.io/pod-claim-name": "nic"}}
        if claim:
            self.api.delete(f"{CLAIMS}/{claim}")
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan", "count": count}}]}}
        body = self.api.create(CLAIMS, {"metadata": {"name": claim} if claim else generated, "spec": spec})
        devices = [f"mv{next(self._numbers)}" for _ in range(count)]
        results = [{"request": "net", "driver": DRIVER, "pool": node, "device": each} for each in devices]
        status = {"allocation": {"devices": {"results": results}}}
        self.api.update(f"{CLAIMS}/{body['metadata']['name']}/status", body | {"status": status})
        allocations = [
            Allocation(
                claim_uid=body["metadata"]["uid"],
                claim_namespace="shop",
                claim_name=body["metadata"]["name"],
                request="net",
                pool=node,
                device=Device(name=each, identity=f"tag:{each}"),
                parameters=Parameters(address_from={"pool": pool}, requested_addresses=requested, **parameters),
            )
            for each in devices
        ]
        return [AssignAddresses(lease=AddressLease.of(a), allocation=a, pod_name=pod, pod_uid=uid) for a in allocations]

    def holders(self):
        return [each["spec"].get("nodeName") for each in self.api.list(RESERVATIONS)]

    def cidrs(self):
        return {each["spec"]["cidr"] for each in self.api.list(BLOCKS)}

    def edit(self, path, **spec):
        body = self.api.get(path)
        self.api.update(path, body | {"spec": body.get("spec", {}) | spec})


class Filtered:
    """A cluster that records each request, and calls ``before(verb, path)``, which may raise."""

    def __init__(self, api):
        self._api, self._requests, self.before = api, [], lambda _verb, _path: None

    def refuse(self, status, verbs, part):
        def refuse(verb, path):
            if verb in verbs and part in path:
                raise ApiRefused("refused", status=status)

        self.before = refuse

    def count(self, verb, part):
        return sum(each == verb and part in path for each, path in self._requests.copy())

    def __getattr__(self, verb):
        def request(path, *arguments, **options):
            before = self.before
            self._requests.append((verb, path))
            before(verb, path)
            return getattr(self._api, verb)(path, *arguments, **options)

        return request


def identity(lease):
    return lease.assigned.addresses, lease.assigned.mac


def until(look, what):
    return waiting.until(look, what, 60)
