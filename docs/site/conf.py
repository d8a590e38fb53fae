"""Sphinx settings for the site that ``tools/website.py`` builds. The site loads nothing from other hosts."""

import importlib.metadata

project = "Dragoman"
release = importlib.metadata.version("dragoman-hookspecs")
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.graphviz"]

myst_heading_anchors = 4
highlight_language = "none"
smartquotes = False  # it would turn --flag into a dash
graphviz_output_format = "svg"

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
