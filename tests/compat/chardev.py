"""A third-party manager that loads in every release. Its one device has no link, and a number that can change."""

from dataclasses import dataclass
from pathlib import Path

import dragoman_hookspecs as api


@dataclass(frozen=True)
class Settings:
    number_file: str = ""


class Chardev:
    def __init__(self, context, settings):
        self._file = Path(settings.number_file)

    @api.hookimpl
    def discover_devices(self):
        return api.Inventory(devices=(api.Device(name="char0", identity="char0"),))

    @api.hookimpl
    def setup_device(self, request):
        return self._find()

    @api.hookimpl
    def free_device(self, request):
        pass

    @api.hookimpl
    def recover_devices(self, request):
        return [self._recover(record) for record in request.records]

    @api.hookimpl
    def container_edits(self, request):
        return api.ContainerEdits(env={"CHARDEV": request.record.prepared.state["number"]})

    if hasattr(api, "Verified"):

        @api.hookimpl
        def verify_devices(self, request):
            return [
                api.Verified(lost="" if each.prepared == self._find() else "it is gone") for each in request.records
            ]

    def _recover(self, record):
        if (prepared := self._find()) is None:
            return api.Recovered(outcome=api.Recovery.LOST, message="it is gone")
        outcome = api.Recovery.INTACT if prepared == record.prepared else api.Recovery.RESTORED
        return api.Recovered(outcome=outcome, prepared=prepared)

    def _find(self):
        try:
            return api.Prepared(state={"number": self._file.read_text()})
        except FileNotFoundError:
            return None


plugin = api.DeviceManager(type="chardev", settings_key="chardev", settings=Settings, create=Chardev)
