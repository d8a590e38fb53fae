#!/usr/bin/env python3
"""Build the Markdown pages into a searchable site with Sphinx. A broken link fails the build.

The pages are written for GitHub. This copies them to a source folder and adds what a site needs: navigation from the
folders, a page for each linked file or folder, and the API reference.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

WORKSPACE = Path(__file__).resolve().parent.parent
_LINK = re.compile(r"\]\((?!https?:)([^)#]+)(#[^)]*)?\)")
"""A relative Markdown link. The groups are its path and its fragment."""
_STATE_DIAGRAM = re.compile(r"```mermaid\nstateDiagram-v2\n(.*?)```\n", re.DOTALL)
_LANGUAGES = {".py": "python", ".yaml": "yaml", ".json": "json", ".toml": "toml"}
_NAVIGATION = {
    "Start": ("docs/start/tutorial.md", "docs/start/concepts.md", "docs/start/sandbox.md", "docs/start/*.md"),
    "Workloads": ("docs/workloads/networks.md", "docs/workloads/requests.md", "docs/workloads/*.md"),
    "Migrate": ("docs/migrate/migrating-from-multus.md", "docs/migrate/*.md"),
    "Operate": ("docs/operate/*.md",),
    "Reference": ("docs/reference/*.md", "CHANGELOG.md", "SECURITY.md"),
    "Plugins": ("plugins/README.md", "plugins/*/README.md"),
    "Extend": ("docs/extend/writing-a-manager.md", "docs/extend/writ*.md", "docs/extend/*.md"),
    "Plugin API": ("docs/extend/hooks/*.md", "hookspecs/README.md", "core/*/README.md"),
    "Development": ("CONTRIBUTING.md", "docs/development/*.md", "tests/README.md"),
}
"""The glob patterns of each group's pages, by caption. A page stands where it first matches."""
_API_GROUP = "Plugin API"
"""The group that ends with the API reference."""


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code."""
    parser = argparse.ArgumentParser(description="build the documentation site")
    parser.add_argument("--output", type=Path, default=WORKSPACE / "build" / "site", help="default: build/site")
    output = parser.parse_args(arguments).output

    source, html = output / "source", output / "html"
    for folder in (source, html):
        shutil.rmtree(folder, ignore_errors=True)
    try:
        pages = sources(WORKSPACE)
    except FileNotFoundError as error:
        sys.stderr.write(f"{error}\n")
        return 1
    for name, text in (pages | api_pages()).items():
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        (source / name).write_text(text, "utf-8")

    # Quiet, from scratch (-E), and with warnings as errors (-W). -c is the folder of conf.py, and -d that of the cache.
    options = ["-q", "-E", "-W", "--keep-going", "-c", WORKSPACE / "docs" / "site", "-d", source / ".doctrees"]
    command = [sys.executable, "-m", "sphinx", *map(str, (*options, source, html))]
    done = subprocess.run(command, check=False)  # noqa: S603  # no shell
    if done.returncode == 0:
        sys.stdout.write(f"written: {html / 'index.html'}\n")
    return done.returncode


def sources(root: Path) -> dict[str, str]:
    """Return the text of each file for the source folder, by name. Raises ``FileNotFoundError`` for a broken link."""
    groups = navigation(root)
    listed = {root / "README.md", *(page for pages in groups.values() for page in pages)}

    # Follow the links, to find the other pages, files and folders that belong to the site.
    texts: dict[Path, str] = {}
    pending = sorted(listed)
    while pending:
        path = pending.pop()
        if path not in texts:
            texts[path] = _markdown(root, path)
            if _has_links(path):
                pending += _targets(path, texts[path])

    # Adapt each page for Sphinx, which fails on one that is neither in the navigation nor marked as outside it.
    files = {}
    for path, text in texts.items():
        page = _with_graphs(_relinked(root, path, text)) if _has_links(path) else text
        is_outside_navigation = path not in listed and path.suffix != ".svg"
        files[_name(root, path)] = _front_matter(path) + page if is_outside_navigation else page

    # Append the navigation to the first page.
    for caption, pages in groups.items():
        files["index.md"] += _toctree(root, caption, pages)
    return files


def navigation(root: Path) -> dict[str, list[Path]]:
    """Return the pages of each group that has any, by caption."""
    groups = {}
    for caption, patterns in _NAVIGATION.items():
        if pages := [page for pattern in patterns for page in sorted(root.glob(pattern))]:
            groups[caption] = list(dict.fromkeys(pages))
    return groups


def api_modules() -> list[str]:
    """Return the modules of the API reference: those of the libraries that plugins build on."""
    packages = {
        "dragoman_hookspecs": ["", "hooks", "rules", "values"],
        "dragoman_kit": _kit_modules(),
        "dragoman_testkit": [
            "contract",
            "contract.base",
            "bench",
            "cluster",
            "crashes",
            "netns",
            "objects",
            "waiting",
            "sysfs",
            "sriov",
            "rdma",
        ],
    }
    return [f"{package}.{name}".rstrip(".") for package, names in packages.items() for name in names]


def api_pages() -> dict[str, str]:
    """Return the API reference. A module's page shows the names in its ``__all__``, if it has one."""
    modules = api_modules()
    pages = {f"api/{module}.rst": f"{module}\n{'=' * len(module)}\n\n.. automodule:: {module}\n" for module in modules}
    index = (WORKSPACE / "docs" / "site" / "api.rst").read_text("utf-8")
    return pages | {"api/index.rst": index + "".join(f"   {module}\n" for module in modules)}


def _kit_modules() -> list[str]:
    """Return the modules in the tables of the kit's README."""
    cells = re.findall(r"^\| (`.*?) \|", (WORKSPACE / "core" / "kit" / "README.md").read_text("utf-8"), re.MULTILINE)
    return sorted({name for cell in cells for name in re.findall("`(.*?)`", cell)})


def _markdown(root: Path, path: Path) -> str:
    """Return a page or image as it is, a folder as a list of its files, and any other file as a code block."""
    title = f"# `{path.relative_to(root)}`\n\n"
    if path.is_dir():
        files = (child.relative_to(path) for child in sorted(path.rglob("*")) if child.is_file())
        names = (name for name in files if not any(part.startswith((".", "__pycache__")) for part in name.parts))
        return title + "".join(f"- [`{name}`]({path.name}/{name})\n" for name in names)
    text = path.read_text("utf-8")
    if path.suffix in {".md", ".svg"}:
        return text
    # The fence has five backticks, so that the file may contain shorter fences.
    return f"{title}`````{_LANGUAGES.get(path.suffix, 'text')}\n{text.rstrip()}\n`````\n"


def _has_links(path: Path) -> bool:
    return path.suffix == ".md" or path.is_dir()


def _targets(page: Path, text: str) -> Iterator[Path]:
    return (_target(page, link[1]) for link in _LINK.finditer(text))


def _target(page: Path, link: str) -> Path:
    """Resolve a link as GitHub does: a folder stands for its README, if it has one."""
    path = (page.parent / link).resolve()
    if not path.exists():
        raise FileNotFoundError(f"{page} links to {link}, which does not exist")
    return path / "README.md" if (path / "README.md").exists() else path


def _name(root: Path, path: Path) -> str:
    """Return the name in the source folder."""
    name = path.relative_to(root)
    if name.name == "README.md":
        return str(name.with_name("index.md"))
    return str(name) if name.suffix in {".md", ".svg"} else f"{name}.md"


def _relinked(root: Path, page: Path, text: str) -> str:
    def replace(link: re.Match[str]) -> str:
        target = os.path.relpath(root / _name(root, _target(page, link[1])), page.parent)
        return f"]({target}{link[2] or ''})"

    return _LINK.sub(replace, text)


def _front_matter(path: Path) -> str:
    """Mark a page as outside the navigation, and keep source files out of the search results."""
    return "---\norphan: true\n" + ("" if path.suffix == ".md" else "nosearch: true\n") + "---\n"


def _with_graphs(text: str) -> str:
    """Redraw Mermaid's state diagrams for Graphviz, so that the site needs no JavaScript for them.

    Without Graphviz a diagram is left out, because a table beside each says the same.
    """

    def replace(diagram: re.Match[str]) -> str:
        if not shutil.which("dot"):
            return ""
        edges = diagram[1].replace("[*] -->", "start -->").replace("[*]", "end").replace("-->", "->")
        style = "rankdir=LR; node [shape=box style=rounded fontname=Helvetica]; start [shape=point]; end [shape=point]"
        return f"```{{graphviz}}\ndigraph states {{\n{style}\n{edges}}}\n```\n"

    return _STATE_DIAGRAM.sub(replace, text)


def _toctree(root: Path, caption: str, pages: Sequence[Path]) -> str:
    entries = [_name(root, page) for page in pages]
    if caption == _API_GROUP:
        entries.append("api/index")
    return "\n".join(["\n```{toctree}", ":hidden:", f":caption: {caption}", "", *entries, "```\n"])


if __name__ == "__main__":
    raise SystemExit(main())
