"""The program of the init container that installs the plugins which the chart names by image.

Earlier init containers have copied each image's wheels into a folder that is named after the plugin. This program
installs the wheels that fit into the target folder, and writes a list of all plugins, with any errors, for the agent.
If two plugins need different versions of a package, or have the same files, the later one is left out.
"""

import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

import click
import msgspec

from dragoman.cli.plugin_images.selection import Selection
from dragoman.plugins.from_images import LIST_FILE

_FOLDER = click.Path(exists=True, file_okay=False, path_type=Path)


@click.command()
@click.option("--target", type=_FOLDER, required=True, help="Where to install. Its content is deleted.")
@click.argument("folders", type=_FOLDER, nargs=-1)
def main(target: Path, folders: Sequence[Path]) -> None:
    """Install the plugins in FOLDERS. Each folder is named after a plugin, and holds its wheels."""
    _empty(target)
    selection = Selection()
    plugins = [selection.add(folder) for folder in folders]
    for plugin in plugins:
        if plugin.error:
            click.echo(f"plugin {plugin.name} is left out: {plugin.error}", err=True)

    if selection.wheels:
        _unpack([wheel.path for wheel in selection.wheels], target)
    (target / LIST_FILE).write_bytes(msgspec.json.encode(plugins))


def _empty(folder: Path) -> None:
    """Delete a folder's content. After a reboot, init containers run again on the volumes that they filled before."""
    for path in folder.iterdir():
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()


def _unpack(wheels: Sequence[Path], target: Path) -> None:
    pip = ["pip", "--isolated", "--disable-pip-version-check", "--no-cache-dir"]
    command = [*pip, "install", "--no-index", "--no-deps", f"--target={target}", *map(str, wheels)]
    if subprocess.run(command, check=False).returncode:  # noqa: S603 - no shell
        raise click.ClickException("pip could not install the plugins' wheels")


if __name__ == "__main__":
    main()
