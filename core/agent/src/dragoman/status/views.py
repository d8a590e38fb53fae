"""The records that the commands show and the control socket carries.

Their JSON is a documented interface. Fields have defaults and unknown keys are ignored, so that the commands also read
the answers of the previous release and of a broken agent.
"""

import msgspec

from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman_hookspecs import Health, JsonObject
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.reports import ReportedProblem


class Record(msgspec.Struct, frozen=True, rename="camel"):
    """A record with camelCase keys in JSON."""


class Amount(Record, frozen=True, kw_only=True):
    """One capacity of a device, as quantities."""

    total: str
    free: str


class DeviceView(Record, frozen=True, kw_only=True):
    """A row of ``dragoman devices``. ``note`` is why it is not published, or else about its health."""

    device: str
    manager: str
    pool: str | None
    published: bool
    shareable: bool
    capacity: dict[str, Amount]
    health: Health
    holders: tuple[str, ...]
    pool_attributes: dict[str, JsonObject] = msgspec.field(default_factory=dict)
    note: str = ""
    facts: OptionalFacts = NO_FACTS
    entry: str = ""
    """The entry of its manager's settings that it comes from."""
    network: str = ""
    """The Networks or Multus definitions that have generated that entry."""
    parent: str = ""


class AllocationView(Record, frozen=True, kw_only=True):
    """A row of ``dragoman allocations``. ``state`` is None in the cluster's view until the node reports the device."""

    claim: str
    pods: tuple[str, ...]
    request: str
    device: str
    pool: str | None = None
    share: str | None
    capacity: dict[str, str]
    state: AllocationState | None
    attachment: AttachmentState | None
    interface: str | None
    failure: str | None
    uid: str
    pod_uids: tuple[str, ...] = msgspec.field(default=(), name="podUIDs")
    manager: str
    parameters: JsonObject | None = None
    prepared: JsonObject | None
    admin_access: bool = False
    network: str = ""
    """Its Network, or the name under which its class reports it, as for a Multus definition."""
    parent: str = ""
    addresses: tuple[str, ...] = ()


class LinkCounters(Record, frozen=True, kw_only=True):
    """A row of ``dragoman allocations --counters``: the kernel's counters of one link in a pod."""

    namespace: str
    pod: str
    claim: str
    interface: str
    network: str
    receive_bytes: int
    receive_packets: int
    receive_errors: int
    receive_drops: int
    transmit_bytes: int
    transmit_packets: int
    transmit_errors: int
    transmit_drops: int


class PoolUsage(Record, frozen=True, kw_only=True):
    """The published devices of a pool; "" is the pool of devices without one."""

    name: str
    devices: int
    in_use: int
    unhealthy: int
    percent_used: int


class NetworkUsage(Record, frozen=True, kw_only=True):
    """The links that a network's devices can give to pods, and the addresses of its pool. None means unknown."""

    name: str
    nodes: int
    selected_nodes: int | None = None
    links: int
    free_links: int | None
    addresses: int | None
    free_addresses: int | None


class Overview(Record, frozen=True, kw_only=True):
    """What ``dragoman status`` shows of both a node and the cluster. ``notes`` do not change the exit code."""

    pools: tuple[PoolUsage, ...] = ()
    problems: tuple[ReportedProblem, ...] = ()
    networks: tuple[NetworkUsage, ...] = ()
    notes: tuple[str, ...] = ()


class NodeOverview(Overview, frozen=True, kw_only=True):
    """The answer to ``dragoman status`` on a node."""

    node: str
    driver: str
    ready: bool
    claims: int
    node_config_generation: int | None = None


class ClusterOverview(Overview, frozen=True, kw_only=True):
    """The answer to ``dragoman status`` for a cluster.

    ``nodes`` counts the nodes that have devices. ``unreported_nodes`` are those among them whose problems are unknown,
    because they have neither a NodeReport nor a NodeConfig.
    """

    driver: str
    nodes: int
    claims: int
    unreported_nodes: tuple[str, ...] = ()


class OneNodeOverview(ClusterOverview, frozen=True, kw_only=True):
    """What the API server has about one node."""

    node: str


class SettingsState(Record, frozen=True, kw_only=True):
    """Why the newest settings are rejected, and the keys that wait for a restart."""

    error: str
    need_restart: tuple[str, ...]


class AgentStatus(Record, frozen=True, kw_only=True):
    """The agent's internal state, for support bundles and tests. ``nri`` and ``published`` are only passed on."""

    node: str
    driver: str
    pid: int
    state: str
    ready: bool
    reason: str
    registered: bool
    nri: JsonObject
    published: JsonObject
    settings: SettingsState
    problems: tuple[ReportedProblem, ...]
    monitoring_port: int | None
    waiting_sandboxes: dict[str, str]
    pending_status: int
    api_requests: int


class VerifiedRow(Record, frozen=True, kw_only=True):
    """What each source says about one device of one claim."""

    claim: str
    device: str
    share: str | None
    ledger: str
    kernel: str | None
    kubelet: str | None
    claim_status: str
    differences: tuple[str, ...]


class VerifyResult(Record, frozen=True, kw_only=True):
    """The answer to ``dragoman allocations --verify``.

    The ``rows`` with differences come first. ``unread`` says why a source could not be read.
    """

    rows: tuple[VerifiedRow, ...]
    unread: dict[str, str]


class TakenDevice(Record, frozen=True, kw_only=True):
    """A device that was taken from a running pod."""

    pod: str
    device: str


class ReleaseResult(Record, frozen=True, kw_only=True):
    """The answer to ``dragoman allocations release``."""

    claim: str = ""
    released: tuple[str, ...]
    taken: tuple[TakenDevice, ...] = ()
    left: tuple[str, ...] = ()
    """What stays on the node."""
