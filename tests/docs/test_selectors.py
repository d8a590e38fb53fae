"""No selector that we publish can fail on any device: one such error stops scheduling on all nodes."""

import json
import re
from itertools import product
from pathlib import Path

import pytest
import yaml

from dragoman.cli import descriptors
from dragoman.devices.inventory import MergedInventory, NodeDevice
from dragoman.devices.publication import Publishing, publication
from dragoman.model.devices.pools import PoolConfig, PoolFilter
from dragoman_allocator import objects
from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode
from dragoman_hookspecs import Device, DeviceManager

ROOT = Path(__file__).resolve().parents[2]
DRIVER = "net.dragoman.dev"
MANAGERS = [each.type for each in descriptors.installed() if isinstance(each, DeviceManager)]
MANAGERS += ["bridge-port", "chardev"]  # of docs/examples
FILES = sorted(
    path
    for pattern in ("*.md", "docs/**/*", "deploy/**/*", "plugins/*/*.md", "core/*/*.md", "hookspecs/*.md")
    for path in ROOT.glob(pattern)
    if path.suffix in (".md", ".yaml", ".tpl", ".txt")
)
READ = re.compile(r"device\.(?:attributes|capacity)\[[^]]*\](?:\.\??|\[\")(\w+)")
CEL = Environment()


def selectors(path):
    """Find selectors in YAML, in Markdown's code and in the chart's printf formats."""
    text = path.read_text()
    if "templates" in path.parts:
        formats = re.findall(r'printf ("[^"]*device\.(?:[^"\\]|\\.)*")', text)
        with_pools = (re.sub(r"(pool [=!]=) %q", r'\1 "a"', json.loads(each)) for each in formats)
        return [each.replace("%q", f'"{DRIVER}"') for each in with_pools]
    blocks = re.findall(r"(?s)```yaml\n(.*?)```", text) if path.suffix == ".md" else [text]
    inline = re.findall(r"(?<!`)`([^`\n]+)`", text)
    in_yaml = [each for block in blocks if READ.search(block) for each in strings(list(yaml.safe_load_all(block)))]
    return [each for each in (*in_yaml, *inline) if READ.search(each)]


def strings(value):
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from strings(item)


def published(manager, pool, attributes):
    """Return the attributes that the agent publishes for a manager's device."""
    pools = [PoolConfig(name=pool, filter=PoolFilter())] if pool else []
    found = NodeDevice(device=Device(name="d", identity="d", attributes=attributes), manager=manager)
    (decision,) = publication(
        Publishing(node="n", driver=DRIVER, pools=pools), MergedInventory(devices=(found,))
    ).decisions
    return decision.device.attributes


def evaluate(selector, driver, attributes, *, shared=False):
    members = {str: "string", int: "int", bool: "bool"}
    typed = {name: {members[type(value)]: value} for name, value in attributes.items()}
    device = decode(objects.Device, {"name": "d", "attributes": typed, "allowMultipleAllocations": shared})
    return CEL.compile(selector).evaluate(driver, device)


def devices(selector):
    """Yield driver and attributes, with each attribute that the selector reads missing, or as it wants it."""
    wanted = dict.fromkeys(READ.findall(selector), True)
    wanted |= {name: json.loads(value) for name, value in re.findall(r'\]\.(\w+) [=!<>]= ("[^"]*"|\d+)', selector)}
    if "^network-" in selector:
        wanted["entry"] = "network-lan-0123456789"  # as a Network names its entries
    pools = [None, "other", wanted.pop("pool", "a")]
    wanted.pop("deviceManager", None)
    yield "gpu.example.com", {"model": "a"}
    for manager, pool, present in product(MANAGERS, pools, product([False, True], repeat=len(wanted))):
        own = {name: value for (name, value), has in zip(wanted.items(), present, strict=True) if has}
        yield DRIVER, published(manager, pool, own)


@pytest.mark.variation
@pytest.mark.parametrize(
    "path", [path for path in FILES if READ.search(path.read_text())], ids=lambda path: str(path.relative_to(ROOT))
)
def test_no_selector_fails_on_any_device(path):
    found = selectors(path)
    assert len(READ.findall(" ".join(found))) >= len(READ.findall(path.read_text())), "a selector was not extracted"
    for selector in found:
        verdicts = {evaluate(selector, *each, shared=shared) for each in devices(selector) for shared in (False, True)}
        assert verdicts == {False, True}, selector


@pytest.mark.parametrize("manager", MANAGERS)
@pytest.mark.parametrize("attributes", [0, 40])
def test_a_class_without_a_guard_works_on_a_node_without_pools(manager, attributes):
    selector = f'device.driver == "{DRIVER}" && device.attributes["{DRIVER}"].pool == "lan"'
    own = {f"a{number}": number for number in range(attributes)}
    assert len(published(manager, None, own)) <= 32
    assert [evaluate(selector, DRIVER, published(manager, pool, own)) for pool in (None, "lan")] == [False, True]
