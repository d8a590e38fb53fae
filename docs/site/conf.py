"""Sphinx settings for the site that ``tools/website.py`` builds. The site loads nothing from other hosts."""

import importlib.metadata
import re
from typing import Any

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.writers.html5 import HTML5Translator

project = "Dragoman"
release = importlib.metadata.version("dragoman-hookspecs")
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.graphviz", "sphinx_copybutton"]

myst_heading_anchors = 4
highlight_language = "none"
smartquotes = False  # it would turn --flag into a dash
graphviz_output_format = "svg"

# From a block with prompts, the button copies only the commands.
copybutton_prompt_text = "$ "
copybutton_line_continuation_character = "\\"

autodoc_default_options = {"members": True, "undoc-members": True, "show-inheritance": True}
autodoc_member_order = "bysource"
add_module_names = False
maximum_signature_line_length = 100
python_use_unqualified_type_names = True
suppress_warnings = ["ref.python"]  # the builtin `type` in annotations also matches attributes of that name
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_title = f"Dragoman {release}"
html_static_path = ["site.css"]
html_css_files = ["site.css"]
html_copy_source = False
html_show_copyright = False


class Translator(HTML5Translator):
    """Puts its column's heading on each table cell, for the layout on phones, and lets long names break."""

    def starttag(self, node: nodes.Element, tagname: str, *arguments: Any, **attributes: Any) -> str:
        """Return the start tag of an element."""
        if tagname == "td":
            headings = node.parent.parent.parent.next_node(nodes.row)
            if heading := headings[node.parent.index(node)].astext():
                attributes["data-heading"] = heading
            if not node.astext():
                node["classes"].append("empty")
        return super().starttag(node, tagname, *arguments, **attributes)

    def visit_Text(self, node: nodes.Text) -> None:  # noqa: N802  # the name is docutils'
        """Write text. A long name in a table cell may break after a dot, slash or underscore."""
        cell: nodes.Node | None = node
        while cell is not None and not isinstance(cell, nodes.entry):
            cell = cell.parent
        if cell is not None and re.search(r"\S{24}", node.astext()):
            self.body.append(re.sub(r"(?<=\w[./_])(?=\w)", "<wbr>", self.encode(node.astext())))
        else:
            super().visit_Text(node)


def setup(app: Sphinx) -> None:
    """Register the translator."""
    app.set_translator("html", Translator)
