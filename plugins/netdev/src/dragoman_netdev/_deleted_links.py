"""Remembers the host's virtual links that did not return from a pod, so that the node can report them as missing.

The kernel deletes a virtual link together with its pod if the agent does not take it back in time. Nothing else then
shows that the node ever had the link. So each gets a file, which stays until someone recreates the link.
"""

import contextlib
import json
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace

from dragoman_hookspecs import Context, Device, Problem
from dragoman_kit import entries, files, schema
from dragoman_kit.causes import not_offered
from dragoman_kit.host import Selector, tags
from dragoman_kit.netlink import LinkInfo
from dragoman_netdev.settings import by_entry


@dataclass(frozen=True, slots=True, kw_only=True)
class _DeletedLink:
    """The stored record of a link that no longer exists."""

    name: str
    kind: str
    identity: str
    entry: str
    """The name of the entry in the settings whose selectors chose the link."""
    selectors: str
    """A digest of the selectors that its ``entry`` had."""


class DeletedLinks:
    """The files of the deleted links. Any thread may call it. If the disk fails, only the report is lost."""

    def __init__(self, context: Context, selectors: Sequence[Selector]) -> None:
        self._folder = context.state_dir / "deleted-links"
        self._logger = context.logger
        self._digests = {entry: _digest(group) for entry, group in by_entry(selectors).items()}

    def add(self, device: Device, *, name: str, kind: str) -> None:
        """Record that the link of a device no longer exists."""
        entry = str(device.attributes.get(entries.ATTRIBUTE, ""))
        selectors = self._digests.get(entry, "")
        link = _DeletedLink(name=name, kind=kind, identity=device.identity, entry=entry, selectors=selectors)
        self._logger.warning("%s", _cause(link).evidence)
        try:
            files.write_atomic(self._folder / f"{device.name}.json", json.dumps(asdict(link)).encode())
        except OSError as error:
            self._logger.warning("cannot record that link %s was deleted: %s", name, error)

    def forget(self, device: str) -> None:
        """Note that the link of a device exists again."""
        with contextlib.suppress(OSError):
            (self._folder / f"{device}.json").unlink()

    def causes(self, links: Sequence[LinkInfo], offered: Sequence[Device]) -> list[Problem]:
        """Forget the links that are back, and return a problem for each link that is still missing.

        ``links`` are the host's links, and ``offered`` the devices that the scan has made of them.

        A link is left out if the selectors of its entry have changed, because the settings may no longer want it.
        """
        names, identities = {present.name for present in links}, {nic.identity for nic in offered}
        problems = []
        for device, link in self._read():
            if link.name in names or link.identity in identities:
                self.forget(device)
            elif link.selectors == self._digests.get(link.entry):
                problems.append(_cause(link))
        return problems

    def _read(self) -> Iterator[tuple[str, _DeletedLink]]:
        for path in sorted(self._folder.glob("*.json")):
            with contextlib.suppress(OSError, ValueError):
                yield path.stem, schema.decode(_DeletedLink, json.loads(path.read_bytes()))


def _digest(selectors: Sequence[Selector]) -> str:
    return tags.digest(json.dumps([schema.encode(selector) for selector in selectors], sort_keys=True), 12)


def _cause(link: _DeletedLink) -> Problem:
    evidence = (
        f"the {link.kind} link {link.name} was deleted while a pod had it (the kernel deletes a virtual link "
        "with its pod if the agent is not running to take it back)"
    )
    headline = f"link {link.name} is not offered"
    cause = not_offered("LinkDeleted", headline, evidence, link=link.name, entries=[link.entry])
    advice = f"recreate {cause.links[0]} on the node, for example by reapplying the node's network configuration"
    return replace(cause, advice=advice)
