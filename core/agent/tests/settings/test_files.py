"""The main file and conf.d."""

from pathlib import Path

import pytest
from dynaconf import Dynaconf

from dragoman.settings import SettingsError, Source
from dragoman.settings.files import drop_ins, settings


def message(path: Path) -> str:
    with pytest.raises(SettingsError) as caught:
        settings(path)
    return str(caught.value)


def test_settings_file_is_the_spec(tmp_path: Path) -> None:
    (tmp_path / "s.yaml").write_text("driverName: a\n")
    assert settings(tmp_path / "s.yaml") == {"driverName": "a"}


def test_whole_node_config_is_read_as_its_spec(tmp_path: Path) -> None:
    (tmp_path / "s.yaml").write_text("apiVersion: x/v1\nkind: NodeConfig\nmetadata: {name: n}\nspec: {driverName: a}\n")
    assert settings(tmp_path / "s.yaml") == {"driverName": "a"}


@pytest.mark.parametrize("text", ["", "# nothing\n", "---\n---\n", "kind: NodeConfig\n", "kind: NodeConfig\nspec:\n"])
def test_empty_file_sets_nothing(tmp_path: Path, text: str) -> None:
    (tmp_path / "s.yaml").write_text(text)
    assert settings(tmp_path / "s.yaml") == {}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("s.json", '{"$schema": "settings.schema.json",\r\n"pools": [{"name": "a"}]}'),
        ("s.toml", '[[pools]]\r\nname = "a"'),
    ],
)
def test_json_and_toml_are_read(tmp_path: Path, name: str, text: str, encoding: str) -> None:
    (tmp_path / name).write_bytes(text.encode(encoding))
    assert settings(tmp_path / name) == {"pools": [{"name": "a"}]}


def test_dynaconfs_own_loader_misreads_values_and_reads_other_files(tmp_path: Path) -> None:
    (tmp_path / "s.yaml").write_text("vendor: 0x8086\nname: a")
    (tmp_path / "s.local.yaml").write_text("name: b")
    loaded = Dynaconf(settings_files=[tmp_path / "s.yaml"])
    assert (loaded.vendor, loaded.name) == (0x8086, "b")
    assert settings(tmp_path / "s.yaml") == {"vendor": "0x8086", "name": "a"}


ALIASES = "a0: &a0 {x: 1}\n" + "".join(
    f"a{n + 1}: &a{n + 1} {{{'x' * 60}: *a{n}, {'y' * 60}: *a{n}}}\n" for n in range(10)
)
BROKEN = {
    "syntax.TOML": ("a = 1\nb = two", "line 2: invalid TOML"),
    "cut-off.toml": ("a = 1\nb = [1,\n", "line 2: invalid TOML"),
    "duplicate.toml": ("a = 1\na = 2\n", "line 2: invalid TOML"),
    "time.toml": ("a = 07:30:00", "a: is a Python time, which JSON does not have; put it in quotes"),
    "syntax.json": ('{"a": 1,\n"b": "c" "d"}', "line 2: "),
    "duplicate.json": ('{"a": 1,\n"a": 2}', "duplicate key 'a'"),
    "comment.json": ('// mine\n{\n"a": 1\n}', "line 1: remove this comment"),
    "fence.toml": ("```toml\na = 1\n```", "line 1: remove the Markdown code fence"),
    "indented.yaml": ("a:\n\xa0\xa0b: 1", "line 2: no-break space (U+00A0) in column 1; replace it with an ordinary"),
    "after-colon.yaml": ("a:\u202f1", "line 1: narrow no-break space (U+202F) in column 3"),
    "trailing.yaml": ("a: 1\nb: eth1\xa0", "line 2: no-break space (U+00A0) in column 8"),
    "invisible.yaml": ("a: eth\u200b1", "line 1: zero width space (U+200B) in column 7; delete it"),
    "space.toml": ('a =\xa0"b"', "line 1: no-break space"),
    "space.json": ('{\n\xa0"a": 1}', "line 2: no-break space"),
    "deep.yaml": ("a: " + "[" * 900 + "]" * 900, "nested too deeply"),
    "deep.json": ('{"a":' * 900 + "1" + "}" * 900, "nested too deeply"),
    "deep.toml": ("a = " + "[" * 900 + "]" * 900, "nested too deeply"),
    "deep-key.toml": ("b = 1\n" + "a." * 900 + "a = 1", "line 2: it is nested too deeply"),
    "large.yaml": ("#" * (3 << 20), "is larger than the limit of 2 MiB"),
    "aliases.yaml": (ALIASES, "is larger than the limit of 2 MiB once its aliases"),
}


@pytest.mark.parametrize("name", BROKEN)
def test_unreadable_text_is_refused_with_file_and_cause(tmp_path: Path, name: str) -> None:
    text, expected = BROKEN[name]
    (tmp_path / name).write_text(text)
    found = message(tmp_path / name)
    assert found.startswith(f"{tmp_path / name}: ")
    assert expected in found


def test_no_break_space_is_text_in_quotes_and_comments_and_between_words(tmp_path: Path) -> None:
    (tmp_path / "s.yaml").write_text("a: '\xa0'  #\xa0it's fine\nb: \"\\\"\xa0\"\nc: rack\xa07")
    assert settings(tmp_path / "s.yaml") == {"a": "\xa0", "b": '"\xa0', "c": "rack\xa07"}


def test_default_main_file_may_have_another_format(tmp_path: Path) -> None:
    (tmp_path / "settings.toml").write_text('driverName = "toml"')
    source = Source(tmp_path / "settings.yaml", environ={})
    assert source.load().origin("driverName") == str(tmp_path / "settings.toml")

    (tmp_path / "settings.yaml").write_text("driverName: yaml")
    loaded = source.load()
    assert loaded.settings.driver_name == "yaml"
    assert loaded.warnings == (f"{tmp_path}/settings.toml is not read: settings.yaml is the main file",)


def test_run_folder_is_found_in_a_broken_toml_file(tmp_path: Path) -> None:
    (tmp_path / "settings.toml").write_text('[paths]\nrunDir = "/run/other"\n[')
    assert Source(tmp_path / "settings.yaml", environ={}).run_dir() == Path("/run/other")


@pytest.mark.parametrize(("name", "text"), [("a.toml", 'cniVersion = "1"'), ("a.json", '{"cniVersion": "1"}')])
def test_a_drop_in_without_any_setting_is_an_error(tmp_path: Path, name: str, text: str) -> None:
    (tmp_path / "settings.yaml").touch()
    path = tmp_path / "conf.d" / name
    path.parent.mkdir()
    path.write_text(text)
    with pytest.raises(SettingsError, match=f"{name}.*cniVersion"):
        Source(tmp_path / "settings.yaml", environ={}).load()


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a: 1\nb: [", "line 2"),
        ("a: 1\na: 2", "line 2: duplicate key 'a', first on line 1"),
        ("- a", "must hold an object with settings, holds a list"),
        ("just text", "holds text"),
        ("3", "holds a number"),
        ("a: 1\n---\nb: 1", "must hold one document, holds 2"),
        ("kind: Pod", "kind: must be NodeConfig"),
        ("kind: NodeConfig\nspec: []", "holds a list"),
    ],
)
def test_broken_file_is_an_error_with_file_and_place(tmp_path: Path, text: str, expected: str) -> None:
    path = tmp_path / "s.yaml"
    path.write_text(text)
    assert expected in message(path)
    assert message(path).startswith(f"{path}: ")


def test_absent_file_is_an_error_only_where_it_is_required(tmp_path: Path) -> None:
    assert "No such file" in message(tmp_path / "none.yaml")
    assert settings(tmp_path / "none.yaml", required=False) == {}


def test_folder_in_place_of_a_file_is_an_error_even_where_none_is_required(tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match="directory"):
        settings(tmp_path, required=False)


def test_drop_ins_come_in_name_order(tmp_path: Path) -> None:
    folder = tmp_path / "conf.d"
    folder.mkdir()
    for name in ("20.json", "10.toml", "9.yml", "Z.yaml", "a.yaml"):
        (folder / name).touch()
    read, warnings = drop_ins(tmp_path / "settings.yaml")
    assert [path.name for path in read] == ["10.toml", "20.json", "9.yml", "Z.yaml", "a.yaml"]
    assert warnings == []


def test_hidden_files_of_a_mounted_config_map_are_skipped(tmp_path: Path) -> None:
    (tmp_path / "conf.d" / "..data").mkdir(parents=True)
    (tmp_path / "conf.d" / ".10.yaml.swp").touch()
    (tmp_path / "conf.d" / ".hidden.yaml").touch()
    assert drop_ins(tmp_path / "settings.yaml") == ([], [])


def test_drop_in_of_another_suffix_is_reported_and_not_silently_lost(tmp_path: Path) -> None:
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "conf.d" / "10.txt").touch()
    read, [warning] = drop_ins(tmp_path / "settings.yaml")
    assert read == []
    assert "10.txt is not read" in warning


def test_a_folder_of_drop_ins_that_cannot_be_read_is_named(tmp_path: Path) -> None:
    (tmp_path / "conf.d").symlink_to("conf.d")
    with pytest.raises(SettingsError, match=rf"{tmp_path}/conf\.d: cannot be read: Too many levels"):
        drop_ins(tmp_path / "settings.yaml")


def test_relative_main_file_finds_its_drop_ins(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "conf.d" / "10.yaml").touch()
    monkeypatch.chdir(tmp_path)
    assert drop_ins(Path("settings.yaml"))[0] == [Path("conf.d/10.yaml")]
