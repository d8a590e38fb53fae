"""For generated changes, what ``config diff`` predicts is what a real agent and controller then do."""

import json
import random

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.setups.configs import ATTRIBUTES, controller, fragment

pytestmark = pytest.mark.variation

FRAGMENTS = "dragoman.dev/fragments"
CLASSES = {"a": "a", "b": "b", "c": "c", "added": FRAGMENTS}
"""Each class and its pool."""
IFACES = "deviceManagerConfigs.macvlan.ifaces"
FILTERS = [
    {},
    {"deviceManagers": ["dummy"]},
    {"deviceManagers": ["macvlan"]},
    {"parentIfNames": [UPLINK]},
    {"parentIfNames": ["eth9"]},
    {"ifNames": ["dummy1", "red-mv0"]},
]


def random_settings(rng, harness):
    names = rng.sample(["", "red", "blue"], rng.randint(0, 3))
    ifaces = [{"name": name, "parentIfName": UPLINK, "count": rng.randint(1, 2)} for name in sorted(names)]
    pools = zip(sorted(rng.sample("abc", rng.randint(0, 3))), rng.sample(FILTERS, 3), strict=False)
    return {
        "deviceManagerConfigs": {"dummy": harness.dummies(rng.randint(0, 3)), "macvlan": {"ifaces": ifaces}},
        "pools": [{"name": name, "filter": pool_filter} for name, pool_filter in pools],
    }


def random_change(rng, harness):
    """Return the arguments of the command, and the function that makes the change."""
    file, api = harness.node.folder / "proposed.json", harness.api
    settings = dict(rng.sample(list(random_settings(rng, harness).items()), rng.randint(1, 2)))
    kind = rng.choice(["file", "file", "ClusterConfig", "ClusterConfig", "ConfigFragment"])
    if kind == "file":
        file.write_text(json.dumps(harness.settings() | settings))
        return [str(file)], lambda: harness.reload(**settings)
    plural, body = f"{kind.lower()}s", fragment("extra", shared=False, count=rng.randint(1, 3))
    if kind == "ClusterConfig":
        selector = {"matchLabels": {"kubernetes.io/os": rng.choice(["linux", "linux", "linux", "windows"])}}
        body |= {"kind": kind, "spec": {"nodeSelector": selector, "spec": settings}}
    file.write_text(json.dumps(body))
    if not api.list(plural):
        return [str(file)], lambda: api.create(body)
    if rng.random() < 0.4:
        return ["--delete", f"{plural}/extra"], lambda: api.delete(plural, "extra")
    return [str(file)], lambda: api.update(api.get(plural, "extra") | {"spec": body["spec"]})


async def in_force(harness):
    """Return the agent's values of the generated keys, by the paths that the command shows."""
    values = (await harness.agent.ask("settings"))["values"]
    sections = values["deviceManagerConfigs"]
    return {
        "deviceManagerConfigs.dummy.count": sections["dummy"]["count"],
        **{f"{IFACES}[{entry['name'] or f'parentIfName={UPLINK}'}]": entry for entry in sections["macvlan"]["ifaces"]},
        **{f"pools[{pool['name']}]": pool for pool in values["pools"]},
    }


def pools_of_devices(harness):
    return {name: device["attributes"]["pool"]["string"] for name, device in harness.published().items()}


def final_pools(settings):
    """Return what is published once all scans are done. Nothing else shows when that is."""
    devices = {f"dummy{index}": {"dummy"} for index in range(settings["deviceManagerConfigs.dummy.count"])}
    for entry in (value for path, value in settings.items() if path.startswith(IFACES)):
        devices |= {f"{entry['name'] or UPLINK}-mv{index}": {"macvlan", UPLINK} for index in range(entry["count"])}
    pools = [settings[path] for path in sorted(settings) if path.startswith("pools")] or [{"name": "", "filter": {}}]
    found = {name: FRAGMENTS for name in devices if name.startswith("extra")}
    for pool in pools:
        for name, facts in devices.items():
            if all({name, *facts}.intersection(wanted) for wanted in pool["filter"].values()):
                found.setdefault(name, pool["name"])
    return found


async def reaches(harness, settings):
    async def has_them():
        configs = [config["spec"] for config in harness.api.list("clusterconfigs")]
        selecting = [config["spec"] for config in configs if "linux" in config["nodeSelector"]["matchLabels"].values()]
        is_written = selecting == [config["spec"] for config in harness.api.list("nodeconfigs")]
        return is_written and await in_force(harness) == settings

    await eventually(has_them, f"the agent has {settings}")
    await harness.until(lambda: pools_of_devices(harness) == final_pools(settings), "the devices are published")


async def predict(harness, settings, arguments):
    """Run the command on settled slices. Between new pools and the next scan, an agent may publish other devices."""
    while True:
        await reaches(harness, settings)
        versions, is_final = harness.slice_versions(), pools_of_devices(harness) == final_pools(settings)
        output = await harness.run("config", "diff", "-o", "json", *arguments)
        assert output.code in (0, 1), output.err
        if is_final and harness.slice_versions() == versions:
            return json.loads(output.out)


def check_consequences(report, before, after):
    (group,) = report["groups"] or [{}]
    decided = before.keys() - group.get("undecidedDevices", ())
    assert {name for name in before if "-mv" in name} <= decided, "a macvlan's attributes answer all these filters"
    assert set(group.get("withdrawnDevices", ())) == decided - after.keys()
    moved = {name: after[name] for name in decided & after.keys() if after[name] != before[name]}
    assert group.get("movedDevices", {}) == moved
    assert group.get("mayAddDevices") or after.keys() <= before.keys()
    emptied = {entry["name"]: entry for entry in report["classes"]}
    for name, pool in CLASSES.items():
        remaining = {device for device in after if after[device] == pool}
        if name in emptied:
            assert pool in before.values()
            assert not (remaining & before.keys() if emptied[name]["mayGetOthers"] else remaining)
        elif pool in before.values() and name not in group.get("undecidedClasses", ()):
            assert remaining


LONG = [pytest.param(seed, 15, marks=[pytest.mark.extended, pytest.mark.soak]) for seed in range(3, 9)]


@pytest.mark.parametrize(("seed", "steps"), [(1, 4), (2, 4), *LONG])
async def test_the_node_does_what_was_predicted(make_harness, tmp_path, seed, steps):
    rng, harness = random.Random(seed), await make_harness()
    harness.configure(**random_settings(rng, harness))
    harness.apply(*(objects.device_class(name, f'{ATTRIBUTES}.pool == "{pool}"') for name, pool in CLASSES.items()))
    await harness.start()
    settings = await in_force(harness)
    async with controller(harness.api, tmp_path):
        for _ in range(steps):
            before = final_pools(settings)
            arguments, make_change = random_change(rng, harness)
            report = await predict(harness, settings, arguments)
            for change in (change for group in report["groups"] for change in group["settings"]):
                assert settings.pop(change["path"], None) == change["before"]
                if change["after"] is not None:
                    settings[change["path"]] = change["after"]
            make_change()
            await reaches(harness, settings)
            check_consequences(report, before, final_pools(settings))
