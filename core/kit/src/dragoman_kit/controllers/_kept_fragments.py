"""Limits an outdated fragment to the nodes whose claims may still use it.

When a network is edited or deleted, its old ConfigFragment is *outdated*, but is kept for the running pods. Without
a limit, one old pod would keep the network's old device on every node. The limit is a node selector, which agents of
all releases obey, and which any controller overwrites when it wants the fragment back. Every agent receives each change
of a fragment, so the selector is narrowed again only when half of its nodes no longer need the fragment.
"""

from collections.abc import Set
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.json_access import list_at, object_at

_HOSTNAME: Final = "kubernetes.io/hostname"


class KeptFragments:
    """Narrows the node selector of fragments. It reads each Node once, as the hostname label may not be its name."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._hostnames: dict[str, str] = {}

    def limited(self, fragment: JsonObject, nodes: Set[str]) -> JsonObject:
        """Return the fragment with a selector for at least these nodes, or unchanged if no write is needed."""
        needed = set(map(self._hostname, nodes))
        # A term that lists hostnames is an earlier limit, or the user's own, which the limit only narrows.
        selector = dict(object_at(fragment, "spec", "nodeSelector"))
        terms = selector.pop("matchExpressions", None) or ()
        limits = [term for term in terms if (term.get("key"), term.get("operator")) == (_HOSTNAME, "In")]
        listed = {name for term in limits for name in list_at(term, "values")}
        terms = [term for term in terms if term not in limits]

        can_name_all = bool(needed) and "" not in needed
        if can_name_all:
            most_are_needed = 2 * len(needed) > len(listed)
            if needed <= listed and most_are_needed:
                return fragment
            terms.append({"key": _HOSTNAME, "operator": "In", "values": sorted(needed)})
        elif not listed:
            return fragment
        # If the nodes cannot be named, the selector loses its earlier limit.
        if terms:
            selector["matchExpressions"] = terms
        return fragment | {"spec": fragment["spec"] | {"nodeSelector": selector}}

    def forget(self) -> None:
        """Clear the cached hostnames, once no fragment is kept."""
        self._hostnames.clear()

    def _hostname(self, node: str) -> str:
        """Return the node's hostname label, or "" for a node that no selector can name."""
        if (hostname := self._hostnames.get(node)) is not None:
            return hostname

        try:
            labels = object_at(self._cluster.get(api_path("/api/v1/nodes", node)), "metadata", "labels")
        except ApiRefused as error:
            # Without the right to read nodes, the fragment stays on all of them, which costs no pod its device.
            if error.status == HTTPStatus.FORBIDDEN:
                return ""
            if error.status == HTTPStatus.NOT_FOUND:
                # The node is gone, and its claims are about to go. Any valid label value will do.
                return node[:63].rstrip("-.")
            raise
        hostname = str(labels.get(_HOSTNAME, ""))
        self._hostnames[node] = hostname
        return hostname
