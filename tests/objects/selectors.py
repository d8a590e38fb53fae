"""CEL selectors that tests share."""

from dragoman_testkit.objects import DRIVER


def spellings(attribute: str, value: str) -> list[str]:
    """Return equivalent selectors for the devices that have this value."""
    nic = f'device.attributes["{DRIVER}"]'
    has = f"has({nic}.{attribute})"
    return [
        f'{has} && {nic}.{attribute} == "{value}"',
        f'"{attribute}" in {nic} && {nic}["{attribute}"] in ["{value}"]',
        f'{nic}.?{attribute}.orValue("") == "{value}" && (has({nic}.mtu) || !has({nic}.mtu))',
        f'!(!{has} || "{value}" != {nic}.{attribute})',
        f'cel.bind(a, {nic}, has(a.{attribute}) ? a.{attribute} == "{value}" : false)',
        f'{has} && {nic}.{attribute} == "{value}" // || {nic}.deviceManager == "sriov"',
    ]
