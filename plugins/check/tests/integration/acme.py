"""A third-party plugin with settings."""

from dataclasses import dataclass

from dragoman_hookspecs import DeviceManager


@dataclass(frozen=True, kw_only=True)
class Acme:
    site: str
    port: int = 0


ACME = DeviceManager(type="acme-nic", settings_key="acme", settings=Acme, create=object)
