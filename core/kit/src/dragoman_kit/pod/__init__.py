"""Move a link into a pod, apply the common parameters and DHCP there, and return the link to the host.

``snapshot`` records the link on the host, ``move_in`` moves and configures it, and ``move_back`` restores the snapshot.
``open_link`` finds the link for a link plugin, in the pod or on the host.
``find_attached`` finds it among the links of its pod, also when a virtual machine has taken it.
``LinkWatcher`` follows the state of links in pods.
``delete_inside`` deletes a link that was created in the pod.
``drop_vlan_tags`` keeps a pod from sending into certain VLANs.
``mute_link`` silences a standby's link. ``probe_muted``, ``unmute_link`` and ``announce_link`` are its takeover.
``reset_connections`` tells a holder's clients that it hands over.
``MutingCheck`` finds the standbys whose rules are gone.
``probe_early`` probes before the move, and ``end_early_probes`` cleans up after a crash in that.
``conflicts_on_host`` probes for addresses that a link of the node is about to get.
The module ``source_routing`` keeps a link's routing table in line with addresses that change later.
"""

from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.pod._attached import FoundLink, find_attached
from dragoman_kit.pod._conflicts import conflicts_on_host
from dragoman_kit.pod._created import delete_inside
from dragoman_kit.pod._dhcp.leases import Leases
from dragoman_kit.pod._early_probe import end_early_probes, is_up_for_probe, probe_early
from dragoman_kit.pod._link_watcher import LinkChanges, LinkWatcher
from dragoman_kit.pod._links import find_inside, move_in, snapshot
from dragoman_kit.pod._muting import MutingCheck, is_muted, mute_link, muting_obstacle, set_muted, unmute_link
from dragoman_kit.pod._neighbours import address_holders, announce
from dragoman_kit.pod._notifications import announced_addresses, announces_as_router, resume_notifications
from dragoman_kit.pod._open_link import open_link
from dragoman_kit.pod._resets import reset_connections
from dragoman_kit.pod._restore import move_back
from dragoman_kit.pod._routing.numbers import FALLBACK_METRIC
from dragoman_kit.pod._takeover import announce_link, probe_muted
from dragoman_kit.pod._vlan_tags import drop_vlan_tags

__all__ = [
    "FALLBACK_METRIC",
    "FoundLink",
    "Leases",
    "LinkChanges",
    "LinkSnapshot",
    "LinkWatcher",
    "MutingCheck",
    "address_holders",
    "announce",
    "announce_link",
    "announced_addresses",
    "announces_as_router",
    "conflicts_on_host",
    "delete_inside",
    "drop_vlan_tags",
    "end_early_probes",
    "find_attached",
    "find_inside",
    "is_muted",
    "is_up_for_probe",
    "move_back",
    "move_in",
    "mute_link",
    "muting_obstacle",
    "open_link",
    "probe_early",
    "probe_muted",
    "reset_connections",
    "resume_notifications",
    "set_muted",
    "snapshot",
    "unmute_link",
]
