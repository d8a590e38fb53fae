"""Fewer rights can make an answer undecided, but never another one."""

import json
from itertools import combinations

import pytest

from dragoman_explain._model.store import PLURALS
from dragoman_hookspecs import ApiRefused
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    held,
    node,
    pod,
    request,
    run,
    slice_,
    template,
)
from plugins.explain.tests.live_cluster import GROUP, connecting

WIDE = ("resourceslices", "deviceclasses", "nodes", "devicetaintrules", "resourceclaims")
WEB = pod("web", {"name": "a", "resourceClaimName": "mine"})
BASE = [node(zone="east"), device_class(), slice_(device("d1")), claim(), WEB]
THEIRS = held("theirs", "d1") | {"metadata": {"name": "theirs", "namespace": "shop"}}
TAINT = {"deviceSelector": {"device": "d1"}, "taint": {"key": "k", "effect": "NoSchedule"}}
EAST = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "zone", "operator": "In", "values": ["east"]}]}]}
PICKY = claim("mine", request(selectors=[{"cel": {"expression": f'device.driver != "{DRIVER}"'}}]))

WORLDS = {
    "free": ([], "would be allocated"),
    "held elsewhere": ([THEIRS], "stuck"),
    "tainted by a rule": ([{"kind": "DeviceTaintRule", "metadata": {"name": "r"}, "spec": TAINT}], "stuck"),
    "for labelled nodes": ([slice_(device("d1"), of=None, nodeSelector=EAST)], "would be allocated"),
    "wrong zone": ([WEB | {"spec": WEB["spec"] | {"nodeSelector": {"zone": "west"}}}], "stuck"),
    "no match": ([PICKY], "stuck"),
}


class Guarded:
    """Serves objects, and forbids the collections and names that end a path."""

    server_time = None

    namespace = "default"

    def __init__(self, objects, forbidden):
        self.objects = {(each["kind"], each["metadata"]["name"]): each for each in objects}.values()
        self.forbidden = forbidden

    def get(self, path):
        if "limit=" in path:
            return {"items": self.list(path.partition("?")[0])}
        discovery = {"/version": {"major": "1", "minor": "37"}}
        discovery[f"{GROUP}/v1"] = {"resources": [{"name": "devicetaintrules"}, {"name": "resourceclaims"}]}
        collection, _, name = path.rpartition("/")
        self._authorize(path)
        named = (each for each in self._in(collection) if each["metadata"]["name"] == name)
        if found := discovery.get(path) or next(named, None):
            return found
        raise ApiRefused("not found", status=404)

    def list(self, path):
        self._authorize(path)
        return self._in(path)

    def _authorize(self, path):
        if path.endswith(tuple(self.forbidden)):
            raise ApiRefused("forbidden", status=403)

    def _in(self, path):
        found = [each for each in self.objects if path.endswith(f"/{PLURALS[each['kind']]}")]
        return [each for each in found if "/namespaces/" not in path or f"/{each['metadata']['namespace']}/" in path]


def explain(objects, forbidden, *arguments):
    return run(*arguments, connect=connecting(Guarded([*BASE, *objects], forbidden)))


def state(objects, forbidden):
    result = explain(objects, forbidden, "pod/web", "-o", "json")
    return json.loads(result.stdout)["subjects"][0]["state"]


@pytest.mark.variation
@pytest.mark.parametrize(("objects", "truth"), WORLDS.values(), ids=WORLDS)
def test_no_lack_of_rights_gives_a_wrong_verdict(objects, truth):
    assert state(objects, ()) == truth
    for forbidden in (each for count in range(1, 6) for each in combinations(WIDE, count)):
        assert state(objects, [f"v1/{each}" for each in forbidden]) in (truth, "undecided"), forbidden


def test_a_misfit_is_certain_with_slices_and_the_named_class_alone():
    assert state([PICKY], [f"v1/{each}" for each in WIDE if each != "resourceslices"]) == "stuck"


@pytest.mark.parametrize(("name", "expected"), [("nic", "undecided"), ("other", "stuck")])
def test_a_class_is_called_missing_only_if_the_server_says_so(name, expected):
    assert state([claim("mine", request(deviceClassName=name))], ["deviceclasses", "deviceclasses/nic"]) == expected


def test_an_unreadable_template_is_not_called_missing():
    objects = [template(), pod("web", {"name": "a", "resourceClaimTemplateName": "nics"})]
    result = explain(objects, ["resourceclaimtemplates", "/nics"], "pod/web")
    assert (result.exit_code, "you may not read ResourceClaimTemplate default/nics" in result.stdout) == (4, True)


def test_an_allocated_device_is_not_called_unpublished():
    result = explain([held("mine", "d1")], ["resourceslices"], "claim/mine")
    assert (result.exit_code, "no ResourceSlice" in result.stdout) == (0, False)
    assert result.stdout.endswith("you may not list resourceslices\n")


def test_without_a_subject_the_namespace_is_read_and_the_limit_is_stated():
    result = explain([THEIRS], ["v1/pods", "v1/resourceclaims"], "-n", "shop")
    assert result.stdout.startswith("nothing that you may list waits for devices")
    assert "resourceclaims outside namespace shop; pods outside namespace shop" in result.stdout


def test_a_subject_that_may_not_be_read_is_an_error():
    assert "you may not read Pod default/web" in str(explain([], ["pods", "pods/web"], "pod/web").exception)
    assert "give yours with -n" in str(explain([], ["pods", "resourceclaims"]).exception)
