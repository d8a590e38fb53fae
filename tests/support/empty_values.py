"""Replaces each key of a document with each empty value, and finds those that grant tenants more."""

import copy
import json

import yaml
from click.testing import CliRunner

from dragoman.cli.main import main

EMPTY = (None, "", [], {})


def paths(value, base=()):
    """Yield the path of every key."""
    if isinstance(value, dict | list):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            if isinstance(value, dict):
                yield (*base, key)
            yield from paths(inner, (*base, key))


def replaced(document, path, value):
    changed = parent = copy.deepcopy(document)
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    return changed


def is_refused(document, file, *options):
    """Return whether ``config check`` has an error. A warning counts only with ``--strict``."""
    file.write_text(yaml.safe_dump(document))
    return CliRunner().invoke(main, ["config", "check", *options, str(file)], catch_exceptions=False).exit_code != 0


def escalations(keys, document_of, grants, file):
    """Return each replacement in ``keys`` that grants more, as ``path=value``. No warning excuses one.

    ``document_of(keys)`` returns what the administrator writes, and ``grants(keys)`` the set of what tenants get.
    """
    granted = grants(keys)
    assert granted, "the unchanged document grants something"
    assert not is_refused(document_of(keys), file, "--strict"), "the unchanged document is correct"

    found = set()
    for path in paths(keys):
        for empty in EMPTY:
            if grants(replaced(keys, path, empty)) - granted:
                name = ".".join(key for key in path if isinstance(key, str))
                found.add(f"{name}={json.dumps(empty)}")
    return found
