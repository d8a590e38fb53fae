"""``config check`` and the config entry by which a Network's class names it."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_network.translate import translate
from dragoman_testkit import objects


def network(number):
    spec = {"type": "macvlan", "parent": "eth1", "vlan": number + 1, "allowed": {"mtu": {"max": 1500}}}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": f"n{number}"}, "spec": spec}


def check(*bodies):
    return CliRunner().invoke(main, ["config", "check", "--strict", "-"], yaml.safe_dump_all(bodies))


def test_the_record_gets_no_note_in_a_class_but_does_in_a_claim():
    device_class = translate(network(0), objects.DRIVER).device_class
    _, record = device_class["spec"]["config"]
    assert record["opaque"] == {"driver": "version.networks.dragoman.dev", "parameters": {"network": "n0"}}
    for body in (network(0), device_class):
        assert "not checked" not in check(body).output

    result = check(network(0), objects.template("web", objects.devices([objects.request("net", "n0")], [record])))
    assert (result.exit_code, "is not checked" in result.output) == (0, True)


@pytest.mark.variation
@pytest.mark.parametrize(("networks", "entries", "fits"), [(32, 0, True), (21, 21, True), (22, 22, False)])
def test_a_claim_is_refused_if_its_allocation_would_have_more_than_64_entries(networks, entries, fits):
    requests = [objects.request(f"r{number}", f"n{number}") for number in range(networks)]
    configs = [objects.config({"mtu": 1400}, f"r{number}") for number in range(entries)]

    result = check(*map(network, range(networks)), objects.template("router", objects.devices(requests, configs)))

    assert result.exit_code == (0 if fits else 1), result.output
    assert fits or "their classes have 44 config entries (a Network has two) and the claim has 22" in result.output


@pytest.mark.variation
def test_the_classes_of_an_earlier_controller_are_counted_with_the_record_that_they_will_get():
    networks = [network(number) for number in range(22)]
    stored = [translate(body, objects.DRIVER).device_class for body in networks]
    for device_class in stored:
        del device_class["spec"]["config"][1]
    requests = [objects.request(f"r{number}", f"n{number}") for number in range(22)]
    configs = [objects.config({"mtu": 1400}, request["name"]) for request in requests]

    result = check(*networks, *stored, objects.template("router", objects.devices(requests, configs)))

    assert "their classes have 44 config entries" in result.output
