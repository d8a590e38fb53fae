"""Work that explainers share between subjects."""

import weakref
from dataclasses import dataclass

from dragoman_kit.commands.kinds import NODES
from dragoman_kit.commands.reader import once_per_reader


class Reader:
    def __init__(self):
        self.asked = []

    def list(self, kind, namespace=""):
        self.asked.append(namespace)
        return [{"metadata": {"namespace": namespace}}]


@once_per_reader
def first(objects, namespace):
    return objects.list(NODES, namespace)[0]["metadata"]["namespace"]


def test_a_result_is_computed_once_for_each_reader_and_argument_and_keeps_no_reader_alive():
    one, other = Reader(), Reader()
    assert [first(one, "a"), first(one, "b"), first(one, "a"), first(other, "a")] == ["a", "b", "a", "a"]
    assert (one.asked, other.asked) == (["a", "b"], ["a"])

    reference = weakref.ref(one)
    del one
    assert reference() is None


def test_a_reader_need_not_be_hashable():
    @dataclass
    class Unhashable(Reader):
        asked: list

    reader = Unhashable([])
    assert [first(reader, "a"), first(reader, "a")] == ["a", "a"]
    assert reader.asked == ["a"]


def test_two_functions_do_not_share_results():
    @once_per_reader
    def count(objects, namespace):
        return len(objects.list(NODES, namespace))

    reader = Reader()
    assert (first(reader, "a"), count(reader, "a")) == ("a", 1)
