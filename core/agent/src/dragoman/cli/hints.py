"""Hints for users who type a command line as for kubectl, such as ``dragoman version``, or in another order."""

import shlex
from collections.abc import Sequence

_COMPLETION = {
    "bash": '~/.bashrc: eval "$(_DRAGOMAN_COMPLETE=bash_source dragoman)"',
    "zsh": '~/.zshrc: eval "$(_DRAGOMAN_COMPLETE=zsh_source dragoman)"',
    "fish": "~/.config/fish/completions/dragoman.fish: _DRAGOMAN_COMPLETE=fish_source dragoman | source",
}
_INSTEAD = {
    "version": "--version",
    "help": "--help",
    "check": "config check",
    "diff": "config diff",
    "convert": "multus convert",
    "get": "status, dragoman devices or dragoman explain pod/NAME",
    "describe": "explain pod/NAME",
}
_KUBECTL_OPTIONS = ("-n", "--namespace", "-o", "--output", "--context", "--kubeconfig", "--request-timeout")
_KUBECTL_FLAGS = ("-A", "--all-namespaces")


def for_command(words: Sequence[str]) -> str:
    """Return the hint for an unknown command and its arguments, or an empty string."""
    match words:
        case [name, *_] if name in _INSTEAD:
            return f"Use: dragoman {_INSTEAD[name]}"
        case ["completion", shell, *_] if shell in _COMPLETION:
            return f"Add this line to {_COMPLETION[shell]}"
        case ["completion", *_]:
            return f"Bash, Zsh and fish have completion. For Bash, add this line to {_COMPLETION['bash']}"
    return ""


def for_option(option: str, words: Sequence[str]) -> str:
    """Return the hint for an unknown option that precedes the command in ``words``, or an empty string."""
    if option not in (*_KUBECTL_OPTIONS, *_KUBECTL_FLAGS):
        return ""

    # For example, ``--debug -o json status`` becomes ``--debug status -o json``.
    before_command: list[str] = []
    after_command: list[str] = []
    rest = list(words)
    while rest and rest[0].startswith("-"):
        # An option with a value takes two words.
        count = 2 if rest[0] in (*_KUBECTL_OPTIONS, "--config") else 1
        is_kubectl_option = rest[0].startswith((*_KUBECTL_OPTIONS, *_KUBECTL_FLAGS))
        target = after_command if is_kubectl_option else before_command
        target.extend(rest[:count])
        del rest[:count]

    rest = rest or ["COMMAND"]
    end = rest.index("--") if "--" in rest else len(rest)  # options must precede a ``--``
    corrected = [*before_command, *rest[:end], *after_command, *rest[end:]]
    return f"A command's options go after it: dragoman {shlex.join(corrected)}"


def for_global_option(option: str, words: Sequence[str]) -> str:
    """Return the hint for an option of the program that follows the command in ``words``, or an empty string."""
    if option not in ("--config", "--debug", "--version"):
        return ""

    # For example, ``status --config FILE`` becomes ``--config FILE status``.
    start = max(index for index, word in enumerate(words) if word.partition("=")[0] == option)
    end = start + (2 if words[start] == "--config" else 1)
    corrected = [*words[start:end], *words[:start], *words[end:]]
    if words[start:] == ["--config"]:
        corrected.insert(1, "FILE")
    return f"It goes before the command: dragoman {shlex.join(corrected)}"
