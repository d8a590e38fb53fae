"""The commands of the tutorial or a page like it, with the output that the page shows for each."""

import re
import time
from pathlib import Path

WORKSPACE = Path(__file__).parents[2]
_FIXED = r"192\.0\.2\.10\b"
_VARYING = {
    r"192\.0\.2\.(?!10\b)\d+": "POOLED",
    r"node-\d": "NODE",
    r"@if\d+": "@INDEX",
    r"[ \t]+": " ",
    r" ?\n\s*": "\n",
}


def steps(section, path="docs/start/tutorial.md"):
    """Return each command below a second-level heading, with its output."""
    page = (WORKSPACE / path).read_text("utf-8")
    text = page.split(f"\n## {section}\n")[1].partition("\n## ")[0]
    blocks = re.findall(r"```console\n(.*?)```", text, re.DOTALL)
    found = [step for block in blocks for step in commands(block)]
    assert found
    assert all(shown for _, shown in found), "each command shows its output"
    return found


def commands(block):
    """Return each command of a console block, with its output."""
    return [tuple(each.split("\n", 1)) for each in re.split(r"(?m)^\$ ", block.replace("\\\n", ""))[1:]]


def readme_commands():
    """Return what the README has a reader type into a running sandbox, with its output."""
    return re.findall(r"(?m)^\$ (dragoman sandbox \w.*)\n(.*)", (WORKSPACE / "README.md").read_text("utf-8"))


def matches(shown, printed):
    """``…`` stands for any text. A table that is sorted by pooled addresses may have its rows in any order."""
    if not re.search(_FIXED, shown):
        # Until a Network fixes that address, any pod may get it.
        printed = re.sub(_FIXED, "POOLED", printed)
    shown, printed = _stable(shown), _stable(printed)
    if shown.startswith("ADDRESS"):
        return sorted(shown.splitlines()) == sorted(printed.splitlines())
    return bool(re.fullmatch(".*".join(re.escape(part.strip()) for part in shown.split("…")), printed, re.DOTALL))


def follow(command, shown, run):
    """Run a command as a reader would: one that only looks is repeated until it prints what the page shows."""
    changes = re.search(r"\b(apply|delete|install|restart|uninstall|upgrade)\b", command)
    deadline = time.monotonic() + (0 if changes else 120)
    while not matches(shown, printed := run(command)):
        assert time.monotonic() < deadline, f"$ {command}\n{printed}"
        time.sleep(1)


def _stable(text):
    for pattern, replacement in _VARYING.items():
        text = re.sub(pattern, replacement, text)
    return text.strip()
