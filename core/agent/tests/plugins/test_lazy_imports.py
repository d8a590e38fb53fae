"""``dragoman plugins`` resolves the lazy imports of plugins."""

import json
import sys

import pytest
from click.testing import CliRunner

from dragoman.cli.lazy_imports import plugin_error
from dragoman.cli.main import main
from dragoman.plugins import entrypoints

API = "dragoman-hookspecs>=0.1,<0.2"
PLUGIN = 'plugin = DeviceManager(type="acme", settings_key="acme", create=Manager)\n'


@pytest.fixture
def install(site):
    """Return a function that installs a plugin whose package has these modules. It returns the entry point."""

    def install(source, *requires, extras=(), **modules):
        module = site.install("dragoman-acme", f"{source}\n{PLUGIN}", requires=(API, *requires))
        (package := site.folder / module).mkdir()
        (site.folder / f"{module}.py").rename(package / "__init__.py")
        for name, text in modules.items():
            (package / f"{name}.py").write_text(text)
            site.modules.append(f"{module}.{name}")
        with (site.folder / f"{module}-1.0.dist-info" / "METADATA").open("a") as metadata:
            metadata.writelines(f"Provides-Extra: {extra}\n" for extra in extras)
        (entry,) = site.entry_points()
        return entry

    return install


@pytest.mark.parametrize(
    ("source", "modules", "cause"),
    [
        ("lazy import libgone", {}, "No module named 'libgone'"),
        ("lazy from json import gone", {}, "cannot import name 'gone'"),
        ("lazy import json.gone\nlazy import json.tool", {}, "No module named 'json.gone'"),
        ("lazy from . import a", {"a": "import libgone"}, "No module named 'libgone'"),
        ("lazy from . import a", {"a": "raise OSError('libibverbs.so')"}, "libibverbs.so"),
        ("lazy from . import a", {"a": "raise SystemExit(3)"}, "SystemExit"),
        ("from . import a", {"a": "lazy from . import b", "b": "lazy from libgone import x"}, "in dragoman_acme.b"),
        ("lazy import dragoman_acme.a", {"a": "lazy import libgone"}, "in dragoman_acme.a"),
    ],
)
def test_a_failure_is_found_at_any_depth(install, source, modules, cause):
    assert cause in plugin_error(install(source, **modules), 60)


@pytest.mark.parametrize(
    ("source", "modules"),
    [
        ("lazy from . import a", {"a": "lazy import json", "unused": "import libgone"}),
        ("if False:\n    lazy import libgone", {}),
        ("lazy from . import a", {"a": "try:\n    import libgone\nexcept ImportError:\n    pass"}),
        ("lazy import acme_library", {}),
    ],
)
def test_what_the_plugin_never_imports_may_be_missing(install, site, source, modules):
    (site.folder / "acme_library.py").write_text("lazy import libgone")
    site.modules.append("acme_library")
    assert plugin_error(install(source, **modules), 60) == ""


@pytest.mark.parametrize(
    ("requires", "extras", "may_be_missing"),
    [
        (["PyLibGone; extra == 'fast'"], ["fast"], True),
        (["libgone; sys_platform == 'win32'"], [], True),
        (["another-name; extra == 'libgone'"], ["libgone"], True),
        (["pytest; extra == 'test'"], ["test"], False),
        (["libgone", "libgone[more]; extra == 'fast'"], ["fast"], False),
    ],
)
def test_an_optional_requirement_may_be_missing(install, requires, extras, may_be_missing):
    entry = install("lazy from . import a", *requires, extras=extras, a="import libgone.sub")
    assert (plugin_error(entry, 60) == "") is may_be_missing


@pytest.fixture
def run(site, tmp_path, monkeypatch):
    """Return a function that runs ``dragoman plugins`` where only the site's plugins are installed."""
    monkeypatch.setattr(entrypoints, "installed", site.entry_points)
    monkeypatch.setattr("dragoman.plugins.catalog.installed", site.entry_points)

    def run(*options, **settings):
        (file := tmp_path / "settings.yaml").write_text(json.dumps({"paths": {"runDir": str(tmp_path)}, **settings}))
        return CliRunner().invoke(main, ["--config", str(file), "plugins", *options])

    return run


def test_the_list_shows_the_failure(install, run):
    install("lazy from . import a", a="print('hello')\nimport libgone")
    result = run("--output=json")
    (row,) = json.loads(result.stdout)
    assert (result.exit_code, row["state"], "libgone" in row["reason"]) == (0, "degraded", True)


def test_the_lazy_imports_of_a_blocked_plugin_do_not_run(install, run):
    install("lazy from . import a", a="")
    (row,) = json.loads(run("--output=json", blockedPlugins=["acme"]).stdout)
    assert (row["state"], "dragoman_acme.a" in sys.modules) == ("blocked", False)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("source", "code"), [("lazy import libgone", 1), ("import libgone", 1), ("def Manager(*_): raise OSError", 0)]
)
def test_the_check_for_builds_fails_for_imports_only(install, run, source, code):
    install(source)
    result = run("--check-imports")
    assert (result.exit_code, "libgone" in result.stderr) == (code, bool(code))
