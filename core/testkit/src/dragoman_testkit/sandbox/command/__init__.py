"""The command ``dragoman sandbox``, which runs a local node, and its kubectl-like subcommands.

The subcommands send their requests to the running node over the socket ``sandbox.sock``.

This module is imported whenever plugins are loaded, so heavy imports are deferred.
"""

import json
import os
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import click

from dragoman_hookspecs import Commands, Context, DragomanError, NoSettings, RegisterCommands, hookimpl
lazy from dragoman.control import client, sandboxes
lazy from dragoman_kit.commands import manifests
lazy from dragoman_testkit._starter import new_plugin
lazy from dragoman_testkit.sandbox import private
lazy from dragoman_testkit.sandbox.command import _serve, _view
lazy from dragoman_testkit.sandbox.command._kinds import KINDS

_START = "run dragoman sandbox, and set DRAGOMAN_CONFIG as it says"
_TIMEOUT = 90.0
_SLOWEST_APPLY = 100_000
"""Bytes of objects per second. The timeout of ``apply`` grows at this rate."""


class NoSandbox(DragomanError):
    """No sandbox can be found."""


@click.group("sandbox", invoke_without_command=True)
@click.option(
    "--with",
    "settings_file",
    type=click.Path(path_type=Path, exists=True, dir_okay=False),
    metavar="FILE",
    help="Settings of managers, plugins and pools for this node; conf.d beside it is read too. "
    "Each pool gets a class of its name. [default: dummy and macvlan links]",
)
@click.pass_context
def sandbox(ctx: click.Context, settings_file: Path | None) -> None:
    """Run a local node in private namespaces until Ctrl-C. Subcommands talk to the running node."""
    if ctx.invoked_subcommand is None:
        private.enter()
        click.echo("creating the node's links …")
        _serve.serve(settings_file)


@sandbox.command("apply")
@click.option(
    "-f",
    "--file",
    "--filename",
    "files",
    multiple=True,
    required=True,
    type=click.Path(path_type=Path, exists=True, allow_dash=True),
    help="A file, a folder or - (standard input). May be repeated.",
)
@click.pass_obj
def apply(options: Any, files: Sequence[Path]) -> None:
    """Create or change objects."""
    objects = [manifest.body for manifest in manifests.unique(manifests.read(files, {kind.kind for kind in KINDS}))]
    if not objects:
        raise click.ClickException(f"no object in {', '.join(map(manifests.source_name, files))}")
    skip_unknown = any(path.is_dir() for path in files)

    # A request on the socket is limited to 1 MiB, so the objects go through a file beside it.
    folder = _settings_file(options).parent
    if not (folder / "sandbox.sock").exists():
        raise _no_sandbox(folder)
    with tempfile.NamedTemporaryFile("w", dir=folder, prefix="apply-", suffix=".json") as file:
        file.write(json.dumps(objects))
        file.flush()
        seconds = _TIMEOUT + file.tell() / _SLOWEST_APPLY
        lines = _ask(options, "apply", seconds=seconds, file=str(Path(file.name).absolute()), skip_unknown=skip_unknown)
    click.echo("\n".join(lines))


@sandbox.command("delete")
@click.argument("kind")
@click.argument("name", required=False)
@click.option("-n", "--namespace", default="default", show_default=True)
@click.pass_obj
def delete(options: Any, kind: str, name: str | None, namespace: str) -> None:
    """Delete an object, KIND NAME or KIND/NAME. For a pod, wait until its devices are released."""
    kind, name = _split(kind, name)
    if not name:
        raise click.UsageError(f"name the object to delete: {kind} NAME")
    click.echo(_ask(options, "delete", kind=kind, name=name, namespace=namespace))


@sandbox.command("get")
@click.argument("kind", default="pods")
@click.argument("name", required=False)
@click.option("-n", "--namespace", help="Only this namespace. [default: all]")
@click.option("-A", "--all-namespaces", is_flag=True, help="All namespaces, even with -n.")
@click.option("-o", "--output", type=click.Choice(["table", "json", "yaml"]), default="table", show_default=True)
@click.pass_obj
def get(options: Any, kind: str, name: str | None, *, namespace: str | None, all_namespaces: bool, output: str) -> None:
    """Show objects: pods, claims, templates, classes, slices, events, deployments, addresspools and more."""
    kind, name = _split(kind, name)
    answer = _ask(options, "get", kind=kind, name=name, namespace=None if all_namespaces else namespace)
    click.echo(_view.render(answer["kind"], answer["objects"], output, answer["events"], named=bool(name)))


def _split(kind: str, name: str | None) -> tuple[str, str | None]:
    """Accept KIND/NAME for KIND NAME."""
    if name:
        return kind, name
    kind, _, name = kind.partition("/")
    return kind, name or None


class _Execute(click.Command):
    """Refuses an ambiguous option, such as a ``-c`` that was meant for the command to run."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse, and advise ``--`` if the command to run has an argument that is also an option of ``exec``."""
        option = None if ctx.resilient_parsing else self._ambiguous_option(ctx, args)
        if option is not None:
            raise click.UsageError(
                f"{option} would be an option of exec itself: write -- before the command to run, as in "
                f"exec POD -- sh -c 'ip address'",
                ctx,
            )
        return super().parse_args(ctx, args)

    def _ambiguous_option(self, ctx: click.Context, args: list[str]) -> str | None:
        """Return the first word of the command to run that click would parse as an option of ``exec``.

        The first positional argument is the pod, so the command to run begins with the second.
        """
        flags = {*ctx.help_option_names}
        with_value: set[str] = set()
        for param in self.params:
            if isinstance(param, click.Option):
                with_value.update(param.opts)

        positionals, rest = 0, iter(args)
        for word in rest:
            if word == "--":
                return None
            if not word.startswith("-"):
                positionals += 1
            elif positionals > 1 and _option_names(word) & (flags | with_value):
                return word
            elif word in with_value:
                next(rest, None)  # Skip the option's value.
        return None


def _option_names(word: str) -> set[str]:
    """Return the options that click reads from a word: ``-lan`` is ``-l -a -n``."""
    return {word.partition("=")[0]} if word.startswith("--") else {f"-{letter}" for letter in word[1:]}


@sandbox.command("exec", cls=_Execute, context_settings={"ignore_unknown_options": True})
@click.argument("pod")
@click.option("-c", "--container", default="", help="Container name. [default: the first]")
@click.option("-n", "--namespace", default="default", show_default=True)
@click.argument("command", nargs=-1, required=True, type=click.UNPROCESSED)
@click.pass_obj
def execute(options: Any, pod: str, container: str, namespace: str, command: tuple[str, ...]) -> None:
    """Run a command in a container: dragoman sandbox exec POD -- ip address."""
    process = _ask(options, "container", pod=pod.removeprefix("pod/"), container=container, namespace=namespace)
    # Commands of this installation, such as dragoman-metadata, are available as if the image had them.
    path = f"{process['env']['PATH']}:{Path(sys.executable).parent}"
    environment = {"TERM": os.environ.get("TERM", "dumb"), **process["env"], "PATH": path}
    _enter(str(process["pid"]), ["--net", "--mount", "--wd=/"], command, environment)


@sandbox.command("host", context_settings={"ignore_unknown_options": True})
@click.argument("command", nargs=-1, required=True, type=click.UNPROCESSED)
@click.pass_obj
def host(options: Any, command: tuple[str, ...]) -> None:
    """Run a command in the node's network namespace: dragoman sandbox host -- ip link."""
    environment = {**os.environ, "DRAGOMAN_CONFIG": str(_settings_file(options))}
    _enter(str(_ask(options, "host")["pid"]), ["--net"], command, environment)


def _enter(pid: str, spaces: Sequence[str], command: Sequence[str], environment: Mapping[str, str]) -> None:
    """Replace this process with a command in the namespaces of another."""
    user: list[str] = []
    if Path(f"/proc/{pid}/ns/user").readlink() != Path("/proc/self/ns/user").readlink():
        user = ["--user", "--preserve-credentials"]
    words = ["nsenter", "--target", pid, *spaces, *user, "--", *command]
    os.execvpe(words[0], words, environment)  # noqa: S606  # what the user asked for, no shell


@sandbox.command("agent")
@click.argument("what", type=click.Choice(["start", "stop", "kill", "log"]))
@click.pass_obj
def agent(options: Any, what: str) -> None:
    """Start, stop (SIGTERM) or kill (SIGKILL) the node's agent, or show the end of its log."""
    click.echo(_ask(options, "agent", what=what))


def _ask(options: Any, method: str, *, seconds: float = _TIMEOUT, **params: Any) -> Any:
    """Call a method of the running sandbox, and return its result. Raises ``DragomanError``."""
    socket = _settings_file(options).parent / "sandbox.sock"
    try:
        return client.call_now(socket, method, params, seconds=seconds)
    except client.AgentUnreachable as error:
        if not isinstance(error.__cause__, FileNotFoundError | ConnectionRefusedError):
            raise
        raise _no_sandbox(socket.parent) from error


def _no_sandbox(folder: Path) -> NoSandbox:
    advice = " or ".join(map(sandboxes.export, sandboxes.running())) or _START
    return NoSandbox(f"no sandbox is running in {folder}: {advice}")


def _settings_file(options: Any) -> Path:
    """Return the file that the user has named, or that of the only running sandbox. Raises ``DragomanError``."""
    if options.config:
        return Path(options.config)
    if folder := sandboxes.only():
        return folder / "settings.yaml"
    raise NoSandbox(f"no sandbox is found: {_START}")


class SandboxCommands:
    """Adds the testkit's commands."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman sandbox`` and ``dragoman new-plugin``."""
        request.add(sandbox)
        request.add(new_plugin)


plugin = Commands(settings_key="sandbox", create=SandboxCommands)
