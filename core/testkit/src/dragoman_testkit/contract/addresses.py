"""The contract suite for address providers. Subclass it and name the descriptor and a source:

class TestMine(AddressProviderContract):
    descriptor = plugin
    source = "storage"
    capacity = 5

A *source* is what a claim names in ``addressFrom``, such as an address pool. A *lease* is the record of the addresses
that one device of a claim has got.
"""

import contextlib
import itertools
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import ClassVar

import pytest

from dragoman_hookspecs import (
    AddressLease,
    AddressProvider,
    Allocation,
    AssignAddresses,
    AssignedAddresses,
    Cluster,
    Context,
    Device,
    DragomanError,
    Parameters,
    RecoverAddresses,
    ReleaseAddresses,
    Start,
    rules,
)
from dragoman_testkit.bench import Bench, durable

_CLAIM_NUMBERS = itertools.count()


class RunningProvider:
    """One started provider object, called as the agent calls it. ``timeout`` is per hook, in seconds."""

    def __init__(
        self, descriptor: AddressProvider, context: Context, settings: object, source: str, timeout: float = 30.0
    ) -> None:
        self._type = descriptor.type
        self._node = context.node_name
        self._source = source
        self._bench = Bench(descriptor.create(context, settings), timeout)
        self.call("start", Start())

    def call(self, hook: str, *request: object) -> object:
        """Call a hook if the provider has it."""
        return self._bench.call(hook, *request) if self._bench.has(hook) else None

    def request(self, source: str | None = None, namespace: str = "default") -> AssignAddresses:
        """Return the request for a new claim."""
        name = f"claim-{next(_CLAIM_NUMBERS)}"
        allocation = Allocation(
            claim_uid=f"uid-{name}",
            claim_namespace=namespace,
            claim_name=name,
            request="net",
            pool=self._node,
            device=Device(name="eth1", identity="tag:eth1"),
            parameters=Parameters(address_from={self._type: source or self._source}),
        )
        return AssignAddresses(lease=AddressLease.of(allocation), allocation=allocation, pod_name=f"pod-of-{name}")

    def assign(self, request: AssignAddresses | None = None) -> AddressLease:
        """Assign addresses, by default to a new claim, and return the lease as the ledger would."""
        request = request or self.request()
        assigned = self.call("assign_addresses", request)
        assert isinstance(assigned, AssignedAddresses), f"assign_addresses returned {type(assigned).__name__}"
        return replace(request.lease, assigned=replace(assigned, state=durable(assigned.state)))

    def release(self, lease: AddressLease) -> None:
        """Release a lease."""
        self.call("release_addresses", ReleaseAddresses(lease=lease))


type Restart = Callable[[Sequence[AddressLease]], RunningProvider]


class AddressProviderContract:
    """Tests what the agent relies on: a provider assigns no address twice and loses none, even across restarts.

    ``source`` must serve exactly ``capacity`` leases (at least 3) and be empty at the start of each test. Override the
    fixtures ``settings`` and ``cluster`` as needed. A source that needs the pod's link (``needs_link``) is not covered.
    """

    descriptor: ClassVar[AddressProvider]
    source: ClassVar[str]
    capacity: ClassVar[int]

    @pytest.fixture
    def settings(self) -> object:
        """The provider's settings."""
        return self.descriptor.settings()

    @pytest.fixture
    def cluster(self) -> Cluster | None:
        """The API server, if the provider needs one."""
        return None

    @pytest.fixture
    def restart(self, tmp_path: Path, settings: object, cluster: Cluster | None) -> Iterator[Restart]:
        """A function that replaces the provider object and recovers it with the given leases."""
        context = Context(node_name="node-1", driver_name="net.example.com", state_dir=tmp_path, cdi_dir=tmp_path)
        if cluster is not None:
            context = replace(context, cluster=cluster)
        with contextlib.ExitStack() as running:

            def start(leases: Sequence[AddressLease]) -> RunningProvider:
                running.close()
                provider = RunningProvider(self.descriptor, context, settings, self.source)
                running.callback(provider.call, "stop")
                provider.call("recover_addresses", RecoverAddresses(leases=tuple(leases), cluster=cluster))
                return provider

            yield start

    def fill(self, provider: RunningProvider, held: Sequence[AddressLease] = ()) -> list[AddressLease]:
        """Exhaust the source, of which ``held`` are taken already, and return all leases.

        This fails if the source has lost an address, assigns one twice, or serves more than its capacity.
        """
        leases = [*held, *(provider.assign() for _ in range(self.capacity - len(held)))]
        addresses = []
        for lease in leases:
            if lease.assigned:
                addresses += [address.partition("/")[0] for address in lease.assigned.addresses]
        assert len(set(addresses)) == len(addresses), f"an address was assigned twice: {sorted(addresses)}"

        extra = provider.request()
        with pytest.raises(DragomanError, match=self.source):
            provider.assign(extra)
        provider.release(extra.lease)
        return leases

    def test_every_lease_gets_valid_addresses_of_its_own(self, restart: Restart) -> None:
        """The exhausted source is named in the error."""
        for lease in self.fill(restart([])):
            assert lease.assigned is not None
            # Each rule returns what is wrong with a value, or None.
            assert {rules.interface_address(address) for address in lease.assigned.addresses} == {None}
            assert not any(rules.route_destination(route.destination) for route in lease.assigned.routes)

    def test_a_repeated_release_does_not_free_the_next_holder(self, restart: Restart) -> None:
        """The agent repeats a release when it was killed before it could record it."""
        provider = restart([])
        first, *others = self.fill(provider)
        provider.release(first)
        leases = self.fill(provider, others)
        provider.release(first)
        self.fill(provider, leases)

    def test_a_release_without_an_assignment_succeeds(self, restart: Restart) -> None:
        """The agent can be killed between its ledger row and the call."""
        provider = restart([])
        held = provider.assign()
        provider.release(provider.request().lease)
        self.fill(provider, [held])

    def test_leases_survive_a_restart_and_can_then_be_released(self, restart: Restart) -> None:
        """The new object knows only what it is shown and what the old one stored."""
        provider = restart([])
        held = [provider.assign(), provider.assign()]
        provider = restart(held)
        for lease in self.fill(provider, held):
            provider.release(lease)
        self.fill(provider)

    def test_an_assignment_whose_answer_was_lost_is_released(self, restart: Restart) -> None:
        """The agent can be killed between the call and storing its answer."""
        interrupted = replace(restart([]).assign(), assigned=None)
        provider = restart([interrupted])
        provider.release(interrupted)
        self.fill(provider)

    def test_recovery_releases_what_no_lease_names(self, restart: Restart) -> None:
        """Claims can end while the provider is not loaded, or with a lost ledger."""
        kept, *_ = self.fill(restart([]))
        self.fill(restart([kept]), [kept])

    def test_an_unknown_source_is_refused_by_name(self, restart: Restart) -> None:
        """The release that follows must succeed, or the pod could not be deleted."""
        provider = restart([])
        request = provider.request("no-such-source")
        with pytest.raises(DragomanError, match="no-such-source"):
            provider.assign(request)
        provider.release(request.lease)
