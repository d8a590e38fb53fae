"""The contract suite for address providers. Subclass it and name the descriptor and a source:

class TestMine(AddressProviderContract):
    descriptor = plugin
    source = "storage"
    capacity = 5

A failed test names the rule that the provider has broken.

A *source* is what a claim names in ``addressFrom``, such as an address pool. A *lease* is the record of the addresses
that one device of a claim has got.
"""

import contextlib
import itertools
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import ClassVar, NamedTuple

import pytest

from dragoman_hookspecs import (
    AddressLease,
    AddressProvider,
    AddressRole,
    Allocation,
    AssignAddresses,
    AssignedAddresses,
    ChooseRole,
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
from dragoman_testkit.waiting import until

_CLAIM_NUMBERS = itertools.count()
_OWN_ADDRESSES = "assign_addresses must give each lease addresses of its own, until the source is exhausted"
_MAY_ANSWER = (AddressRole.ACTIVE, AddressRole.PERMANENT)
_OBSERVED_SECONDS = 0.3
"""For how long a standby must not become active, to show that it waits for the holder."""


class BrokenRule(AssertionError):
    """A provider has broken the contract. The message has the rule, and then what was observed."""


@contextlib.contextmanager
def _rule(text: str) -> Iterator[None]:
    """Report any failure in the block as a breach of this rule."""
    try:
        yield
    except Exception as error:
        observed = str(error) if isinstance(error, AssertionError) else f"{type(error).__name__}: {error}"
        raise BrokenRule(f"{text}. Observed: {observed}") from error


class RunningProvider:
    """One started provider object, called as the agent calls it. ``timeout`` is per hook, in seconds."""

    def __init__(
        self, descriptor: AddressProvider, context: Context, settings: object, source: str, timeout: float = 30.0
    ) -> None:
        self._type = descriptor.type
        self._node = context.node_name
        self._source = source
        self._bench = Bench(descriptor.create(context, settings), timeout)
        self.woken: set[str] = set()
        """The IDs that the provider has passed to ``role_changed``, if the contract suite has recovered it."""
        self.call("start", Start())

    def has(self, hook: str) -> bool:
        """Return whether the provider has a hook."""
        return self._bench.has(hook)

    def call(self, hook: str, *request: object) -> object:
        """Call a hook if the provider has it."""
        return self._bench.call(hook, *request) if self.has(hook) else None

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

    def refusal(self, source: str | None = None) -> str:
        """Return the message of an assignment that must fail, after the release with which the agent follows it."""
        request = self.request(source)
        try:
            lease = self.assign(request)
        except DragomanError as error:
            self.release(request.lease)
            return str(error)
        raise AssertionError(f"one more lease got {_hosts([lease])} from {request.lease.source}, instead of an error")

    def release(self, lease: AddressLease) -> None:
        """Release a lease."""
        self.call("release_addresses", ReleaseAddresses(lease=lease))


class Competitors(NamedTuple):
    """Two pods that ask for the same movable addresses. The first gets them, and the second stands by."""

    holder: AssignAddresses
    standby: AssignAddresses
    hand_over: Callable[[], object] | None = None
    """Makes the provider move the addresses to the standby while the holder runs, if it can do that."""


class _Link(NamedTuple):
    """A working link in a pod, as the agent reports it."""

    request: AssignAddresses
    lease: AddressLease

    def report(self, provider: RunningProvider, role: AddressRole) -> object:
        """Call ``choose_role`` for the link in this role, and return the answer."""
        assert self.lease.assigned is not None
        lease = replace(self.lease, assigned=replace(self.lease.assigned, role=role))
        pod_name, pod_uid = self.request.pod_name, self.request.pod_uid
        return provider.call(
            "choose_role", ChooseRole(lease=lease, pod_name=pod_name, pod_uid=pod_uid, link_works=True)
        )

    def expect_standby(self, provider: RunningProvider) -> None:
        """Fail unless the muted link gets the answer ``STANDBY``, and no other but None for a while."""
        deadline, answers = time.monotonic() + _OBSERVED_SECONDS, set()

        def is_observed() -> bool:
            answers.add(self.report(provider, AddressRole.STANDBY))
            if wrong := answers - {None, AddressRole.STANDBY}:
                raise AssertionError(f"the standby got the answer {wrong.pop()}")
            return AddressRole.STANDBY in answers and time.monotonic() > deadline

        until(is_observed, "the standby gets an answer")


def _hosts(leases: Sequence[AddressLease]) -> list[str]:
    """Return the leases' addresses without their prefix lengths."""
    return [address.partition("/")[0] for lease in leases if lease.assigned for address in lease.assigned.addresses]


def _context(node: str, folder: Path, cluster: Cluster | None) -> Context:
    context = Context(node_name=node, driver_name="net.example.com", state_dir=folder, cdi_dir=folder)
    return context if cluster is None else replace(context, cluster=cluster)


type Restart = Callable[[Sequence[AddressLease]], RunningProvider]


class AddressProviderContract:
    """Tests what the agent relies on: a provider assigns no address twice and loses none, even across restarts.

    ``source`` must serve exactly ``capacity`` leases (at least 3) and be empty at the start of each test. Override the
    fixtures ``settings`` and ``cluster`` as needed. A source that needs the pod's link (``needs_link``) is not covered.
    For a provider with ``choose_role``, also override ``competitors``.
    """

    descriptor: ClassVar[AddressProvider]
    source: ClassVar[str]
    capacity: ClassVar[int]

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        # In the suite for managers ``settings`` is a plain method. Here pytest would only report a missing fixture.
        for name in ("settings", "cluster", "competitors"):
            if name in vars(cls) and not isinstance(vars(cls)[name], type(vars(AddressProviderContract)[name])):
                raise TypeError(f"{cls.__name__}.{name} must be a method with the decorator @pytest.fixture")

    @pytest.fixture
    def settings(self) -> object:
        """The provider's settings."""
        return self.descriptor.settings()

    @pytest.fixture
    def cluster(self) -> Cluster | None:
        """The API server, if the provider needs one."""
        return None

    @pytest.fixture
    def competitors(self) -> Competitors:
        """The requests of a holder and its standby, if the provider has ``choose_role``."""
        pytest.skip("the suite has no fixture competitors, which a provider with choose_role needs")

    @pytest.fixture
    def restart(self, tmp_path: Path, settings: object, cluster: Cluster | None) -> Iterator[Restart]:
        """A function that replaces the provider object and recovers it with the given leases."""
        context = _context("node-1", tmp_path, cluster)
        with contextlib.ExitStack() as running:

            def start(leases: Sequence[AddressLease]) -> RunningProvider:
                running.close()
                provider = RunningProvider(self.descriptor, context, settings, self.source)
                running.callback(provider.call, "stop")
                known = RecoverAddresses(leases=tuple(leases), cluster=cluster, role_changed=provider.woken.add)
                provider.call("recover_addresses", known)
                return provider

            yield start

    def fill(self, provider: RunningProvider, held: Sequence[AddressLease] = ()) -> list[AddressLease]:
        """Exhaust the source, of which ``held`` are taken already, and return all leases.

        This fails if the source has lost an address, assigns one twice, or serves more than its capacity.
        """
        leases = list(held)
        while len(leases) < self.capacity:
            try:
                leases.append(provider.assign())
            except DragomanError as error:
                raise AssertionError(f"only {len(leases)} of {self.capacity} leases got addresses: {error}") from error

        hosts = _hosts(leases)
        if len(set(hosts)) < len(hosts):
            raise AssertionError(f"an address was assigned twice: {sorted(hosts)}")
        provider.refusal()
        return leases

    def test_every_lease_gets_valid_addresses_of_its_own(self, restart: Restart) -> None:
        """The agent puts them on the link as they are."""
        with _rule(_OWN_ADDRESSES):
            leases = self.fill(restart([]))
        with _rule("assign_addresses must return valid routes, and addresses with a prefix length"):
            for lease in leases:
                assert lease.assigned is not None
                assert lease.assigned.addresses, "a lease got no address"
                # Each of these functions returns what is wrong with a value, or None.
                errors = [rules.interface_address(address) for address in lease.assigned.addresses]
                errors += [rules.route_destination(route.destination) for route in lease.assigned.routes]
                if any(errors):
                    raise AssertionError("; ".join(filter(None, errors)))

    def test_an_exhausted_source_is_refused_by_name(self, restart: Restart) -> None:
        """The message becomes the pod's event, and the agent does not add the source to it."""
        with _rule(_OWN_ADDRESSES):
            provider = restart([])
            self.fill(provider)
        with _rule("the error for an exhausted source must name that source"):
            _expect_name(self.source, provider.refusal())

    def test_a_repeated_release_does_not_free_the_next_holder(self, restart: Restart) -> None:
        """The agent repeats a release when it was killed before it could record it."""
        with _rule(_OWN_ADDRESSES):
            provider = restart([])
            first, *others = self.fill(provider)
        with _rule("release_addresses must make the lease's addresses available again"):
            provider.release(first)
            leases = self.fill(provider, others)
        with _rule("a repeated release_addresses must succeed, and not free an address that another lease has got"):
            provider.release(first)
            self.fill(provider, leases)

    def test_a_release_without_an_assignment_succeeds(self, restart: Restart) -> None:
        """The agent can be killed between its ledger row and the call."""
        with _rule(_OWN_ADDRESSES):
            provider = restart([])
            held = provider.assign()
        with _rule("release_addresses must succeed for an unknown lease, and free nothing"):
            provider.release(provider.request().lease)
            self.fill(provider, [held])

    def test_leases_survive_a_restart_and_can_then_be_released(self, restart: Restart) -> None:
        """The new object knows only what it is shown and what the old one stored."""
        with _rule(_OWN_ADDRESSES):
            provider = restart([])
            held = [provider.assign(), provider.assign()]
        with _rule("recover_addresses must keep the addresses of the given leases"):
            provider = restart(held)
            leases = self.fill(provider, held)
        with _rule("release_addresses must free a lease that was assigned before a restart"):
            for lease in leases:
                provider.release(lease)
            self.fill(provider)

    def test_an_assignment_whose_answer_was_lost_is_released(self, restart: Restart) -> None:
        """The agent can be killed between the call and storing its answer."""
        with _rule(_OWN_ADDRESSES):
            interrupted = replace(restart([]).assign(), assigned=None)
        with _rule("release_addresses must find the addresses by lease.id, because lease.assigned may be None"):
            provider = restart([interrupted])
            provider.release(interrupted)
            self.fill(provider)

    def test_recovery_releases_what_no_lease_names(self, restart: Restart) -> None:
        """Claims can end while the provider is not loaded, or with a lost ledger."""
        with _rule(_OWN_ADDRESSES):
            kept, *_ = self.fill(restart([]))
        with _rule("recover_addresses must release this node's addresses, except those of the given leases"):
            self.fill(restart([kept]), [kept])

    def test_recovery_keeps_the_leases_of_other_nodes(
        self, restart: Restart, tmp_path_factory: pytest.TempPathFactory, settings: object, cluster: Cluster | None
    ) -> None:
        """Each agent is shown only its own node's leases."""
        with _rule(_OWN_ADDRESSES):
            provider = restart([])
            held = self.fill(provider)
        with _rule("recover_addresses must not release the addresses of another node"):
            context = _context("node-2", tmp_path_factory.mktemp("node-2"), cluster)
            other = RunningProvider(self.descriptor, context, settings, self.source)
            try:
                other.call("recover_addresses", RecoverAddresses(leases=(), cluster=cluster))
            finally:
                other.call("stop")
            self.fill(provider, held)

    def test_an_unknown_source_is_refused_by_name(self, restart: Restart) -> None:
        """The release that follows must succeed, or the pod could not be deleted."""
        with _rule("assign_addresses must raise DeviceError for an unknown source, and the release must then succeed"):
            message = restart([]).refusal("no-such-source")
        with _rule("the error for an unknown source must name that source"):
            _expect_name("no-such-source", message)

    def test_a_released_lease_gets_no_active_role(self, restart: Restart) -> None:
        """A call that the agent began before the release can arrive after it."""
        provider = restart([])
        if not provider.has("choose_role"):
            pytest.skip("the provider has no choose_role")
        with _rule("choose_role must return None or STANDBY for a lease that was released"):
            request = provider.request()
            link = _Link(request, provider.assign(request))
            provider.release(link.lease)
            if (answer := link.report(provider, AddressRole.UNCONFIRMED)) not in (None, AddressRole.STANDBY):
                raise AssertionError(f"it got the answer {answer}")

    def test_a_standby_becomes_active_only_once_the_holder_is_muted_or_gone(
        self, restart: Restart, competitors: Competitors
    ) -> None:
        """The agent unmutes a link on this answer, and asks again only when the provider wakes it."""
        with _rule("assign_addresses must give a standby the holder's addresses, and the role STANDBY"):
            provider = restart([])
            holder, standby = (_Link(each, provider.assign(each)) for each in (competitors.holder, competitors.standby))
            role = standby.lease.assigned and standby.lease.assigned.role
            if (role, _hosts([standby.lease])) != (AddressRole.STANDBY, _hosts([holder.lease])):
                raise AssertionError(f"it got {_hosts([standby.lease])} and the role {role}")
        with _rule("choose_role must keep a standby muted while another lease is the holder, also after a restart"):
            standby.expect_standby(provider)
            provider = restart([holder.lease, standby.lease])
            standby.expect_standby(provider)

        if competitors.hand_over:
            with _rule("choose_role must not move the addresses before a call has shown the holder as STANDBY"):
                competitors.hand_over()
                may_answer = (None, *_MAY_ANSWER)
                until(
                    lambda: holder.report(provider, AddressRole.ACTIVE) not in may_answer, "the holder is to be muted"
                )
                standby.expect_standby(provider)
        with _rule("the provider must call role_changed for the standby, and make it active, once the holder has left"):
            provider.woken.clear()
            if competitors.hand_over:
                holder.report(provider, AddressRole.STANDBY)
            else:
                provider.release(holder.lease)
            until(lambda: standby.lease.id in provider.woken, "role_changed is called")
            until(lambda: standby.report(provider, AddressRole.STANDBY) in _MAY_ANSWER, "the standby is to unmute")


def _expect_name(source: str, message: str) -> None:
    if source not in message:
        raise AssertionError(f"{source!r} is not in {message!r}")
