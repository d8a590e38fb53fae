"""Repair JSON that Go's decoder accepts and msgspec does not."""

import re
from typing import Final

_ESCAPE: Final = re.compile(
    rb"\\u[dD][89abAB][0-9a-fA-F]{2}\\u[dD][c-fC-F][0-9a-fA-F]{2}|(\\u[dD][89a-fA-F][0-9a-fA-F]{2})|\\.", re.DOTALL
)
"""Matches a surrogate pair, a lone surrogate (the only group), or any other escape of JSON.

Other escapes are matched so that the second half of an escaped backslash is not taken for the start of an escape.
"""


def well_formed(text: bytes) -> bytes:
    """Replace invalid UTF-8 and lone surrogates with U+FFFD.

    Go's decoder, and with it the API server, does so too. A lone surrogate is replaced by an escape of the same length,
    because size limits apply to the text.
    """
    try:
        text.decode()
    except UnicodeDecodeError:
        text = text.decode(errors="replace").encode()
    if rb"\u" not in text:
        return text
    return _ESCAPE.sub(_replace_lone_surrogate, text)


def _replace_lone_surrogate(escape: re.Match[bytes]) -> bytes:
    is_lone_surrogate = escape[1] is not None
    return rb"\ufffd" if is_lone_surrogate else escape[0]
