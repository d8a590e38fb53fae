"""The keys and values that users have stored in settings, classes, custom resources and Helm releases still exist."""

from tests.compat.names import listing
from tests.compat.stored import RELEASES


def test_every_setting_parameter_field_plugin_and_chart_value_of_the_last_release_exists():
    assert set(RELEASES[-1].path("names.txt").read_text().splitlines()) - listing() == set()
