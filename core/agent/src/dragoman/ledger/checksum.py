"""Detects damaged ledger rows: each row's JSON document carries a checksum of itself and the row's other columns.

SQLite has checksums for its log, but checks its main file only for its structure. A bit that flips inside a value there
reads as another value.

The checksum is the last key of the document, ``check``. A document without it is accepted unchecked, so that a
later release may write its rows in another way.
"""

import re
import zlib
from collections.abc import Iterable

from dragoman.model.allocations.codec import Malformed

_WITH_CHECKSUM = re.compile(rb'(\{.+),"check":"([0-9a-f]{8})"\}', re.DOTALL)


def added(columns: Iterable[str], document: bytes) -> bytes:
    """Add the checksum to a document, which is a JSON object with keys."""
    return b'%b,"check":"%b"}' % (document[:-1], _checksum(columns, document))


def verified(columns: Iterable[str], document: bytes) -> bytes:
    """Return the document without its checksum. Raises ``Malformed`` where the two do not fit."""
    match = _WITH_CHECKSUM.fullmatch(document)
    if match is None:
        return document
    bare = match[1] + b"}"
    if match[2] != _checksum(columns, bare):
        raise Malformed("it is not as it was written: its checksum does not fit")
    return bare


def _checksum(columns: Iterable[str], document: bytes) -> bytes:
    return b"%08x" % zlib.crc32("\0".join(columns).encode() + b"\0" + document)
