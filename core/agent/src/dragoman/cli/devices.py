"""``dragoman devices``: what this node has, from the running agent."""

from __future__ import annotations

import click

from dragoman.cli.agent_client import ask
from dragoman.cli.main import Options
from dragoman.cli.output import output_option, show

COLUMNS = ("device", "manager", "pool", "published", "shareable", "capacity", "health", "holders", "note")
_ATTRIBUTES = "poolAttributes"


@click.command("devices")
@output_option()
@click.pass_obj
def devices(options: Options, output: str) -> None:
    """Show the devices of this node, published or not, and who holds them."""
    found = ask(options, "devices")
    found = [{_ATTRIBUTES: {}, **device} for device in found]  # an older agent sends none
    columns = [*COLUMNS[:-1], _ATTRIBUTES, COLUMNS[-1]]
    if output == "table":
        for device in found:
            device |= {"capacity": _capacity(device["capacity"]), _ATTRIBUTES: _attributes(device[_ATTRIBUTES])}
        if not any(device[_ATTRIBUTES] for device in found):
            columns.remove(_ATTRIBUTES)
    show(columns, [[device[column] for column in columns] for device in found], output)


def _attributes(attributes: dict[str, dict[str, object]]) -> str:
    return ", ".join(f"{name}={value}" for name, typed in attributes.items() for value in typed.values())


def _capacity(capacity: dict[str, dict[str, str]]) -> str:
    """Format each capacity as free and total."""
    return ", ".join(f"{name} {amount['free']}/{amount['total']}" for name, amount in sorted(capacity.items()))
