"""Defines the command ``dragoman explain`` and its options. The work is in ``_main``, which is imported on use."""

from collections.abc import Callable, Sequence
from typing import Any

import click
from click.shell_completion import CompletionItem

from dragoman_hookspecs import CheckParameters, Connect, DeviceManager, Explainer, NetworkExplainer, ParameterFindings
from dragoman_kit.commands import options
lazy from dragoman_explain import _main, _network
lazy from dragoman_explain._model import store

_HELP = """Say why a pod waits or cannot connect, or what would be allocated for a pod or claim.

SUBJECT is KIND NAME, KIND/NAME or KIND/NAMESPACE/NAME, or a file of manifests (- for standard input). KIND is pod,
claim, template, or a workload such as deployment, which stands for its pods. Without a subject: every pod that waits
for devices and every unallocated claim, in all namespaces. Subjects are answered in scheduling order, and each sees
what the earlier ones took.

`network NAME` shows a Network's nodes, its pods with their addresses, what is free, and its policies. It exits with 3
if the Network is not ready.

Exit codes: 0 all are allocated or would be, 3 one is stuck, 4 none is stuck but one is undecided, 1 error, 2 usage."""

_KINDS = (
    "pod",
    "network",
    "claim",
    "template",
    "deployment",
    "statefulset",
    "daemonset",
    "replicaset",
    "job",
    "cronjob",
)


def _complete_subject(ctx: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    kinds = [] if ctx.params.get("subjects") else [kind for kind in _KINDS if kind.startswith(incomplete)]
    return [CompletionItem(kind) for kind in kinds] or [CompletionItem(incomplete, type="file")]


_namespace = click.option(
    "-n",
    "--namespace",
    callback=options.namespace,
    help="Namespace of the subjects. [default: the context's; with -f, default]",
)
_what_if = click.option(
    "--what-if",
    multiple=True,
    type=options.MANIFESTS,
    metavar="FILE",
    help="Add or replace these objects first. May be repeated.",
)
_without = click.option(
    "--without",
    multiple=True,
    metavar="KIND/NAME",
    help="Leave out an object, such as pod/NAME with its claims. May be repeated.",
)
_driver = click.option(
    "--driver",
    default="net.dragoman.dev",
    show_default=True,
    envvar="DRAGOMAN_DRIVER_NAME",
    metavar="NAME",
    help="Driver whose parameters are checked.",
)


def command(
    connect: Connect,
    check: CheckParameters = lambda *_, **__: ParameterFindings(),
    explainers: Callable[[], Sequence[Explainer]] = tuple,
    managers: Callable[[], Sequence[DeviceManager]] = tuple,
    network_explainers: Callable[[], Sequence[NetworkExplainer]] = tuple,
) -> click.Command:
    """Build the command.

    ``connect`` connects to a cluster, and ``check`` checks a claim's parameters. ``explainers`` returns the plugins'
    functions that add causes to a report, and ``managers`` the installed device managers. ``network_explainers``
    returns the functions that describe a Network. By default there are none.
    """

    @click.command("explain", help=_HELP, short_help="Say why a pod waits or cannot connect.")
    @click.argument("subjects", nargs=-1, metavar="[SUBJECT]...", shell_complete=_complete_subject)
    @_namespace
    @click.option("-A", "--all-namespaces", is_flag=True, help="Without a subject: all namespaces, even with -n.")
    @options.files
    @options.kubeconfig
    @options.context
    @options.request_timeout
    @_what_if
    @_without
    @_driver
    @click.option("--release", metavar="1.N", help="Rules and default gates of a release. [default: the server's]")
    @click.option("--features", "gates", metavar="GATE=BOOL,...", help="Feature gates that differ from the release's.")
    @click.option(
        "--devices", type=click.IntRange(min=1), default=3, show_default=True, help="Devices shown per request."
    )
    @click.option("--nodes", type=click.IntRange(min=1), default=3, show_default=True, help="Nodes shown in detail.")
    @click.option("--compare-all", is_flag=True, help="Compare a running pod with all others, even in a large cluster.")
    @click.option("--details", is_flag=True, help="Also show generated objects, whole selectors, and each replica.")
    @click.option("-o", "--output", type=click.Choice(["text", "json", "yaml"]), default="text", show_default=True)
    @click.pass_context
    def explain(ctx: click.Context, /, output: str, nodes: int, devices: int, *, details: bool, **params: Any) -> None:
        if params.pop("all_namespaces") and not params["subjects"]:
            params["namespace"] = None
        try:
            if name := _network.name_in(params["subjects"]):
                rendered, code = _network.run(
                    name, params, connect, network_explainers(), output=output, details=details
                )
            else:
                question = params | {"explainers": explainers(), "managers": managers()}
                rendered, code = _main.run(
                    question, connect, check, output=output, nodes=nodes, devices=devices, details=details
                )
        except store.Misused as error:
            raise click.UsageError(str(error)) from error
        click.echo(rendered)
        ctx.exit(code)

    return explain
