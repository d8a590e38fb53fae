"""The command ``dragoman-metadata``, which prints a container's device metadata for shell scripts."""

import argparse
import errno
import json
import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from dragoman_metadata.model import BASE, Device, DeviceMetadata
from dragoman_metadata.reader import NoMetadata, merge, read_claim, read_file, read_template_claim
from dragoman_metadata.stream import MetadataError, encode
from dragoman_metadata.validation import validate


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command. Return 0, 1 if metadata is missing or I/O fails, or 2 for wrong usage."""
    try:
        try:
            return _show(arguments)
        finally:
            # Flush now: a failure at exit could not be reported.
            sys.stdout.flush()
    except OSError as error:
        if error.errno != errno.EPIPE:
            sys.stderr.write(f"dragoman-metadata: cannot write: {error.strerror}\n")
        # Otherwise the interpreter retries the flush at exit and prints its own error.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1


def _show(arguments: Sequence[str] | None) -> int:
    parser = _parser()
    options = parser.parse_args(arguments)
    if options.request is not None and options.claim is None and options.pod_claim is None:
        parser.error("--request needs --claim or --pod-claim")

    try:
        metadata = _read(options)
        output = _render(metadata, options)
    except (MetadataError, ValueError) as error:
        sys.stderr.write(f"dragoman-metadata: {error}\n")
        return 1

    for fault in validate(metadata):
        sys.stderr.write(f"dragoman-metadata: {fault}\n")
    sys.stdout.write(output)
    return 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="dragoman-metadata", description="Device metadata of this container")
    show = parser.add_subparsers(required=True, metavar="show").add_parser("show", help="show the devices of a claim")

    claim_options = show.add_mutually_exclusive_group()
    claim_options.add_argument("--claim", help="a ResourceClaim that the pod names directly")
    claim_options.add_argument(
        "--pod-claim", help="a claim made from a template, by its name in pod.spec.resourceClaims"
    )
    show.add_argument("--request", help="one request of the claim; default: all")
    show.add_argument("--base", default=BASE, help=argparse.SUPPRESS)

    output_options = show.add_mutually_exclusive_group()
    output_options.add_argument("-o", "--output", choices=["table", "json"], default="table")
    output_options.add_argument(
        "--get", metavar="WHAT", help="interface, mac, ips, device, driver, pool or an attribute's name"
    )
    return parser


def _read(options: argparse.Namespace) -> DeviceMetadata:
    """Read the claim that the options name, or else all claims of the container."""
    if options.claim is not None:
        return read_claim(options.claim, options.request, base=options.base)
    if options.pod_claim is not None:
        return read_template_claim(options.pod_claim, options.request, base=options.base)

    files = sorted(Path(options.base).glob("resourceclaim*/*/*/*-metadata.json"))
    if not files:
        raise NoMetadata(f"no device metadata in {options.base}; the container must name a claim in resources.claims")
    return merge([read_file(path) for path in files])


def _render(metadata: DeviceMetadata, options: argparse.Namespace) -> str:
    if options.get:
        _check_known(metadata, options.get)
        return "".join(f"{value}\n" for device in metadata.devices() for value in _values(device, options.get))
    if options.output == "json":
        return encode(metadata, ["v1beta1"]).decode()

    rows: list[tuple[str, ...]] = [("REQUEST", "DEVICE", "DRIVER", "INTERFACE", "MAC", "IPS")]
    for request in metadata.requests:
        for device in request.devices:
            network_cells = [" ".join(_values(device, field)) for field in _COLUMNS]
            rows.append((request.name, device.name, device.driver, *network_cells))
    return _table(rows)


def _table(rows: Sequence[Sequence[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = []
    for row in rows:
        cells = [cell.ljust(width) for cell, width in zip(row, widths, strict=True)]
        lines.append("  ".join(cells).rstrip() + "\n")
    return "".join(lines)


def _check_known(metadata: DeviceMetadata, what: str) -> None:
    """Raise ``MetadataError`` for an unknown field, so that a script does not continue with an empty value."""
    attributes = sorted({name for device in metadata.devices() for name in device.attributes})
    if what not in _MEMBERS and what not in attributes:
        available = f"there are {', '.join(attributes)}" if attributes else "there are none"
        raise MetadataError(f"no device has an attribute {what}; {available}")


_MEMBERS = ("interface", "mac", "ips", "device", "driver", "pool")
_COLUMNS = ("interface", "mac", "ips")


def _values(device: Device, what: str) -> list[str]:
    """Return the values of one of ``_MEMBERS`` or of an attribute, as text."""
    network = device.network_data
    known: dict[str, list[str]] = {"device": [device.name], "driver": [device.driver], "pool": [device.pool]}
    known |= {"interface": [], "mac": [], "ips": []}
    if network is not None:
        known |= {
            "interface": [network.interface_name] if network.interface_name else [],
            "mac": [network.hardware_address] if network.hardware_address else [],
            "ips": list(network.ips),
        }
    if what in known:
        return known[what]

    texts: list[str] = []
    # An attribute is an object with one member, such as {"int": 100} or {"strings": ["a", "b"]}.
    for value in device.attributes.get(what, {}).values():
        items = value if isinstance(value, list) else [value]
        texts.extend(map(_shell, items))
    return texts


def _shell(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value)


if __name__ == "__main__":
    sys.exit(main())
