"""Draws the README's picture of ``dragoman explain`` for ``tools/docs.py``: the real output for an example, as SVG."""

import html
import re
import subprocess
import sys
import textwrap
from pathlib import Path

_EXAMPLES = Path(__file__).resolve().parent.parent / "docs" / "examples"
_ARGUMENTS = ("explain", "pod/dpdk-2", "-f", "stuck-pod.yaml")
_STUCK_EXIT_CODE = 3
_COLUMNS = 100
# In pixels.
_CHARACTER_WIDTH, _LINE_HEIGHT, _MARGIN = 8.4, 21, 18
_BASELINE = 6
"""How far a line's baseline is above its bottom."""
_COLOURS = {r"^\$": "#7ee787", r"\bstuck(?!-)": "#ff7b72", "would help:": "#79c0ff"}


def explain() -> str:
    """Run the command and draw it in a terminal. Raises ``RuntimeError`` unless it finds the pod stuck."""
    command = [sys.executable, "-m", "dragoman", *_ARGUMENTS]
    done = subprocess.run(command, cwd=_EXAMPLES, capture_output=True, text=True, check=False)  # noqa: S603  # no shell
    if done.returncode != _STUCK_EXIT_CODE:
        raise RuntimeError(f"dragoman explain exited with {done.returncode}: {done.stderr}")
    return _terminal([f"$ dragoman {' '.join(_ARGUMENTS)}", *done.stdout.splitlines()])


def _terminal(lines: list[str]) -> str:
    rows = [row for line in lines for row in _wrapped(line)]
    width = round(_COLUMNS * _CHARACTER_WIDTH) + 2 * _MARGIN
    height = len(rows) * _LINE_HEIGHT + 2 * _MARGIN
    texts = []
    for number, row in enumerate(rows, 1):
        y = _MARGIN + number * _LINE_HEIGHT - _BASELINE
        texts.append(f'<text x="{_MARGIN}" y="{y}" xml:space="preserve">{_coloured(row)}</text>')
    return "\n".join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" viewBox="0 0 {width} {height}">',
            "<!-- Written by tools/docs.py. -->",
            '<rect width="100%" height="100%" rx="8" fill="#161b22"/>',
            '<g font-family="ui-monospace, Menlo, Consolas, monospace" font-size="13.5" fill="#e6edf3">',
            *texts,
            "</g>\n</svg>\n",
        ]
    )


def _wrapped(line: str) -> list[str]:
    indent = " " * (len(line) - len(line.lstrip()) + 4)
    return textwrap.wrap(line, _COLUMNS, subsequent_indent=indent, break_on_hyphens=False) or [""]


def _coloured(row: str) -> str:
    text = html.escape(row, quote=False)
    for pattern, colour in _COLOURS.items():
        text = re.sub(pattern, rf'<tspan fill="{colour}">\g<0></tspan>', text)
    return text
