"""Creates the files of a new plugin project, by copying an example and replacing its name.

The examples are working projects without placeholders, so that the guides show them and the linters check them.
``templates`` has a symbolic link to each, which hatchling replaces with the files in a wheel or an sdist.
"""

import keyword
import re
from dataclasses import dataclass
from pathlib import Path

from dragoman.standard.plugins import PACKAGES
from dragoman_hookspecs import DragomanError

_TEMPLATES = Path(__file__).with_name("templates")
_COPIED = ("pyproject.toml", "*.yaml", "src/*/*.py", "tests/*.py")
_MAX_NAME = 50
"""The longest name. It leaves room for the names of containers and volumes that the chart derives from it."""
_CORE_NAMES = frozenset({"all", "allocator", "builtin", "dragoman", "hookspecs", "kit", "testkit"})
_YAML_WORDS = frozenset({"false", "n", "no", "null", "off", "on", "true", "y", "yes"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Example:
    """An example project, ``dragoman-<name>``, and how to turn it into a new one.

    The fields from ``guide`` on are inserted into the new README.
    """

    name: str
    name_pattern: str
    """A regular expression for further words in the example, besides ``name``, that become the new plugin's name."""
    key_pattern: str
    """A regular expression for the words that become the new plugin's name in camelCase."""
    guide: str
    probe: str
    """The arguments with which both ``kubectl`` and ``dragoman sandbox`` show the plugin's work."""
    cluster_needs: str
    sandbox_setup: str = ""
    sandbox_after: str = ""


_ANY_LINK = "In `pod.yaml`, replace the class `uplink` with one of your cluster's classes of links."
EXAMPLES = {
    "link": Example(
        name="example",
        name_pattern="bridge-port",
        key_pattern="bridgePort",
        guide="extend/writing-a-manager.md",
        probe="exec {name} -- ip link show net1",
        cluster_needs="A node needs the bridge `br0`, which the Network in `pod.yaml` has as its parent.",
        sandbox_setup="    dragoman sandbox host -- ip link add br0 up type bridge\n",
    ),
    "device-node": Example(
        name="chardev",
        name_pattern="chardev",
        key_pattern="charDev",
        guide="extend/writing-a-manager.md",
        probe="exec {name} -- od -N 8 /dev/{name}-zero",
        cluster_needs="The example works on any node.",
    ),
    "link-plugin": Example(
        name="link-group",
        name_pattern=r"\bweb\b|\bgrouped\b",
        key_pattern=r'(?<==")group(?=")|(?<=  )group(?=:)',  # in the descriptor, and as a key in YAML
        guide="extend/writing-a-link-plugin.md",
        probe="exec {name} -- ip link show net1",
        cluster_needs=_ANY_LINK,
    ),
    "address-provider": Example(
        name="http-ipam",
        name_pattern="http-ipam",
        key_pattern="httpIpam",
        guide="extend/writing-an-address-provider.md",
        probe="exec {name} -- ip address show net1",
        cluster_needs=(
            "In `values.yaml`, set `url` and `clusterName`. In `pod.yaml`, set the Network's `parent`,\n"
            "and replace the source `office`. Put the service's token into a Secret:\n\n"
            "    kubectl --namespace dragoman create secret generic {name} --from-file=token=FILE"
        ),
        sandbox_setup="    dragoman sandbox host -- python tests/fake_service.py &\n",
        sandbox_after="\nAfterwards, stop the service with `kill %1`.\n",
    ),
    "writer": Example(
        name="netinfo",
        name_pattern="netinfo",
        key_pattern="netInfo",
        guide="extend/writers-controllers-commands.md",
        probe="exec {name} -- cat /run/{name}/nic/devices",
        cluster_needs=_ANY_LINK,
        sandbox_after="\nTo load changed code, run `dragoman sandbox agent stop` and `dragoman sandbox agent start`.\n",
    ),
    "controller": Example(
        name="claim-index",
        name_pattern="claim-index",
        key_pattern="claimIndex",
        guide="extend/writers-controllers-commands.md",
        probe="get configmap {name}.example.com -o yaml",
        cluster_needs=f"{_ANY_LINK}\n`values.yaml` grants the controller its rights, which the sandbox does not check.",
        sandbox_after=(
            "\nThe project's own command, `dragoman show-{name}`, prints the same list.\n"
            "The controller logs to `controller.log`, in the folder that the first terminal names.\n"
            "After a change to the code or the settings, restart the sandbox.\n"
        ),
    ),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Project:
    """A new project, ``dragoman-<name>``. Raises ``DragomanError`` for a name or an image that would not work."""

    name: str
    example: Example
    image: str

    def __post_init__(self) -> None:
        if not re.fullmatch(r"[a-z][a-z0-9]*(-[a-z0-9]+)*", self.name) or len(self.name) > _MAX_NAME:
            raise DragomanError(
                f"{self.name!r} cannot name a plugin: use up to {_MAX_NAME} lower-case letters, digits and hyphens, "
                "and start with a letter, as in serial-port"
            )
        if keyword.iskeyword(self.name) or self.name in _YAML_WORDS:
            raise DragomanError(f"{self.name} is a reserved word in Python or YAML: choose another name")
        # A standard plugin is known by its kind and name, such as "deviceManager.bond".
        taken = _CORE_NAMES | {place.partition(".")[2] for place in PACKAGES}
        if self.name in taken or self.key in taken:
            raise DragomanError(f"Dragoman itself uses the name {self.name}: choose another, such as my-{self.name}")
        if not re.fullmatch(r"[a-z0-9][\w./:-]*\w", self.image, re.ASCII):
            raise DragomanError(f"{self.image!r} is not an image's name, such as registry.example.com/plugin:0.1.0")

    @property
    def key(self) -> str:
        """The name in camelCase, as settings and parameters have it."""
        first, *others = self.name.split("-")
        return first + "".join(word.capitalize() for word in others)

    def write(self, folder: Path) -> None:
        """Write all files, or none if one of them exists. Raises ``DragomanError``."""
        files = {folder / path: text for path, text in self._files().items()}
        try:
            for path in files:
                if path.exists():
                    raise DragomanError(f"{path} exists: choose another name, or another folder with --directory")
            for path, text in files.items():
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text, "utf-8")
        except OSError as error:
            raise DragomanError(f"cannot write {error.filename or folder}: {error.strerror}") from error

    def _files(self) -> dict[str, str]:
        files = {
            "README.md": self._readme(),
            "Dockerfile": (_TEMPLATES / "dragoman-example" / "Dockerfile").read_text("utf-8"),
            ".dockerignore": ".*\n**/__pycache__\n",
        }
        source = _TEMPLATES / f"dragoman-{self.example.name}"
        for pattern in _COPIED:
            for path in source.glob(pattern):
                files[self._renamed(str(path.relative_to(source)))] = self._renamed(path.read_text("utf-8"))
        return files

    def _readme(self) -> str:
        template = (_TEMPLATES / "README.txt").read_text("utf-8")
        return template.format(
            name=self.name,
            package=f"dragoman_{_identifier(self.name)}",
            image=self.image,
            guide=self.example.guide,
            probe=self.example.probe.format(name=self.name),
            cluster_needs=self.example.cluster_needs.format(name=self.name),
            sandbox_setup=self.example.sandbox_setup,
            sandbox_after=self.example.sandbox_after.format(name=self.name),
        )

    def _renamed(self, text: str) -> str:
        """Replace the example's names in a text or a path with the new project's."""
        example = self.example
        replacements = {
            rf"dragoman-{example.name}:[\d.]+": self.image,
            rf"(?<=_){_identifier(example.name)}\b": _identifier(self.name),  # as in dragoman_example
            rf"(?<=__){_identifier(example.name).upper()}(?=__)": _identifier(self.name).upper(),  # in a variable
            rf"\b{example.name}\b|{example.name_pattern}": self.name,
            example.key_pattern: self.key,
        }
        new_words = list(replacements.values())

        def new_word(match: re.Match[str]) -> str:
            matching_pattern = match.groups().index(match[0])  # Each pattern is one group.
            return new_words[matching_pattern]

        # In one pass, because the new name may contain an old one.
        any_old_word = "|".join(f"({pattern})" for pattern in replacements)
        return re.sub(any_old_word, new_word, text)


def _identifier(name: str) -> str:
    return name.replace("-", "_")
