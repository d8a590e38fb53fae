"""Plans the prepare of a claim: finds its devices on this node, their managers and their effective parameters.

Nothing here touches the node; everything that can be refused without looking at hardware is refused here.

A *result* is one entry of the claim's allocation: a device for one of its requests. ``pool`` is the node's DRA pool.
*Effective* parameters are those of the class and the claim, merged.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from dragoman.model.allocations import admitted_pods
from dragoman.model.allocations.admitted_pods import AdmittedPods
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims import binding, unenforced
from dragoman.model.claims.claim import AllocationResult, Claim
from dragoman.model.claims.parameters import Kind, covers, effective
from dragoman_hookspecs import (
    AllocatedNetwork,
    Allocation,
    Device,
    DragomanError,
    Fault,
    InvalidConfig,
    JsonObject,
    LinkPlugin,
    LinkSource,
    Parameters,
    rules,
)
from dragoman_kit import entries, link_names, shared_links, titles


class UnusableClaim(DragomanError):
    """The claim cannot be prepared as it stands."""


class EarlyClaim(UnusableClaim):
    """The claim's Network may be so new that the node has not received it yet."""


class DeviceHeld(DragomanError):
    """A device of the claim is held by another prepared claim; ``holder`` names it."""

    def __init__(self, message: str, holder: AllocationRow) -> None:
        super().__init__(message)
        self.holder = holder


@dataclass(frozen=True, slots=True)
class ClassRefusal:
    """Why a device does not serve a class."""

    reason: str
    may_be_early: bool = False
    """Whether a ConfigFragment that is still on its way would end the refusal."""
    is_of_network: bool = False
    """Whether the class is that of one of the device's Networks, so that the cause lies in that Network."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """What the inventory knows of an advertised device."""

    device: Device
    kind: Kind
    """The type of its manager, and the parameters that it takes."""
    distribution: str
    """The Python distribution of its manager."""
    version: str
    """The version of that distribution."""
    logical_pool: str | None = None
    """The device pool from the settings that the device is in."""
    class_refusal: Callable[[Allocation], ClassRefusal | None] = field(default=lambda _: None, compare=False)
    """Returns why the device does not serve an allocation's class, or None."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedDevice:
    """One device to prepare."""

    key: AllocationKey
    position: int
    """Its index among this driver's results in the claim's allocation."""
    known: Known
    allocation: Allocation
    """The allocation as hooks get it, with the decoded parameters."""
    parameters_json: JsonObject
    """The effective parameters as the ledger stores them."""
    joined_requests: tuple[str, ...] = ()
    """As in ``AllocationRow``."""

    def row(self, claim: Claim, plan: JsonObject) -> AllocationRow:
        """Return the device's first ledger row, in the state PREPARING. ``plan`` is from its manager."""
        return AllocationRow(
            key=self.key,
            claim=claim.ref,
            position=self.position,
            state=AllocationState.PREPARING,
            manager=self.known.kind.type,
            distribution=self.known.distribution,
            plugin_version=self.known.version,
            device=self.known.device,
            parameters=self.parameters_json,
            consumed_capacity=self.allocation.consumed_capacity,
            admin_access=self.allocation.admin_access,
            logical_pool=self.known.logical_pool,
            reserved_for=claim.reserved_for,
            pod_claim_name=claim.pod_claim_name,
            plan=plan,
            device_class=self.allocation.device_class,
            allocated_network=self.allocation.network,
            joined_requests=self.joined_requests,
            admitted_pods=self._admitted_pods(claim),
        )

    def _admitted_pods(self, claim: Claim) -> AdmittedPods | None:
        # A claim that is prepared once more skips the checks of a new one, so that admits no further pod.
        if claim.was_prepared(self.key.driver) and (self.allocation.network or self._is_of_class):
            return admitted_pods.reported(claim, self.key.driver) or AdmittedPods()
        # See ``AllocationRow.has_unrecorded_pods``.
        is_named = claim.pod_claim_name is None or any(consumer.resource != "pods" for consumer in claim.reserved_for)
        return AdmittedPods.of(claim.reserved_for) if is_named and self._is_of_class else None

    @property
    def _is_of_class(self) -> bool:
        allocation = self.allocation
        return bool(allocation.device_class) and not (allocation.network or allocation.admin_access)

    @property
    def title(self) -> str:
        """What messages call the device."""
        return titles.of_allocation(self.allocation)

    @property
    def request_title(self) -> str:
        """What messages call the request."""
        return titles.request(self.key.request, self.allocation.device_class)


def own_results(claim: Claim, driver: str) -> list[AllocationResult]:
    """Return this driver's results. Raises ``UnusableClaim`` where the claim is not allocated."""
    if claim.results is None:
        raise UnusableClaim(f"{claim.ref} is not allocated; the kubelet will ask again once it is")
    return claim.results_of(driver)


def key_of(claim: Claim, result: AllocationResult) -> AllocationKey:
    """Return the ledger's key for a result."""
    return AllocationKey(
        claim_uid=claim.uid,
        request=result.request,
        driver=result.driver,
        pool=result.pool,
        device=result.device,
        share_id=result.share_id or "",
    )


def allocated_keys(claim: Claim, driver: str) -> frozenset[AllocationKey]:
    """Return the keys of this driver's results. Raises ``UnusableClaim`` if the claim is not allocated."""
    return frozenset(key_of(claim, result) for result in own_results(claim, driver))


def plan_claim(
    claim: Claim,
    driver: str,
    pool: str,
    find: Callable[[str], Known | None],
    installed: Sequence[Kind | LinkPlugin] = (),
) -> list[PlannedDevice]:
    """Plan the devices of a claim in the order of its allocation.

    ``find`` looks up a device of this node by its name. ``installed`` describes the parameters of all managers and link
    plugins, which a class's rules may name.

    Raises ``UnusableClaim`` naming a device that this node does not have, or the parameters that do not fit one.
    """
    # Anyone may set this annotation, and it becomes part of a path. ``dns_label`` returns a text if it is invalid.
    if claim.pod_claim_name is not None and (message := rules.dns_label(claim.pod_claim_name)):
        raise UnusableClaim(
            f"annotation resource.kubernetes.io/pod-claim-name of {claim.ref} is {claim.pod_claim_name!r}: {message}"
        )

    results = own_results(claim, driver)
    devices = [_find(claim, result, pool, find) for result in results]

    planned = []
    for position, (result, known) in enumerate(zip(results, devices, strict=True)):
        other_kinds = [other.kind for other in devices if other.kind.type != known.kind.type]
        planned.append(_plan(claim, position, result, known, other_kinds, installed))

    if not claim.was_prepared(driver):
        _check_classes(claim, planned)
        locked_plugins = [plugin.type for plugin in installed if isinstance(plugin, LinkPlugin) and plugin.locked]
        _check_enforced(claim, driver, list(zip(results, devices, strict=True)), locked_plugins)
    return _without_joined(planned)


def _without_joined(planned: Sequence[PlannedDevice]) -> list[PlannedDevice]:
    """Return one device for each link that several requests share."""
    by_request = shared_links.joined_requests([_requested_link(entry.allocation) for entry in planned])
    joined = {request for requests in by_request.values() for request in requests}
    return [
        replace(entry, joined_requests=by_request.get(entry.key.request, ()))
        for entry in planned
        if entry.key.request not in joined
    ]


def _requested_link(allocation: Allocation) -> shared_links.RequestedLink:
    is_new_link = allocation.device.effective_link_source is not LinkSource.NONE
    name = allocation.parameters.pod_if_name if is_new_link else None
    return shared_links.RequestedLink(
        request=allocation.request,
        device_class=allocation.device_class,
        is_of_network=allocation.network is not None,
        is_share=bool(allocation.share_id),
        pod_if_name=name or "",
    )


def _check_classes(claim: Claim, planned: Sequence[PlannedDevice]) -> None:
    """Raise ``UnusableClaim`` if a device is reserved for other classes."""
    for entry in planned:
        allocation = entry.allocation
        if allocation.admin_access or not (refusal := entry.known.class_refusal(allocation)):
            continue
        error = EarlyClaim if refusal.may_be_early else UnusableClaim
        if refusal.is_of_network:
            raise error(f"network {allocation.device_class} cannot serve {claim.ref}: {refusal.reason}")
        raise error(
            f"{titles.device(entry.key.device)} does not serve DeviceClass {allocation.device_class}, which "
            f"{entry.request_title} of {claim.ref} uses: {refusal.reason}"
        )


def _check_enforced(
    claim: Claim, driver: str, allocated: Sequence[tuple[AllocationResult, Known]], locked_plugins: Sequence[str]
) -> None:
    """Raise ``UnusableClaim`` if a parameter or a rule that is written for a device would not be in force."""
    configs = [entry for entry in claim.config if entry.driver == driver]
    # Devices of one request and kind have the same errors, so one of them is checked.
    distinct = {(result.request, known.kind): (result, known) for result, known in allocated if not result.admin_access}
    devices = [
        unenforced.RequestedDevice(request=request, device_class=result.device_class, kinds=[kind], configs=configs)
        for (request, kind), (result, _) in distinct.items()
    ]
    for device, (result, known) in zip(devices, distinct.values(), strict=True):
        faults: list[Fault] = []
        for entry in device.entries("FromClass"):
            faults += binding.empty_values(entry.parameters, device.kinds, locked_plugins)
        faults += binding.violations(device.entries(), device.request, device.kinds[0])
        faults += unenforced.errors(device, [other for other in devices if other is not device])
        if faults:
            raise _unfit_parameters(InvalidConfig(faults), claim, result, known.device)


def _find(claim: Claim, result: AllocationResult, pool: str, find: Callable[[str], Known | None]) -> Known:
    known = find(result.device) if result.pool == pool else None
    if known is not None:
        return known

    advice = "if it does not return, recreate the pod"
    if result.pool == pool and result.network():
        raise UnusableClaim(
            f"{_result_title(result)}, allocated to {claim.ref}, has left this node: its parent is gone, the node's "
            f"labels have changed, or its device manager is not running; see 'dragoman status {pool}'; {advice}"
        )
    raise UnusableClaim(
        f"{_result_title(result)} of pool {result.pool}, allocated to {claim.ref}, is not on this node (pool {pool}), "
        f"or its device manager is not running; see 'dragoman devices' and 'dragoman plugins'; {advice}"
    )


def _plan(
    claim: Claim,
    position: int,
    result: AllocationResult,
    known: Known,
    others: Sequence[Kind],
    installed: Sequence[Kind | LinkPlugin],
) -> PlannedDevice:
    values: JsonObject = {}
    parameters = Parameters()
    if not result.admin_access:  # nothing is set up for admin access, so there is nothing to configure
        try:
            values, parameters = effective(
                claim.config,
                result.driver,
                result.request,
                known.kind,
                others,
                installed=installed,
                namespace=claim.namespace,
            )
        except InvalidConfig as error:
            raise _unfit_parameters(error, claim, result, known.device) from None

    allocation = Allocation(
        claim_uid=claim.uid,
        claim_namespace=claim.namespace,
        claim_name=claim.name,
        request=result.request,
        pool=result.pool,
        device=known.device,
        share_id=result.share_id,
        consumed_capacity=result.consumed_capacity,
        parameters=parameters,
        admin_access=result.admin_access,
        device_class=result.device_class,
        network=_network(result, known.device),
    )
    return PlannedDevice(
        key=key_of(claim, result), position=position, known=known, allocation=allocation, parameters_json=values
    )


def _network(result: AllocationResult, device: Device) -> AllocatedNetwork | None:
    return result.network(device.attributes.get(entries.ATTRIBUTE, ""))


def _result_title(result: AllocationResult) -> str:
    return titles.device(result.device, result.network_name)


def _unfit_parameters(error: InvalidConfig, claim: Claim, result: AllocationResult, device: Device) -> UnusableClaim:
    if network := _network(result, device):
        return UnusableClaim(f"network {network.name} cannot serve {claim.ref}: {error}")
    request = f"{titles.request(result.request, result.device_class)} of {claim.ref}"
    has_class_entry = any(entry.source == "FromClass" and covers(entry, result.request) for entry in claim.config)
    if result.device_class and has_class_entry:
        request += f", with those of DeviceClass {result.device_class},"
    return UnusableClaim(f"the parameters of {request} do not fit device {result.device}: {error}")


def with_numbered_names(rows: Sequence[AllocationRow], beside: Sequence[AllocationRow]) -> list[AllocationRow]:
    """Return a claim's rows with the final ``podIfName``, in which a placeholder for a number is filled in.

    ``beside`` are the rows of its pods' other claims, whose names are taken.
    """
    wanted = {row.key: (row.key.request, row.interface) for row in rows if _names_a_new_link(row)}
    taken = [row.interface for row in beside]
    resolved = link_names.resolve(list(wanted.values()), taken)
    names = dict(zip(wanted, resolved, strict=True))
    return [
        replace(row, parameters=row.parameters | {"podIfName": names[row.key]}) if row.key in names else row
        for row in rows
    ]


def _names_a_new_link(row: AllocationRow) -> bool:
    """Return whether ``podIfName`` is the name for a new link in the pod.

    For a device without a link it names an interface that the pod already has, which several devices may do.
    """
    name = row.parameters.get("podIfName") or ""
    if link_names.NUMBER in name:  # the placeholder for a number
        return True
    return bool(name) and row.device.effective_link_source is not LinkSource.NONE


def check_held(planned: PlannedDevice, others: Sequence[AllocationRow]) -> None:
    """Refuse a device that another claim holds. Raises ``DeviceHeld``.

    Legitimate overlaps are admin access and other shares of the same device. A share and a dedicated allocation of one
    device exclude each other, whatever the device's present sharing flag says.
    """
    for row in others:
        if row.key.claim_uid == planned.key.claim_uid or row.admin_access or planned.allocation.admin_access:
            continue
        are_both_shares = bool(row.key.share_id and planned.key.share_id)
        are_different_shares = are_both_shares and row.key.share_id != planned.key.share_id
        if not are_different_shares:
            # The error becomes an event, which must not show a tenant who else uses the network.
            is_foreign = row.claim.namespace != planned.allocation.claim_namespace
            holder = "a claim of another namespace" if is_foreign else row.claim
            raise DeviceHeld(
                f"{planned.title} is still held by {holder} (uid {row.claim.uid}, {row.state}); "
                "it is prepared once that claim is unprepared",
                row,
            )
