"""The code to mutate, and the tests that have to notice."""

from dataclasses import dataclass


@dataclass(frozen=True, kw_only=True)
class Area:
    """``sources`` are patterns below the distributions' ``src`` folders, and ``tests`` are pytest's arguments.

    ``survivors`` is the number of mutants that were read and accepted. More than that fail the run.
    """

    sources: tuple[str, ...]
    tests: tuple[str, ...]
    survivors: int


AREAS = {
    "decide": Area(
        sources=("dragoman/reconcile/decide.py",),
        tests=("core/agent/tests/reconcile/test_decide.py",),
        survivors=0,
    ),
    "tenant-rules": Area(
        sources=tuple(
            f"dragoman/model/claims/{name}.py" for name in ("policy", "parameters", "link_plugins", "unenforced")
        ),
        tests=(
            *(
                f"core/agent/tests/model/test_{name}.py"
                for name in ("parameters", "tenant_policy", "link_plugin_parameters")
            ),
            "plugins/check/tests/integration/test_check_unenforced.py",
        ),
        # Six are in a cached function, which mutmut never runs again. The others are equivalent, are stricter, or
        # change only which error a refused claim gets.
        survivors=35,
    ),
    "host-links": Area(
        sources=("dragoman/model/devices/host_links.py", "dragoman_kit/host/_uplinks.py"),
        tests=(
            "core/agent/tests/model/test_host_links.py",
            "core/kit/tests/host/test_host_use.py",
            "core/kit/tests/netlink/test_nexthops.py",
            "core/kit/tests/host/test_uplinks.py",
            "core/kit/tests/host/test_view.py",
            *("-k", "not test_after_random_changes"),
        ),
        survivors=11,
    ),
    "addresses": Area(
        sources=(
            "dragoman_kit/pools/ipset.py",
            *(f"dragoman_addresses/pool/{name}.py" for name in ("blocks/allocator", "blocks/_requested", "_known")),
            *(
                f"dragoman_addresses/model/{name}.py"
                for name in ("blocks", "whereabouts/_records", "whereabouts/_overlapping")
            ),
        ),
        tests=(
            "core/kit/tests/pools/test_ipset.py",
            "plugins/addresses/tests/pool",
            "--ignore=plugins/addresses/tests/pool/test_provider.py",
            "plugins/addresses/tests/integration/test_beside_whereabouts.py",
        ),
        # Half only change whether a pass over whereabouts' objects is skipped. The others are equivalent, or concern
        # delays and malformed objects.
        survivors=48,
    ),
    # These need an API server, so each survivor takes seconds.
    "stable-addresses": Area(
        sources=(
            *(
                f"dragoman_addresses/pool/reservations/{name}.py"
                for name in ("_stable", "_leases", "_reconciler", "_choices")
            ),
            *(f"dragoman_addresses/model/{name}.py" for name in ("_reservations", "_first_use")),
        ),
        tests=(
            "plugins/addresses/tests/pool/test_reservations.py",
            *(
                f"plugins/addresses/tests/integration/test_{name}.py"
                for name in ("guests", "holders", "ipam_claims", "stable", "taken")
            ),
        ),
        # A third concern restored reservations, whose tests are too slow for this. The others are equivalent, or
        # change a delay, a message or the number of writes.
        survivors=52,
    ),
    # These three leave out the histories of tests/failover, with which they would take hours.
    "failover": Area(
        sources=(
            "dragoman_addresses/pool/reservations/_reservation_rules.py",
            *(f"dragoman_addresses/controller/_failover/{name}.py" for name in ("rules", "facts")),
        ),
        tests=(
            "plugins/addresses/tests/pool/test_reservation_rules.py",
            "plugins/addresses/tests/test_failover_rules.py",
        ),
        # Most remove a redundant check, or change which standby is preferred, or how long a move waits.
        survivors=23,
    ),
    "roles": Area(
        sources=tuple(
            f"dragoman/reconcile/addresses/roles/{name}.py" for name in ("state", "rules", "executor", "service")
        ),
        tests=tuple(f"core/agent/tests/reconcile/test_{name}.py" for name in ("role_rules", "roles", "role_upkeep")),
        # Most remove a guard against a rare row, or only add work. The fake wire also ignores most links' names, and
        # these tests do not check that a link's state is reset in another sandbox.
        survivors=73,
    ),
    "probes": Area(
        sources=(
            *(
                f"dragoman/reconcile/addresses/{name}.py"
                for name in ("taken_addresses", "early_probes", "holder_watch", "holder_rounds")
            ),
            *(f"dragoman_kit/pod/{name}.py" for name in ("_holders", "_arp_schedule")),
        ),
        tests=(
            *(
                f"core/agent/tests/reconcile/test_{name}.py"
                for name in ("taken_addresses", "early_probes", "holder_rounds", "holder_watcher")
            ),
            *(f"core/kit/tests/pod/test_{name}.py" for name in ("arp_schedule", "holder_search")),
        ),
        # Most move a boundary, change how soon a question is asked, or change a message.
        survivors=97,
    ),
    "multus-rules": Area(
        sources=tuple(
            f"dragoman_multus/{name}.py"
            for name in ("_controller/rules", "_controller/conflicts", "_definition/address_spans")
        ),
        tests=tuple(
            f"plugins/multus/tests/controller/test_{name}.py"
            for name in ("rules", "conflicts", "rule_details", "source_check")
        ),
        # Most change a starting value that sorts before every address. The others only add or skip comparisons.
        survivors=14,
    ),
}
