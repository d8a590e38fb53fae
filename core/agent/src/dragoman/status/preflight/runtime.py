"""Checks that the container runtime applies CDI specs. One that does not starts containers without their devices."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import grpc

from dragoman.model.problems import BlockingProblem
from dragoman.status.preflight._proto import cri_pb2
from dragoman_kit.reports import ReportedProblem

UNVERIFIED = "CdiUnverified"
_TIMEOUT = 5.0


async def check(socket: Path | None, cdi_dir: Path, name: str, version: str) -> list[ReportedProblem]:
    """Check the runtime that reported this name and version over NRI. ``socket`` is its CRI socket, if configured."""
    if socket is None:
        off_by_default = name == "containerd" and version.removeprefix("v").startswith("1.")
        return [_unverified(f"containerd {version} has it off by default")] if off_by_default else []

    try:
        config = await _config(socket)
    except grpc.aio.AioRpcError as error:
        return [_unverified(f"{socket} does not answer ({error.code().name})")]
    except ValueError:
        return [_unverified(f"the runtime at {socket} does not report its configuration")]

    # Only containerd's configuration has this key.
    if name == "cri-o" and "cdiSpecDirs" in config:
        return [_unverified(f"{socket} is containerd's, but the node runs CRI-O")]
    return config_problems(config, cdi_dir)


async def reported_config(socket: Path | None) -> Mapping[str, Any]:
    """Return the runtime's configuration, which is empty if it cannot be asked."""
    try:
        return {} if socket is None else await _config(socket)
    except grpc.aio.AioRpcError, ValueError:
        return {}


def reads(config: Mapping[str, Any], cdi_dir: Path) -> bool:
    """Return whether the configuration confirms that the runtime reads the folder."""
    return cdi_dir.resolve() in {Path(folder).resolve() for folder in _spec_folders(config)}


def netns_folder(config: Mapping[str, Any]) -> Path | None:
    """Return where the runtime will put the pods' network namespaces, if the configuration shows that."""
    match config:
        case {"netnsMountsUnderStateDir": False}:  # containerd
            return Path("/var/run/netns")
        case {"crio": {"NamespacesDir": str(parent)}} if parent:
            return Path(parent, "netns")
    return None


def config_problems(config: Mapping[str, Any], cdi_dir: Path) -> list[ReportedProblem]:
    """Check the configuration that containerd or CRI-O reports. CRI-O has no switch for CDI."""
    if config.get("enableCDI") is False:
        return [
            BlockingProblem(
                reason="CdiDisabled",
                message="containerd has CDI turned off, so containers can start without their devices",
                advice="set enable_cdi = true in the CRI section of containerd's configuration and restart containerd",
            )
        ]

    folders = _spec_folders(config)
    if folders and not reads(config, cdi_dir):
        name = "CRI-O" if "crio" in config else "containerd"
        return [
            BlockingProblem(
                reason="CdiDirNotRead",
                message=f"the agent writes CDI specs to {cdi_dir}, but {name} reads {', '.join(folders)}",
                advice="set paths.cdiDir (chart: host.cdiDir) to one of those, or add it to cdi_spec_dirs",
            )
        ]
    return []


def _spec_folders(config: Mapping[str, Any]) -> list[str]:
    """Return the folders of CDI specs; none for a release of CRI-O that does not report them."""
    crio = config.get("crio")
    folders = crio.get("CDISpecDirs") if isinstance(crio, dict) else config.get("cdiSpecDirs")
    return [folder for folder in folders if isinstance(folder, str)] if isinstance(folders, list) else []


async def _config(socket: Path) -> Mapping[str, Any]:
    """Read the runtime's configuration with the CRI call ``Status``. Raises ``AioRpcError`` or ``ValueError``."""
    # The first option gives the request a valid host name, which a socket's path is not. The second stops gRPC
    # from sharing the connection with other channels of this process.
    options = [("grpc.default_authority", "localhost"), ("grpc.use_local_subchannel_pool", 1)]
    async with grpc.aio.insecure_channel(f"unix:{socket}", options=options) as channel:
        status = channel.unary_unary(
            "/runtime.v1.RuntimeService/Status",
            cri_pb2.StatusRequest.SerializeToString,
            cri_pb2.StatusResponse.FromString,
        )
        response = await status(cri_pb2.StatusRequest(verbose=True), timeout=_TIMEOUT)
    config = json.loads(response.info.get("config", ""))
    return config if isinstance(config, dict) else {}


def _unverified(why: str) -> ReportedProblem:
    return ReportedProblem(
        reason=UNVERIFIED,
        message=f"cannot check that the runtime has CDI turned on: {why}",
        advice="set paths.runtimeSocket (chart: host.preset or host.runtimeSocket) to the runtime's CRI socket",
    )
