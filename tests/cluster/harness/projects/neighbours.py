"""Small programs that treat definitions and pods as other projects' controllers and webhooks do.

Each is a context manager that works in a thread until the block ends. None needs Multus.
"""

import base64
import contextlib
import copy
import hashlib
import http.server
import json
import ssl
import threading
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from http import HTTPStatus
from typing import Self

from tests.cluster.harness import objects
from tests.cluster.harness.api import Api, ApiError, Object
from tests.cluster.harness.nodes import parts
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.projects.multus import NETWORKS, annotated
from tests.cluster.harness.waiting import PAUSE, until

RESOURCE, NODE_SELECTOR = "k8s.v1.cni.cncf.io/resourceName", "k8s.v1.cni.cncf.io/nodeSelector"
_DEFINITION = "NetworkAttachmentDefinition"


class Controller:
    """Calls ``reconcile`` over and over. An error that it does not expect is raised by ``wait`` and at the end."""

    def __init__(self, node: Node, namespace: str) -> None:
        self.api = node.connect().within(namespace)
        self._passes = 0
        self._error: Exception | None = None
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, name=type(self).__name__)

    def __enter__(self) -> Self:
        self.reconcile()
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()
        self.api.close()
        if self._error:
            raise self._error

    def reconcile(self) -> None:
        raise NotImplementedError

    def wait(self, passes: int = 1) -> None:
        """Wait for this many passes that begin after the call."""
        goal = self._passes + passes + 1
        until(lambda: self._error or self._passes >= goal, f"{self._thread.name} has made {passes} passes")
        if self._error:
            raise self._error

    def _run(self) -> None:
        while not self._stopped.wait(PAUSE):
            try:
                self.reconcile()
            except OSError:
                continue  # the API server is busy or away
            except Exception as error:  # noqa: BLE001 - raised in the test's thread
                self._error = error
                return
            self._passes += 1


class SriovOperator(Controller):
    """Keeps a definition as it generated it. ``undone`` counts the changes that it has reverted.

    sriov-network-operator 249e2001, controllers/generic_network_controller.go: a definition whose spec or annotations
    differ in any way is replaced. bindata/manifests/cni-config/sriov/sriov-cni-config.yaml has the annotations.
    """

    def __init__(self, node: Node, namespace: str, definition: Object) -> None:
        super().__init__(node, namespace)
        self.undone = 0
        self.definition = copy.deepcopy(definition)
        metadata = self.definition["metadata"]
        owner = f"SriovNetwork.sriovnetwork.openshift.io/sriov-network-operator/{metadata['name']}"
        metadata.setdefault("annotations", {})["sriovnetwork.openshift.io/owner-ref"] = owner

    def reconcile(self) -> None:
        wanted = self.definition
        metadata = wanted["metadata"]
        if (found := self.api.get(_DEFINITION, metadata["name"])) is None:
            self.api.create(wanted)
        elif (found["spec"], found["metadata"].get("annotations")) != (wanted["spec"], metadata["annotations"]):
            body = wanted | {"metadata": metadata | {"resourceVersion": found["metadata"]["resourceVersion"]}}
            try:
                self.api.request("PUT", self.api.path(_DEFINITION, metadata["name"]), body)
            except ApiError as error:
                if error.code != HTTPStatus.CONFLICT:
                    raise
            else:
                self.undone += 1


class Longhorn(Controller):
    """Keeps a pod on each node, on the storage network ``namespace/name``. ``deleted`` has the reason of each deletion.

    longhorn-manager 5ddaa369: controller/instance_manager_controller.go deletes an idle pod whose annotation is not
    the text of types/types.go, and controller/backing_image_manager_controller.go one whose nodeName is not its node.
    """

    def __init__(self, node: Node, namespace: str, network: str, nodes: Sequence[str]) -> None:
        super().__init__(node, namespace)
        self.pods = {f"instance-manager-{each}": each for each in nodes}
        self.deleted: list[str] = []
        self._annotation = json.dumps([_entry(network, "lhnet1")])

    def reconcile(self) -> None:
        labels = {"longhorn.io/component": "instance-manager"}
        for name, node in self.pods.items():
            # Longhorn's watch shows it a new pod as the API server returns it here, before the scheduler acts.
            pod = self.api.get("Pod", name) or self.api.create(
                annotated(name, self._annotation, labels=labels, nodeName=node, restartPolicy="Never")
            )
            if not pod["metadata"].get("deletionTimestamp") and (reason := self._difference(pod, node)):
                self.deleted.append(f"{name}: {reason}")
                self.api.delete("Pod", name)

    def _difference(self, pod: Object, node: str) -> str:
        if pod["spec"].get("nodeName") != node:
            return "nodeName differs"
        return "the annotation differs" if _annotations(pod).get(NETWORKS) != self._annotation else ""


class KubeVirt(Controller):
    """Keeps the launcher pod of a VM that has the networks ``namespace/name``. Append to ``networks`` to hot-plug one.

    ``patches`` counts the accepted patches of the annotation, and ``refusals`` has the errors of the others.
    ``volume_passes`` counts the passes that got as far as the VM's volumes.

    kubevirt d923fdb8: pkg/network/multus/annotation.go writes the annotation, and pkg/network/multus/nad.go finds the
    resources for the limits. While the VM's networks are not those of the pod, pkg/network/pod/annotations/generator.go
    compares the annotation, and pkg/virt-controller/watch/vmi/lifecycle.go patches it and ends the pass if that fails.
    """

    def __init__(self, node: Node, namespace: str, name: str, networks: Sequence[str]) -> None:
        super().__init__(node, namespace)
        self.pod = f"virt-launcher-{name}"
        self.networks = list(networks)
        self.patches = self.volume_passes = 0
        self.refusals: list[str] = []
        self._plugged: list[str] = []

    @staticmethod
    def interface(network: str) -> str:
        """Return the name of a network's link in the pod."""
        return f"pod{hashlib.sha256(network.encode()).hexdigest()[:11]}"

    def reconcile(self) -> None:
        networks = list(self.networks)
        entries = [_entry(each, self.interface(each)) for each in networks]
        text = json.dumps(entries, separators=(",", ":")) if entries else ""
        if (pod := self.api.get("Pod", self.pod)) is None:
            pod = annotated(self.pod, text, labels={"kubevirt.io": "virt-launcher"}, restartPolicy="Never")
            pod["spec"]["containers"][0]["resources"]["limits"] = _limits(_definitions(self.api, entries))
            self.api.create(pod)
            self._plugged = networks
        elif pod["status"]["phase"] == "Running" and not pod["metadata"].get("deletionTimestamp"):
            is_current = networks == self._plugged or _annotations(pod).get(NETWORKS, "") == text
            self.volume_passes += is_current or self._patch(text)

    def _patch(self, text: str) -> bool:
        patch = [{"op": "add", "path": f"/metadata/annotations/{NETWORKS.replace('/', '~1')}", "value": text}]
        path = self.api.path("Pod", self.pod)
        try:
            self.api.raw("PATCH", path, text=json.dumps(patch), content="application/json-patch+json")
        except ApiError as error:
            if error.code != HTTPStatus.NOT_FOUND:
                self.refusals.append(str(error))
            return False
        self.patches += 1
        return True


type Mutation = Callable[[Api, Object], Object]
"""Returns the changed parts of a pod, by their JSON pointers."""


def injector(node: Node, namespace: str) -> contextlib.AbstractContextManager[None]:
    """Run a webhook for the new pods of a namespace.

    network-resources-injector 61d01b9, pkg/webhook/webhook.go: from the definitions that the annotation names, a pod
    gets their node selector, limits for their resources, and with those /etc/podnetinfo. Other pods pass unchanged.
    """
    return _webhook(node, namespace, "network-resources-injector-config", ["CREATE"], _injected)


def ipam_extensions(node: Node, namespace: str) -> contextlib.AbstractContextManager[None]:
    """Run a webhook for the new and the changed pods of a namespace.

    kubevirt/ipam-extensions edb24dec, pkg/ipamclaimswebhook/podmutator.go: in a virtual machine's pod, each entry of
    the annotation whose definition has allowPersistentIPs gets the name of an IPAMClaim, which pkg/claims/claims.go
    makes of the names of the machine and its network. A pod without the annotation passes unchanged.
    """
    return _webhook(node, namespace, "ipam-claims", ["CREATE", "UPDATE"], _with_references)


def mesh(node: Node, namespace: str) -> contextlib.AbstractContextManager[None]:
    """Run a webhook that appends default/istio-cni to the networks of each new pod, as Istio does under Multus."""
    return _webhook(node, namespace, "mesh", ["CREATE"], _with_mesh)


def _with_mesh(_api: Api, pod: Object) -> Object:
    text = _annotations(pod).get(NETWORKS, "")
    if "istio-cni" in text:
        return {}
    return {"/metadata/annotations": _annotations(pod) | {NETWORKS: f"{text}, default/istio-cni".removeprefix(", ")}}


@contextlib.contextmanager
def _webhook(node: Node, namespace: str, name: str, operations: Sequence[str], mutate: Mutation) -> Iterator[None]:
    """Serve over HTTPS on the API server's loopback."""
    control_plane = node.control_plane
    certificate = parts.server_certificate(control_plane.disk)  # it is valid for 127.0.0.1
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, certificate.with_suffix(".key"))
    with control_plane.spaces.network():
        server = _Webhook(node.connect().within(namespace), mutate)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    webhook = {
        "name": f"{name}.k8s.io",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "timeoutSeconds": 30,
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        "rules": [{"operations": operations, "apiGroups": ["apps", ""], "apiVersions": ["v1"], "resources": ["pods"]}],
        "clientConfig": {
            "url": f"https://127.0.0.1:{server.server_port}/mutate",
            "caBundle": base64.b64encode(certificate.read_bytes()).decode(),
        },
    }
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}
    api = node.api.within(namespace)

    def is_called() -> bool:
        before = server.reviews
        api.request("POST", api.path("Pod"), objects.pod("probe"), query={"dryRun": "All"})
        return server.reviews > before

    threading.Thread(target=server.serve_forever, name=name).start()
    try:
        api.create(head | {"metadata": {"name": name}, "webhooks": [webhook]})
        until(is_called, "the API server calls the webhook")
        yield
        api.delete(head["kind"], name)
        until(lambda: not is_called(), "the API server no longer calls the webhook")
    finally:
        server.shutdown()
        server.server_close()
        server.api.close()
        api.delete(head["kind"], name)


class _Webhook(http.server.ThreadingHTTPServer):
    def __init__(self, api: Api, mutate: Mutation) -> None:
        super().__init__(("127.0.0.1", 0), _Review)
        self.mutate = mutate
        self.api = api
        self.reviews = 0


class _Review(http.server.BaseHTTPRequestHandler):
    server: _Webhook

    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        response = {"uid": request["uid"], "allowed": True}
        if changes := self.server.mutate(self.server.api, request["object"]):
            patch = json.dumps([{"op": "replace", "path": path, "value": value} for path, value in changes.items()])
            response |= {"patchType": "JSONPatch", "patch": base64.b64encode(patch.encode()).decode()}
        body = json.dumps(review | {"response": response}).encode()
        self.server.reviews += 1
        self.send_response(HTTPStatus.OK)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


def _with_references(api: Api, pod: Object) -> Object:
    annotations = _annotations(pod)
    if not ((machine := annotations.get("kubevirt.io/domain")) and (text := annotations.get(NETWORKS))):
        return {}
    entries = json.loads(text)
    for entry in entries:
        if any(json.loads(each["spec"]["config"]).get("allowPersistentIPs") for each in _definitions(api, [entry])):
            entry["ipam-claim-reference"] = f"{machine}.{entry['name']}"
    changed = annotations | {NETWORKS: json.dumps(entries, separators=(",", ":"))}
    return {} if entries == json.loads(text) else {"/metadata/annotations": changed}


def _injected(api: Api, pod: Object) -> Object:
    spec = _injected_spec(api, pod)
    return {} if spec == pod["spec"] else {"/spec": spec}


def _injected_spec(api: Api, pod: Object) -> Object:
    spec: Object = copy.deepcopy(pod["spec"])
    text = _annotations(pod).get(NETWORKS, "")
    entries = (
        json.loads(text) if "[" in text else [_entry(*each.strip().split("@")) for each in text.split(",") if each]
    )
    definitions = _definitions(api, entries)
    for each in definitions:
        if selector := _annotations(each).get(NODE_SELECTOR):
            key, _, value = selector.partition("=")
            spec.setdefault("nodeSelector", {})[key.strip()] = value.strip()
    if not (limits := _limits(definitions)):
        return spec
    resources = spec["containers"][0].setdefault("resources", {})
    for part in ("requests", "limits"):
        resources[part] = limits | resources.get(part, {})
    if all(each["name"] != "podnetinfo" for each in spec.get("volumes", ())):
        items = [{"path": "annotations", "fieldRef": {"fieldPath": "metadata.annotations"}}]
        spec.setdefault("volumes", []).append({"name": "podnetinfo", "downwardAPI": {"items": items}})
        for container in spec["containers"]:
            container.setdefault("volumeMounts", []).append({"name": "podnetinfo", "mountPath": "/etc/podnetinfo"})
    return spec


def _entry(network: str, interface: str = "") -> Object:
    namespace, _, name = network.rpartition("/")
    return {"namespace": namespace, "name": name, "interface": interface}


def _definitions(api: Api, entries: Sequence[Object]) -> list[Object]:
    found = (api.within(each.get("namespace") or api.namespace).get(_DEFINITION, each["name"]) for each in entries)
    return [each for each in found if each]


def _limits(definitions: Sequence[Object]) -> dict[str, str]:
    counts = Counter(name for each in definitions if (name := _annotations(each).get(RESOURCE)))
    return {name: str(count) for name, count in counts.items()}


def _annotations(body: Object) -> dict[str, str]:
    return dict(body["metadata"].get("annotations") or {})


def wait_for_rest(api: Api, controllers: Sequence[Controller], passes: int = 50) -> None:
    """Wait until no definition and no pod of the namespace changes for this many passes of the first controller."""

    def versions() -> set[tuple[str, str]]:
        found = (*api.list(_DEFINITION, everywhere=True), *api.list("Pod"))
        return {(each["metadata"]["uid"], each["metadata"]["resourceVersion"]) for each in found}

    def is_at_rest() -> bool:
        before = versions()
        controllers[0].wait(passes)
        for each in controllers[1:]:
            each.wait()
        return versions() == before

    until(is_at_rest, "no definition or pod changes")
