"""Parses the argument of ``dragoman connectivity``, which names a Network, a DeviceClass or a Multus definition."""

import enum
from typing import NamedTuple


class Kind(enum.Enum):
    """The kinds of network, with the names that kubectl accepts for them."""

    NETWORK = ("network", "networks", "dnet")
    CLASS = ("deviceclass", "deviceclasses")
    DEFINITION = (
        "nad",
        "net-attach-def",
        "network-attachment-definition",
        "network-attachment-definitions",
        "networkattachmentdefinition",
    )


class Reference(NamedTuple):
    """A network as the user named it. ``kind`` is None and ``namespace`` is empty where the user left them open."""

    kind: Kind | None
    namespace: str
    name: str


def kind_named(word: str) -> Kind | None:
    """Return the kind that a word names, with or without its API group."""
    return next((kind for kind in Kind if word.lower().partition(".")[0] in kind.value), None)


def parse(text: str) -> Reference:
    """Read ``[KIND/][NAMESPACE/]NAME``. A namespace without a kind implies a definition, since classes have none."""
    first, _, rest = text.partition("/")
    kind = kind_named(first) if rest else None
    namespace, _, name = (rest if kind else text).rpartition("/")
    return Reference(kind or (Kind.DEFINITION if namespace else None), namespace, name)
