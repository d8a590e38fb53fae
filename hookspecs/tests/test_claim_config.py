"""Which opaque parameters reach a request, and how they merge."""

import copy

import pytest

from dragoman_hookspecs import merge_parameters, select_parameters

DRIVER = "dragoman.dev"


def entry(parameters, *requests, source="FromClaim", driver=DRIVER):
    return {"source": source, "requests": requests, "opaque": {"driver": driver, "parameters": parameters}}


@pytest.mark.parametrize(
    ("requests", "reached"),
    [((), True), (("net",), True), (("other", "net/fast"), True), (("net/slow",), False), (("ne",), False)],
)
def test_an_entry_reaches_the_requests_that_it_names_and_their_subrequests(requests, reached):
    assert select_parameters([entry({"mtu": 1400}, *requests)], DRIVER, "net/fast") == ([], [{"mtu": 1400}] * reached)


def test_the_drivers_entries_are_split_by_source_and_keep_their_order():
    config = [
        entry({"mtu": 1}),
        entry({"mtu": 2}, source="FromClass"),
        entry({"mtu": 3}, driver="gpu.example.com"),
        {"source": "FromClaim"},
        entry({"mtu": 4}),
    ]
    assert select_parameters(config, DRIVER, "net") == ([{"mtu": 2}], [{"mtu": 1}, {"mtu": 4}])


@pytest.mark.parametrize(
    ("first", "second", "merged"),
    [
        ({"a": {"b": {"c": 1, "d": 1}}}, {"a": {"b": {"c": 2}}}, {"a": {"b": {"c": 2, "d": 1}}}),
        ({"a": [1]}, {"a": [2]}, {"a": [2]}),
        ({"a": {"b": 1}}, {"a": None}, {"a": None}),
        ({"addressFrom": {"pool": "lan"}}, {"addressFrom": {"cni": "blue"}}, {"addressFrom": {"cni": "blue"}}),
    ],
)
def test_only_objects_merge_and_the_inputs_stay_unchanged(first, second, merged):
    before = copy.deepcopy([first, second])
    assert merge_parameters([first, second]) == merged
    assert [first, second] == before


def test_deeply_nested_parameters_do_not_overflow_the_stack():
    nested = {}
    for _ in range(5000):
        nested = {"a": nested}
    assert merge_parameters([nested, nested, {"a": 1}]) == {"a": 1}
