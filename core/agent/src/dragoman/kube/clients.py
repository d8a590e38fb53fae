"""Builds the agent's API server components around one client."""

from dataclasses import dataclass

from dragoman.aio.clock import Clock
from dragoman.kube.claims.node_claims import NodeClaimReader
from dragoman.kube.claims.reader import ClaimReader
from dragoman.kube.claims.status import StatusWriter
from dragoman.kube.client.access import Access
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.client.rest import REQUEST_TIMEOUT, KubeClient
from dragoman.kube.client.versions import Versions
from dragoman.kube.conditions import TransitionTimes


@dataclass(frozen=True, slots=True, kw_only=True)
class KubeClients:
    """The readers and writers of claims, over one client."""

    client: KubeClient
    versions: Versions
    claims: ClaimReader
    node_claims: NodeClaimReader
    status: StatusWriter

    @classmethod
    def build(
        cls,
        access: Access,
        *,
        driver: str,
        node: str,
        clock: Clock,
        continuity: Continuity | None = None,
        timeout: float = REQUEST_TIMEOUT,
    ) -> KubeClients:
        """Build the components. Call ``client.connect`` before using them."""
        # More threads than status and events can occupy, so that their hanging writes never delay a read.
        client = KubeClient(access, timeout=timeout, threads=16, continuity=continuity)
        versions, times = Versions(client), TransitionTimes()
        claims = ClaimReader(client, clock, times)
        return cls(
            client=client,
            versions=versions,
            claims=claims,
            node_claims=NodeClaimReader(client, claims, clock, node=node),
            status=StatusWriter(client, versions, clock, times, driver=driver),
        )
