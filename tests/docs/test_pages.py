"""The pages agree with the product: links, generated parts, settings and manifests, commands, environments."""

import configparser
import logging
import re
import shlex
import textwrap
from pathlib import Path

import click
import pytest
import yaml
from click.testing import CliRunner
from loguru import logger

from dragoman.cli.main import main
from dragoman_testkit.sandbox.demo._network import DEPLOYMENT, NETWORK
from tests.docs import tutorial

WORKSPACE = Path(__file__).resolve().parents[2]
PAGES = (
    "*.md",
    "docs/*/*.md",
    "docs/extend/hooks/*.md",
    "hookspecs/*.md",
    "tests/README.md",
    "core/README.md",
    "core/*/*.md",
    "plugins/README.md",
    "plugins/*/*.md",
)
TEXT = {
    str(path.relative_to(WORKSPACE)): path.read_text("utf-8")
    for pattern in PAGES
    for path in sorted(WORKSPACE.glob(pattern))
}
LINK_PLUGIN = "docs/extend/writing-a-link-plugin.md"
"""Its manifest needs its plugin, so the end-to-end tests check and run it."""
CLAIM = "apiVersion: resource.k8s.io/v1\nkind: ResourceClaim\nmetadata: {name: fragment}\nspec:\n  devices:\n"
REQUESTS = "requests: [{name: net, exactly: {deviceClassName: any}}]\n"


@pytest.fixture(autouse=True, scope="module")
def _restore_logging():
    """Commands run in this process and set up logging, which later tests must not inherit."""
    root, plugins = logging.getLogger(), logging.getLogger("dragoman.plugin")
    handlers, level, plugin_level = root.handlers[:], root.level, plugins.level
    yield
    logger.remove()
    root.handlers[:] = handlers
    root.setLevel(level)
    plugins.setLevel(plugin_level)


def blocks(page, language):
    found = re.findall(rf"^ *```{language}\n(.*?)^ *```$", TEXT[page], re.DOTALL | re.MULTILINE)
    # tests/cluster/chart renders the values.
    return [textwrap.dedent(block) for block in found if not block.startswith("# Chart values")]


def links(page):
    """Yield each local link as a workspace path and an anchor. A folder stands for its README, if it has one."""
    for path, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", TEXT[page]):
        target = str((WORKSPACE / page).parent.joinpath(path).resolve().relative_to(WORKSPACE)) if path else page
        yield (f"{target}/README.md" if f"{target}/README.md" in TEXT else target), anchor


def anchors(page):
    headings = re.findall(r"^#+ (.*)$", TEXT[page], re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings}


def config_check(texts, folder):
    """Check YAML blocks together. A fragment of a claim's ``spec.devices`` is completed to a claim."""
    files = [folder / f"{number}.yaml" for number in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        body = REQUESTS + text if text.startswith("config:") else text
        file.write_text(CLAIM + textwrap.indent(body, "    ") if body.startswith("requests:") else body)
    return CliRunner().invoke(main, ["config", "check", *map(str, files)])


def commands(page):
    """Return the arguments of each ``dragoman`` command in code blocks and inline code."""
    return re.findall(r"(?:^ *\$ |^ {4,}|`|&& |\| |-- )dragoman (.*?)(?= -- | [#|>&]|`|$)", TEXT[page], re.MULTILINE)


@pytest.fixture(scope="module")
def program():
    """The command tree, with the plugins' commands loaded once."""
    context = click.Context(main)
    found = {name: main.get_command(context, name) for name in main.list_commands(context)}
    return click.Group("dragoman", found, params=main.params)


def unknown_word(command, arguments):
    """Return the first subcommand or option that does not exist, or None."""
    words, context = iter(shlex.split(arguments)), click.Context(command)
    for word in words:
        if re.match(r"--?\w", word) and word != "--help":
            options = {name: each for each in command.params for name in (*each.opts, *each.secondary_opts)}
            name, equals, _ = word.partition("=")
            if name not in options:
                return name
            if not options[name].is_flag and not equals:
                next(words, None)
        elif isinstance(command, click.Group) and word[0].islower():
            command = command.get_command(context, word)
            if command is None:
                return word
            context = click.Context(command, context)
    return None


def test_every_link_leads_to_a_file_and_heading():
    found = [(page, target, anchor) for page in TEXT for target, anchor in links(page)]

    assert ("README.md", "docs/reference/guarantees.md", "later-versions") in found
    assert [(page, target) for page, target, _ in found if not (WORKSPACE / target).exists()] == []
    assert [(page, anchor) for page, target, anchor in found if anchor and anchor not in anchors(target)] == []


def test_every_page_that_a_message_or_comment_names_exists():
    patterns = ("core/*/src/**/*.py", "plugins/*/src/**/*.py", "deploy/**/*.yaml", "deploy/**/*.txt")
    texts = [path.read_text("utf-8") for pattern in patterns for path in WORKSPACE.glob(pattern)]
    named = {found for text in texts for found in re.findall(r"\b(docs/[\w/-]+\.md)(?:#([\w-]+))?", text)}

    assert "autoscalers" in {anchor for _, anchor in named}
    assert [page for page, _ in named if page not in TEXT] == []
    assert [(page, anchor) for page, anchor in named if anchor and anchor not in anchors(page)] == []


@pytest.mark.variation
@pytest.mark.parametrize("page", [page for page in TEXT if blocks(page, "yaml") and page != LINK_PLUGIN])
def test_settings_and_manifests_pass_config_check(page, tmp_path):
    done = config_check(blocks(page, "yaml"), tmp_path)

    assert done.exit_code == 0, done.output
    assert "0 faults" in done.stderr


@pytest.mark.variation
@pytest.mark.parametrize("page", ["docs/operate/tenants.md", "docs/workloads/rdma.md", "docs/reference/parameters.md"])
def test_config_check_would_find_a_misspelt_parameter_in_a_manifest_or_fragment(page, tmp_path):
    done = config_check([block.replace("podIfName", "podIfname") for block in blocks(page, "yaml")], tmp_path)

    assert done.exit_code == 1
    assert "podIfname" in done.stdout


def test_the_readmes_example_is_the_one_that_runs_in_the_sandbox_and_in_the_demo():
    _comment, _, example = (WORKSPACE / "deploy/examples/network.yaml").read_text("utf-8").partition("\n")

    assert blocks("README.md", "yaml") == [example]
    assert list(yaml.safe_load_all(example)) == [NETWORK, DEPLOYMENT]


def test_the_readmes_commands_are_the_first_of_the_tutorial_which_runs_in_the_sandbox():
    in_readme = [command for command, _ in tutorial.readme_commands()]

    assert in_readme == [command for command, _ in tutorial.steps("In the sandbox")[:2]]


def test_every_command_and_option_on_a_page_exists(program):
    unknown = {(page, word) for page in TEXT for each in commands(page) if (word := unknown_word(program, each))}

    # That page's example plugin adds the command, and test_example.py runs it.
    assert unknown == {("docs/extend/writers-controllers-commands.md", "show-claim-index")}
    assert unknown_word(program, "--config x allocations release --froce") == "--froce"


def test_every_command_is_on_the_page_of_commands(program):
    assert set(program.commands) <= {each.split()[0] for each in commands("docs/reference/commands.md")}


@pytest.mark.parametrize("page", [page for page in TEXT if blocks(page, "python")])
def test_python_on_a_page_compiles(page):
    for number, block in enumerate(blocks(page, "python")):
        compile(block, f"{page}, block {number}", "exec")


def test_the_pages_name_exactly_the_environments_of_tox():
    named = {name for page in TEXT for name in re.findall(r"tox run -e ([a-z-]+)", TEXT[page])}
    sections = re.findall(r"^\[testenv:([a-z-]+)\]$", (WORKSPACE / "tox.ini").read_text(), re.MULTILINE)
    isolated = {f"isolated-{folder.name}" for folder in WORKSPACE.glob("plugins/*/")}

    assert named - isolated == {"py", *sections}


@pytest.mark.parametrize("contract", ["layers", "kit-layers"])
def test_the_architecture_page_shows_the_layers_that_are_enforced(contract):
    contracts = configparser.ConfigParser()
    contracts.read(WORKSPACE / ".importlinter")
    # The first line is the agent's __main__, or the kit's released paths.
    _, _, layers = contracts[f"importlinter:contract:{contract}"]["layers"].strip().partition("\n")

    assert textwrap.indent(layers, "    ") in TEXT["docs/development/architecture.md"]
