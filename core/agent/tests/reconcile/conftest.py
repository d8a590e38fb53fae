from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from loguru import logger

from tests.fakes.hooks import FakeManager
from tests.fakes.node import FakeNode


@pytest.fixture
def logged() -> Iterator[list[str]]:
    """Warnings and errors of the log."""
    messages: list[str] = []
    sink = logger.add(lambda message: messages.append(message.record["message"]), level="WARNING")
    yield messages
    logger.remove(sink)


@pytest.fixture
def node_of(tmp_path: Path) -> Iterator[Callable[..., FakeNode]]:
    """Create a node with managers; it and all its restarts end with the test."""
    with ExitStack() as made:

        def make(*managers: FakeManager) -> FakeNode:
            return made.enter_context(closing(FakeNode(tmp_path, *managers)))

        yield make


@pytest.fixture
def node(node_of: Callable[..., FakeNode]) -> FakeNode:
    """A node with a manager of three dummies."""
    return node_of()
