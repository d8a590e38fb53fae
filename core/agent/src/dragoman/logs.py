"""Logging to standard error through loguru, one record per line.

Each record carries the claim, device, plugin and request id bound by ``logger.contextualize``. These are context
variables: tasks inherit them, but a thread needs a copy. The sinks are custom because loguru's ``serialize`` is three
times slower and its ``diagnose`` prints variables, which may hold secrets.
"""

import asyncio
import errno
import faulthandler
import logging
import math
import signal
import sys
import time
import traceback
from collections.abc import Callable, Mapping
from datetime import UTC
from typing import TYPE_CHECKING, Any, TextIO

import msgspec
from loguru import logger

from dragoman.text import bounded
from dragoman_kit.redaction import redact_text
from dragoman_kit.timestamps import format_time
from dragoman_kit.wording import as_utf8

if TYPE_CHECKING:
    from loguru import Message, Record  # exist in the stubs only

CONTEXT = ("claim", "device", "plugin", "request")
"""Keys that every record has, empty where nothing is bound."""

_PLUGINS = "dragoman.plugin"
"""The parent of the standard library's loggers that plugins get."""
_MAX_MESSAGE, _MAX_TRACE = 8192, 32768
"""Characters of a record that are kept."""
_EXHAUSTED = frozenset({errno.EMFILE, errno.ENFILE, errno.ENOBUFS, errno.ENOMEM})
_EXHAUSTED_INTERVAL = 10.0
"""Seconds between two of asyncio's records about such an error. It logs one for each attempt to accept a connection."""
_encode = msgspec.json.Encoder(enc_hook=str).encode


def configure(level: str = "info", format: str = "text", stream: TextIO | None = None) -> None:  # noqa: A002 - the name of the setting
    """Send all logging, the standard library's included, to ``stream`` (standard error).

    ``level`` is for Dragoman and its plugins; libraries (grpc, asyncio, kubernetes, urllib3 …) log from WARNING on.
    ``format``: ``text`` or ``json``. Calling it again replaces what was set up before.
    """
    render = _json if format == "json" else _text

    def write(message: Message) -> None:
        target = stream or sys.stderr  # looked up late: it may have been replaced since
        target.write(f"{render(message.record)}\n")
        target.flush()

    logger.remove()
    logger.configure(extra=dict.fromkeys(CONTEXT, ""))
    # The empty format spares loguru's own rendering, which would also print the values of variables.
    logger.add(write, level=level.upper(), format=lambda _: "", backtrace=False, diagnose=False)

    logging.basicConfig(handlers=[InterceptHandler()], level=logging.WARNING, force=True)
    logging.captureWarnings(True)
    logging.getLogger(_PLUGINS).setLevel(logger.level(level.upper()).no)


def enable_stack_dumps(stream: TextIO | None = None) -> None:
    """Have SIGUSR1 write the stacks of all threads to the log, also while the interpreter hangs in C code."""
    faulthandler.register(signal.SIGUSR1, file=stream or sys.stderr, all_threads=True, chain=False)


class InterceptHandler(logging.Handler):
    """Hands records of the standard library's logging to loguru, under their own logger's name."""

    _exhausted_at = -math.inf

    def _is_repeated(self, record: logging.LogRecord) -> bool:
        error = record.exc_info[1] if record.exc_info else None
        if record.name != "asyncio" or not isinstance(error, OSError) or error.errno not in _EXHAUSTED:
            return False
        if time.monotonic() < self._exhausted_at + _EXHAUSTED_INTERVAL:
            return True
        self._exhausted_at = time.monotonic()
        return False

    def emit(self, record: logging.LogRecord) -> None:
        """Log the record. ``dragoman.plugin.<name>`` becomes the plugin of the record unless one is bound."""
        if _is_cancelled(record) or self._is_repeated(record):
            return
        try:
            level: str | int = logger.level(record.levelname).name
        except ValueError:
            level = record.levelno
        source = _source(record)
        logger.opt(exception=record.exc_info).patch(source).log(level, record.getMessage())


def _is_cancelled(record: logging.LogRecord) -> bool:
    """Whether the record only reports a cancellation, as gRPC's do for streams when the server stops."""
    return bool(record.exc_info and record.exc_info[0] and issubclass(record.exc_info[0], asyncio.CancelledError))


def _source(record: logging.LogRecord) -> Callable[[Record], None]:
    """Return a loguru patcher that attributes its record to the origin of the standard library's ``record``."""

    def patch(target: Record) -> None:
        target["name"], target["function"], target["line"] = record.name, record.funcName, record.lineno
        if record.name.startswith(f"{_PLUGINS}.") and not target["extra"].get("plugin"):
            target["extra"]["plugin"] = record.name.removeprefix(f"{_PLUGINS}.")

    return patch


def _json(record: Record) -> str:
    entry: dict[str, Any] = {
        "time": _time(record),
        "level": record["level"].name.lower(),
        "logger": record["name"],
        "message": _message(record),
        **{key: as_utf8(value) if isinstance(value, str) else value for key, value in record["extra"].items()},
    }
    if trace := _trace(record):
        entry["exception"] = trace
    return _encode(entry).decode()


def _text(record: Record) -> str:
    bound = _pairs(record["extra"])
    line = f"{_time(record)} {record['level'].name:<7} {_one_line(_message(record))}{bound}"
    trace = _trace(record)
    return f"{line}\n{trace.rstrip()}" if trace else line


def _message(record: Record) -> str:
    return bounded(redact_text(record["message"]), _MAX_MESSAGE)


def _time(record: Record) -> str:
    return format_time(record["time"].astimezone(UTC), "milliseconds")


def _pairs(extra: Mapping[str, Any]) -> str:
    return "".join(f" {key}={_one_line(str(value))}" for key, value in extra.items() if value not in ("", None))


def _one_line(text: str) -> str:
    # Escape control characters, so that user input cannot forge a log line.
    return text if text.isprintable() else "".join(c if c.isprintable() else ascii(c)[1:-1] for c in text)


def _trace(record: Record) -> str:
    error = record["exception"]
    if error is None or error.value is None:
        return ""
    parts = traceback.format_exception(error.type, error.value, error.traceback)
    return bounded(redact_text("".join(parts)), _MAX_TRACE)
