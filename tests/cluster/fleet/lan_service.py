"""The objects of docs/workloads/lan-service.md for these nodes, and what its pods report."""

import re
from typing import NamedTuple

import yaml

from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import agent_image, image

LINK = "uplink0"
"""The page's ``eth1``."""
_PAGE = agent_image.WORKSPACE / "docs/workloads/lan-service.md"


class Recipe(NamedTuple):
    network: Object
    deployment: Object
    second_network: Object
    """For a standby that needs the LAN."""

    @property
    def gateway(self) -> str:
        """The router's address with its prefix length, which the switch must have to be the witness."""
        return f"{self.network['spec']['gateways'][0]}/24"


def recipe() -> Recipe:
    text = _PAGE.read_text().replace("eth1", LINK).replace("busybox:1.37", image.BUSYBOX)
    blocks = re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)
    return Recipe(*(body for block in blocks for body in yaml.safe_load_all(block)))


def hears_holder(case: Case, pod: Object) -> bool:
    """Return whether a pod stands by with carrier, and reports that the holder answers on the wire."""
    return any(
        data.get("addresses", {}).get("role") == "standby"
        and not data.get("attachment", {}).get("lacksCarrier")
        and data.get("attachment", {}).get("holder", {}).get("answers")
        for data in _status_data(case, pod)
    )


def has_role(case: Case, pod: Object, role: str) -> bool:
    return any(data.get("addresses", {}).get("role") == role for data in _status_data(case, pod))


def _status_data(case: Case, pod: Object) -> list[Object]:
    name = pod["status"].get("extendedResourceClaimStatus", {}).get("resourceClaimName")
    claim = (name and case.api.get("ResourceClaim", name)) or {}
    return [device.get("data", {}) for device in claim.get("status", {}).get("devices", ())]
