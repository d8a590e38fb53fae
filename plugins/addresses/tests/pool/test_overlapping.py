"""The OverlappingRangeIPReservations by which whereabouts skips a node's addresses."""

import pytest

from dragoman_addresses.model.whereabouts._overlapping import OverlappingReservation, OverlappingReservations
from dragoman_kit.pools import ipset

from .cluster import Observed

PATH = "/apis/whereabouts.cni.cncf.io/v1alpha1/namespaces/kube-system/overlappingrangeipreservations"


def reservation(address, network=""):
    return OverlappingReservation(namespace="kube-system", network=network, address=ipset.number(address))


def of_node(api, name):
    return OverlappingReservations(api, f"dragoman/net.example.com/{name}", name)


def reserve_as_whereabouts(api, name):
    api.put(PATH, {"metadata": {"name": name, "namespace": "kube-system"}, "spec": {"containerid": "0123abcd"}})


@pytest.mark.parametrize(
    ("address", "network", "name"),
    [
        ("192.0.2.5", "", "192.0.2.5"),
        ("192.0.2.5", "blue", "blue-192.0.2.5"),
        ("2001:db8::5", "", "2001-db8--5"),
        ("2001:db8:1::", "blue", "blue-2001-db8-1--0"),
    ],
)
def test_a_reservation_has_the_name_that_whereabouts_looks_for(address, network, name):
    assert reservation(address, network).name == name


def test_a_conflict_with_whereabouts_shows_all_that_it_has_reserved_on_that_network(api):
    for name in ("blue-192.0.2.5", "blue-2001-db8--6", "red-192.0.2.7", "192.0.2.8"):
        reserve_as_whereabouts(api, name)
    of_node(api, "two").create(reservation("192.0.2.9", "blue"))

    to_avoid = of_node(api, "one").take(reservation("192.0.2.5", "blue"))

    assert to_avoid == {ipset.number("192.0.2.5"), ipset.number("2001:db8::6")}


@pytest.mark.parametrize("moment", ["list", "delete"])
def test_an_address_is_given_up_if_whereabouts_reserves_it_while_a_leftover_is_replaced(api, moment):
    def overtake():
        if api.requests[-1:] == [moment]:
            reserve_as_whereabouts(api, "192.0.2.5")

    wanted = reservation("192.0.2.5")
    of_node(api, "lost").create(wanted)
    (leftover,) = api.list(PATH)
    leftover["metadata"]["namespace"] = "kube-system"
    api.requests.clear()

    assert of_node(Observed(api, overtake), "one").take(wanted) == {wanted.address}
    assert [each["spec"]["containerid"] for each in api.list(PATH)] == ["0123abcd"]
