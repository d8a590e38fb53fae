"""Frames with the tag of a closed VLAN or of another one, and the objects of a closed Network without a controller."""

from functools import partial

from dragoman_kit.annotations import ClosedWire, FragmentRecord, with_record
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER
from tests.policy import frames
from tests.policy.frames import ALWAYS, NEVER, Frame, word

CLOSED, OTHER = 100, 200
_DOT1Q, _DOT1AD = 0x8100, 0x88A8
_TAGS = {
    "no tag": (ALWAYS, ()),
    "another VLAN": (ALWAYS, (_DOT1Q, OTHER)),
    "the next VLAN": (ALWAYS, (_DOT1Q, CLOSED + 1)),
    "a VLAN with the same low byte": (ALWAYS, (_DOT1Q, CLOSED + 256)),
    "a priority tag": (ALWAYS, (_DOT1Q, 0xE000)),
    "another VLAN behind a priority tag": (ALWAYS, (_DOT1Q, 0, _DOT1Q, OTHER)),
    "802.1Q": (NEVER, (_DOT1Q, CLOSED)),
    "802.1ad": (NEVER, (_DOT1AD, CLOSED, _DOT1Q, OTHER)),
    "an old type of tag": (NEVER, (0x9100, CLOSED)),
    "with a priority": (NEVER, (_DOT1Q, 0xF000 | CLOSED)),
    "behind a priority tag": (NEVER, (_DOT1Q, 0x2000, _DOT1Q, CLOSED)),
    "behind the native VLAN": (NEVER, (_DOT1Q, 1, _DOT1Q, CLOSED)),
    "behind two priority tags": (NEVER, (_DOT1AD, 0, _DOT1Q, 0, _DOT1Q, CLOSED)),
}
ALL = frozenset(_TAGS)
PASSING = frozenset(name for name, (passes, _) in _TAGS.items() if passes == ALWAYS)
SENDERS = (frames.packet_socket, frames.qdisc_bypass, partial(frames.packet_socket, protocol=frames.IPV4))


def arrivals(source, wire, send=frames.packet_socket, mac=frames.OTHER_MAC):
    """Return the names of the frames that arrive. ``source`` and ``wire`` are a namespace and a link."""
    sent = {
        name: Frame(passes, frames.mac(mac) + word(*tags, frames.EXPERIMENT)) for name, (passes, tags) in _TAGS.items()
    }
    return frames.arrivals(sent, source, wire, send)


def open_network(name, **spec):
    """Return the objects of a Network."""
    return translate({"metadata": {"name": name}, "spec": spec}, DRIVER).objects


def closed_network(name, parent, **spec):
    """Return the objects of a Network in the VLAN ``CLOSED``, which only the namespace ``red`` may use."""
    fragment, device_class = open_network(name, parent=parent, vlan=CLOSED, namespaces=["red"], **spec)
    record = FragmentRecord(access=NamespaceAccess(("red",)), closed_wire=ClosedWire(parent=parent, vlans=(CLOSED,)))
    return [with_record(fragment, record), device_class]
