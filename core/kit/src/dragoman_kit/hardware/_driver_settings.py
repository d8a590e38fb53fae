"""Record and restore the settings of a NIC's driver. They all survive a move between network namespaces.

A *snapshot* is the record of a link's state on the host, from which it is restored after a pod has used it. It has the
features, private flags, rings and channels (``_ethtool``) under the key ``ethtool``. All other settings are under
``driver``. The ledger stores this form, and the last release fails on an unknown group under ``ethtool``.

A setting is written only if it differs, because many writes reset the device.

RSS (receive-side scaling) spreads packets over the receive queues by a table, and an *RSS context* is an additional
table. *ntuple rules* steer single flows to a queue. Most settings are reached through the ethtool ioctl, and the newer
ones through ethtool's generic netlink *family*.
"""

import contextlib
import errno
import logging
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware import _ethtool, _steering, _tuning
from dragoman_kit.hardware._ethtool_ioctl import Ioctl
from dragoman_kit.netlink import LinkInfo, Netlink, nested
from dragoman_kit.netlink._configure import noting
from dragoman_kit.netlink._genl import GenericNetlink
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
lazy from dragoman_kit.hardware import _ethtool_messages

_REFUSED = (errno.EOPNOTSUPP, errno.EINVAL, errno.ERANGE, errno.ENOENT)
"""The errors with which a driver refuses a value for good."""

_log = logging.getLogger(__name__)


class _Setting(NamedTuple):
    read: Callable[[Ioctl], Any]
    write: Callable[[Ioctl, Any], None]


_SETTINGS = {
    "link modes": _Setting(_tuning.read_link_modes, _tuning.write_link_modes),
    **{name: _Setting(structure.read, structure.write) for name, structure in _tuning.STRUCTURES.items()},
    "fec": _Setting(_tuning.FEC.read, _tuning.write_fec),
    "coalescing": _Setting(_tuning.read_coalescing, _tuning.write_coalescing),
    "queue coalescing": _Setting(_tuning.read_queue_coalescing, _tuning.write_queue_coalescing),
    "timestamping": _Setting(_tuning.read_timestamping, _tuning.write_timestamping),
    "RSS": _Setting(_steering.read_rss, _steering.write_rss),
    "hash fields": _Setting(_steering.read_hash_fields, _steering.write_hash_fields),
    "ntuple rules": _Setting(_steering.read_rules, _steering.write_rules),
}
"""In the order to restore them."""
_CONTEXTS = "RSS contexts"


def record(netlink: Netlink, link: LinkInfo) -> JsonObject:
    """Return the key ``driver`` of the snapshot of hardware. Settings that the driver lacks are left out."""
    ioctl = Ioctl(netlink, link.name)
    state: JsonObject = {}
    for name, setting in _SETTINGS.items():
        with contextlib.suppress(OSError):
            state[name] = setting.read(ioctl)

    # The family exists since Linux 5.6, and lists RSS contexts since 6.12.
    with contextlib.suppress(OSError), GenericNetlink("ethtool") as family:
        for name in _ethtool_messages.GROUPS:
            with contextlib.suppress(OSError):
                if options := _read_options(family, link.index, name):
                    state[name] = options
        if "RSS" in state:
            state[_CONTEXTS] = _read_contexts(family, link.index)
    return state


def restore_link_modes(inside: Netlink, link: LinkInfo, snapshot: LinkSnapshot) -> None:
    """Restore link modes before the link leaves its pod: a forced speed shows only while the link has carrier.

    A failure is ignored here, because ``restore`` tries again on the host and reports it.
    """
    if wanted := snapshot.get("driver", {}).get("link modes"):
        with contextlib.suppress(OSError):
            _tuning.write_link_modes(Ioctl(inside, link.name), wanted)


def restore(netlink: Netlink, link: LinkInfo, snapshot: LinkSnapshot, *, last_attempt: bool) -> list[str]:
    """Restore the keys ``ethtool`` and ``driver`` of a snapshot, and return the failures.

    In the ``last_attempt``, a value under ``driver`` that the driver refuses is only logged. Drivers report values that
    they do not accept, such as a negotiated mode, and no retry would ever free the device.
    """
    failures: list[str] = []
    ioctl = Ioctl(netlink, link.name)
    state = snapshot.get("driver", {})

    # First remove the pod's ntuple rules, RSS table and RSS contexts, which would keep channels and features from being
    # restored. Errors are ignored here, because the same settings are restored, and their errors reported, below.
    for name, clear in (("ntuple rules", _steering.delete_other_rules), ("RSS", _steering.reset_rss_table)):
        if name in state:
            with contextlib.suppress(OSError):
                clear(ioctl, state[name])
    steps = dict(_steps(ioctl, link.index, state))
    if delete_other_contexts := steps.get(_CONTEXTS):
        with contextlib.suppress(OSError):
            delete_other_contexts()

    for group, values in snapshot.get("ethtool", {}).items():
        with noting(failures, f"restore its ethtool {group}"):
            _ethtool.Driver(netlink, link.name).restore(group, values)
    for name, run in steps.items():
        with noting(failures, f"restore its {name}"):
            try:
                run()
            except OSError as error:
                if not last_attempt or error.errno not in _REFUSED:
                    raise
                _log.warning("link %s: its driver refuses the %s that it had: %s", link.name, name, error.strerror)
    return failures


def _steps(ioctl: Ioctl, index: int, state: JsonObject) -> Iterator[tuple[str, Callable[[], None]]]:
    """Yield the name of each setting in ``state``, with the function that restores it."""
    for name, setting in _SETTINGS.items():
        if name in state:
            yield name, partial(_write, ioctl, setting, state[name])
    for name in state.keys() - _SETTINGS.keys():
        if name == _CONTEXTS:
            yield name, partial(_delete_other_contexts, ioctl, index, state[name])
        elif name in _ethtool_messages.GROUPS:
            yield name, partial(_write_options, index, name, state[name])


def _write(ioctl: Ioctl, setting: _Setting, wanted: Any) -> None:
    if setting.read(ioctl) != wanted:
        setting.write(ioctl, wanted)


def _read_options(family: GenericNetlink, index: int, name: str) -> dict[str, int]:
    command, kind = _ethtool_messages.GROUPS[name]
    (reply,) = family.request(kind, command, _header(index))
    # ``nla_map`` lists the message's attributes. The first is the header, which only names the link.
    return {key: value for _, key, _ in kind.nla_map[1:] if (value := reply.get_attr(key)) is not None}


def _write_options(index: int, name: str, wanted: dict[str, int]) -> None:
    command, kind = _ethtool_messages.GROUPS[name]
    with GenericNetlink("ethtool") as family:
        present = _read_options(family, index, name)
        # The kernel leaves out some options while they are zero.
        changes = {key: wanted.get(key, 0) for key in present | wanted if present.get(key, 0) != wanted.get(key, 0)}
        if changes:
            family.request(kind, command + 1, _header(index) | changes)  # The next command sets what this one gets.


def _read_contexts(family: GenericNetlink, index: int) -> list[int]:
    replies = family.dump(_ethtool_messages.RSS, _ethtool_messages.RSS_GET, _header(index))
    return [context for reply in replies if (context := reply.get_attr("CONTEXT"))]


def _delete_other_contexts(ioctl: Ioctl, index: int, wanted: list[int]) -> None:
    with GenericNetlink("ethtool") as family:
        for context in set(_read_contexts(family, index)) - set(wanted):
            _steering.delete_rss_context(ioctl, context)


def _header(index: int) -> JsonObject:
    return {"HEADER": nested(ETHTOOL_A_HEADER_DEV_INDEX=index)}
