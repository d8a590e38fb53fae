"""Changes to a world so that it meets what Kubernetes 1.38 added."""

from collections.abc import Iterator
from typing import Any

from tests.differential.worlds.allocate import DRIVERS
from tests.differential.worlds.cel_parts import DOMAIN
from tests.differential.worlds.devices import Json
from tests.differential.worlds.dice import Dice

_EXPRESSIONS = [
    f'cidr(device.attributes["{DOMAIN}"].cidr).isMask()',
    f'has(device.attributes["{DOMAIN}"].bad)',
    f'device.attributes["{DOMAIN}"].?bad.hasValue()',
    f'"bad" in device.attributes["{DOMAIN}"]',
    f'device.capacity["{DOMAIN}"].mem.add(quantity("1e40")).isGreaterThan(quantity("1e40"))',
    'quantity("1000000000000000000").isInteger()',
    'quantity("9223372036854775807").asInteger() > 0',
    'quantity("1e40").add(quantity("1n")).compareTo(quantity("1e40").add(quantity("1k"))) == 0',
]
_WAITING = {"type": "WaitingForPools", "status": "True", "reason": "PoolsIncomplete", "message": "waiting"}


def vary(dice: Dice, kind: str, question: Json) -> None:
    """Change the question in place."""
    if kind in ("allocate", "podAllocatable", "poolstatus"):
        _respell(dice, question)
    if kind in _OF_KIND:
        _OF_KIND[kind](dice, question)


def _members(value: Any, name: str) -> Iterator[Json]:
    """Yield every object below ``value`` that has a member of this name."""
    if isinstance(value, dict):
        if name in value:
            yield value
        value = list(value.values())
    for inner in value if isinstance(value, list) else ():
        yield from _members(inner, name)


def _qualify(dice: Dice, named: Json, driver: str, often: float) -> None:
    for name in [name for name in named if "/" not in name and dice.chance(often)]:
        named[f"{driver}/{name}"] = named[name] if dice.chance(0.03) else named.pop(name)


def _respell(dice: Dice, question: Json) -> None:
    """Write some capacities with the driver's domain, and some versions with build metadata."""
    often = dice.one([0.0, 0.3, 1.0])
    for one in question["slices"]:
        for device in _members(one, "capacity"):
            _qualify(dice, device["capacity"], one["spec"]["driver"], often / 2)
        for attribute in _members(one, "version"):
            if isinstance(attribute["version"], str) and dice.chance(often / 2):
                attribute["version"] += "+b1"
    for request in _members(question["claims"], "capacity"):
        own = next((driver for driver in DRIVERS if request["deviceClassName"].endswith(driver)), DRIVERS[0])
        _qualify(dice, request["capacity"]["requests"], own, often)
    for result in _members(question, "consumedCapacity"):
        _qualify(dice, result["consumedCapacity"], result["driver"], often / 2)


def _allocate(dice: Dice, question: Json) -> None:
    if dice.chance(0.15):
        for request in _members(question["claims"], "exactly"):
            request["exactly"] |= {"adminAccess": True} if dice.chance(0.5) else {}


def _pod(dice: Dice, question: Json) -> None:
    if dice.chance(0.93):
        question["node"]["status"].setdefault("declaredFeatures", []).append("DRAExtraNodeAllocatableResources")
    for pod in question["pods"]:
        if "status" in pod:
            amounts = {"cpu": dice.one(["1", "3"]), "memory": dice.one(["64Mi", "7Gi"])}
            entries = [{"containerName": name, "requests": amounts, "limits": amounts} for name in ("", "c")]
            pod["status"] = {"extraNodeAllocatableResources": entries}
        if dice.chance(0.3):
            pod["spec"]["resourceClaims"] = question["pod"]["spec"]["resourceClaims"][-1:]
    spec = question["pod"]["spec"]
    for container in (*spec.get("initContainers", ()), *spec["containers"]):
        resources = container["resources"]
        if len(resources["claims"]) > 1 and dice.chance(0.3):
            resources["claims"] = [one | {"request": "r0"} for one in resources["claims"][1:]]
        extended = [name for name in spec["containers"][0]["resources"]["requests"] if "/" in name]
        if extended and dice.chance(0.5):
            resources["requests"][extended[0]] = dice.one(["1", "2"])


def _pool_status(dice: Dice, question: Json) -> None:
    if dice.chance(0.5):
        condition = _WAITING | {"lastTransitionTime": "1999-01-01T00:00:00Z"}
        question["request"]["status"] = {"poolCount": 0, "conditions": [condition]}


def _cel(dice: Dice, question: Json) -> None:
    if dice.chance(0.05):
        question["expression"] = dice.one(_EXPRESSIONS)
        if dice.chance(0.3):
            question["device"]["attributes"]["bad"] = dice.one([{}, {"version": "1"}, {"ints": []}])


def _validate(dice: Dice, question: Json) -> None:
    made = question["object"]
    for spec in _members(made, "deviceSelector"):
        if isinstance(spec["deviceSelector"], dict) and dice.chance(0.4):
            spec["deviceSelector"]["all"] = dice.chance(0.7)
    if made.get("kind") == "ResourcePoolStatusRequest" and question.get("subresource"):
        for one in dice.some([made, question["old"]], 0, 2):
            condition = _WAITING | {"lastTransitionTime": "2024-01-01T00:00:00Z"}
            one["status"] = {"poolCount": dice.one([0, 0, 1]), "conditions": [condition]}
    if dice.chance(0.1):
        for attribute in [one for one in _members(made, "version") if isinstance(one["version"], str)]:
            attribute["version"] = dice.one([f"{'9' * 18}.0.0", f"{'9' * 19}.0.0", f"1.0.0-{'9' * 19}"])
        for holder in _members(made, "counterSet"):
            holder["counters"] = {"c": dice.one([{"value": "-1"}, {}, {"valueFrom": {"capacityName": "mem"}}])}
        for request in _members(made, "deviceClassName"):
            request["capacity"] = {"requests": {dice.one(["mem", "a.b/mem", "a/b/c", "a-b"]): dice.one(["1", "-1"])}}


_OF_KIND = {
    "allocate": _allocate,
    "podAllocatable": _pod,
    "poolstatus": _pool_status,
    "cel": _cel,
    "validate": _validate,
}
