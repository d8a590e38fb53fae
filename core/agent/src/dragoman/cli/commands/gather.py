"""``dragoman gather``: a support bundle without secrets.

It holds only what is listed here and what plugins add. No settings file, kubeconfig or environment is copied, and
everything passes through ``redact``.
"""

import gzip
import io
import json
import os
import platform
import sys
import tarfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from importlib.metadata import distributions
from typing import Any

import click
import msgspec

from dragoman.cli import cluster_objects, command_plugins, descriptors
from dragoman.cli.agent_client import ask, on_a_node
from dragoman.cli.options import Options
from dragoman.cli.scope import Scope, scope_options
from dragoman.cli.status import cluster_overview
from dragoman.cli.status.plugins import StatusPlugins
from dragoman.control.client import AgentUnreachable
from dragoman.settings.redaction import redact_settings
from dragoman_hookspecs import Cluster, Descriptor, DragomanError, JsonObject
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable, status_line
from dragoman_kit.netlink import Netlink
from dragoman_kit.redaction import described, redact, redact_text
from dragoman_kit.wording import as_utf8

type _Parts = Mapping[str, Callable[[], Any]]
"""File names, and the functions that collect their content. An iterator becomes a JSON array."""

_SUFFIXES = (".gz", ".tgz", ".tar", ".zip")
"""What marks a file's name. A dot alone does not, because many nodes are named by their DNS name."""
_METADATA = ("name", "namespace", "uid", "generation", "creationTimestamp", "deletionTimestamp")


@click.command("gather")
@click.argument("file", required=False, type=click.Path(dir_okay=False, allow_dash=True))
@scope_options
@click.pass_obj
def gather(options: Options, /, file: str | None, **where: Any) -> None:
    """Write a support bundle of this node or the cluster to FILE (.tar.gz; - for standard output).

    What cannot be collected is listed in its errors.json. It holds names and IP addresses, but no credentials.
    """
    if file == "-" and sys.stdout.isatty():
        raise click.UsageError("redirect the archive to a file, and use kubectl exec without -t")

    scope, name = Scope(options, **where), time.strftime("dragoman-%Y%m%d-%H%M%S")
    if scope.is_cluster():
        with scope.connect() as cluster:
            archive = _archive(name, _cluster_parts(cluster, scope.driver_name()))
    else:
        if scope.cluster is False and file:
            _refuse_node_name(options, file)
        archive = _archive(name, _node_parts(options))

    if file == "-":
        click.echo(archive, nl=False)
        return
    file = file or f"{name}.tar.gz"
    try:
        with open(file, "wb", opener=partial(os.open, mode=0o600)) as target:
            target.write(archive)
    except OSError as error:
        raise click.ClickException(f"cannot write {file}: {error.strerror}; name another file, or -") from error
    click.echo(f"wrote {file}")


def _refuse_node_name(options: Options, file: str) -> None:
    """Refuse ``--node worker-7`` on a machine without an agent. In other commands, ``--node`` takes a node's name."""
    is_file_name = file == "-" or "/" in file or file.endswith(_SUFFIXES)
    if is_file_name:
        return
    try:
        ask(options, "status")
    except AgentUnreachable:
        raise click.UsageError(
            f"--node takes no name, and gathers on this machine, where no agent answers. For node "
            f"{printable(file)}, run this {on_a_node('gather -')} > node.tar.gz. To gather here all the same, "
            "name a file that ends in .tar.gz"
        ) from None
    except DragomanError:
        return  # An agent is here, and the bundle lists what it fails to answer.


def _node_parts(options: Options) -> _Parts:
    def on_disk() -> JsonObject:
        loaded = options.source.load()
        return redact_settings(loaded.effective(), descriptors.installed(blocked=loaded.settings.blocked_plugins))

    # These are methods of the agent's control socket, which ``ask`` calls.
    methods = ("overview", "status", "plugins", "devices", "allocations", "verify")
    return {
        **{f"{method}.json": partial(ask, options, method) for method in methods},
        "metrics.txt": partial(ask, options, "metrics"),
        "settings-in-force.json": partial(ask, options, "settings", {"redact": True}),
        "settings-on-disk.json": on_disk,
        "cdi-specs.json": lambda: sorted(path.name for path in options.load().settings.paths.cdi_dir.iterdir()),
        "links.txt": _links,
    }


def _links() -> str:
    with Netlink() as netlink:
        return "".join(f"{link}\n" for link in netlink.links())


def _cluster_parts(cluster: Cluster, driver: str) -> _Parts:
    reader = CompactReader(cluster)
    objects, installed = cluster_objects.read(reader, driver), descriptors.installed()

    # The reader keeps its lists compressed and decodes them on each access. Copy them, or the redaction would be lost.
    objects.node_configs, objects.cluster_configs = list(objects.node_configs), list(objects.cluster_configs)
    # The settings are in the ``spec`` of a NodeConfig, and in ``spec.spec`` of a ClusterConfig.
    for holder in (*objects.node_configs, *(config.get("spec") or {} for config in objects.cluster_configs)):
        holder["spec"] = redact_settings(holder.get("spec") or {}, installed)

    parts: _Parts = {
        "overview.json": partial(_overview, objects, reader, driver),
        "kubernetes.json": partial(cluster.get, "/version"),
        "resourceslices.json": partial(_trimmed, objects.slices, "spec"),
        "resourceclaims.json": lambda: (
            _own_parameters(claim, driver) for claim in _trimmed(objects.claims, "spec", "status")
        ),
        "deviceclasses.json": partial(_classes, reader, driver),
        "nodeconfigs.json": partial(_trimmed, objects.node_configs, "spec", "status"),
        "clusterconfigs.json": partial(_trimmed, objects.cluster_configs, "spec", "status"),
        "configfragments.json": partial(_fragments, cluster, installed),
        "nodereports.json": partial(_trimmed, objects.reports, "spec", "status"),
        "pods.json": partial(_trimmed, objects.pods, "status"),
        "events.json": lambda: iter(reader.require(kinds.EVENTS, fields={"source": driver})),
    }

    added, problems = command_plugins.bundle_files({*parts, "versions.json", "errors.json"})
    for problem in problems:
        click.echo(printable(redact_text(f"Warning: {problem}")), err=True)
    return {**parts, **{name: partial(_of_plugin, collect, cluster, driver) for name, collect in added.items()}}


def _overview(objects: cluster_objects.ClusterObjects, reader: CompactReader, driver: str) -> Any:
    overview = cluster_overview.overview(objects, driver)
    return msgspec.to_builtins(StatusPlugins().of_cluster(overview, objects, reader, driver))


def _classes(reader: CompactReader, driver: str) -> Any:
    """Return all DeviceClasses, because one that misspells the driver's name may be the cause of a problem."""
    return _own_parameters(list(_trimmed(reader.require(kinds.DEVICE_CLASSES), "apiVersion", "kind", "spec")), driver)


def _of_plugin(collect: command_plugins.Collect, cluster: Cluster, driver: str) -> Any:
    try:
        return _own_parameters(json.loads(json.dumps(collect(cluster, driver))), driver)
    except DragomanError:
        raise
    except Exception as error:
        raise DragomanError(f"its plugin failed with {described(error)}") from error


def _fragments(cluster: Cluster, installed: Sequence[Descriptor]) -> list[JsonObject]:
    fragments = list(_trimmed(CompactReader(cluster).require(kinds.CONFIG_FRAGMENTS), "spec"))
    for holder in (fragment["spec"] or {} for fragment in fragments):
        holder["spec"] = redact_settings(holder.get("spec") or {}, installed)
    return fragments


def _trimmed(objects: Iterable[JsonObject], *keys: str) -> Iterator[JsonObject]:
    """Yield the objects with only these keys and their basic metadata.

    Annotations are dropped: kubectl keeps an unredacted copy of the object in one.
    """
    for body in objects:
        yield {
            "metadata": {key: body["metadata"].get(key) for key in _METADATA},
            **{key: body.get(key) for key in keys},
        }


def _own_parameters(value: Any, driver: str) -> Any:
    """Return a copy without other drivers' parameters and status data, at any depth."""
    if isinstance(value, list):
        return [_own_parameters(item, driver) for item in value]
    if not isinstance(value, dict):
        return value
    dropped = () if value.get("driver", driver) == driver else ("parameters", "data")
    return {key: _own_parameters(item, driver) for key, item in value.items() if key not in dropped}


def _versions() -> JsonObject:
    packages = sorted(f"{package.name} {package.version}" for package in distributions())
    return {"python": platform.python_version(), "system": platform.platform(), "packages": packages}


def _archive(folder: str, parts: _Parts) -> bytes:
    """Collect all parts into a ``.tar.gz``. A part that fails is left out, and listed in ``errors.json``."""
    errors: dict[str, str] = {}
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz") as archive:
        # ``errors.json`` is collected last, when ``errors`` has the failures of all other parts.
        for name, collect in {**parts, "versions.json": _versions, "errors.json": errors.copy}.items():
            try:
                compressed, size = _compress(name, _redacted_text(collect()))
            except (DragomanError, OSError) as error:
                errors[name] = str(error)
                click.echo(printable(redact_text(f"Warning: {name} is left out: {error}")), err=True)
                continue

            entry = tarfile.TarInfo(f"{folder}/{name}")
            entry.size, entry.mtime = size, int(time.time())
            with gzip.open(io.BytesIO(compressed)) as content:
                archive.addfile(entry, content)
    return buffer.getvalue()


def _redacted_text(content: object) -> Iterator[str]:
    """Yield a part's redacted text in pieces: a string as it is, an iterator as a JSON array, the rest as JSON."""
    if isinstance(content, str):
        yield redact(content)
    elif isinstance(content, Iterator):
        yield "["
        for index, body in enumerate(content):
            yield (",\n" if index else "\n") + json.dumps(redact(body), indent=2)
        yield "\n]"
    else:
        yield json.dumps(redact(content), indent=2)


def _compress(name: str, pieces: Iterable[str]) -> tuple[bytes, int]:
    """Return the text as gzip, and its plain size. tar needs the size first, and the text can take gigabytes."""
    buffer, size = io.BytesIO(), 0
    with gzip.open(buffer, "wb", compresslevel=1) as file, status_line() as show:
        for piece in pieces:
            size += file.write(as_utf8(piece).encode())
            show(f"writing {name}: {size // 10**6} MB")
    return buffer.getvalue(), size
