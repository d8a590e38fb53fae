"""Runs ``dragoman explain`` once its options are parsed: it answers the question and renders the result."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from dragoman_explain._answer import Question, answer
from dragoman_explain._model.report import exit_code
from dragoman_explain._output import structured, text
from dragoman_hookspecs import CheckParameters, Connect


def run(
    options: Mapping[str, Any],
    connect: Connect,
    check: CheckParameters,
    *,
    output: str,
    nodes: int,
    devices: int,
    details: bool = False,
) -> tuple[str, int]:
    """Return the output and the exit code. JSON lists all devices. Raises ``DragomanError``."""
    question = Question(**options, devices=devices if output == "text" else None)
    result = answer(question, connect, check, datetime.now(UTC))
    rendered = (
        text.render(result, nodes=nodes, devices=devices, details=details)
        if output == "text"
        else structured.render(result, output)
    )
    return rendered, exit_code(result.reports)
