"""Takes secrets out of what a plugin raises, before it reaches logs, events and status."""

import traceback
from collections.abc import Iterator
from contextlib import contextmanager

from dragoman_hookspecs import DragomanError, InvalidConfig
from dragoman_kit import schema
from dragoman_kit.redaction import redact_fault, redact_text, secrets_in


@contextmanager
def redacted_errors(settings: object) -> Iterator[None]:
    """Redact the errors of plugin code.

    An error may quote a secret from the plugin's ``settings`` without its key, where no pattern would recognise it. So
    the secrets' values are searched for. An error that has none passes unchanged.
    """
    try:
        yield
    except Exception as error:
        secrets = list(secrets_in(schema.encode(settings)))
        full_text = "".join(line for chained in _chain(error) for line in traceback.format_exception_only(chained))
        if redact_text(full_text, secrets) == full_text:
            raise

        if isinstance(error, InvalidConfig):
            raise InvalidConfig(redact_fault(fault, secrets) for fault in error.faults) from None
        text = redact_text(str(error), secrets)
        if isinstance(error, DragomanError):
            # Callers act on its class and attributes.
            error.args = (text,)
            raise error from None
        # Classes such as OSError build their text from attributes. So raise a new class that has only the same name.
        namesake = type(type(error).__name__, (Exception,), {})
        raise namesake(text).with_traceback(error.__traceback__) from None


def _chain(error: BaseException | None) -> list[BaseException]:
    chain: list[BaseException] = []
    while error is not None and error not in chain:
        chain.append(error)
        error = error.__cause__ or error.__context__
    return chain
