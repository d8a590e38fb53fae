"""Finds the ResourceClaims of the pods on this node, by way of the pods that name them.

``of_node`` reads all of them. ``of_pod`` returns the claim names of one pod, from a watch of the node's pods if that
has seen the pod, and otherwise with a request. ``may_route`` and ``may_tag`` answer from the same source.
"""

import asyncio
from collections import ChainMap
from collections.abc import Container, Iterator
from typing import NamedTuple

import msgspec
from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.kube.claims.reader import ClaimReader
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.retry import with_retries
from dragoman.kube.client.watch import WatchEvent, watch_query
from dragoman.model.claims import forwarding
from dragoman.model.claims.claim import Claim, NodeClaimsRead
from dragoman.model.claims.closed_vlans import MayTag
from dragoman.model.claims.sandboxes import PodRef
from dragoman.model.errors import ClaimNotFound, Refused, Unavailable
from dragoman_hookspecs import api_path, field_selector

_PODS = "/api/v1/pods"
_POD_TIMEOUT = 5.0
"""Seconds for looking up one pod."""
_REMEMBERED_PODS = 256
_FORBIDDEN_RETRY = 300.0
"""Seconds until a watch that the server has forbidden is tried again."""

type Name = tuple[str, str]
"""Namespace and name of a claim."""


class PodClaim(msgspec.Struct, rename="camel"):
    """An entry of ``spec.resourceClaims`` or ``status.resourceClaimStatuses``; that of a template has no claim name."""

    resource_claim_name: str | None = None


class Sysctl(msgspec.Struct):
    """An entry of a pod's ``securityContext.sysctls``."""

    name: str = ""
    value: str = ""


class Capabilities(msgspec.Struct):
    """A container's ``securityContext.capabilities``."""

    add: list[str] | None = None


class Security(msgspec.Struct):
    """The ``securityContext`` of a pod or a container."""

    sysctls: list[Sysctl] | None = None
    privileged: bool | None = None
    capabilities: Capabilities | None = None

    @property
    def has_net_admin(self) -> bool:
        """Whether a container can configure its pod's links."""
        added = self.capabilities.add if self.capabilities else None
        return bool(self.privileged) or forwarding.can_configure_network(added or ())

    @property
    def may_route(self) -> forwarding.MayRoute:
        """For which IP versions it turns forwarding on, or lets a container set up a router."""
        sysctls = {sysctl.name: sysctl.value for sysctl in self.sysctls or ()}
        ipv4 = forwarding.is_turned_on_by(sysctls) or self.has_net_admin
        return forwarding.MayRoute(ipv4=ipv4, ipv6=ipv4 or forwarding.asks_for(sysctls, version=6))


class PodContainer(msgspec.Struct, rename="camel"):
    """An entry of ``spec.containers`` or ``spec.initContainers``."""

    security_context: Security | None = None


class Spec(msgspec.Struct, rename="camel"):
    """``spec``."""

    resource_claims: list[PodClaim] | None = None
    security_context: Security | None = None
    containers: list[PodContainer] | None = None
    init_containers: list[PodContainer] | None = None


class Summary(NamedTuple):
    """What is remembered of a pod."""

    claim_names: set[str]
    may_route: forwarding.MayRoute
    may_tag: MayTag


class Status(msgspec.Struct, rename="camel"):
    """``status``."""

    resource_claim_statuses: list[PodClaim] | None = None
    extended_resource_claim_status: PodClaim | None = None


class Owner(msgspec.Struct, rename="camel"):
    """An entry of ``metadata.ownerReferences``."""

    api_version: str = ""
    kind: str = ""


class Meta(msgspec.Struct, rename="camel"):
    """``metadata``."""

    namespace: str = ""
    uid: str = ""
    owner_references: list[Owner] | None = None

    @property
    def is_of_guest(self) -> bool:
        """Whether the pod names a KubeVirt instance as its owner."""
        kinds = ((owner.api_version.partition("/")[0], owner.kind) for owner in self.owner_references or ())
        return ("kubevirt.io", "VirtualMachineInstance") in kinds


class Pod(msgspec.Struct):
    """The fields of a pod that name claims, or show that it may be a router or send VLAN tags."""

    metadata: Meta = msgspec.field(default_factory=Meta)
    spec: Spec = msgspec.field(default_factory=Spec)
    status: Status = msgspec.field(default_factory=Status)

    @property
    def claims_resolved(self) -> bool:
        """Whether the claim of every template has its name. From then on, ``claims`` no longer changes."""
        templates = [entry for entry in self.spec.resource_claims or () if not entry.resource_claim_name]
        return len(templates) <= len(self.status.resource_claim_statuses or ())

    def claims(self) -> Iterator[Name]:
        """Yield the pod's claims: named directly, generated from templates, and generated for extended resources."""
        entries = [*(self.spec.resource_claims or ()), *(self.status.resource_claim_statuses or ())]
        if self.status.extended_resource_claim_status is not None:
            entries.append(self.status.extended_resource_claim_status)
        for entry in entries:
            if entry.resource_claim_name:
                yield self.metadata.namespace, entry.resource_claim_name

    def summary(self) -> Summary:
        """Return what is remembered of the pod."""
        containers = [*(self.spec.containers or ()), *(self.spec.init_containers or ())]
        contexts = [self.spec.security_context, *(container.security_context for container in containers)]
        allowed = [context.may_route for context in contexts if context]
        may_route = forwarding.MayRoute(
            ipv4=any(each.ipv4 for each in allowed), ipv6=any(each.ipv6 for each in allowed)
        )
        if any(context.has_net_admin for context in contexts if context):
            may_tag = MayTag.YES
        else:
            may_tag = MayTag.ONCE_TAKEN if self.metadata.is_of_guest else MayTag.NO
        return Summary({name for _, name in self.claims()}, may_route, may_tag)


class ListMeta(msgspec.Struct, rename={"continue_": "continue"}):
    """``metadata`` of a list."""

    continue_: str | None = None


class PodList(msgspec.Struct):
    """One page of pods."""

    metadata: ListMeta = msgspec.field(default_factory=ListMeta)
    items: list[Pod] | None = None


class NodeClaimReader:
    """Reads the claims of this node's pods (``NodeClaims``): one list of pods, then one read for each claim.

    ``page``: how many pods are listed with one request.
    """

    def __init__(self, client: KubeClient, claims: ClaimReader, clock: Clock, *, node: str, page: int = 500) -> None:
        self._client = client
        self._claims = claims
        self._clock = clock
        self._node = node
        self._size = page
        self._watched: ChainMap[str, Summary] = ChainMap({}, {})
        """By pod UID. The first map is from the present watch. The second is from the watch before, and
        answers until the present one has delivered its pods."""
        self._requested: dict[str, Summary] = {}
        """The same for the last pods that needed a request, so that a pod's prepare and its sandbox share one."""

    async def watch_pods(self) -> None:
        """Follow the node's pods until cancelled. A watch that is open keeps working while requests are slow."""

        async def position() -> Position:
            """Return the path and query of the next watch. The ``Reflector`` calls this before each one."""
            # The present map becomes the previous one. An empty one is not worth keeping.
            if self._watched.maps[0]:
                self._watched = ChainMap({}, self._watched.maps[0])
            # From version 0, a watch begins with an event for each pod that exists.
            return _PODS, watch_query("0") | {"fieldSelector": field_selector({"spec.nodeName": self._node})}

        def on_event(event: WatchEvent) -> None:
            pod = read(event.object, Pod)
            if event.type == "DELETED":
                self._watched.pop(pod.metadata.uid, None)
            elif pod.claims_resolved:
                self._watched[pod.metadata.uid] = pod.summary()

        reflector = Reflector(self._client, self._clock, "pods", position=position, on_event=on_event, final={403})
        while True:
            try:
                await reflector.run()
            except ApiError as error:  # a 403, which an API server also answers while it starts
                logger.debug("each pod is looked up with a request: {}", error)
                await self._clock.sleep(_FORBIDDEN_RETRY)

    async def of_node(self, skip: Container[Name] = ()) -> NodeClaimsRead:
        """Read the claims of all pods on the node, including finished pods, whose devices may not be freed yet.

        Claims in ``skip`` and deleted claims are left out. Raises ``Unavailable``, or ``Refused`` if listing pods is
        forbidden.
        """
        outcomes: dict[Name, Claim | str | None] = {}
        unread = [name for name in await self._names() if name not in skip]
        # On a busy server, a few of many reads fail. Repeat only those, for as long as that gets further.
        while unread:
            outcomes.update(zip(unread, await asyncio.gather(*map(self._read, unread)), strict=True))
            failed = [name for name in unread if isinstance(outcomes[name], str)]
            unread = failed if len(failed) < len(unread) else []
        return NodeClaimsRead(
            claims=tuple(outcome for outcome in outcomes.values() if isinstance(outcome, Claim)),
            unreadable=tuple(outcome for outcome in outcomes.values() if isinstance(outcome, str)),
        )

    async def of_pod(self, ref: PodRef) -> set[str] | None:
        """Return the names of one pod's claims; None if it is gone. Raises ``Unavailable`` or ``Refused``."""
        summary = await self._summary(ref)
        return summary.claim_names if summary else None

    async def may_route(self, ref: PodRef) -> forwarding.MayRoute:
        """Return the IP versions that a pod's spec lets it route. Raises like ``of_pod``."""
        summary = await self._summary(ref)
        return summary.may_route if summary else forwarding.MayRoute()

    async def may_tag(self, ref: PodRef) -> MayTag:
        """Return whether a pod's spec and owner let it send any VLAN tag. Raises like ``of_pod``."""
        summary = await self._summary(ref)
        return summary.may_tag if summary else MayTag.NO

    async def _summary(self, ref: PodRef) -> Summary | None:
        if known := self._watched.get(ref.uid, self._requested.get(ref.uid)):
            return known

        # A list by name is as cheap as a get, and needs no further RBAC verb.
        path = api_path("/api/v1/namespaces", ref.namespace, "pods")
        query = {"fieldSelector": field_selector({"spec.nodeName": self._node, "metadata.name": ref.name})}
        try:
            async with asyncio.timeout(_POD_TIMEOUT):
                page = await self._page(query, path)
        except TimeoutError:
            raise Unavailable(f"the API server did not answer within {_POD_TIMEOUT:g} s") from None

        pod = next((pod for pod in page.items or () if pod.metadata.uid == ref.uid), None)
        if pod is None:
            return None
        summary = pod.summary()
        if pod.claims_resolved:
            self._requested[ref.uid] = summary
            if len(self._requested) > _REMEMBERED_PODS:
                del self._requested[next(iter(self._requested))]
        return summary

    async def _read(self, name: Name) -> Claim | str | None:
        """Return the claim, None if it was deleted, or a message that says why it cannot be read."""
        try:
            return await self._claims.find(*name)
        except ClaimNotFound:
            return None
        except Unavailable as error:
            return f"claim {'/'.join(name)} cannot be read: {error}"

    async def _names(self) -> list[Name]:
        names: dict[Name, None] = {}
        query = {"fieldSelector": field_selector({"spec.nodeName": self._node}), "limit": str(self._size)}
        while True:
            page = await self._page(query)
            for pod in page.items or ():
                names.update(dict.fromkeys(pod.claims()))
            if not page.metadata.continue_:
                return list(names)
            query = {**query, "continue": page.metadata.continue_}

    async def _page(self, query: dict[str, str], path: str = _PODS) -> PodList:
        try:
            body = await with_retries(self._clock, lambda: self._client.get(path, query))
        except ApiError as error:
            what = f"the pods of node {self._node} cannot be listed: {error.message}"
            if error.status == 403:
                raise Refused(f"{what}; allow list on pods to the agent's account") from error
            # Includes 410, after which the caller lists again.
            raise ServerUnavailable(what, status=error.status) from error
        return decode(path, body, PodList)
