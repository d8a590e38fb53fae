"""Which wheels of a plugin's image are installed. The tests' own environment plays Dragoman's image."""

import platform
from importlib.metadata import version

import pytest

from dragoman.cli.plugin_images.selection import Selection
from tests.e2e.wheels import write_plugin, write_wheel


def select(*folders):
    """Return each plugin's error, and the names and versions of the chosen wheels."""
    selection = Selection()
    errors = [selection.add(folder).error for folder in folders]
    return errors, {wheel.path.name.removesuffix("-py3-none-any.whl") for wheel in selection.wheels}


@pytest.fixture
def image(tmp_path):
    return tmp_path / "tty"


def test_requirements_are_followed_through_extras_markers_and_cycles(image):
    write_plugin(image, requires=["Baud.Rate[fast]", "winapi; sys_platform == 'win32'", "unused; extra == 'test'"])
    write_wheel(image, "baud-rate", requires=["turbo; extra == 'fast'"])
    write_wheel(image, "turbo", requires=["baud-rate"])
    write_wheel(image, "turbo", "2.0", tag="cp27-cp27m-win32")
    write_wheel(image, "unused")

    assert select(image) == ([""], {"dragoman_tty-1.0", "baud_rate-1.0", "turbo-1.0"})


def test_an_image_built_with_another_release_uses_the_packages_of_this_one(image):
    write_plugin(image, requires=["dragoman-kit>=0.1", "msgspec", "click"])
    write_wheel(image, "dragoman-kit", "0.1.1", requires=["dropped-since"])
    write_wheel(image, "msgspec", "0.1", tag="cp39-cp39-manylinux2014_s390x")
    write_wheel(image, "click", "999")

    assert select(image) == ([""], {"dragoman_tty-1.0"})


def test_a_library_compiled_for_an_older_python_is_refused_unless_it_uses_the_stable_abi(image):
    write_plugin(image, requires=["baud"], python=">=3.11")
    compiled = write_wheel(image, "baud", tag=f"cp311-cp311-linux_{platform.machine()}")

    [error], chosen = select(image)
    assert f"{compiled.name} is not built for Dragoman's image: Python {platform.python_version()}" in error
    assert not chosen

    stable = write_wheel(image, "baud", tag=f"cp311-abi3-linux_{platform.machine()}")
    assert select(image) == ([""], {"dragoman_tty-1.0", stable.name})


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"requires": ["click>=999"]}, f"requires click>=999, but Dragoman's image has {version('click')}"),
        ({"requires": ["dragoman-kit<0.1"]}, "requires dragoman-kit<0.1, but Dragoman's image has"),
        ({"requires": ["baud"]}, "baud 1.0 requires parity, which is in neither"),
        ({"requires": ["baud>1"]}, "requires baud>1, but the plugin's image has 1.0"),
        ({"requires": ["baud >>> 1"]}, "baud >>> 1"),
        ({"python": "<3.5"}, "requires Python <3.5"),
        ({"tag": "cp39-cp39-manylinux2014_s390x"}, "s390x.whl is not built for Dragoman's image"),
        ({"files": {"yaml.py": ""}}, "contains the module yaml,"),
        ({"files": {"dragoman_tty-1.0.data/purelib/yaml.py": ""}}, "contains the module yaml,"),
        ({"files": {"dragoman_kit/cdi.py": ""}}, "contains the module dragoman_kit"),
        ({"files": {"google/__init__.py": ""}}, "contains the module google,"),
        ({"files": {"google/protobuf/more.py": ""}}, "contains the module google.protobuf,"),
    ],
)
def test_a_plugin_that_does_not_fit_is_left_out_whole(image, tmp_path, options, cause):
    write_plugin(image, **options)
    write_wheel(image, "click", "999")
    write_wheel(image, "baud", requires=["parity"])
    write_plugin(tmp_path / "good", files={"google/good/__init__.py": "", "argparse.py": ""})

    errors, chosen = select(image, tmp_path / "good")

    assert cause in errors[0]
    assert (errors[1], chosen) == ("", {"dragoman_good-1.0"})


def test_an_image_must_hold_a_whole_new_plugin_of_the_entrys_name(tmp_path):
    write_plugin(tmp_path / "macvlan")
    write_wheel(tmp_path / "misnamed", "acme-tty", plugin="tty")
    write_wheel(tmp_path / "library", "library")
    cut = write_plugin(tmp_path / "cut")
    cut.write_bytes(cut.read_bytes()[:100])
    causes = {
        "macvlan": "cannot replace it",
        "misnamed": "but of acme-tty",
        "library": "has no entry point in the group dragoman.plugins",
        "cut": "is damaged",
    }

    for name, cause in causes.items():
        [error], chosen = select(tmp_path / name)
        assert cause in error
        assert not chosen


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ({"requires": ["baud"]}, ""),
        ({"requires": ["baud>=2"]}, "dragoman-usb 1.0 requires baud>=2, but the image of plugin tty has 1.0"),
        ({"files": {"baud/__init__.py": "x = 1"}}, "dragoman-usb 1.0 would overwrite baud/__init__.py of baud 1.0"),
    ],
)
def test_two_plugins_share_one_version_of_a_library(image, tmp_path, options, error):
    write_plugin(image, requires=["baud"])
    write_wheel(image, "baud")
    write_plugin(tmp_path / "usb", **options)
    write_wheel(tmp_path / "usb", "baud", "2.0")

    errors, chosen = select(image, tmp_path / "usb")

    assert errors == ["", error]
    assert chosen - {"dragoman_usb-1.0"} == {"dragoman_tty-1.0", "baud-1.0"}
