"""The agent's plugin that writes device metadata: one file for each request of a claim, mounted read-only by CDI.

The files tell a workload which devices it got, with their attributes and addresses, in the format of KEP-5304. Each is
a *stream*: JSON documents with the same content, one for each API version. *Edits* are CDI's changes to a container,
here the mounts of the files.
"""

import contextlib
import logging
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import (
    ApplySettings,
    ContainerEdits,
    Context,
    DragomanError,
    InvalidConfig,
    MetadataClaim,
    MetadataDevice,
    Mount,
    PruneMetadata,
    RemoveMetadata,
    WriteMetadata,
    Writer,
    WrittenMetadata,
    hookimpl,
)
from dragoman_kit import cdi, files
from dragoman_metadata.model import (
    BASE,
    SUFFIX,
    VERSIONS,
    Device,
    DeviceMetadata,
    NetworkData,
    Request,
    relative_path,
)
from dragoman_metadata.stream import MetadataError, decode, encode
from dragoman_metadata.validation import validate

_log = logging.getLogger(__name__)
_SELINUX = "security.selinux"
_CONTAINER_FILE = b"system_u:object_r:container_file_t:s0\0"
"""The SELinux label that every container may read. A container reaches only the files that are mounted into it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MetadataSettings:
    """The device metadata files in containers."""

    versions: tuple[str, ...] = VERSIONS
    """API versions to write, in this order; v1beta1 must be among them (KEP-5304, Kubernetes 1.37)."""

    def __post_init__(self) -> None:
        known = ", ".join(VERSIONS)
        for index, version in enumerate(self.versions):
            if version not in VERSIONS:
                raise InvalidConfig.at(f"versions[{index}]", f"{version!r} is not one of {known}")
            if version in self.versions[:index]:
                raise InvalidConfig.at(f"versions[{index}]", f"{version} is listed twice")
        if "v1beta1" not in self.versions:
            raise InvalidConfig.at("versions", "must contain v1beta1")


class InvalidMetadata(DragomanError):
    """A device's metadata breaks the API's rules."""


class MetadataWriter:
    """Writes and removes the metadata files of claims.

    The files are in the plugin's state folder, in a folder named after the claim's UID. So a new claim with the same
    name gets files of its own.

    Nothing is synced to disk: after a power loss the agent rewrites and prunes all files from its ledger.
    """

    def __init__(self, context: Context, settings: MetadataSettings) -> None:
        self._context = context
        self._settings = settings
        self._claims = context.state_dir / "claims"

    @hookimpl
    def apply_settings(self, request: ApplySettings) -> None:
        """Use the new versions for later writes."""
        self._settings = request.new

    @hookimpl
    def write_metadata(self, request: WriteMetadata) -> WrittenMetadata:
        """Write the files, and then a CDI spec that mounts them.

        With ``accepts_edits``, return the mounts instead: the agent adds them to its own CDI spec. Other claims keep
        the separate spec, because the kubelet has stored its IDs for pods that earlier releases started.
        """
        claim = request.claim
        devices_by_request = _by_request(request.devices)
        edits: dict[str, ContainerEdits] = {}
        for name, devices in devices_by_request.items():
            container_path = f"{BASE}/{_folder(claim, name)}/{self._context.driver_name}{SUFFIX}"
            path = self._write(claim, name, devices)
            edits[name] = ContainerEdits(mounts=(Mount(host_path=str(path), container_path=container_path),))
        if request.accepts_edits or not edits:
            return WrittenMetadata(edits=edits)

        cdi_devices = {_cdi_device(claim.uid, name): request_edits for name, request_edits in edits.items()}
        spec = cdi.spec(self._context.driver_name, "metadata", cdi_devices)
        files.write_atomic(self._spec(claim.uid), spec, durable=False)
        return WrittenMetadata(cdi_devices={name: (self._cdi_id(claim.uid, name),) for name in devices_by_request})

    @hookimpl
    def remove_metadata(self, request: RemoveMetadata) -> None:
        """Remove the spec, then the files."""
        files.remove(self._spec(request.claim_uid), durable=False)
        folder = self._claims / request.claim_uid
        if folder.is_dir():
            for path in folder.glob("*"):
                files.remove(path, durable=False)
            folder.rmdir()

    @hookimpl
    def prune_metadata(self, request: PruneMetadata) -> None:
        """Remove the specs and files of all other claims."""
        # A claim can have a folder, a CDI spec or both. A spec's file name has the claim's UID after "-metadata_".
        uids = {path.name for path in self._claims.glob("*")}
        uids |= {path.stem.partition("-metadata_")[2] for path in self._context.cdi_dir.glob(self._spec("*").name)}
        for uid in uids - request.keep:
            self.remove_metadata(RemoveMetadata(claim_uid=uid))

    def _write(self, claim: MetadataClaim, request: str, devices: Sequence[MetadataDevice]) -> Path:
        """Write the file of one request, and return its path on the host."""
        path = self._claims / claim.uid / f"{request}.json"
        metadata = _metadata(claim, devices)
        if faults := validate(metadata):
            raise InvalidMetadata(f"the metadata of request {request} is not valid: {'; '.join(faults)}")

        previous = _previous(path)
        # The generation counts changes of this file, even if the claim is prepared again. Only damage resets it.
        if previous is not None:
            same = replace(previous, generation=0) == replace(metadata, generation=0)
            metadata = replace(metadata, generation=previous.generation + (0 if same else 1))

        content = encode(metadata, self._settings.versions)
        try:
            _overwrite(path, content)
        except FileNotFoundError:
            files.write_atomic(path, content, durable=False)
        _label(path)
        return path

    def _spec(self, uid: str) -> Path:
        return self._context.cdi_dir / f"{self._context.driver_name}-metadata_{uid}.json"

    def _cdi_id(self, uid: str, request: str) -> str:
        return cdi.qualified(self._context.driver_name, "metadata", _cdi_device(uid, request))


def _cdi_device(uid: str, request: str) -> str:
    return f"{uid}.{request}"


def _folder(claim: MetadataClaim, request: str) -> str:
    """Return a request's folder in the container. A claim from a template goes by its name in the pod."""
    try:
        if claim.pod_claim_name is not None:
            return relative_path(pod_claim=claim.pod_claim_name, request=request)
        return relative_path(claim=claim.name, request=request)
    except ValueError as error:
        raise InvalidMetadata(f"claim {claim.namespace}/{claim.name} has no metadata path: {error}") from None


def _by_request(devices: Sequence[MetadataDevice]) -> Mapping[str, list[MetadataDevice]]:
    """Group devices by their top-level request, without the subrequest."""
    groups: dict[str, list[MetadataDevice]] = {}
    for device in devices:
        groups.setdefault(device.request.partition("/")[0], []).append(device)
    return groups


def _metadata(claim: MetadataClaim, devices: Sequence[MetadataDevice]) -> DeviceMetadata:
    """Return the content of one top-level request's file, which lists each of its subrequests that has devices."""
    names = dict.fromkeys(device.request for device in devices)
    return DeviceMetadata(
        name=claim.name,
        namespace=claim.namespace,
        uid=claim.uid,
        generation=1,
        pod_claim_name=claim.pod_claim_name or "",
        requests=tuple(
            Request(name=name, devices=tuple(_device(device) for device in devices if device.request == name))
            for name in names
        ),
    )


def _device(device: MetadataDevice) -> Device:
    network = None
    if device.network_data is not None:
        network = NetworkData(
            interface_name=device.network_data.get("interfaceName", ""),
            ips=tuple(device.network_data.get("ips", ())),
            hardware_address=device.network_data.get("hardwareAddress", ""),
        )
    return Device(
        driver=device.driver,
        pool=device.pool,
        name=device.device,
        attributes=device.attributes,
        network_data=network,
    )


def _overwrite(path: Path, content: bytes) -> None:
    """Update the file in place, because running containers have its inode mounted and would not see a new one.

    A valid stream stays valid after each step: trailing spaces reserve room, and one write replaces the content.
    """
    if (old := path.read_bytes()) == content:
        return
    with path.open("r+b") as file:
        file.seek(len(old))
        file.write(b" " * (len(content) - len(old)))
        file.seek(0)
        file.write(content.ljust(len(old)))
        file.truncate(len(content))


def _label(path: Path) -> None:
    """Let containers read the file under SELinux: runtimes relabel volumes, but not the mounts of a CDI spec.

    The agent's container cannot see whether the node has SELinux. Without it, the label has no effect.
    """
    try:
        os.setxattr(path, _SELINUX, _CONTAINER_FILE)
    except OSError as error:
        # Reading the label fails if the file has none. Then SELinux is not in use, and no warning is needed.
        with contextlib.suppress(OSError):
            if os.getxattr(path, _SELINUX) != _CONTAINER_FILE:
                _log.warning("cannot label %s as container_file_t, so SELinux may deny reading it: %s", path, error)


def _previous(path: Path) -> DeviceMetadata | None:
    """Return what a file holds now, or None if it is missing or damaged."""
    try:
        return decode(path.read_bytes(), str(path))
    except FileNotFoundError, MetadataError:
        return None


plugin = Writer(settings_key="metadata", settings=MetadataSettings, strict_settings=True, create=MetadataWriter)
