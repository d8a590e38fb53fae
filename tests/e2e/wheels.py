"""Wheels as a plugin's image holds them."""

import os
import zipfile
from pathlib import Path

from hatchling.builders.wheel import WheelBuilder

from tests.e2e.thirdparty import API


def write_wheel(folder, name, version="1.0", *, requires=(), files=(), tag="py3-none-any", python=">=3", plugin=""):
    """Write a wheel with a module of its name and these further files. ``plugin`` names its entry point, if any."""
    module = name.replace("-", "_")
    info = f"{module}-{version}.dist-info"
    metadata = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}", f"Requires-Python: {python}"]
    metadata += [f"Requires-Dist: {requirement}" for requirement in requires]
    content = {
        f"{module}/__init__.py": "",
        f"{info}/METADATA": "\n".join(metadata),
        f"{info}/WHEEL": f"Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: {tag}\n",
        f"{info}/RECORD": "",
    } | dict(files)
    if plugin:
        content[f"{info}/entry_points.txt"] = f"[dragoman.plugins]\n{plugin} = {module}:plugin\n"
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{module}-{version}-{tag}.whl"
    with zipfile.ZipFile(path, "w") as archive:
        for file, text in content.items():
            archive.writestr(file, text)
    return path


def write_plugin(folder, source="", *, requires=(), files=(), **options):
    """Write the wheel of the plugin that has the folder's name."""
    name = folder.name
    files = {f"dragoman_{name}/__init__.py": source} | dict(files)
    return write_wheel(folder, f"dragoman-{name}", requires=[API, *requires], files=files, plugin=name, **options)


def install_project(project: Path | str, folder: Path) -> dict[str, str]:
    """Build and unpack a project's wheel. Return the variables with which Python finds it."""
    (wheel,) = WheelBuilder(str(project)).build(directory=str(folder), versions=["standard"])
    with zipfile.ZipFile(wheel) as archive:
        archive.extractall(folder)
    return {**os.environ, "PYTHONPATH": str(folder)}
