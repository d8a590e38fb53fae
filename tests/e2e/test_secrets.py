"""Secrets that are planted in settings, parameters and a plugin's errors reach no bundle, log, event or status."""

import asyncio
import json
import tarfile

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

MARK = "Zq9secret"

LEAKY = f"""
import json
from dataclasses import dataclass, replace
from dragoman_hookspecs import *

@dataclass(frozen=True)
class Login:
    password: str = ""

class Manager:
    def __init__(self, context, settings):
        self.password = settings.password
        context.logger.warning("logging in with %r", settings)

    @hookimpl
    def discover_devices(self):
        sick = Device(name="sick", identity="sick", unhealthy="cannot reach https://admin:{MARK}1@switch/")
        return Inventory(devices=(Device(name="well", identity="well"), sick))

    @hookimpl
    def setup_device(self, request):
        try:
            int(self.password)
        except ValueError as error:
            raise DeviceError(f"the switch refused {{json.dumps(dict(token='{MARK}2'))}}: {{error}}") from error

    @hookimpl
    def attach_device(self, request): ...
    @hookimpl
    def detach_device(self, request): ...
    @hookimpl
    def free_device(self, request): ...
    @hookimpl
    def recover_devices(self, request):
        return [Recovered(outcome=Recovery.INTACT) for _ in request.records]

def broken(context, settings):
    raise OSError(13, "no login with " + settings.password + ' and {{"password":"{MARK}3"}}')

plugin = (
    DeviceManager(type="leaky", settings_key="leaky", settings=Login, create=Manager),
    NodeService(settings_key="broken", settings=Login, create=broken),
    NodeService(settings_key="mistyped", settings=Login, create=broken),
)
"""


async def test_planted_secrets_reach_no_bundle_log_event_or_status(make_harness):
    sections = {"broken": {"password": f"{MARK}4"}, "mistyped": {"password": 9090909}, "absent": {"a": f"{MARK}5"}}
    harness = await make_harness(pluginConfigs=sections, deviceManagerConfigs={"leaky": {"password": f"{MARK}6"}})
    thirdparty.install(harness.node.folder / "site", "leaky", LEAKY)
    harness.environ.update(thirdparty.path(harness.node.folder / "site"), DRAGOMAN_PLUGIN_CONFIGS__ABSENT__B=f"{MARK}7")
    harness.apply(objects.device_class("leaky", objects.manager_is("leaky")))
    await harness.start()
    harness.start_pod("a", request=objects.request(device_class_name="leaky"))
    await harness.until(lambda: harness.events("a", "FailedPrepare"), "the prepare fails")
    harness.write_settings(f"{harness.node.settings_file.read_text()}password: *{MARK}8\n")

    async def has_refused_the_file():
        return "has no anchor" in json.dumps(await harness.agent.ask("overview"))

    await eventually(has_refused_the_file, "the agent reports the YAML error")
    bundle = harness.node.folder / "bundle.tar.gz"
    outputs = await asyncio.gather(harness.run("gather", str(bundle)), harness.run("status"))
    with tarfile.open(bundle) as archive:
        places = {each.name: archive.extractfile(each).read().decode() for each in archive}
    gathered = "".join(places.values())
    places |= {plural: json.dumps(list(harness.api.list(plural))) for plural in ("events", "resourceclaims", "pods")}
    places |= {"log": harness.agent.log.read_text(), "output": repr(outputs)}

    lines = [(name, line) for name, text in places.items() for line in text.splitlines()]
    assert [each for each in lines if MARK in each[1] or "9090909" in each[1]] == []
    assert "the switch refused" in places["events"]
    for words in ("no login with", "cannot reach https://", "has no anchor", "must be text"):
        assert words in gathered
