"""Calls a writer's hooks as the agent does, and shows the result as a container would get it."""

import contextlib
import json
import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

import yaml

from dragoman_hookspecs import (
    Cluster,
    Context,
    JsonObject,
    PruneMetadata,
    RemoveMetadata,
    Start,
    WriteMetadata,
    Writer,
    WrittenMetadata,
)
from dragoman_kit import cdi
from dragoman_kit.schema import type_errors
from dragoman_testkit.bench import Bench
from dragoman_testkit.contract._writer_claims import DRIVER, NODE


@dataclass(frozen=True, slots=True, kw_only=True)
class ContainerView:
    """What a running container that uses a whole claim has from a writer."""

    cdi_devices: tuple[str, ...]
    """The IDs from the writer's own CDI specs."""
    env: Mapping[str, str]
    device_nodes: tuple[str, ...]
    """Their paths in the container."""
    mounts: Mapping[str, Path]
    """By path in the container, a path that keeps leading to the mounted inode, as a bind mount does.

    Only what is in the bench's folder is listed.
    """

    def files(self) -> dict[str, bytes]:
        """Return the present content of each mounted file, by its path in the container."""
        contents = {}
        for container_path, source in self.mounts.items():
            for path in (source, *source.rglob("*")) if source.is_dir() else (source,):
                if path.is_file():
                    contents[str(container_path / path.relative_to(source))] = path.read_bytes()
        return contents


class WriterBench:
    """A node with one writer. ``folder`` has its state and CDI folders, and ``limit`` is each hook's timeout."""

    def __init__(
        self, descriptor: Writer, settings: object, folder: Path, limit: float, cluster: Cluster | None = None
    ) -> None:
        self.folder = folder
        self.context = Context(node_name=NODE, driver_name=DRIVER, state_dir=folder / "state", cdi_dir=folder / "cdi")
        if cluster is not None:
            self.context = replace(self.context, cluster=cluster)
        self.context.state_dir.mkdir(exist_ok=True)
        self.context.cdi_dir.mkdir(exist_ok=True)

        self._descriptor = descriptor
        self._settings = settings
        self._limit = limit
        self._cleanup = contextlib.ExitStack()
        self.restart()

    def restart(self) -> None:
        """Create and start a new writer object. The old one is not stopped, as if the agent had been killed."""
        self._bench = Bench(self._descriptor.create(self.context, self._settings), self._limit)
        if self.has("start"):
            self._bench.call("start", Start())
        if self.has("stop"):
            self._cleanup.callback(self._bench.call, "stop")

    def close(self) -> None:
        """Stop all writer objects and containers."""
        self._cleanup.close()

    def has(self, hook: str) -> bool:
        """Return whether the writer has a hook."""
        return self._bench.has(hook)

    def write(self, request: WriteMetadata) -> ContainerView:
        """Call ``write_metadata``, check its result, and start a container with it."""
        written = self._bench.call("write_metadata", request)
        assert isinstance(written, WrittenMetadata), f"write_metadata returned {type(written).__name__}"
        errors = [str(error) for error in type_errors(WrittenMetadata, written)]
        assert not errors, f"write_metadata returned wrong types: {'; '.join(errors)}"

        requests = {name for device in request.devices for name in (device.request, device.request.partition("/")[0])}
        unknown = {*written.edits, *written.cdi_devices} - requests
        assert not unknown, f"no container gets the result for {sorted(unknown)}: the requests are {sorted(requests)}"

        cdi_devices = tuple(name for names in written.cdi_devices.values() for name in names)
        own_edits = [edits for name in cdi_devices for edits in self._resolve(name)]
        return self._start_container(cdi_devices, [*map(cdi.edits_json, written.edits.values()), *own_edits])

    def remove(self, request: WriteMetadata) -> None:
        """Call ``remove_metadata`` for the request's claim."""
        self._bench.call("remove_metadata", RemoveMetadata(claim_uid=request.claim.uid))

    def prune(self, *keep: WriteMetadata) -> None:
        """Call ``prune_metadata``, and keep the claims of these requests."""
        self._bench.call("prune_metadata", PruneMetadata(keep=frozenset(request.claim.uid for request in keep)))

    def _resolve(self, cdi_device: str) -> Iterator[JsonObject]:
        """Yield the edits of a device in the writer's own specs."""
        matches = 0
        for path in sorted(self.context.cdi_dir.iterdir()):
            if path.suffix not in {".json", ".yaml"}:
                continue
            spec = (json.loads if path.suffix == ".json" else yaml.safe_load)(path.read_bytes())
            for device in spec["devices"]:
                if f"{spec['kind']}={device['name']}" == cdi_device:
                    matches += 1
                    yield from (spec.get("containerEdits", {}), device["containerEdits"])
        assert matches == 1, f"{matches} specs in the CDI folder have {cdi_device}, and a runtime needs exactly one"

    def _start_container(self, cdi_devices: tuple[str, ...], all_edits: list[JsonObject]) -> ContainerView:
        env: dict[str, str] = {}
        nodes, mounts = [], {}
        for edits in all_edits:
            env.update(variable.split("=", 1) for variable in edits.get("env", ()))
            nodes += [node["path"] for node in edits.get("deviceNodes", ())]
            for mount in edits.get("mounts", ()):
                source, target = Path(mount["hostPath"]), Path(mount["containerPath"])
                assert source.is_absolute(), f"the host path {source} is not absolute"
                assert target.is_absolute(), f"the container path {target} is not absolute"
                if source.is_relative_to(self.folder):  # A node may have other paths that this machine lacks.
                    assert source.exists(), f"{source} is to be mounted and does not exist, so no container starts"
                    descriptor = os.open(source, os.O_PATH)
                    self._cleanup.callback(os.close, descriptor)
                    mounts[str(target)] = Path(f"/proc/self/fd/{descriptor}")
        return ContainerView(cdi_devices=cdi_devices, env=env, device_nodes=tuple(nodes), mounts=mounts)
