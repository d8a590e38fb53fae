"""Reports problems with the node's filtered links, for ``dragoman status``.

These are peers that stay unknown, rules that cannot be loaded, and full tables of tracked connections. A link is *open*
if no rules filter its traffic.
"""

import contextlib
import time
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Problem
from dragoman_kit.wording import some
from dragoman_policy._node.conntrack import table_use
from dragoman_policy._node.decide import LinkState
from dragoman_policy._node.link import Link
from dragoman_policy._node.rollout import GRACE_SECONDS

_FULL: Final = 0.99
"""A full table stays just below its limit, because entries expire all the time."""


def of_links(links: Sequence[Link]) -> Iterator[Problem]:
    """Yield one problem for each reason. It only reads the links, so the caller need not hold their locks."""
    links = sorted(links, key=_pod)
    # ``unanswered`` has the time since when the link waits for each set of peers that the controller should publish.
    overdue = time.monotonic() - GRACE_SECONDS
    if waiting := [link for link in links if any(since < overdue for since in link.unanswered.values())]:
        yield Problem(
            reason="PolicyPeersUnknown",
            message=f"the peers in the policies of {_pods(waiting)} are not known, so new ones are not let in",
            advice="check that the controller runs, and that it and the agent can reach the API server",
            pod_uids=_uids(waiting),
        )

    yield from _not_loaded(links)

    limits = {link: _reached_limit(link) for link in links if link.filter.has_rules}
    if full := {link: limit for link, limit in limits.items() if limit}:
        yield Problem(
            reason="ConnectionTableFull",
            message=f"the table of tracked connections is full in {_pods(list(full))}, at {min(full.values())} "
            "entries, so new connections may be dropped; network policy needs that table",
            advice="raise the sysctl net.netfilter.nf_conntrack_max on the node, or look for a flood of connections",
            pod_uids=_uids(list(full)),
        )


def _not_loaded(links: Sequence[Link]) -> Iterator[Problem]:
    """Yield a problem if the rules of links in use cannot be loaded. It names an open link, if there is one."""
    failures = {link: link.failure for link in links}
    failed = {link: failure for link, failure in failures.items() if failure and failure.link_state is LinkState.IN_USE}
    if failed:
        open_links = [link for link, failure in failed.items() if failure.is_open]
        link = open_links[0] if open_links else next(iter(failed))
        failure = failed[link]
        result = "is open" if failure.is_open else "keeps its earlier rules"
        more = f" ({len(failed)} links are affected)" if len(failed) > 1 else ""
        yield Problem(
            reason="PolicyNotLoaded",
            message=f"link {link.attachment.interface} of pod {_pod(link)} {result}, because the rules of its "
            f"policies cannot be loaded{more}: {failure.message}",
            advice="fix that error, or delete the pod; the agent keeps trying",
            pod_uids=_uids(list(failed)),
        )


def _reached_limit(link: Link) -> int:
    """Return the limit of the pod's tracked connections if it has been reached, and otherwise 0."""
    with contextlib.suppress(OSError):  # the pod has ended
        count, limit = table_use(link.attachment.netns)
        return limit if count >= _FULL * limit else 0
    return 0


def _pod(link: Link) -> str:
    return f"{link.attachment.pod.namespace}/{link.attachment.pod.name}"


def _uids(links: Sequence[Link]) -> tuple[str, ...]:
    return tuple(sorted({link.attachment.pod.uid for link in links}))


def _pods(links: Sequence[Link]) -> str:
    names = sorted(set(map(_pod, links)))
    return f"pod {some(names, 1)}"
