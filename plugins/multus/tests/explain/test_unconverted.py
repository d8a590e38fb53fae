"""What ``dragoman status`` shows about annotated pods that run without their links."""

import json

import pytest

from dragoman_hookspecs import Cause, ExplainStatus
from dragoman_multus._explain.unconverted import explain_unconverted
from dragoman_multus._pod.admission import admit
from plugins.multus.tests.explain.pods import DRIVER, KEY, LEFT, Objects, pod, serving

STATUS = "k8s.v1.cni.cncf.io/network-status"
DEFINITIONS = [{"kind": "NetworkAttachmentDefinition", "metadata": metadata} for metadata in (LEFT, {"name": "san"})]


def status(pods, objects):
    return list(
        explain_unconverted(ExplainStatus(objects=Objects(objects), driver=DRIVER, running_pods=lambda _: pods))
    )


@pytest.mark.parametrize(
    ("policies", "advice"),
    [(serving("other"), "add shop to"), (serving("shop"), "recreate the pods"), ([], "check that the chart value")],
)
def test_the_namespace_is_blamed_only_if_it_is_known_not_to_be_served(policies, advice):
    (problem,) = status([pod({KEY: "san"})], [*DEFINITIONS, *policies])
    assert ("shop/web" in problem.message, problem.advice[: len(advice)]) == (True, advice)


def test_pods_that_have_their_links_or_are_not_for_dragoman_are_no_problem():
    pods = [
        admit(pod({KEY: "san"}), ()),
        pod({KEY: "san", STATUS: json.dumps([{"name": "shop/san", "interface": "net1"}])}),
        pod({KEY: "san"}, hostNetwork=True),
        pod({KEY: "[]"}),
        pod({KEY: LEFT["name"]}),
    ]
    assert status(pods, [*DEFINITIONS, *serving("other")]) == []


def test_unknown_pods_are_a_note_in_a_cluster_with_definitions():
    (note,) = status(None, DEFINITIONS)
    assert (type(note), "not checked" in note.text) == (Cause, True)
    assert status(None, []) == []
