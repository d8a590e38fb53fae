"""No source decides anything by the words of one of our messages: a reason and facts travel beside each.

The check finds a search for a phrase in any text, and any search or cut in a value that is named like a message.
"""

import ast
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]

FOREIGN_TEXT = {
    "dragoman_check/_check/files.py": "the user, in a file that is not valid YAML",
    "dragoman_check/_check/patches.py": "the user, in a kustomization",
    "dragoman_check/_check/unrelated.py": "the user, in the settings of another program",
    "dragoman/settings/environment.py": "the kubelet's variables for a Service",
    "dragoman/kube/client/credentials.py": "an HTTP header",
    "dragoman/kube/client/exec_plugin.py": "the Kubernetes client",
    "dragoman/kube/client/rest.py": "urllib3",
    "dragoman/kube/client/tls.py": "a file of certificates",
    "dragoman_allocator/allocation/attributes.py": "a driver's semantic version",
    "dragoman_allocator/cel/regexes.py": "RE2",
    "dragoman_allocator/decode.py": "msgspec",
    "dragoman_connectivity/_api.py": "the API server",
    "dragoman_connectivity/_pod_status.py": "the scheduler and Python",
    "dragoman_explain/_waiting/start_failures.py": "the kubelet and the runtime",
    "dragoman_explain/_waiting/timeouts.py": "the scheduler",
    "dragoman_kit/documents/_settings.py": "tomllib",
    "dragoman_kit/documents/_yaml_events.py": "PyYAML",
    "dragoman_kit/hardware/_traffic_classes.py": "the kernel",
    "dragoman_kit/hardware/rdma_only.py": "the kernel",
    "dragoman_kit/netlink/_kernel_options.py": "the kernel",
    "dragoman_kit/redaction.py": "anyone: it removes secrets from all text, and spares our validators' words",
    "dragoman_kit/schema/_messages.py": "pydantic",
    "dragoman_kit/schema/_validation.py": "pydantic",
    "dragoman_multus/_json/syntax_faults.py": "Python's JSON parser",
    "dragoman_multus/_pod/mentions.py": "the user, in a template",
    "dragoman_multus/_status/annotation.py": "the API server",
    "dragoman_policy/_nftables.py": "nft",
    "dragoman_rdma/_gids.py": "the kernel",
    "dragoman_testkit/sandbox/demo/_crash.py": "the runtime",
}
"""The modules that read text which is not ours, with its author. Our own messages never belong here."""

MESSAGE = re.compile(r"(.*_)?(message|msg|why|advice|evidence|warning|note|refusal|sentence|failure|unhealthy|cause)")
PHRASE = re.compile(r"[A-Za-z]{2} | [A-Za-z]{2}|^[:;] $")
STRING_METHODS = {
    *("startswith", "endswith", "removeprefix", "removesuffix", "replace"),
    *("split", "rsplit", "splitlines", "partition", "rpartition", "find", "rfind", "index"),
}
PATTERN_METHODS = {"search", "match", "fullmatch", "findall", "finditer", "sub", "subn"}


class Module:
    def __init__(self, source):
        tree = ast.parse(source)
        self.candidates = [node for node in ast.walk(tree) if isinstance(node, (ast.Call, ast.Compare))]
        self.constants = {}
        for statement in tree.body:
            match statement:
                case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, value):
                    self.constants[name] = value
        # " ".join(message.split()) only changes the white space.
        self.joined = set()
        for node in self.candidates:
            match node:
                case ast.Call(ast.Attribute(_, "join"), [words]):
                    self.joined.add(words)

    def parsing_lines(self):
        return sorted({node.lineno for node in self.candidates if self.parses(node)})

    def parses(self, node):
        match node:
            case ast.Call(ast.Attribute(ast.Name("re"), method), [pattern, *texts]) if method != "compile" and texts:
                return self.is_phrase(pattern) or any(map(is_message, texts))
            case ast.Call(ast.Attribute(pattern, method), texts) if method in PATTERN_METHODS:
                return self.is_phrase(pattern) or any(map(is_message, texts))
            case ast.Call(ast.Attribute(text, method), arguments) if method in STRING_METHODS:
                only_respaces = not arguments and node in self.joined
                return (is_message(text) and not only_respaces) or any(map(self.is_phrase, arguments[:1]))
            case ast.Compare(wanted, [ast.In() | ast.NotIn()], [text]):
                return self.is_phrase(wanted) or (is_message(text) and isinstance(wanted, ast.Constant | ast.JoinedStr))
            case ast.Compare(text, [ast.Eq() | ast.NotEq()], [ast.Constant() as wanted]):
                return self.is_phrase(wanted)
        return False

    def is_phrase(self, node):
        match node:
            case ast.Constant(str(text)):
                return bool(PHRASE.search(text))
            case ast.JoinedStr(parts) | ast.Tuple(parts) | ast.Call(ast.Attribute(_, "compile"), parts):
                return any(map(self.is_phrase, parts))
            case ast.Name(name):
                return self.is_phrase(self.constants.get(name))
        return False


def is_message(node):
    match node:
        case ast.Attribute(_, "text"):  # the field of Cause and Reason
            return True
        case ast.Name(name) | ast.Attribute(_, name) | ast.Subscript(_, ast.Constant(str(name))):
            return bool(MESSAGE.fullmatch(name))
        case ast.Call(ast.Attribute(_, "get"), [ast.Constant(str(name)), *_]):
            return bool(MESSAGE.fullmatch(name))
        case ast.BoolOp(_, [inner, *_]) | ast.Call(ast.Attribute(inner, "lower" | "strip")):
            return is_message(inner)
        case ast.Call(ast.Name("str"), [ast.Name("error" | "fault" | "problem")]):
            return True
    return False


def test_only_the_text_of_other_programs_is_parsed():
    found = {}
    for folder in (ROOT / "hookspecs/src", *ROOT.glob("core/*/src"), *ROOT.glob("plugins/*/src")):
        for path in folder.rglob("*.py"):
            if lines := Module(path.read_text()).parsing_lines():
                found[str(path.relative_to(folder))] = lines
    assert {path: lines for path, lines in found.items() if path not in FOREIGN_TEXT} == {}
    assert FOREIGN_TEXT.keys() - found.keys() == set(), "these exceptions are no longer needed"


@pytest.mark.parametrize(
    "source",
    [
        "anything.endswith('has no carrier')",
        "problem.message.partition(':')",
        "problem.message.split()[0]",
        "first, *_ = problem.message.splitlines()",
        "'carrier' in cause.text",
        "'quantit' in each.text",
        "cause.text.partition(':')",
        "status.split(': ', 2)",
        "'the API server dropped' in text",
        "'dropped' in str(error)",
        "fault.message == 'is missing'",
        "(event.get('message') or '').startswith('Ready')",
        "text.replace(f'class {name}', title)",
        "re.sub('^no device matches', '', text)",
        "DEVICE = re.compile('device (.*)'); DEVICE.search(text)",
        "STARTS = ('not published (', 'pool'); text.startswith(STARTS)",
    ],
)
def test_each_way_to_parse_a_message_is_found(source):
    assert Module(source).parsing_lines() == [1]
