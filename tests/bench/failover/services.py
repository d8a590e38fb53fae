"""The recipe's Deployment, and a copy whose address keepalived moves."""

import abc
import re

import yaml

from tests.bench.failover.client import LINK, PORT, Client
from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import agent_image, image, keepalived

_PAGE = agent_image.WORKSPACE / "docs/workloads/lan-service.md"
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


def recipe() -> tuple[Object, Object]:
    """Return the page's Network and Deployment, with these nodes' link and image, and a way to break the server."""
    text, _ = re.findall(r"```yaml\n(.*?)```", _PAGE.read_text(), re.DOTALL)
    network, deployment = yaml.safe_load_all(text.replace("eth1", LINK).replace("busybox:1.37", image.BUSYBOX))
    command = deployment["spec"]["template"]["spec"]["containers"][0]["command"]
    command[-1] = f"test -e {_BROKEN} && exit 1; {command[-1]}"
    return network, deployment


class Service(abc.ABC):
    """A Deployment of two replicas, and the client that asks for its address."""

    title: str

    def __init__(self, case: Case, deployment: Object, address: str) -> None:
        self.case = case
        self.deployment = deployment
        self.name = deployment["metadata"]["name"]
        self.client = Client(address)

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
    title = "Dragoman"

    def __init__(self, case: Case) -> None:
        network, deployment = recipe()
        super().__init__(case, deployment, network["spec"]["fixed"][0]["addresses"][0])

    def has_standby(self, pods: list[Object]) -> bool:
        roles = set()
        for pod in pods:
            claim = self.case.claim(pod["status"]["extendedResourceClaimStatus"]["resourceClaimName"])
            for device in claim["status"].get("devices", ()):
                data = device.get("data", {})
                if not data.get("attachment", {}).get("lacksCarrier"):
                    roles.add(data.get("addresses", {}).get("role"))
        return roles == {"active", "standby"}


class Keepalived(Service):
    title = "keepalived"

    def __init__(self, case: Case) -> None:
        deployment = recipe()[1]
        spec, labels = deployment["spec"], {"app": "vrrp"}
        pod = spec["template"]["spec"]
        deployment["metadata"]["name"] = labels["app"]
        spec["template"]["metadata"]["labels"] = labels
        spec["selector"] = pod["topologySpreadConstraints"][0]["labelSelector"] = {"matchLabels": labels}
        sidecar = {
            "name": "keepalived",
            "image": keepalived.IMAGE,
            "command": ["/bin/sh", "-c", _KEEPALIVED],
            "env": [{"name": "CONF", "value": _KEEPALIVED_CONF}],
            "securityContext": {"capabilities": {"add": ["NET_ADMIN", "NET_RAW"]}},
        }
        pod["containers"].append(sidecar)
        super().__init__(case, deployment, _VIRTUAL_ADDRESS)

    def has_standby(self, pods: list[Object]) -> bool:
        states = set()
        for pod in pods:
            log = self.case.log(pod["metadata"]["name"], "keepalived")
            states.update(re.findall(r"Entering (\w+) STATE", log)[-1:])
        return states == {"MASTER", "BACKUP"}
