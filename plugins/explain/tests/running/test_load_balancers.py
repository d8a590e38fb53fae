"""A pod with a macvlan link cannot reach a load balancer that its own node announces."""

import pytest

from plugins.explain.tests.cluster_folder import DRIVER, run, save
from plugins.explain.tests.running_pod import RUNS, link, world

OWN = "192.0.2.7/24"
KEPT = {"keepClusterRoutes": True}


def service(address):
    status = {"loadBalancer": {"ingress": [{"hostname": "lb.example"}, {"ip": address}]}}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "mqtt", "namespace": "home"}, "status": status}


@pytest.fixture
def notes(tmp_path):
    def of(own, address="192.0.2.240"):
        dump = save(tmp_path / "dump.yaml", *world(own), service(address))
        headline, *lines = run("pod/web", "-f", dump, "--driver", DRIVER).stdout.splitlines()
        assert headline == RUNS
        return [line for line in lines if "clusterNetworks" in line]

    return of


def test_the_note_names_the_service_and_the_node(notes):
    (note,) = notes(link(OWN, **KEPT))
    assert "192.0.2.240 (Service home/mqtt) while its own node, node-a, announces" in note
    assert "set " not in note


@pytest.mark.parametrize(
    ("parameters", "words"),
    [
        ({"clusterNetworks": ["192.0.2.240"]}, "set keepClusterRoutes: true"),
        ({"sourceRouting": True}, "set confineRoutes: true"),
        (KEPT | {"clusterNetworks": ["192.0.2.0/24"]}, "list that address"),  # The link's own route wins.
        ({"linkPlugins": {"nodeAccess": {"enabled": True}}}, "list that address"),
    ],
)
def test_the_note_says_what_is_still_missing(notes, parameters, words):
    assert [words in note for note in notes(link(OWN, **parameters))] == [True]


@pytest.mark.parametrize(
    ("own", "address"),
    [
        (link(OWN, **KEPT, clusterNetworks=["192.0.2.240/28"]), "192.0.2.240"),
        (link(OWN, confineRoutes=True, clusterNetworks=["192.0.2.240"]), "192.0.2.240"),
        (link(OWN), "198.51.100.240"),
        (link(OWN, routes=[{"destination": "198.51.100.0/24", "gateway": "192.0.2.1"}]), "198.51.100.240"),
        (link(OWN, data={"manager": "bridge"}), "192.0.2.240"),
    ],
)
def test_a_pod_that_reaches_the_load_balancer_gets_no_note(notes, own, address):
    assert notes(own, address) == []
