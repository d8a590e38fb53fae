"""``Problem``, with which plugins report what an operator should fix. ``dragoman status`` and events show it."""

import re
from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """Something that an operator should fix.

    ``message`` and ``advice`` are sentences for people. Programs only show them, and decide by ``reason`` and by the
    *facts*, which are the other fields. The constructor raises ``ValueError`` for an invalid field.
    """

    reason: str
    """A CamelCase constant of up to 63 characters. It may become a metric label and the reason of an event, so it never
    contains the name of a device or object."""
    message: str
    """What is wrong and where."""
    advice: str = ""
    """What to do."""
    links: tuple[str, ...] = ()
    """The host links that are at fault."""
    entries: tuple[str, ...] = ()
    """The names of the entries in the manager's settings that lack a device because of this problem."""
    device: str = ""
    """The device that is not offered, if the message names one."""
    evidence: str = ""
    """What was found, as a clause that names neither the device nor the entry, such as ``link br0 is not a bridge``.
    Commands build it into their own sentences about what the user wrote."""
    pod_uids: tuple[str, ...] = ()
    """The pods that a node's problem concerns. ``dragoman explain`` shows it for those pods."""
    addresses: tuple[str, ...] = ()
    """Another way to name those pods: by their IP addresses, without a prefix length."""

    def __post_init__(self) -> None:
        if not all(isinstance(text, str) for text in (self.reason, self.message, self.advice)) or not self.message:
            raise ValueError("the reason, message and advice of a problem must be text, and the message not empty")
        if not all(isinstance(names, tuple) for names in (self.links, self.entries, self.pod_uids, self.addresses)):
            raise ValueError("the links, entries, pod UIDs and addresses of a problem must be tuples")

        facts = (*self.links, *self.entries, *self.pod_uids, *self.addresses, self.device, self.evidence)
        if not all(isinstance(fact, str) for fact in facts):
            raise ValueError("the facts of a problem must be text")
        # This raises for a lone surrogate, which could not be sent to the API server.
        "".join((self.message, self.advice, *facts)).encode()

        if not re.fullmatch(r"[A-Z][A-Za-z0-9]{0,62}", self.reason):
            raise ValueError(f"the reason of a problem must be one CamelCase word such as LinkDown: {self.reason!r}")
