"""The source folder of the site. ``tox run -e site`` builds the real pages with Sphinx."""

import runpy
from pathlib import Path

import pytest

sources = runpy.run_path(str(Path(__file__).resolve().parents[2] / "tools" / "website.py"))["sources"]
FILES = {
    "README.md": "# Home\n",
    "docs/start/guide.md": "# Guide\n\n[plugin](../../plugin#use), [examples](../../examples), [web](https://a.b)\n",
    "plugin/README.md": "# Plugin\n\n## Use\n",
    "examples/pod.yaml": "name: '[not](a-link)'\n",
}


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


@pytest.fixture
def root(tmp_path):
    write(tmp_path, FILES)
    return tmp_path


def test_links_to_folders_and_files_lead_to_pages(root):
    pages = sources(root)

    guide = pages.pop("docs/start/guide.md")
    assert set(pages) == {"index.md", "plugin/index.md", "examples.md", "examples/pod.yaml.md"}
    assert "(../../plugin/index.md#use), [examples](../../examples.md), [web](https://a.b)" in guide
    assert FILES["examples/pod.yaml"] in pages["examples/pod.yaml.md"]


def test_each_folder_is_a_group_of_the_navigation_although_no_page_links_to_it(root):
    write(root, dict.fromkeys(("docs/start/tutorial.md", "docs/start/a.md", "core/kit/README.md"), "# Title\n"))

    index = sources(root)["index.md"]

    assert ":caption: Start\n\ndocs/start/tutorial.md\ndocs/start/a.md\ndocs/start/guide.md\n```" in index
    assert ":caption: Plugin API\n\ncore/kit/index.md\napi/index\n```" in index
    assert index.count(":caption:") == 2


def test_a_broken_link_is_named_with_its_page(root):
    (root / "plugin" / "README.md").write_text("# Plugin\n\n[gone](gone.md)\n")

    with pytest.raises(FileNotFoundError, match=r"plugin/README\.md links to gone\.md"):
        sources(root)
