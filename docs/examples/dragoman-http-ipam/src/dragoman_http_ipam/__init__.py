"""Address provider that asks an HTTP service."""

import json
import urllib.request
from dataclasses import dataclass, field
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode

from dragoman_hookspecs import (
    HOST_ONLY,
    AddressProvider,
    AssignAddresses,
    AssignedAddresses,
    Context,
    DeviceError,
    InvalidConfig,
    RecoverAddresses,
    ReleaseAddresses,
    hookimpl,
)

TIMEOUT_SECONDS = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceSettings:
    """How to reach the service. ``cluster_name`` must differ between the clusters that share it."""

    url: str = field(metadata=HOST_ONLY)  # or a NodeConfig could send the token elsewhere
    cluster_name: str
    token: str = field(default="", metadata=HOST_ONLY)  # optional, because only the agents get it

    def __post_init__(self) -> None:
        if not self.url.startswith(("https://", "http://")):
            raise InvalidConfig.at("url", "must begin with https:// or http://")


class ServiceProvider:
    """Keeps no state: the service stores each address with its lease's ID and its node."""

    def __init__(self, context: Context, settings: ServiceSettings) -> None:
        self.settings = settings
        self.owner = f"{settings.cluster_name}/{context.node_name}"
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))  # ignores http_proxy

    @hookimpl
    def recover_addresses(self, request: RecoverAddresses) -> None:
        """Release this node's addresses that neither a lease nor a pod has."""
        known, in_pods = {lease.id for lease in request.leases}, request.unrecorded()
        for held in self._call("GET", f"/leases?{urlencode({'owner': self.owner})}", "list this node's addresses"):
            if held["id"] not in known and held["address"].partition("/")[0] not in in_pods:
                self._call("DELETE", f"/leases/{held['id']}", f"release {held['address']}")

    @hookimpl
    def assign_addresses(self, request: AssignAddresses) -> AssignedAddresses:
        """Get an address, with its prefix length."""
        lease = request.lease
        wanted = {"source": lease.source, "owner": self.owner}
        answer = self._call("PUT", f"/leases/{lease.id}", f"get an address from {lease.source}", wanted)
        return AssignedAddresses(addresses=(answer["address"],))

    @hookimpl
    def release_addresses(self, request: ReleaseAddresses) -> None:
        """Release by the lease's ID. The service accepts an unknown one."""
        self._call("DELETE", f"/leases/{request.lease.id}", f"release an address of {request.lease.source}")

    def _call(self, method: str, path: str, purpose: str, body: object = None) -> Any:
        url = self.settings.url.rstrip("/")
        data = json.dumps(body).encode() if body else None
        request = urllib.request.Request(url + path, data, method=method)  # noqa: S310 - the settings check the scheme
        request.add_header("Content-Type", "application/json")
        request.add_unredirected_header("Authorization", f"Bearer {self.settings.token.strip()}")
        try:
            with self.opener.open(request, timeout=TIMEOUT_SECONDS) as response:
                return json.loads(response.read() or "null")
        except HTTPError as error:
            with error:
                detail = error.read().decode(errors="replace")  # whole, since Dragoman cannot hide half a token
            raise DeviceError(f"cannot {purpose}: {url} answered {error.code}: {detail}") from error
        except (OSError, HTTPException, ValueError) as error:
            raise DeviceError(f"cannot {purpose} at {url}: {error}") from error


plugin = AddressProvider(type="httpIpam", settings_key="httpIpam", settings=ServiceSettings, create=ServiceProvider)
