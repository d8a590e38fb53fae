#!/usr/bin/env python3
"""Build the Markdown pages into a searchable site with Sphinx. A broken link fails the build.

The pages are written for GitHub. This copies them to a source folder and adds what a site needs: navigation from the
README's lists, a page for each linked file or folder, and the API reference.
"""

from __future__ import annotations

import argparse
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

WORKSPACE = Path(__file__).resolve().parent.parent
_LINK = re.compile(r"\]\((?!https?:)([^)#]+)(#[^)]*)?\)")
"""A relative Markdown link. The groups are its path and its fragment."""
_STATE_DIAGRAM = re.compile(r"```mermaid\nstateDiagram-v2\n(.*?)```\n", re.DOTALL)
_LANGUAGES = {".py": "python", ".yaml": "yaml", ".json": "json", ".toml": "toml"}
_API_SECTION = "Reference"
"""The API reference joins the last group of the navigation whose caption begins with this."""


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
    # Follow the links from the README, to find all pages, files and folders that belong to the site.
    texts: dict[Path, str] = {}
    pending = [root / "README.md"]
    while pending:
        path = pending.pop()
        if path not in texts:
            texts[path] = _markdown(root, path)
            if _has_links(path):
                pending += _targets(path, texts[path])

    # Adapt each page for Sphinx, which fails on one that is neither in the navigation nor marked as outside it.
    readme = root / "README.md"
    sections = navigation(readme, texts[readme])
    listed = {readme, *(page for pages in sections.values() for page in pages)}
    files = {}
    for path, text in texts.items():
        page = _with_graphs(_relinked(root, path, text)) if _has_links(path) else text
        is_outside_navigation = path not in listed and path.suffix != ".svg"
        files[_name(root, path)] = _front_matter(path) + page if is_outside_navigation else page

    # Append the navigation to the first page.
    reference_captions = [caption for caption in sections if caption.startswith(_API_SECTION)]
    api_caption = reference_captions[-1] if reference_captions else None
    for caption, pages in sections.items():
        files["index.md"] += _toctree(root, caption, pages, with_api=caption == api_caption)
    return files


def navigation(readme: Path, text: str) -> dict[str, dict[Path, str]]:
    """Return the navigation: the pages that the README lists, with their titles, by the caption of their group."""
    # Each "###" heading below "## Documentation", with the text up to the next heading.
    documentation = text.partition("## Documentation")[2]
    parts = re.findall(r"^### (.*)\n((?s:.*?))(?=^#|\Z)", documentation, re.MULTILINE)
    groups = []
    for heading, body in parts:
        groups += _groups(heading, body)

    sections = {}
    for caption, group_text in groups:
        # The pattern skips links with a "#", because a section of a page gets no entry of its own.
        links = re.findall(r"\[([^]]*)\]\(([^)#]*)\)", group_text)
        sections[caption] = {_target(readme, link): title for title, link in links}

    # The pages for contributors that the README does not list join the last group.
    for page in sorted(readme.parent.glob("docs/development/*.md")):
        last_caption, _ = groups[-1]
        first_line = page.read_text("utf-8").partition("\n")[0]
        sections[last_caption].setdefault(page, first_line.removeprefix("# "))
    return sections


def _groups(caption: str, text: str) -> list[tuple[str, str]]:
    """Return each row of a part's table under its label, or the whole part if it has no table."""
    # A row is "| label | [title](link), … |".
    rows = re.findall(r"^\| (.*?) \| (\[.*) \|$", text, re.MULTILINE)
    return [(f"{caption} · {label}", links) for label, links in rows] or [(caption, text)]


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


def _toctree(root: Path, caption: str, pages: Mapping[Path, str], *, with_api: bool) -> str:
    entries = [f"{title} <{_name(root, page)}>" for page, title in pages.items()]
    if with_api:
        entries.append("api/index")
    return "\n".join(["\n```{toctree}", ":hidden:", f":caption: {caption}", "", *entries, "```\n"])


if __name__ == "__main__":
    raise SystemExit(main())
