"""A manager's hook ``amend_devices``, from its request to the slices."""

from dataclasses import replace

from dragoman_hookspecs import Amendment, Capacity, DeviceError

from .publishing_node import Node, device, row


def amending_node(answer):
    node = Node(device("counter", attributes={"own": 1}), device("nic"), health=False)
    node.manager.answers["amend_devices"] = lambda request: {"counter": answer(request)}
    return node


def count_held(request):
    return Amendment(capacity={"held": Capacity(value=str(len(request.in_use)))})


def held(node):
    return node.sink.devices()["counter"].capacity["held"].value


async def test_a_claim_with_admin_access_is_not_in_use():
    node = amending_node(count_held)
    async with node.running():
        await node.allocate(row(device("nic")))
        assert held(node) == "1"
        await node.allocate(replace(row(device("nic")), admin_access=True))
        assert held(node) == "0"


async def test_the_last_answer_stays_until_a_retry_succeeds():
    node = amending_node(count_held)
    async with node.running():
        node.hooks.fail("amend_devices", DeviceError("broken"))
        await node.allocate(row(device("nic")))
        assert held(node) == "0"
        await node.clock.advance(60)
        assert held(node) == "1"


async def test_an_amendment_only_adds():
    node = amending_node(lambda _: Amendment(attributes={"own": 2, "deviceManager": "other", "added": 3}))
    async with node.running():
        attributes = node.sink.devices()["counter"].attributes
    assert (attributes["own"], attributes["deviceManager"], attributes["added"]) == (1, "dummy", 3)


async def test_an_amendment_that_the_api_would_refuse_is_dropped_whole():
    node = amending_node(lambda _: Amendment(attributes={f"a{number}": number for number in range(32)}))
    async with node.running():
        assert "a0" not in node.sink.devices()["counter"].attributes
        assert "amendment of dummy" in "".join(node.publisher.state.warnings)


async def test_an_unneeded_device_is_withheld_without_a_warning():
    node = amending_node(lambda _: Amendment(unneeded="nothing to count"))
    async with node.running():
        assert (set(node.sink.devices()), node.publisher.state.warnings) == ({"nic"}, ())
