"""All distributions follow the conventions from which the tools derive their lists."""

import re
import tomllib
from pkgutil import resolve_name

import pytest

from dragoman_hookspecs import LinkPlugin, NodeService
from tools import distributions
from tools.distributions import WORKSPACE


def project(folder):
    return tomllib.loads((WORKSPACE / folder / "pyproject.toml").read_text("utf-8"))["project"]


@pytest.mark.parametrize("member", distributions.members(), ids=lambda member: member.name)
class TestDistribution:
    def test_has_the_common_layout(self, member):
        folder = WORKSPACE / member.folder

        assert all((folder / "src" / member.package / name).is_file() for name in ("py.typed", "__init__.py"))
        assert (folder / "README.md").read_text().startswith(f"# {member.name}\n")
        assert list((folder / "tests").rglob("test_*.py"))

    def test_has_the_version_python_and_license_of_the_workspace(self, member):
        own, root = project(member.folder), project(".")

        assert own["dynamic"] == ["version"]
        assert (own["requires-python"], own["license"]) == (root["requires-python"], root["license"])
        # hatchling packs the license beside pyproject.toml, and nothing from above it.
        assert (WORKSPACE / member.folder / "LICENSE").read_bytes() == (WORKSPACE / "LICENSE").read_bytes()

    def test_can_be_found_on_a_package_index(self, member):
        own = project(member.folder)

        assert "kubernetes" in own["keywords"]
        assert "Topic :: System :: Networking" in own["classifiers"]

    def test_bounds_every_dependency_from_below_and_ours_from_above(self, member):
        ranges = [text for text in member.dependencies if not text.endswith(f"=={distributions.version()}")]
        assert [text for text in ranges if ">=" not in text] == []
        assert [text for text in ranges if re.fullmatch("dragoman[^<]*", text)] == []


@pytest.mark.parametrize(("name", "plugin"), distributions.plugins().items(), ids=distributions.plugins())
def test_a_plugin_has_one_name_for_folder_distribution_package_and_entry_point(name, plugin):
    ((entry_point, target),) = project(plugin.folder)["entry-points"]["dragoman.plugins"].items()

    assert (plugin.name, entry_point) == (f"dragoman-{name}", name)
    assert re.split("[.:]", target)[0] == plugin.package


@pytest.mark.parametrize("plugin", distributions.plugins().values(), ids=distributions.plugins())
def test_a_plugin_that_every_pod_needs_is_declared_so_that_a_failed_import_holds_pods_back(plugin):
    groups = project(plugin.folder)["entry-points"]
    (target,) = groups["dragoman.plugins"].values()
    exported = resolve_name(target)
    descriptors = exported if isinstance(exported, tuple) else (exported,)

    for_all_links = [each for each in descriptors if isinstance(each, LinkPlugin) and each.all_links]
    assert groups.get("dragoman.all_links", {}) == {each.settings_key: target for each in for_all_links}

    writers = {each.settings_key for each in descriptors if hasattr(each.create, "write_metadata")}
    services = {each.settings_key for each in descriptors if isinstance(each, NodeService)}
    for_all_claims = groups.get("dragoman.all_claims", {})
    assert writers <= for_all_claims.keys() <= writers | services
    assert set(for_all_claims.values()) <= {target}


def test_the_readme_of_the_plugins_lists_each_folder_once():
    page = (WORKSPACE / "plugins" / "README.md").read_text("utf-8")
    listed = re.findall(r"^- \[`([\w-]+)`\]\(\1/README\.md\): ", page, re.MULTILINE)

    assert sorted(listed) == sorted(distributions.plugins())


def test_each_command_has_one_owner_because_pip_would_delete_a_shared_one_with_either():
    folders = [".", *(member.folder for member in distributions.members())]
    commands = [command for folder in folders for command in project(folder).get("scripts", ())]

    assert {"dragoman", "kubectl-dragoman"} < set(commands)
    assert len(commands) == len(set(commands))


def test_a_distribution_whose_private_modules_are_imported_is_pinned():
    version = distributions.version()
    assert f"dragoman-kit=={version}" in project("core/agent")["dependencies"]
    assert f"dragoman=={version}" in project("core/testkit")["optional-dependencies"]["sandbox"]
