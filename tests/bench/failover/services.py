"""The recipe's Deployment, and a copy whose address keepalived moves."""

import abc
import json
import re
from typing import NamedTuple

from dragoman_kit.pools.holders import FAILOVER_ANNOTATION
from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.lan_client import PORT, Client
from tests.cluster.fleet.lan_service import has_role, hears_holder, recipe
from tests.cluster.harness.api import ApiError, Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs.debian_images import KEEPALIVED

_BROKEN = "/dev/shm/broken"
"""A file that makes the server exit at its start. It outlives a container, and ends with the pod."""
_VIRTUAL_ADDRESS = "192.168.1.51"
_KEEPALIVED_CONF = f"""
global_defs {{
    script_user root
}}
vrrp_script server {{
    script "/bin/busybox wget -q -O /dev/null http://127.0.0.1:{PORT}/"
    interval 2
    fall 2
    rise 2
}}
vrrp_instance hub {{
    state BACKUP
    nopreempt
    interface lan
    virtual_router_id 51
    virtual_ipaddress {{
        {_VIRTUAL_ADDRESS}/24
    }}
    track_script {{
        server
    }}
}}
"""
_KEEPALIVED = 'echo "$CONF" >/tmp/conf; exec /usr/sbin/keepalived --dont-fork --log-console --vrrp --use-file /tmp/conf'


def _breakable_deployment() -> Object:
    deployment = recipe().deployment
    command = deployment["spec"]["template"]["spec"]["containers"][0]["command"]
    command[-1] = f"test -e {_BROKEN} && exit 1; {command[-1]}"
    return deployment


class Holder(NamedTuple):
    pod: str
    nonce: str
    """Changes with each takeover, so it also shows a move there and back."""


class Service(abc.ABC):
    """A Deployment of two replicas, and the client that asks for its address."""

    mechanism: str

    def __init__(self, case: Case, deployment: Object, address: str) -> None:
        self.case = case
        self.deployment = deployment
        self.name = deployment["metadata"]["name"]
        self.client = Client(address)
        self.title = self.mechanism
        """The heading of its column."""

    @abc.abstractmethod
    def has_standby(self, pods: list[Object]) -> bool:
        """Return whether one of these pods has the address, and the other could take it."""

    def settle(self) -> Object:
        """Wait until two current pods are ready, of which one answers and one stands by. Return the former."""
        return self.case.until(self._settled_holder, f"{self.name} has a holder and a standby", 400)

    def update(self, lifecycle: Object | None) -> None:
        """Start a rolling update that gives the server this lifecycle."""
        containers = self.deployment["spec"]["template"]["spec"]["containers"]
        containers[0]["lifecycle"] = lifecycle
        self.case.api.patch("Deployment", self.name, {"spec": {"template": {"spec": {"containers": containers}}}})

    def break_server(self, pod: str) -> None:
        """End a pod's server, and make each restart fail."""
        self.case.exec(pod, "sh", "-c", f"touch {_BROKEN}; (sleep 1; kill 1) >/dev/null 2>&1 &", container="app")

    def wait_moved(self, old: str) -> None:
        self.case.until(lambda: self.client.pod not in {"", old}, f"another pod than {old} answers")

    def _settled_holder(self) -> Object | None:
        deployment = self.case.api.get("Deployment", self.name) or {}
        status = deployment["status"]
        if (status.get("observedGeneration"), status.get("updatedReplicas")) != (
            deployment["metadata"]["generation"],
            2,
        ):
            return None
        pods = self.case.api.list("Pod", labelSelector=f"app={self.name}")
        if [is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods] != [True, True]:
            return None
        holder = next((pod for pod in pods if pod["metadata"]["name"] == self.client.pod), None)
        return holder if self.has_standby(pods) else None


class FixedAddress(Service):
    mechanism = "Dragoman"

    def __init__(self, case: Case) -> None:
        self._network = recipe().network
        (self._item,) = self._network["spec"]["fixed"]
        super().__init__(case, _breakable_deployment(), self._item["addresses"][0])

    def has_standby(self, pods: list[Object]) -> bool:
        has_holder = any(has_role(self.case, pod, "active") for pod in pods)
        return has_holder and any(hears_holder(self.case, pod) for pod in pods)

    def set_failover_seconds(self, seconds: int) -> None:
        """Edit the Network, and wait until the running pods can know."""

        def is_marked() -> bool:
            mark = self._reservation()["metadata"].get("annotations", {}).get(FAILOVER_ANNOTATION, "{}")
            return bool(json.loads(mark).get("seconds") == seconds)

        self.settle()
        self._item["failoverSeconds"] = seconds
        self.case.api.apply(self._network)
        self.case.until(is_marked, f"the reservation fails over after {seconds} s")
        self.title = f"failoverSeconds: {seconds}"

    def holder(self) -> Holder:
        spec = self._reservation()["spec"]
        return Holder(spec.get("podName", ""), spec.get("nonce", ""))

    def _reservation(self) -> Object:
        (reservation,) = self.case.until(lambda: self.case.api.list("AddressReservation"), "there is a reservation")
        return reservation


class Keepalived(Service):
    mechanism = "keepalived"

    def __init__(self, case: Case) -> None:
        deployment = _breakable_deployment()
        spec, labels = deployment["spec"], {"app": "vrrp"}
        pod = spec["template"]["spec"]
        deployment["metadata"]["name"] = labels["app"]
        spec["template"]["metadata"]["labels"] = labels
        spec["selector"] = pod["topologySpreadConstraints"][0]["labelSelector"] = {"matchLabels": labels}
        sidecar = {
            "name": "keepalived",
            "image": KEEPALIVED.reference,
            "command": ["/bin/sh", "-c", _KEEPALIVED],
            "env": [{"name": "CONF", "value": _KEEPALIVED_CONF}],
            "securityContext": {"capabilities": {"add": ["NET_ADMIN", "NET_RAW"]}},
        }
        pod["containers"].append(sidecar)
        super().__init__(case, deployment, _VIRTUAL_ADDRESS)

    def has_standby(self, pods: list[Object]) -> bool:
        states = set()
        for pod in pods:
            try:
                log = self.case.log(pod["metadata"]["name"], "keepalived")
            except ApiError:  # the container has no log yet after a reboot
                return False
            states.update(re.findall(r"Entering (\w+) STATE", log)[-1:])
        return states == {"MASTER", "BACKUP"}
