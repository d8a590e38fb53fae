"""The messages on the troubleshooting page are the program's."""

import re
from pathlib import Path

WORKSPACE = Path(__file__).resolve().parents[2]


def test_every_quoted_message_is_in_the_source():
    sources = [path for folder in ("core", "plugins") for path in WORKSPACE.glob(f"{folder}/*/src/**/*.py")]
    source = re.sub(r'"\n\s*f?"', "", "".join(path.read_text("utf-8") for path in sources))
    cells = re.findall(r"^\| (`.*?) \|", (WORKSPACE / "docs" / "troubleshooting.md").read_text("utf-8"), re.MULTILINE)
    quoted = [part.strip() for cell in cells for text in re.findall("`(.*?)`", cell) for part in text.split("…")]

    assert quoted
    assert [text for text in quoted if text not in source] == []
