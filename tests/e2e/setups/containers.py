"""Containers that the runtime does not list."""

import contextlib


@contextlib.contextmanager
def unlisted_containers(harness, *pods):
    """Leave the pods' containers out of the runtime's list, as containerd does with those that have exited."""
    sandboxes = [(sandbox, sandbox.containers[:]) for sandbox in map(harness.node.pods.sandbox, pods)]
    for sandbox, _ in sandboxes:
        sandbox.containers.clear()
    try:
        yield
    finally:
        for sandbox, containers in sandboxes:
            sandbox.containers.extend(containers)
