"""The API server, asked over HTTP: objects are JSON as it stands."""

import contextlib
import http.client
import json
import ssl
import threading
import time
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from tests.cluster.harness.machines.spaces import Spaces
from tests.cluster.harness.nodes import files
from tests.cluster.harness.waiting import until

type Object = dict[str, Any]

_DRA, _RBAC = "apis/resource.k8s.io/v1", "apis/rbac.authorization.k8s.io/v1"
_CRD = "CustomResourceDefinition"
_ADMISSION = "apis/admissionregistration.k8s.io/v1"
_PLACES: dict[str, tuple[str, str, bool]] = {
    "Namespace": ("api/v1", "namespaces", False),
    "Node": ("api/v1", "nodes", False),
    "Pod": ("api/v1", "pods", True),
    "Event": ("api/v1", "events", True),
    "ServiceAccount": ("api/v1", "serviceaccounts", True),
    "ConfigMap": ("api/v1", "configmaps", True),
    "ResourceQuota": ("api/v1", "resourcequotas", True),
    "DaemonSet": ("apis/apps/v1", "daemonsets", True),
    "Deployment": ("apis/apps/v1", "deployments", True),
    "StatefulSet": ("apis/apps/v1", "statefulsets", True),
    "Service": ("api/v1", "services", True),
    "EndpointSlice": ("apis/discovery.k8s.io/v1", "endpointslices", True),
    "Lease": ("apis/coordination.k8s.io/v1", "leases", True),
    "Job": ("apis/batch/v1", "jobs", True),
    "ValidatingAdmissionPolicy": (_ADMISSION, "validatingadmissionpolicies", False),
    "ValidatingAdmissionPolicyBinding": (_ADMISSION, "validatingadmissionpolicybindings", False),
    "MutatingAdmissionPolicy": (_ADMISSION, "mutatingadmissionpolicies", False),
    "MutatingAdmissionPolicyBinding": (_ADMISSION, "mutatingadmissionpolicybindings", False),
    "MutatingWebhookConfiguration": (_ADMISSION, "mutatingwebhookconfigurations", False),
    "NetworkAttachmentDefinition": ("apis/k8s.cni.cncf.io/v1", "network-attachment-definitions", True),
    "MultiNetworkPolicy": ("apis/k8s.cni.cncf.io/v1beta1", "multi-networkpolicies", True),
    "PeerSet": ("apis/dragoman.dev/v1alpha1", "peersets", False),
    "Role": (_RBAC, "roles", True),
    "RoleBinding": (_RBAC, "rolebindings", True),
    "ClusterRole": (_RBAC, "clusterroles", False),
    "ClusterRoleBinding": (_RBAC, "clusterrolebindings", False),
    "ResourceClaim": (_DRA, "resourceclaims", True),
    "ResourceClaimTemplate": (_DRA, "resourceclaimtemplates", True),
    "ResourceSlice": (_DRA, "resourceslices", False),
    "DeviceClass": (_DRA, "deviceclasses", False),
    "NodeConfig": ("apis/dragoman.dev/v1alpha1", "nodeconfigs", False),
    "NodeReport": ("apis/dragoman.dev/v1alpha1", "nodereports", False),
    "ConfigFragment": ("apis/dragoman.dev/v1alpha1", "configfragments", False),
    "ClusterConfig": ("apis/dragoman.dev/v1alpha1", "clusterconfigs", False),
    "Network": ("apis/dragoman.dev/v1alpha1", "networks", False),
    "AddressPool": ("apis/dragoman.dev/v1alpha1", "addresspools", False),
    "IPAMClaim": ("apis/k8s.cni.cncf.io/v1alpha1", "ipamclaims", True),
    "AddressBlock": ("apis/dragoman.dev/v1alpha1", "addressblocks", False),
    "AddressReservation": ("apis/dragoman.dev/v1alpha1", "addressreservations", False),
    "DeviceTaintRule": (_DRA, "devicetaintrules", False),
    "ResourcePoolStatusRequest": ("apis/resource.k8s.io/v1alpha3", "resourcepoolstatusrequests", False),
    _CRD: ("apis/apiextensions.k8s.io/v1", "customresourcedefinitions", False),
}
"""Where a kind's objects are: group and version, plural, in a namespace or not."""

_BUSY = frozenset({http.HTTPStatus.TOO_MANY_REQUESTS, *range(500, 600)})
"""What a server answers that starts, or does not get round to it: no refusal, and another try may do."""


_KEPT = 30.0
"""Seconds that a connection may be idle. The server closes it after 90, and what is sent then is lost with it."""


class ApiError(AssertionError):
    """The server refused; ``code`` is the HTTP status."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(f"{code}: {text}")
        self.code = code


class Wire:
    """A connection to the API server, kept; one that breaks is reopened. Threads take turns."""

    def __init__(self, spaces: Spaces, authority: Path, address: str = files.ADDRESS) -> None:
        self._spaces = spaces
        self._address = address
        self._authority = authority
        self._connection: http.client.HTTPSConnection | None = None
        self._used = 0.0
        self._lock = threading.Lock()

    def send(self, method: str, target: str, body: str | None, headers: dict[str, str]) -> tuple[int, str]:
        """Send a request, and give status and body of the answer. Raises ``OSError``."""
        with self._lock:
            return self._send(method, target, body, headers)

    def send_without_body(self, method: str, target: str, headers: dict[str, str]) -> None:
        """Begin a request on a new connection. The server waits for its body until ``close``. Raises ``OSError``."""
        with self._lock:
            self.close()
            self._connected().request(method, target, None, headers | {"Content-Length": "1"})

    def _send(self, method: str, target: str, body: str | None, headers: dict[str, str]) -> tuple[int, str]:
        if time.monotonic() - self._used > _KEPT:
            self.close()
        for last in (method == "POST", True):
            try:
                connection = self._connected()
                connection.request(method, target, body, headers)
                answer = connection.getresponse()
                text = answer.read().decode()
            except (http.client.HTTPException, OSError) as error:
                self.close()
                if last:
                    raise ConnectionError(f"{method} {target}: {error}") from error
            else:
                self._used = time.monotonic()
                return answer.status, text
        raise AssertionError("the last try answers or raises")

    def close(self) -> None:
        """Close it; the next request makes another."""
        if self._connection:
            self._connection.close()
            self._connection = None

    def _connected(self) -> http.client.HTTPSConnection:
        if self._connection is None:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
            context.load_verify_locations(self._authority)
            connection = http.client.HTTPSConnection(self._address, 6443, timeout=60, context=context)
            try:
                with self._spaces.network():
                    connection.connect()
            except BaseException:
                connection.close()
                raise
            self._connection = connection
        return self._connection


class Api:
    """The API server as who holds ``token`` sees it. Names without a namespace are in ``namespace``.

    What cannot be sent, or is not answered as the server is too busy, raises ``OSError``; what is refused ``ApiError``.
    """

    def __init__(self, wire: Wire, token: str = "admin", namespace: str = "default") -> None:
        self.namespace = namespace
        self._wire = wire
        self._token = token

    def within(self, namespace: str) -> Api:
        """Return the same for another namespace."""
        return Api(self._wire, self._token, namespace)

    def bearing(self, token: str) -> Api:
        """Return the same for who holds another token."""
        return Api(self._wire, token, self.namespace)

    def close(self) -> None:
        """Close the connection; the next request makes another."""
        self._wire.close()

    def get(self, kind: str, name: str) -> Object | None:
        """Return an object, or None when there is none."""
        try:
            return self.request("GET", self.path(kind, name))
        except ApiError as error:
            if error.code == http.HTTPStatus.NOT_FOUND:
                return None
            raise

    def list(self, kind: str, *, everywhere: bool = False, **query: str) -> list[Object]:
        """List objects of the namespace, or of all; ``query`` as the API has it (``fieldSelector`` and so on)."""
        group, plural, namespaced = _PLACES[kind]
        path = f"/{group}/{plural}" if everywhere or not namespaced else self.path(kind)
        items: list[Object] = self.request("GET", path, query=query)["items"]
        return items

    def create(self, manifest: Object) -> Object:
        """Create an object."""
        return self.request("POST", self.path(manifest["kind"]), manifest)

    def apply(self, manifest: Object) -> Object:
        """Create an object or make it as the manifest says."""
        namespace = manifest["metadata"].get("namespace")
        path = (self.within(namespace) if namespace else self).path(manifest["kind"], manifest["metadata"]["name"])
        query = {"fieldManager": "tests", "force": "true"}
        return self.request("PATCH", path, manifest, query=query, content="application/apply-patch+yaml")

    def patch(self, kind: str, name: str, change: Object, sub: str = "") -> Object:
        """Change an object, or its subresource ``sub``, by a merge patch."""
        path = self.path(kind, name) + (f"/{sub}" if sub else "")
        return self.request("PATCH", path, change, content="application/merge-patch+json")

    def delete(self, kind: str, name: str, *, grace: int | None = None) -> None:
        """Delete an object; that it is gone already is fine. ``grace`` 0 is without waiting for the node."""
        options = {} if grace is None else {"gracePeriodSeconds": str(grace)}
        try:
            self.request("DELETE", self.path(kind, name), query=options)
        except ApiError as error:
            if error.code != http.HTTPStatus.NOT_FOUND:
                raise

    def delete_crds(self, *names: str) -> None:
        """Delete CRDs, and wait until they are gone. Raises ``NotReached``."""
        for name in names:
            self.delete(_CRD, name)

        def is_gone(name: str) -> bool:
            # After a conflict with its own status, the API server's finalizer drops a CRD for five minutes,
            # unless something else in the CRD changes.
            try:
                self.patch(_CRD, name, {"metadata": {"annotations": {"example.com/retry": str(int(time.time()) // 2)}}})
            except ApiError as error:
                return error.code == http.HTTPStatus.NOT_FOUND
            return False

        for name in names:
            until(partial(is_gone, name), f"the CRD {name} is gone")

    def path(self, kind: str, name: str = "") -> str:
        """Return the path of a kind's objects, or of one."""
        group, plural, namespaced = _PLACES[kind]
        inside = f"/namespaces/{self.namespace}" if namespaced else ""
        return f"/{group}{inside}/{plural}" + (f"/{name}" if name else "")

    def request(
        self,
        method: str,
        path: str,
        body: Object | None = None,
        *,
        query: dict[str, str] | None = None,
        content: str = "application/json",
    ) -> Object:
        """Send a request, and give what comes back as JSON. Raises ``ApiError``."""
        answer: Object = json.loads(self.raw(method, path, body, query=query, content=content))
        return answer

    def raw(
        self,
        method: str,
        path: str,
        body: Object | None = None,
        *,
        text: str | None = None,
        query: dict[str, str] | None = None,
        content: str = "application/json",
    ) -> str:
        """As ``request``, for what is no JSON, such as logs; ``text``: a body that goes out as it stands."""
        target = f"{path}?{urlencode(query)}" if query else path
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": content}
        sent = text if body is None else json.dumps(body, sort_keys=True, separators=(",", ":"))
        status, answer = self._wire.send(method, target, sent, headers)
        if status in _BUSY:
            raise ConnectionError(f"{method} {path}: {status}: {answer}")
        if status >= http.HTTPStatus.BAD_REQUEST:
            with contextlib.suppress(ValueError):
                answer = json.loads(answer)["message"]
            raise ApiError(status, f"{method} {path}: {answer}")
        return answer
