"""What the tutorial and ``python -m tests.cluster up --for-chart`` say about the local cluster."""

import re

from tests.cluster.harness.nodes import tutorial
from tests.docs.tutorial import WORKSPACE


def test_the_link_and_the_image_of_the_copied_files_are_named(tmp_path):
    tutorial.write(tmp_path)
    copies = "".join(file.read_text() for file in tmp_path.glob("tutorial/docs/examples/tutorial/*"))
    (link,) = re.findall(r"parent: (\w+)", copies)
    (image,) = set(re.findall(r"image: ([^\s,]+)", copies))
    assert link in tutorial.INSTRUCTIONS
    assert image in tutorial.INSTRUCTIONS
    assert f"`{link}`" in (WORKSPACE / "docs" / "start" / "tutorial.md").read_text("utf-8")
