"""Checks that the container runtime applies CDI specs. One that does not starts containers without their devices."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import grpc

from dragoman.model.problems import Problem
from dragoman.preflight._proto import cri_pb2

UNVERIFIED = "CdiUnverified"
_TIMEOUT = 5.0


async def check(socket: Path | None, cdi_dir: Path, name: str, version: str) -> list[Problem]:
    """Check the runtime that reported this name and version over NRI. ``socket`` is its CRI socket, if configured."""
    if name == "cri-o":  # has no switch for CDI
        return []
    if socket is None:
        off_by_default = name == "containerd" and version.removeprefix("v").startswith("1.")
        return [_unverified(f"containerd {version} has it off by default")] if off_by_default else []
    try:
        config = await _config(socket)
    except grpc.aio.AioRpcError as error:
        return [_unverified(f"{socket} does not answer ({error.code().name})")]
    except ValueError:
        return [_unverified(f"the runtime at {socket} does not report its configuration")]
    return config_problems(config, cdi_dir)


def config_problems(config: Mapping[str, Any], cdi_dir: Path) -> list[Problem]:
    """Check the configuration that containerd's CRI plugin reports."""
    if config.get("enableCDI") is False:
        return [
            Problem(
                reason="CdiDisabled",
                message="containerd has CDI turned off, so containers can start without their devices",
                advice="set enable_cdi = true in the CRI section of containerd's configuration and restart containerd",
                blocks_readiness=True,
            )
        ]
    folders = config.get("cdiSpecDirs")
    if folders and cdi_dir.resolve() not in {Path(folder).resolve() for folder in folders}:
        return [
            Problem(
                reason="CdiDirNotRead",
                message=f"the agent writes CDI specs to {cdi_dir}, but containerd reads {', '.join(folders)}",
                advice="set paths.cdiDir (chart: host.cdiDir) to one of those, or add it to cdi_spec_dirs",
                blocks_readiness=True,
            )
        ]
    return []


async def _config(socket: Path) -> Mapping[str, Any]:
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


def _unverified(why: str) -> Problem:
    return Problem(
        reason=UNVERIFIED,
        message=f"cannot check that the runtime has CDI turned on: {why}",
        advice="set paths.runtimeSocket (chart: host.preset or host.runtimeSocket) to containerd's socket",
    )
