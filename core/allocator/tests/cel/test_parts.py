"""The operands to which a selector owes its verdict."""

import random

import pytest

from dragoman_allocator.cel import Environment, EvaluationError
from dragoman_allocator.cel.parts import failing_parts
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Device

CEL = Environment()
A = 'device.attributes["d"]'
ATTRIBUTES = {"mtu": {"int": 1500}, "kind": {"string": "a && b"}, "fw": {"version": "1.2.3"}}
DEVICE = decode(Device, {"name": "eth1", "attributes": ATTRIBUTES, "capacity": {"bw": {"value": "10G"}}})
BANDWIDTH = 'device.capacity["d"].bw.isGreaterThan(quantity("25G"))'


@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        (f"{A}.mtu == 1500", []),
        (f'{A}.kind == "a && b" && // big\n ({A}.mtu\n >= 9000)', [(f"{A}.mtu >= 9000", {"mtu": "1500"})]),
        (f"has({A}.pool) && {A}.pool == 'a'", [(f"has({A}.pool)", {"pool": "(missing)"})]),
        (f"{A}.?pool.orValue('') == 'a'", [(f"{A}.?pool.orValue('') == 'a'", {"pool": "(missing)"})]),
        (f"true ? true && {BANDWIDTH} : true", [(BANDWIDTH, {"bw": "10G"})]),
        (f"cel.bind(n, {A}, n.mtu > 0 && n['kind'] == '')", [("n['kind'] == ''", {"kind": '"a && b"'})]),
        (f"!(true || {A}.fw.major() == 1)", [(f"!(true || {A}.fw.major() == 1)", {"fw": "1.2.3"})]),
        ("(1) == (2) || device.driver == 'e'", [("(1) == (2)", {}), ("device.driver == 'e'", {"driver": '"d"'})]),
    ],
)
def test_the_false_operands_are_named_with_what_they_read(selector, expected):
    assert [(each.text, each.values) for each in failing_parts(CEL, selector, "d", DEVICE)] == expected


def test_an_error_is_blamed_on_the_operand_that_raises_it():
    (part,) = failing_parts(CEL, f"{A}.mtu == 1 || {A}.pool == 'a'", "d", DEVICE)
    assert (part.text, part.error) == (f"{A}.pool == 'a'", "no such key: pool")


@pytest.mark.variation
def test_the_parts_of_a_random_selector_are_its_leaves_and_share_its_outcome():
    rng = random.Random(1)
    leaves = {f"{A}.mtu in [1500, 1]": True, f"{A}.kind == ')?:'": False, f"{A}.pool == 'a'": "error"}
    forms = ["{} && {}", "{} || {}", "({})", "({}) ? ({}) : {}", f"cel.bind(n, {A}, {{}})"]

    def selector(depth):
        if not depth:
            return rng.choice(list(leaves))
        return rng.choice(forms).format(*(selector(rng.randrange(depth)) for _ in range(3)))

    for text in (selector(4) for _ in range(100)):
        try:
            outcome = CEL.compile(text).evaluate("d", DEVICE)
        except EvaluationError:
            outcome = "error"
        assert {leaves[each.text] for each in failing_parts(CEL, text, "d", DEVICE)} == {outcome} - {True}, text
