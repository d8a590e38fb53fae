"""The conditions by which Helm and Flux judge an AddressPool."""

from dragoman_addresses.controller.status import Counts, pool_status
from dragoman_addresses.model.spec import RefusedPool

BODY = {"metadata": {"name": "lan", "generation": 1}, "spec": {}}


def conditions(status):
    return [(condition["type"], condition["status"], condition["reason"]) for condition in status["conditions"]]


def test_a_pool_is_stalled_while_it_is_refused_but_not_when_it_is_full():
    refused = pool_status(BODY, RefusedPool("Overlap", "it overlaps the older pool wan"), (), "then")
    assert conditions(refused) == [("Ready", "False", "Overlap"), ("Stalled", "True", "Overlap")]

    full = pool_status(BODY | {"status": refused}, [Counts(size=8, used=8)], (), "now")
    assert conditions(full) == [("Ready", "True", "Valid"), ("Low", "True", "Exhausted")]


def test_too_many_reserved_addresses_name_the_network_that_the_user_wrote():
    body = BODY | {"metadata": {"name": "lan", "annotations": {"network.dragoman.dev/network": "lan"}}}
    status = pool_status(body, [Counts()], range(1, 5000), "now")
    (message,) = (each["message"] for each in status["conditions"] if each["type"] == "TooManyReservedAddresses")
    assert "addresses of network lan," in message
    assert not [word for word in ("definition", "pool", "Pool") if word in message]
