"""The delays and the field ``secs`` of the DHCP client. ``test_leases`` sees them on the wire."""

import pytest

from dragoman_kit.pod._dhcp import timing


def delays(count):
    backoff, found = timing.Backoff(), []
    for _ in range(count):
        backoff.record_send(0)
        found.append(backoff.due_at)
    return found


def test_delays_double_up_to_about_eight_seconds():
    bounds = [(0.75, 1.25), (1.5, 2.5), (3, 5), *[(7, 9)] * 2000]
    assert all(low <= delay <= high for delay, (low, high) in zip(delays(len(bounds)), bounds, strict=True))


def test_clients_that_start_together_drift_apart():
    for of_all_clients in zip(*(delays(5) for _ in range(100)), strict=True):
        assert max(of_all_clients) - min(of_all_clients) > 0.2


@pytest.mark.parametrize(("elapsed", "expected"), [(0.9, 0), (61.5, 61), (-5, 0), (86400, 65535)])
def test_secs_are_whole_seconds_that_fit_sixteen_bits(elapsed, expected):
    assert timing.secs(1000, 1000 + elapsed) == expected
