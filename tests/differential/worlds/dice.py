"""Chance that can be had again."""

import random
from collections.abc import Sequence

from tests.differential.releases import DEFAULT


class Dice:
    """Random choices which the name of a world alone decides. ``release`` is the one that the world is for."""

    def __init__(self, name: str, release: str = DEFAULT) -> None:
        self.release = release
        self._random = random.Random(name)

    def chance(self, probability: float) -> bool:
        """Say yes with this probability."""
        return self._random.random() < probability

    def number(self, low: int, high: int) -> int:
        """Return a whole number, both ends included."""
        return self._random.randint(low, high)

    def one[T](self, choices: Sequence[T]) -> T:
        """Return one of them."""
        return self._random.choice(choices)

    def weighted[T](self, choices: dict[T, float]) -> T:
        """Return one of them; the numbers say how often."""
        return self._random.choices(list(choices), list(choices.values()))[0]

    def some[T](self, choices: Sequence[T], low: int, high: int) -> list[T]:
        """Return between ``low`` and ``high`` different ones, in any order."""
        most = min(high, len(choices))
        return self._random.sample(list(choices), self.number(min(low, most), most))

    def shuffled[T](self, items: Sequence[T]) -> list[T]:
        """Return them in any order."""
        return self._random.sample(list(items), len(items))
