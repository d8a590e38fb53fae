"""The forms in which people have manifests, and the limits of the reader."""

import gzip
import json
import os
import pty
import subprocess
import sys

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_kit import documents
from dragoman_kit.commands.manifests import Manifest, Unreadable, parse, read, unique


def pod(name, **metadata):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, **metadata}}


PODS = [pod("a", annotations={"owner": "Zoë"}), pod("b")]
YAML = yaml.safe_dump_all(PODS, allow_unicode=True)
FORMS = {
    "yaml": YAML,
    "crlf": YAML.replace("\n", "\r\n"),
    "flow": yaml.safe_dump_all(PODS, default_flow_style=True),
    "tabs": json.dumps({"kind": "List", "items": PODS}, indent="\t"),
    "lines": "\n".join(map(json.dumps, PODS)),
    "concatenated": "".join(json.dumps(each, indent=2) for each in PODS),
    "json documents": "".join("---\n" + json.dumps(each, indent="\t") + "\n" for each in PODS),
    "json then yaml": f"{json.dumps(PODS[0])}\n---\n{yaml.safe_dump(PODS[1])}",
    "array": json.dumps(PODS),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
def test_every_form_and_encoding_gives_the_same_objects(form, encoding):
    assert [each.body for each in parse(FORMS[form].encode(encoding), "dump.txt")] == PODS


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (YAML.encode("latin-1"), "line 5: it is not UTF-8"),
        (gzip.compress(b"a: 1", mtime=0), "not UTF-8 text"),
        (YAML.replace("---\n", "---\n\ufeff").encode(), "starts with a byte order mark"),
        (b"```yaml\na: 1\n```", "code fence"),
        (b'// a pod\n{"kind":"Pod"}', "remove the comment"),
        (b"kind: list\nitems: []", "did you mean List"),
        ("kind:\xa0Pod".encode(), "no-break spaces"),
        (b"a:\n\tb: 1", "line 2: a tab"),
        (b"name: {{ .Values.name }}", "render it first"),
        (YAML.replace("---\n", "").encode(), "separate documents with ---"),
        (b"NAME   NODE\nslice  a\n", "not its table"),
        (b'{"items": [', "cut off"),
        (b"apiVersion: v1\nitems:\n- kind: Pod\n", "cut off"),
        (b"a: &x 1\n---\nb: *x", "no anchor earlier in this document"),
        (b"a: " + b"[" * 256 + b"]" * 256, "limit is 256 levels"),
        (b"a: &a " + b"[" * 200 + b"]" * 200 + b"\nb: " + b"[" * 99 + b"*a" + b"]" * 99, "limit is 256 levels"),
        (b"a: &a " + b"x" * 100_000 + b"\nb: [" + b"*a, " * 1000 + b"]", "aliases expand"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_error_names_the_file_and_the_cause(text, cause):
    with pytest.raises(Unreadable, match=f"^dump.*{cause}"):
        list(parse(text, "dump"))


def test_nesting_up_to_the_limit_is_read():
    text = "[" * 256 + "]" * 256
    assert list(documents.parse(text)) == [json.loads(text)]


def test_an_oversized_file_is_refused(tmp_path):
    with (tmp_path / "big.yaml").open("wb") as file:
        file.truncate(documents.MAX_BYTES + 1)
    with pytest.raises(Unreadable, match=r"big\.yaml is larger than the limit of 1 GiB"):
        list(read([tmp_path]))


def test_the_first_of_several_merged_mappings_wins():
    text = "a: &a {x: 1}\nb: &b {x: 2, z: 2}\nc: {z: 3, <<: [*a, *b]}"
    assert list(documents.parse(text)) == [yaml.safe_load(text)]


def test_unrelated_files_in_a_folder_are_skipped_and_named(tmp_path, capsys):
    files = {
        "pods.YAML": YAML,
        "Chart.yaml": "apiVersion: v2\nname: app",
        "playbook.yml": "- hosts: all",
        "stack.yaml": "a: !Ref b",
        "tsconfig.json": '{"a": "b" /* note */}',
        "template.yaml": "apiVersion: v1\nkind: Pod\n{{- if .Values.x }}\n",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    assert [each.body for each in read([tmp_path], {"Pod"})] == PODS
    warnings = capsys.readouterr().err
    assert [name for name in files if name not in warnings] == ["pods.YAML"]


def test_an_object_whose_kind_ends_in_list_is_kept():
    (found,) = parse(b"{apiVersion: example.com/v1, kind: AccessList, metadata: {name: a}, spec: {}}", "file")
    assert found.body["kind"] == "AccessList"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_broken_manifest_in_a_folder_is_not_skipped(tmp_path, encoding):
    (tmp_path / "pod.yaml").write_text("kind: Pod\nspec: [", encoding)
    with pytest.raises(Unreadable, match=r"pod\.yaml"):
        list(read([tmp_path], {"Pod"}))


@pytest.mark.parametrize(
    ("first", "second", "kept", "warned"),
    [
        (pod("a"), pod("a"), ["1"], False),
        (pod("a"), pod("a", namespace="default"), ["2"], True),
        (pod("a"), pod("a", namespace="shop"), ["1", "2"], False),
        (pod("a", resourceVersion="10"), pod("a", resourceVersion="9"), ["1"], True),
        (pod("", generateName="a-"), pod("", generateName="a-"), ["1", "2"], False),
    ],
)
def test_an_object_counts_once(first, second, kept, warned, capsys):
    assert [each.source for each in unique([Manifest("1", first), Manifest("2", second)])] == kept
    assert ("given twice" in capsys.readouterr().err) is warned


def test_progress_rises_to_the_whole():
    seen = []
    list(documents.parse("- item\n" * 10_000, progress=seen.append))
    assert seen == sorted(seen)
    assert (seen[0], seen[-1]) == (0, 1)


def test_the_status_line_appears_only_on_a_terminal_and_is_erased():
    code = "from dragoman_kit.commands.terminal import status_line\nwith status_line(0) as show: show('half')"
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, check=True).stderr == b""
    ours, theirs = pty.openpty()
    with os.fdopen(ours, "rb") as screen, os.fdopen(theirs, "wb") as terminal:
        subprocess.run([sys.executable, "-c", code], stderr=terminal, check=True)
        assert screen.read(12) == b"\r\x1b[Khalf\r\x1b[K"


STRINGS = st.text(max_size=6) | st.sampled_from(["1e3", "08", "on", "<<", "~", "0x1f", "+.5", "1.e3", "a\n"])
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | STRINGS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(STRINGS, inner, max_size=3),
    max_leaves=8,
)


@pytest.mark.variation
@settings(derandomize=True, max_examples=150, deadline=None)
@given(VALUES, st.booleans())
def test_written_yaml_reads_back_as_pyyaml_reads_it(value, json_scalars):
    text = documents.to_yaml({"v": value})
    assert list(documents.parse(text, json_scalars=json_scalars)) == [yaml.safe_load(text)] == [{"v": value}]
