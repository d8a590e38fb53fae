"""The source folder of the site. ``tox run -e site`` builds the real pages with Sphinx."""

import runpy
from pathlib import Path

import pytest

sources = runpy.run_path(str(Path(__file__).resolve().parents[2] / "tools" / "website.py"))["sources"]
FILES = {
    "README.md": "# Home\n\n## Documentation\n\n### start\n\n- [Guide](docs/guide.md)\n",
    "docs/guide.md": "# A long title\n\n[plugin](../plugin#use), [examples](../examples), [web](https://example.com)\n",
    "plugin/README.md": "# Plugin\n\n## Use\n",
    "examples/pod.yaml": "name: '[not](a-link)'\n",
}


@pytest.fixture
def root(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def test_links_to_folders_and_files_lead_to_pages_and_the_readme_lists_are_the_navigation(root):
    pages = sources(root)

    assert set(pages) == {"index.md", "docs/guide.md", "plugin/index.md", "examples.md", "examples/pod.yaml.md"}
    assert "(../plugin/index.md#use), [examples](../examples.md), [web](https://example.com)" in pages["docs/guide.md"]
    assert FILES["examples/pod.yaml"] in pages["examples/pod.yaml.md"]
    assert ":caption: start\n\nGuide <docs/guide.md>" in pages["index.md"]


def test_each_row_of_a_table_is_a_group_of_the_navigation(root):
    table = "| subject | pages |\n|---|---|\n| guides | [Guide](docs/guide.md) |\n| code | [Plugin](plugin) |\n"
    (root / "README.md").write_text(f"# Home\n\n## Documentation\n\n### Reference\n\n{table}")

    index = sources(root)["index.md"]

    assert ":caption: Reference · guides\n\nGuide <docs/guide.md>\n```" in index
    assert ":caption: Reference · code\n\nPlugin <plugin/index.md>\napi/index\n```" in index


def test_a_broken_link_is_named_with_its_page(root):
    (root / "plugin" / "README.md").write_text("# Plugin\n\n[gone](gone.md)\n")

    with pytest.raises(FileNotFoundError, match=r"plugin/README\.md links to gone\.md"):
        sources(root)
