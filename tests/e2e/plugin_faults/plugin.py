"""A third-party plugin of any kind, which works except at one *point*: a hook, its import, check or constructor.

It fails while the file ``NAME.fault`` beside its module names a fault, and creates ``NAME.fired`` when it does.
"""

import os
import sys
import time
import zlib
from dataclasses import dataclass
from pathlib import Path

import dragoman_hookspecs as api
from dragoman_hookspecs.descriptors import LINK_PARAMETERS
from dragoman_hookspecs.hooks import HOOKS
from dragoman_kit.managers import NetdevManager

TEXTS = {"huge": "x" * 5_000_000, "latin1": os.fsdecode(b"caf\xe9")}
_NO_FAULT = sentinel("_NO_FAULT")
_ONLY_AS_POINT = {
    "apply_settings",
    "check_addresses",
    "container_variables",
    "observe_pod",
    "report_pod",
    "watch_health",
}
"""These would keep a reload from recreating the plugin, or would involve it in other plugins' pods."""


def _scan_with(text):
    return api.Inventory(devices=(api.Device(name="nic", identity=f"tag:{text}"),))


ANSWERS = {
    "discover_devices": lambda _, text: _scan_with(text),
    "check_config": lambda _, text: api.InvalidConfig([api.Fault("mtu", text)]),
    "plan_device": lambda _, text: {"text": text},
    "setup_device": lambda _, text: api.Prepared(state={"text": text}),
    "attach_device": lambda _, text: api.Attached(interface="net1", state={"text": text}),
    "detach_device": lambda _, text: {"text": text},
    "recover_devices": lambda request, text: [
        api.Recovered(outcome=api.Recovery.RESTORED, prepared=api.Prepared(state={"text": text}))
        for _ in request.records or [None]
    ],
    "verify_devices": lambda request, text: [
        api.Verified(attached=api.Attached(interface="net1", state={"text": text})) for _ in request.records
    ],
    "watch_health": lambda request, text: request.report([api.HealthReport(device=text, health=api.Health.HEALTHY)]),
    "device_metadata": lambda _, text: api.Metadata(attributes={"text": text}),
    "container_edits": lambda _, text: api.ContainerEdits(env={"TEXT": text}),
    "amend_devices": lambda request, text: dict.fromkeys(request.devices, api.Amendment(attributes={"text": text})),
    "observe_pod": lambda _, text: api.Observation(events=(api.PodEvent(reason="Seen", message=text),)),
    "container_variables": lambda _, text: api.Variables(env={"TEXT": text}),
    "check_link": lambda _, text: api.InvalidConfig([api.Fault("", text)]),
    "plan_link": lambda _, text: {"text": text},
    "describe_claim": lambda request, text: [api.DeviceDescription(env={"TEXT": text}) for _ in request.devices],
    "verify_links": lambda request, text: [text for _ in request.links],
    "assign_addresses": lambda _, text: api.AssignedAddresses(state={"text": text}),
    "attach_addresses": lambda _, text: api.AssignedAddresses(state={"text": text}),
    "write_metadata": lambda _, text: api.WrittenMetadata(edits={"net": api.ContainerEdits(env={"TEXT": text})}),
}
"""For each hook whose answer can hold text: a function that returns a well-typed answer with the given text."""


def _address(lease):
    number = zlib.crc32(lease.id.encode())
    return f"10.{number >> 16 & 255}.{number >> 8 & 255}.{number % 253 + 1}/24"


class Saboteur:
    def __init__(self, file, point, link_kind):
        self.file, self.point, self.link_kind = Path(file), point, link_kind
        self.name = self.file.stem.removeprefix("dragoman_")

    def fault(self):
        try:
            return self.file.with_name(f"{self.name}.fault").read_text()
        except FileNotFoundError:
            return ""

    def strike(self, point, request=None):
        """Cause the present fault if this is its point. Return the faulty answer, or ``_NO_FAULT``."""
        if point != self.point or not (fault := self.fault()):
            return _NO_FAULT
        self.file.with_name(f"{self.name}.fired").touch()
        match fault.split("-"):
            case ["hang"]:
                while self.fault():
                    time.sleep(0.2)
                return _NO_FAULT
            case ["raise"]:
                raise RuntimeError("a bug")
            case ["exit"]:
                sys.exit(3)
            case ["wrong"]:
                return {1, 2}
            case [text, "error"]:
                raise api.DeviceError(TEXTS[text])
            case [text, "answer"]:
                return ANSWERS[point](request, TEXTS[text])
        raise ValueError(fault)

    def work(self, hook, request):
        """Return the answer of a plugin that works."""
        match hook:
            case "watch_devices" | "watch_health" | "run_controller":
                while not request.stopped.wait(0.5):
                    if (answer := self.strike(hook, request)) is not _NO_FAULT:
                        return answer
                    self.file.with_name(f"{self.name}.works").touch()
            case "assign_addresses":
                needs_link = self.point in {"attach_addresses", "detach_addresses"}
                addresses = () if needs_link else (_address(request.lease),)
                return api.AssignedAddresses(
                    addresses=addresses,
                    needs_link=needs_link,
                    shared=self.point == "check_standby",
                    role=api.AddressRole.ACTIVE if self.point == "choose_role" else None,
                )
            case "verify_links":
                return [""] * len(request.links)
            case "describe_claim":
                return [api.DeviceDescription()] * len(request.devices)
        return {
            "amend_devices": {},
            "observe_pod": api.Observation(),
            "container_variables": api.Variables(),
            "plan_link": {},
            "check_standby": False,
            "attach_addresses": api.AssignedAddresses(),
            "write_metadata": api.WrittenMetadata(),
            "device_metadata": api.Metadata(),
            "container_edits": api.ContainerEdits(),
        }.get(hook)

    def hook(self, name, base):
        inherited = None if name.startswith("watch_") else getattr(base, name, None)

        def with_request(plugin, request):
            if (answer := self.strike(name, request)) is not _NO_FAULT:
                return answer
            if inherited is None:
                return self.work(name, request)
            return inherited(plugin, request) if inherited.__code__.co_argcount > 1 else inherited(plugin)

        def without_request(plugin):
            return with_request(plugin, None)

        return api.hookimpl(with_request if HOOKS[name].spec.__code__.co_argcount else without_request)


class _Plain:
    def __init__(self, context, settings):
        pass


def _manager(saboteur):
    class Manager(NetdevManager):
        type = saboteur.name

        def inventory(self):
            names = [f"{saboteur.name.replace('bad', 'nic')}x{index}" for index in range(3)]
            return api.Inventory(devices=tuple(api.Device(name=name, identity=f"tag:{name}") for name in names))

        def make_link(self, netlink, name, allocation):
            netlink.add_link(name, saboteur.link_kind)

    return Manager


def describe(file, kind, point, link_kind):
    """Return the descriptor for the plugin's module ``file``. It has the hooks that the contract gives its kind."""
    saboteur, descriptor = Saboteur(file, point, link_kind), getattr(api, kind)
    if (answer := saboteur.strike("import")) is not _NO_FAULT:
        return answer

    @dataclass(frozen=True, kw_only=True)
    class Settings:
        revision: int = 0

        def __post_init__(self):
            saboteur.strike("settings")

    base = _manager(saboteur) if descriptor is api.DeviceManager else _Plain
    hooks = {
        name: saboteur.hook(name, base) if name == point or name not in _ONLY_AS_POINT else None
        for name, hook in HOOKS.items()
        if issubclass(descriptor, hook.kind)
    }
    class_ = type("Plugin", (base,), hooks)

    def create(context, settings):
        answer = saboteur.strike("constructor")
        return class_(context, settings) if answer is _NO_FAULT else answer

    fields = {"type": saboteur.name} if kind in {"DeviceManager", "LinkPlugin", "AddressProvider"} else {}
    if descriptor is api.DeviceManager:
        fields["applies"] = LINK_PARAMETERS
    return descriptor(settings_key=saboteur.name, settings=Settings, create=create, **fields)
