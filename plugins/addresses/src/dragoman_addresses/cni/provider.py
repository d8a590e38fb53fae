"""The hooks that get a device's addresses from a CNI IPAM plugin, for ``addressFrom: {cni: NAME}``.

ADD and DEL are the CNI commands that assign and release addresses. ADD runs when a claim is prepared, or once the link
is in the pod if the plugin needs the link, as ``dhcp`` does. The *journal* stores each ADD on disk, so that DEL gets
the same configuration even if the settings have changed. From CNI 0.4.0 on, DEL also gets ADD's result as
``prevResult``.

A *lease* is the agent's record of the addresses that one device of a claim gets from a provider. Its ``source`` is the
value of ``addressFrom.cni``, which ``Source`` parses. That names a *network*, an entry in this plugin's settings. For
NVIDIA's IPAM plugin nv-ipam it can also choose among that plugin's *pools*, as in ``NAME/ippool/POOL``.
"""

from dataclasses import replace
from fnmatch import fnmatchcase

from dragoman_addresses.cni._source import Source, source_error
from dragoman_addresses.cni.background import BackgroundAdd
from dragoman_addresses.cni.journal import Journal
from dragoman_addresses.cni.protocol import NO_NETNS, Invocation
from dragoman_addresses.model._pods import StartingPods
from dragoman_addresses.pool._warning_checks import WarningChecks
from dragoman_addresses.pool.reservations._guests import GuestLink
from dragoman_addresses.settings import CniNetwork, CniSettings
from dragoman_hookspecs import (
    AddressLease,
    AssignAddresses,
    AssignedAddresses,
    AttachAddresses,
    AttachPending,
    Cluster,
    Context,
    DetachAddresses,
    DeviceError,
    RecoverAddresses,
    ReleaseAddresses,
    hookimpl,
)
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, add_address, add_route, address_entry, in_order, route_entry, step
from dragoman_kit.pod import FALLBACK_METRIC, announce, source_routing

_WAIT_SECONDS = 1.0
"""How long an attach waits for ADD before it is pending; runtimes give a plugin 2 s."""


class CniProvider:
    """The address provider ``cni``. It passes the lease's ID to the plugin as the CNI container ID."""

    def __init__(self, context: Context, settings: CniSettings) -> None:
        self._context = context
        self._guest_warnings: _GuestWarnings | None = None
        self._logger = context.logger
        self._networks = {network.name: network for network in settings.networks}
        self._journal = Journal(context.state_dir / "cni")
        self._adding: dict[str, BackgroundAdd] = {}
        """The ADDs that run in the background for a link in a pod, by the lease's ID."""

    @hookimpl
    def stop(self) -> None:
        """Cancel the ADDs that still wait. They are in the journal, so their DEL runs after the next start."""
        for lease_id in list(self._adding):
            self._cancel(lease_id)
        if self._guest_warnings:
            self._guest_warnings.close()
            self._guest_warnings = None

    @hookimpl
    def recover_addresses(self, request: RecoverAddresses) -> None:
        """Run DEL for the journal's entries that have no lease, and restore entries lost with the state folder."""
        if request.cluster is not None and self._guest_warnings is None:
            self._guest_warnings = _GuestWarnings(self._context, request.cluster)

        recorded = self._journal.ids()
        for orphan in recorded - {lease.id for lease in request.leases}:
            self._try_delete(orphan)

        for lease in request.leases:
            if lease.id in recorded or not lease.assigned:
                continue
            if Source.of(lease.source).network in self._networks:
                invocation = self._invocation(lease, **lease.assigned.state)
                if ips := [{"address": address} for address in lease.assigned.addresses]:
                    invocation = invocation.with_prev_result({"ips": ips})
                self._journal.record(invocation)

    @hookimpl
    def assign_addresses(self, request: AssignAddresses) -> AssignedAddresses:
        """Run ADD, unless the plugin needs the link in the pod."""
        lease, namespace = request.lease, request.allocation.claim_namespace
        network = self._network(lease)
        if network.namespaces and namespace not in network.namespaces:
            raise DeviceError(f"CNI network {network.name} does not allow namespace {namespace}; add it to namespaces")
        ipam_claim = request.allocation.parameters.ipam_claim
        if ipam_claim and ipam_claim.name:
            raise DeviceError(f"CNI network {network.name} cannot keep addresses for an IPAMClaim; use an AddressPool")
        if self._guest_warnings:
            self._guest_warnings.check_later(request)

        # Some plugins key an address by pod and interface, so two devices of a pod must never pass the same name.
        interface = request.allocation.parameters.pod_if_name or f"dra{lease.id[:12]}"
        # The ledger stores ``state`` with the lease, so that the invocation can be rebuilt later.
        state = {"interface": interface, "args": _args(request)}
        invocation = self._invocation(lease, **state)
        # ``requestedAddresses`` is supported only with the pools of nv-ipam, which reads it from ``runtimeConfig``.
        if Source.of(lease.source).pools:
            _check_pools(request, network)
            requested = {"runtimeConfig": {"ips": list(request.allocation.parameters.requested_addresses)}}
            invocation = replace(invocation, config=invocation.config | requested)

        needs_link = network.needs_link
        if needs_link is None:
            needs_link = invocation.config["ipam"]["type"] == "dhcp"
        if needs_link:
            return AssignedAddresses(needs_link=True, state=state)
        assigned = self._journal.run_add(invocation, NO_NETNS)
        return replace(assigned, state=state)

    @hookimpl
    def attach_addresses(self, request: AttachAddresses) -> AssignedAddresses:
        """Run ADD on the link in the pod, and configure the result there."""
        assert request.lease.assigned is not None
        invocation = self._invocation(request.lease, request.interface, request.lease.assigned.state["args"])
        assigned = self._add_on_link(invocation, request.netns.path)

        with (
            step(f"apply the result of {invocation} to {request.interface}"),
            netns.opened(request.netns) as handle,
            Netlink.inside(handle) as netlink,
        ):
            link = netlink.link(request.interface)
            if link is None:
                raise DeviceError(f"interface {request.interface} left the pod while {invocation} ran")

            for address in assigned.addresses:
                add_address(netlink, link.index, address_entry(address), detect_duplicates=False)
            for entry in in_order(map(route_entry, assigned.routes)):
                # A high metric, because a default route from the plugin must not replace that of the cluster network.
                fallback = {"priority": FALLBACK_METRIC + link.index}
                add_route(netlink, link.index, fallback | entry, append=True)
            source_routing.update(netlink, link.index, gateways=assigned.gateways)
            announce(request.netns, link, [address.partition("/")[0] for address in assigned.addresses])
        return assigned

    @hookimpl
    def detach_addresses(self, request: DetachAddresses) -> None:
        """Run DEL while the link can still reach the server."""
        self._cancel(request.lease.id)
        self._journal.run_del(request.lease.id, request.netns.path if request.netns else "")

    @hookimpl
    def release_addresses(self, request: ReleaseAddresses) -> None:
        """Run DEL."""
        lease = request.lease
        if lease.assigned and lease.assigned.addresses:
            self._journal.run_del(lease.id)
        else:
            # Whatever broke ADD usually breaks DEL too, and must not keep a pod that never ran from being deleted.
            self._try_delete(lease.id)

    def _add_on_link(self, invocation: Invocation, path: str) -> AssignedAddresses:
        """Start ADD in the background, and return its result once there is one.

        Raises ``AttachPending`` until then, also while ADD is failing. Any other error would take the link down and up
        again, which restarts the switch's spanning tree.
        """
        lease_id = invocation.container_id
        if (add := self._adding.get(lease_id)) is None:
            add = BackgroundAdd(self._journal, invocation, path)
            add.start()
            self._adding[lease_id] = add
            add.join(_WAIT_SECONDS)

        if add.result is None:
            raise AttachPending(add.problem)
        self._adding.pop(lease_id, None)
        return add.result

    def _cancel(self, lease_id: str) -> None:
        if add := self._adding.pop(lease_id, None):
            add.cancel()

    def _try_delete(self, lease_id: str) -> None:
        try:
            self._journal.run_del(lease_id)
        except DeviceError as error:
            self._logger.warning("%s; it is retried when the agent next starts", error)

    def _network(self, lease: AddressLease) -> CniNetwork:
        name = Source.of(lease.source).network
        if name not in self._networks:
            raise DeviceError(
                f"CNI network {name} is not in pluginConfigs.cniIpam.networks of this node "
                f"(it has: {', '.join(sorted(self._networks)) or 'none'}); add it, or correct addressFrom"
            )
        return self._networks[name]

    def _invocation(self, lease: AddressLease, interface: str, args: str) -> Invocation:
        network = self._network(lease)
        pool_choice = Source.of(lease.source).ipam  # nv-ipam's keys for the chosen pools, if any
        ipam = {"type": network.binary.name, **network.ipam, **pool_choice}
        return Invocation(
            binary=str(network.binary),
            config={"cniVersion": network.cni_version, "name": network.name, "type": "dragoman", "ipam": ipam},
            container_id=lease.id,
            interface=interface,
            args=args,
            timeout=network.timeout_seconds,
        )


class _GuestWarnings:
    """Warns the pods of guests, in the background, that their addresses do not outlast a migration."""

    def __init__(self, context: Context, cluster: Cluster) -> None:
        self._context = context
        self._cluster = cluster
        self._pods = StartingPods(cluster)
        self._checks = WarningChecks(context.logger)

    def check_later(self, request: AssignAddresses) -> None:
        self._checks.add(request, lambda: self._check(request))

    def close(self) -> None:
        self._checks.close()

    def _check(self, request: AssignAddresses) -> None:
        if guest := GuestLink.find(self._context, self._cluster, self._pods, request):
            cause = "a CNI IPAM plugin assigns it, and releases it with this pod"
            guest.warn(cause, "use an AddressPool, or a whereabouts range in a Multus definition")


def _check_pools(request: AssignAddresses, network: CniNetwork) -> None:
    """Raise ``DeviceError`` unless the claim may use the pools of nv-ipam that it names."""
    if message := source_error(request.lease.source):
        raise DeviceError(f"addressFrom.cni: {message}")
    for pool in Source.of(request.lease.source).pools:
        if not any(fnmatchcase(pool, pattern) for pattern in network.nv_ipam_pools):
            raise DeviceError(f"CNI network {network.name} does not allow the pool {pool}; add it to nvIpamPools")
    if not request.pod_name:
        raise DeviceError("the claim is reserved for no pod, so nv-ipam would free its address; give each pod a claim")


def _args(request: AssignAddresses) -> str:
    """Return CNI_ARGS as container runtimes write it. The format has no escaping, so separators are refused."""
    values = {
        "IgnoreUnknown": "1",
        "K8S_POD_NAMESPACE": request.allocation.claim_namespace,
        "K8S_POD_NAME": request.pod_name or request.allocation.claim_name,
        "K8S_POD_UID": request.pod_uid,
        "K8S_POD_INFRA_CONTAINER_ID": request.lease.id,
    }
    for key, value in values.items():
        if ";" in value or "=" in value:
            raise DeviceError(f"{value!r} cannot be passed to a CNI plugin as {key}: it contains ';' or '='")
    return ";".join(f"{key}={value}" for key, value in values.items())
