"""Keeps the garbage collector from walking thousands of collected tests again and again."""

import gc

gc.set_threshold(10_000)


def pytest_collection_finish() -> None:
    """The tests and their modules live as long as the session."""
    gc.freeze()
