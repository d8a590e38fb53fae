"""Puts a Network into the form in which the kit diagnoses networks, and supplies its user's words."""

from dataclasses import replace

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.networks import HOST_ADDRESS
from dragoman_kit.offers import Need, Wanted, Words
from dragoman_network._state._stored import Stored, entry_names
from dragoman_network._translation._entries import skips_addressed_nics
from dragoman_network._translation._links import Link


def of_link(link: Link) -> Wanted:
    """Return what a Network needs of the nodes that have one parent."""
    need = _need(link.fragment, link.entry, link.spec.mtu or 0, skips_nics=skips_addressed_nics(link.spec))
    title = f"network {link.name} {link.where}".rstrip()
    return Wanted(
        need, Words(title=title, link_key="parent", selector_key="its group" if link.nodes else "nodeSelector")
    )


def in_force(stored: Stored) -> list[Need]:
    """Return the needs of the version that new pods get, which after a refused edit is not the written one."""
    selectors = objects_at(stored.device_class, "spec", "selectors")
    skips_nics = any(HOST_ADDRESS in text_at(selector, "cel", "expression") for selector in selectors)
    return [
        _need(fragment, entry, stored.parameters.get("mtu") or 0, skips_nics=skips_nics)
        for fragment in stored.fragments
        for entry in sorted(entry_names(fragment).intersection(stored.entries))
    ]


def _need(fragment: JsonObject, entry: str, mtu: int, *, skips_nics: bool) -> Need:
    needs = list(Need.all_in(fragment))
    own = next((need for need in needs if need.entry == entry), Need(entry=entry))
    # The last entry of a Network of VFs is the one that asks for its MTU.
    may_spare_links = skips_nics or (own.manager == "sriov" and mtu)
    return replace(
        own,
        mtu=mtu,
        refusal_key=fragment["metadata"]["name"],
        host_use_entry=needs[-1].entry if needs and may_spare_links else "",
        skips_addressed_nics=skips_nics,
    )
