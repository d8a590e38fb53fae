"""Runs ``multus convert``."""

import json

from click.testing import CliRunner

from dragoman_multus._command import command


def run(*arguments, given):
    text = "\n---\n".join(map(json.dumps, given))
    return CliRunner().invoke(command(None), ["convert", *arguments], input=text, catch_exceptions=False)
