"""The command ``dragoman new-plugin``, which creates a plugin project from one of the guides' examples."""

import shlex
from pathlib import Path

import click

from dragoman_testkit._starter.project import EXAMPLES, Project

_NEXT_STEPS = """\
Created {folder}. To test it:

    cd {folder}
    pip install --no-deps --editable .
    pytest --user-namespace

README.md has the commands for the sandbox and for a cluster."""


@click.command("new-plugin")
@click.argument("name")
@click.option(
    "--kind",
    type=click.Choice(list(EXAMPLES)),
    required=True,
    help="A manager of links, a manager of device nodes, a plugin that acts on the links of any manager, "
    "a provider of IP addresses from an HTTP service, a writer of files for containers, "
    "or a cluster controller with a command.",
)
@click.option("--image", help="The plugin's image, for the chart entry. [default: dragoman-NAME:0.1.0]")
@click.option(
    "--directory",
    type=click.Path(path_type=Path, file_okay=False),
    help="Where to write the project. No file is overwritten. [default: dragoman-NAME]",
)
def new_plugin(name: str, kind: str, image: str | None, directory: Path | None) -> None:
    """Create a working project for the plugin dragoman-NAME.

    It has the code, its tests, an example for the sandbox, a Dockerfile and the chart entry.
    """
    name = name.removeprefix("dragoman-")
    folder = directory or Path(f"dragoman-{name}")
    Project(name=name, example=EXAMPLES[kind], image=image or f"dragoman-{name}:0.1.0").write(folder)
    click.echo(_NEXT_STEPS.format(folder=shlex.quote(str(folder))))
