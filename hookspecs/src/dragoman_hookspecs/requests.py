"""The requests: each hook takes one frozen dataclass as its argument. Later versions may add fields.

This module only gathers them from the modules that define them, one for each kind of plugin.
"""

from __future__ import annotations

from dragoman_hookspecs._address_requests import (
    AssignAddresses,
    AttachAddresses,
    CheckAddresses,
    CheckStandby,
    DetachAddresses,
    NetworkLink,
    RecoverAddresses,
    ReleaseAddresses,
)
from dragoman_hookspecs._cluster import Cluster, Connect, Connection, RunController
from dragoman_hookspecs._command_requests import (
    CheckObjects,
    Reference,
    RegisterBundle,
    RegisterChecks,
    RegisterCommands,
)
from dragoman_hookspecs._device_requests import (
    ApplySettings,
    AttachDevice,
    CheckConfig,
    DescribeDevice,
    DetachDevice,
    FreeDevice,
    PlanDevice,
    RecoverDevices,
    SetupDevice,
    Start,
    VerifyDevices,
    WatchDevices,
    WatchHealth,
)
from dragoman_hookspecs._explainers import CheckParameters
from dragoman_hookspecs._metadata_requests import (
    MetadataClaim,
    MetadataDevice,
    PodDevice,
    PruneMetadata,
    RemoveMetadata,
    ReportPod,
    WriteMetadata,
)

__all__ = [
    "ApplySettings",
    "AssignAddresses",
    "AttachAddresses",
    "AttachDevice",
    "CheckAddresses",
    "CheckConfig",
    "CheckObjects",
    "CheckParameters",
    "CheckStandby",
    "Cluster",
    "Connect",
    "Connection",
    "DescribeDevice",
    "DetachAddresses",
    "DetachDevice",
    "FreeDevice",
    "MetadataClaim",
    "MetadataDevice",
    "NetworkLink",
    "PlanDevice",
    "PodDevice",
    "PruneMetadata",
    "RecoverAddresses",
    "RecoverDevices",
    "Reference",
    "RegisterBundle",
    "RegisterChecks",
    "RegisterCommands",
    "ReleaseAddresses",
    "RemoveMetadata",
    "ReportPod",
    "RunController",
    "SetupDevice",
    "Start",
    "VerifyDevices",
    "WatchDevices",
    "WatchHealth",
    "WriteMetadata",
]
