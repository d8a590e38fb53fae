"""A tox plugin that finds the distributions in the checkout, so that tox.ini need not list them.

It sets what each environment installs, and adds an environment ``isolated-<plugin>`` that tests one plugin alone.
It also makes plain ``tox`` run its environments side by side, which tox.ini cannot ask for.
"""

import os
import platform
import sys

from tox.config.loader.memory import MemoryLoader
from tox.config.sets import ConfigSet, EnvConfigSet
from tox.plugin import impl
from tox.session.state import State

# Without this, an older Python would fail later, once in each environment and with the resolver's words.
if sys.version_info < (3, 15):
    sys.exit(
        f"Dragoman needs Python 3.15 or newer, but tox runs on Python {platform.python_version()}. "
        "Install tox in an environment from `python3.15 -m venv`; README.md says how to get that Python."
    )

from tools import distributions

_PLUGIN_FOLDERS = {f"isolated-{name}": plugin.folder for name, plugin in distributions.plugins().items()}
_PROJECTS = {
    "all": [f"{member.folder}{member.all_extras}" for member in distributions.members()],
    "isolated": ["core/testkit"],
    **{name: ["core/testkit", str(folder)] for name, folder in _PLUGIN_FOLDERS.items()},
}
"""What environments install. uv adds the libraries that these projects declare, from the workspace."""


@impl(optionalhook=True)  # an older tox lacks the hook, and must get as far as installing the required version
def tox_extend_envs() -> list[str]:
    """Declare ``isolated-<plugin>``."""
    return list(_PLUGIN_FOLDERS)


@impl
def tox_add_core_config(core_conf: ConfigSet, state: State) -> None:
    """Base the plugins' environments on the section ``[plugin]``, and define two constants of ``[tox]``."""
    _parallelize_plain_tox(state)
    for name in _PLUGIN_FOLDERS:
        state.conf.memory_seed_loaders[name].append(MemoryLoader(base=["plugin", "testenv"]))
    core_conf.add_constant("python", "the interpreter that runs tox", sys.executable)
    sources = os.pathsep.join(str(member.folder / "src") for member in distributions.members())
    core_conf.add_constant("source_folders", "the distributions' source folders, as a search path", sources)


@impl
def tox_add_env_config(env_conf: EnvConfigSet, state: State) -> None:
    """Install all distributions where ``deps`` is not set, or a plugin's own, and define ``{plugin_folder}``."""
    if folder := _PLUGIN_FOLDERS.get(env_conf.name):
        env_conf.add_constant("plugin_folder", "the folder of the plugin under test", str(folder))

    name = env_conf.name if env_conf.name in _PROJECTS else "all"
    # uv builds a project again for each environment if the command line names it, but not if a file does.
    file = state.conf.core["work_dir"] / ".requirements" / f"{name}.txt"
    text = "".join(f"-e ./{project}\n" for project in _PROJECTS[name])
    if not file.exists() or file.read_text() != text:  # another tox may be reading it
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    env_conf.loaders.append(MemoryLoader(deps=f"-r {os.path.relpath(file, state.conf.core['tox_root'])}"))


def _parallelize_plain_tox(state: State) -> None:
    """Treat ``tox`` as ``tox --parallel all``, because mypy and the installs use one core. ``tox run`` is unchanged."""
    options = state.conf.options
    if options.command == "legacy" and options.env.is_default_list and options.parallel == 0:
        options.parallel = None  # no limit
