import threading
from concurrent.futures import ThreadPoolExecutor, as_completed

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.model.spec import read_pool
from dragoman_addresses.pool._waiting import AddressUnavailable, Exhausted, Waiters
from dragoman_kit.pools.ipset import IpSet


def test_the_last_error_is_raised_when_the_time_is_up():
    errors = iter(["first", "second"])

    def attempt():
        raise AddressUnavailable(next(errors, "last"))

    with pytest.raises(AddressUnavailable, match="last"):
        Waiters(threading.Event()).retry(attempt, 1)


def test_of_claims_with_one_error_only_the_first_polls_and_some_threads_stay_free():
    waiters, released, attempts = Waiters(threading.Event()), threading.Event(), [0] * pool_provider.concurrent

    def claim(index):
        def attempt():
            attempts[index] += 1
            if not released.is_set():
                raise AddressUnavailable("in use")

        waiters.retry(attempt, 60)

    with ThreadPoolExecutor(len(attempts)) as threads:
        calls = [threads.submit(claim, index) for index in range(len(attempts))]
        refused = next(as_completed(calls))
        polling = sum(each > 1 for each in attempts)
        released.set()
    assert (type(refused.exception()), polling <= 1) == (AddressUnavailable, True)
    assert sum(each.exception() is None for each in calls) >= 110  # the kubelet's default limit of pods


@pytest.mark.parametrize(
    ("bounds", "first"),
    [
        ({"end": "192.0.2.3"}, "move the range's start or end"),
        ({}, "delete pods"),
        ({"gateway": "192.0.2.1", "start": "192.0.2.2", "end": "192.0.2.6"}, "delete pods"),
    ],
)
def test_the_advice_for_a_full_pool_begins_with_a_way_that_keeps_the_prefix(bounds, first):
    pool = read_pool({"metadata": {"name": "lan"}, "spec": {"ranges": [{"cidr": "192.0.2.0/29"} | bounds]}})
    _, harmless, wider = str(Exhausted(pool, 4, IpSet())).split("; ")
    assert harmless.startswith(first)
    assert "recreate the running pods" in wider


def test_the_advice_for_a_full_network_names_the_network():
    annotations = {"network.dragoman.dev/network": "lan", "dragoman.dev/origin": "network lan"}
    metadata = {"name": "lan", "annotations": annotations}
    pool = read_pool({"metadata": metadata, "spec": {"ranges": [{"cidr": "192.0.2.0/29"}]}})
    message = str(Exhausted(pool, 4, IpSet()))
    assert "if you widen the subnet in network lan," in message
    assert not [word for word in ("definition", "pool", "Pool") if word in message]
