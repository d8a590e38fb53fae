"""A decoded pod with given containers."""

from typing import Any

from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Pod
from tests.objects import workloads


def pod(*containers: dict[str, Any], init: tuple[dict[str, Any], ...] = (), **spec: Any) -> Pod:
    return decode(Pod, workloads.pod(containers=list(containers), initContainers=list(init), **spec))
