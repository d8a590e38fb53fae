"""The variables that node services add to containers. ``tests/e2e/test_plugin_faults.py`` has the other faults."""

from dataclasses import replace

import pytest

from dragoman.plugins import load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman.plugins.importing import Rejected, check_descriptor
from dragoman.settings import Limits
from dragoman_hookspecs import Context, NodeService, Record, Variables, hookimpl

GOOD = Variables(env={"A": "b"})


class Service:
    def __init__(self, answer):
        self.answer = answer

    @hookimpl
    def container_variables(self, request):
        return self.answer(request)


def service(key, answer=lambda _: GOOD, **fields):
    return NodeService(settings_key=key, create=lambda *_: Service(answer), **fields)


@pytest.fixture
async def start(tmp_path):
    started = []

    async def hooks_of(*services, seconds=60):
        context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
        plugins = load_descriptors([(each.settings_key, each) for each in services], None, context=lambda _: context)
        started.append(Hooks(plugins, Limits(container_variables=seconds)))
        await started[-1].start()
        return started[-1]

    yield hooks_of
    for hooks in started:
        await hooks.stop()


@pytest.mark.parametrize(("attributes", "expected"), [({"rack": 7}, GOOD.env), ({"rack": "7b"}, {}), ({}, {})])
async def test_only_a_device_whose_whole_attribute_matches_gets_them(start, alloc, attributes, expected):
    hooks = await start(service("tags", device_attribute="rack", attribute_pattern="[0-9]+"))
    allocation = replace(alloc(), device=replace(alloc().device, attributes=attributes))
    assert await hooks.container_variables(Record(allocation=allocation)) == expected


@pytest.mark.parametrize("answer", [lambda _: 1 / 0, lambda _: Variables(env={"A=": "b"})])
async def test_a_broken_service_adds_none_and_leaves_those_of_others(start, record, answer):
    hooks = await start(service("broken", answer), service("good"))
    assert await hooks.container_variables(record()) == GOOD.env
    assert [status.name for status in hooks.background_failures()] == ["broken"]


async def test_a_hanging_service_fails_no_claim_and_blocks_no_handover(start, record, gate):
    hooks = await start(service("hanging", gate), seconds=0.05)
    assert await hooks.container_variables(record("dev0")) == {}
    assert await hooks.container_variables(record("dev1")) == {}
    assert not hooks.unfinished()


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"device_attribute": "rack", "attribute_pattern": "("}, "no regular expression"),
        ({"attribute_pattern": "a"}, "needs device_attribute"),
    ],
)
def test_a_descriptor_that_cannot_work_is_rejected(fields, message):
    with pytest.raises(Rejected, match=message):
        check_descriptor(service("tags", **fields))
