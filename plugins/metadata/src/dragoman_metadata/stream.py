"""Encodes and decodes a metadata file: concatenated JSON documents with the same content, one for each API version.

The file tells a container about its devices. As KEP-5304 requires, the first document of a known version is used and
the rest is not read. Unknown versions are skipped whatever their shape, and a malformed document of a known version is
an error. Values are checked separately, in ``validation``.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import msgspec

from dragoman_metadata.model import GROUP, KIND, VERSIONS, Device, DeviceMetadata, NetworkData, Request


class MetadataError(Exception):
    """The metadata cannot be read. The message names the file and the cause."""


class MalformedMetadata(MetadataError):
    """The file does not follow the protocol."""


class UnknownVersions(MetadataError):
    """The file has only versions that this reader does not know."""


def encode(metadata: DeviceMetadata, versions: Sequence[str]) -> bytes:
    """Write the document once for each version (``v1beta1`` and the like), in that order."""
    document = _encode_document(metadata)
    texts = (json.dumps(document | {"apiVersion": f"{GROUP}/{version}"}, ensure_ascii=False) for version in versions)
    # json would indent in pure Python, and msgspec would refuse a plugin's subclass of str.
    return b"".join(msgspec.json.format(text.encode(), indent=2) + b"\n" for text in texts)


def decode(content: bytes, where: str = "metadata", known: Sequence[str] = VERSIONS) -> DeviceMetadata:
    """Read the first document of a known version.

    Raises ``MalformedMetadata`` or ``UnknownVersions``; both name ``where``.
    """
    skipped = []
    for document, source in _documents(content, where):
        version = _text(document, "apiVersion", where)
        kind = _text(document, "kind", where)
        group, _, short = version.rpartition("/")
        if group != GROUP or short not in known:
            skipped.append(version)
            continue
        if kind != KIND:
            raise MalformedMetadata(f"{where}: a document of {version} is a {kind!r}, expected {KIND}")
        return _decode_document(source, where)

    if skipped:
        raise UnknownVersions(f"{where} has only versions that are not known here: {', '.join(skipped)}")
    raise MalformedMetadata(f"{where} is empty")


def _documents(content: bytes, where: str) -> Iterator[tuple[Mapping[str, Any], str]]:
    """Yield the JSON objects of a file with their text, one by one: those after the wanted one are never parsed."""
    try:
        text = content.decode()
    except UnicodeDecodeError as error:
        raise MalformedMetadata(f"{where} is not UTF-8: {error}") from None

    decoder, position = json.JSONDecoder(), 0
    while text[position:].strip():
        # raw_decode does not skip the whitespace before a document.
        start = len(text) - len(text[position:].lstrip())
        try:
            document, position = decoder.raw_decode(text, start)
        except (ValueError, RecursionError) as error:
            raise MalformedMetadata(f"{where} is not JSON: {error}") from None
        if not isinstance(document, dict):
            raise MalformedMetadata(f"{where}: a document must be a JSON object")
        yield document, text[start:position]


def _text(document: Mapping[str, Any], key: str, where: str) -> str:
    value = document.get(key)
    if not isinstance(value, str) or not value:
        raise MalformedMetadata(f"{where}: a document has no {key}")
    return value


def _encode_document(metadata: DeviceMetadata) -> dict[str, Any]:
    """Return the JSON object. Its ``apiVersion`` has only the group, to which ``encode`` adds each version."""
    identity = {
        "name": metadata.name,
        "namespace": metadata.namespace,
        "uid": metadata.uid,
        "generation": metadata.generation,
    }
    return {"kind": KIND, "apiVersion": GROUP} | _present(
        {
            "metadata": _present(identity),
            "podClaimName": metadata.pod_claim_name,
            "requests": [
                {"name": request.name} | _present({"devices": [_encode_device(device) for device in request.devices]})
                for request in metadata.requests
            ],
        }
    )


def _encode_device(device: Device) -> dict[str, Any]:
    optional = {
        "attributes": {name: dict(device.attributes[name]) for name in sorted(device.attributes)},
        "networkData": _encode_network(device.network_data) if device.network_data else None,
    }
    return {"driver": device.driver, "pool": device.pool, "name": device.name} | _present(optional)


def _encode_network(network: NetworkData) -> dict[str, Any]:
    return _present(
        {"interfaceName": network.interface_name, "ips": list(network.ips), "hardwareAddress": network.hardware_address}
    )


def _present(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the members that are not empty."""
    return {key: value for key, value in values.items() if value}


def _decode_document(source: str, where: str) -> DeviceMetadata:
    try:
        read = msgspec.json.decode(source, type=_Document)
    except (msgspec.DecodeError, RecursionError) as error:
        raise MalformedMetadata(f"{where}: {error}") from None

    identity = read.metadata or _Identity()
    return DeviceMetadata(
        name=identity.name or "",
        namespace=identity.namespace or "",
        uid=identity.uid or "",
        generation=identity.generation or 0,
        pod_claim_name=read.pod_claim_name or "",
        requests=tuple(
            Request(name=request.name or "", devices=tuple(map(_decode_device, request.devices or ())))
            for request in read.requests or ()
        ),
    )


def _decode_device(device: _Device) -> Device:
    network = device.network_data
    return Device(
        driver=device.driver or "",
        pool=device.pool or "",
        name=device.name or "",
        attributes=device.attributes or {},
        network_data=None if network is None else _decode_network(network),
    )


def _decode_network(network: _Network) -> NetworkData:
    return NetworkData(
        interface_name=network.interface_name or "",
        ips=network.ips or (),
        hardware_address=network.hardware_address or "",
    )


# The JSON of a document. Null counts as absent, and unknown members are ignored.


class _Network(msgspec.Struct, rename="camel"):
    interface_name: str | None = None
    ips: tuple[str, ...] | None = None
    hardware_address: str | None = None


class _Device(msgspec.Struct, rename="camel"):
    driver: str | None = None
    pool: str | None = None
    name: str | None = None
    attributes: dict[str, dict[str, Any]] | None = None
    network_data: _Network | None = None


class _Request(msgspec.Struct):
    name: str | None = None
    devices: list[_Device] | None = None


class _Identity(msgspec.Struct):
    name: str | None = None
    namespace: str | None = None
    uid: str | None = None
    generation: int | None = None


class _Document(msgspec.Struct, rename="camel"):
    metadata: _Identity | None = None
    pod_claim_name: str | None = None
    requests: list[_Request] | None = None
