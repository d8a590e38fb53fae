"""Copies of real objects under other names. They are made as text, so they follow whatever a release writes."""

import ipaddress
import json
import re
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from tests.cluster.harness.api import Api, Object
from tests.cluster.harness.nodes import files

_NODE_NETWORK = ipaddress.ip_network("10.78.0.0/16")
_DAY = 24 * 3600


class Original:
    """Objects that refer to each other. ``words`` are the strings in them that differ between copies, by role."""

    def __init__(self, objects: Sequence[Object], words: Mapping[str, str]) -> None:
        self._words = words
        self._uids = [body["metadata"]["uid"] for body in objects]
        longest_first = sorted([*words.values(), *self._uids], key=len, reverse=True)
        self._pieces = re.split(f"({'|'.join(map(re.escape, longest_first))})(?![0-9])", json.dumps(objects))

    def copy(self, words: Mapping[str, str]) -> list[Object]:
        """Return the objects with these words, and with new UIDs."""
        replacements = {old: words[role] for role, old in self._words.items()}
        replacements |= {uid: str(uuid.uuid4()) for uid in self._uids}
        return json.loads("".join(replacements.get(piece, piece) for piece in self._pieces))


def read(api: Api, path: str) -> list[Object]:
    """List objects, each with the kind that a list leaves out."""
    listed = api.request("GET", path)
    head = {"apiVersion": listed["apiVersion"], "kind": listed["kind"].removesuffix("List")}
    return [head | item for item in listed["items"]]


def node_name(number: int) -> str:
    return f"copy-{number}"


class NodeCopier:
    """The objects of the only node, as they are when this is created.

    ``words(number)`` returns further strings that differ between nodes, by role. The original has those of 0.
    """

    def __init__(self, api: Api, words: Callable[[int], Mapping[str, str]] = lambda _: {}) -> None:
        (node,), (report,), slices = (read(api, api.path(kind)) for kind in ("Node", "NodeReport", "ResourceSlice"))
        report["status"]["validSeconds"] = _DAY  # no agent renews the copies
        self._words = words
        self._original = Original([node, report, *slices], {"name": files.NODE, "address": files.ADDRESS, **words(0)})

    def copy(self, numbers: Iterable[int]) -> Iterator[Object]:
        """Yield the objects of a node like it for each number."""
        for number in numbers:
            words = {"name": node_name(number), "address": str(_NODE_NETWORK[number + 1]), **self._words(number)}
            yield from self._original.copy(words)
