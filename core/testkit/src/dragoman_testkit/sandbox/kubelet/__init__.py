"""A fake kubelet: registration, claims of pods, health, pod resources, over the real sockets.

It behaves like the kubelet of 1.37 as far as a driver can observe. It runs no containers.
"""

from dragoman_testkit.sandbox.kubelet.fake import FakeKubelet
from dragoman_testkit.sandbox.kubelet.pods import (
    ClaimReader,
    ContainerSpec,
    PodSpec,
    PrepareFailed,
    Timings,
    UnprepareFailed,
    Wipe,
)

__all__ = [
    "ClaimReader",
    "ContainerSpec",
    "FakeKubelet",
    "PodSpec",
    "PrepareFailed",
    "Timings",
    "UnprepareFailed",
    "Wipe",
]
