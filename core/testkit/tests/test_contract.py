"""The contract suite fails managers that break the contract, each in the test that is about it."""

import re
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

import pytest

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

MANAGERS = sorted(Path(__file__).parent.glob("*_managers.py"))

UNUSUAL = ("Bare", "Loopback", "Linkless", "OwnHelper")
CONTROLS = ("Good", "Tuned", "Opening", "Leased", "Linked")
"""The plugins run the whole suite on managers like these, so they run only the tests that a broken one must fail."""
KEEPING = (*UNUSUAL, *CONTROLS, "Renewed")

REBOOT = "test_after_a_reboot_the_device_is_recovered_and_described_as_it_is_now"
LOSS = "test_a_device_that_is_lost_under_its_pod_is_reported_and_repaired"
LOST_LINK = "test_a_device_whose_link_was_lost_is_restored_or_called_lost_with_a_reason"
DRIFT = "test_a_host_side_setting_that_changed_is_reported_and_written_again_in_place"
WORKLOAD = "test_what_a_pod_does_to_its_device_is_neither_reported_nor_undone"
NEXT_POD = "test_the_next_pod_and_the_host_find_the_device_as_the_first_pod_did"

EXPECTED: Mapping[str, str] = {
    "Restless": "test_two_scans_of_the_same_host_give_the_same_and_change_nothing",
    "Greedy": "test_a_foreign_link_of_the_same_name_is_neither_taken_nor_deleted",
    "Leaky": "test_freeing_leaves_the_host_as_it_was_and_freeing_again_is_nothing",
    "Fragile": "test_freeing_what_was_never_set_up_is_nothing",
    "Stubborn": "test_a_watch_ends_within_a_second_of_being_told",
    "SlowToStop": "test_a_watch_ends_within_a_second_of_being_told",
    "Hopeless": "test_a_prepared_device_is_intact_for_the_next_life_of_the_agent",
    "Unmarked": "test_every_hook_is_marked_and_plain_and_the_required_ones_exist",
    "Tupled": "test_setting_up_again_gives_the_same_and_changes_nothing",
    "NeverDetaches": "test_into_the_pod_and_back",
    "ChangesPlan": "test_into_the_pod_and_back",
    "Numbered": "test_the_next_life_sees_the_same_devices",
    "Forgetful": "test_what_one_life_prepared_the_next_one_attaches",
    "LeavesAddress": "test_freeing_leaves_the_host_as_it_was_and_freeing_again_is_nothing",
    "LeavesRule": "test_freeing_leaves_the_host_as_it_was_and_freeing_again_is_nothing",
    "LeavesSysctl": "test_freeing_leaves_the_host_as_it_was_and_freeing_again_is_nothing",
    "Untagged": "test_a_setup_that_died_leaves_nothing_behind_once_it_is",
    "Answered": "test_an_attach_that_died_is_undone_by_detaching",
    "IgnoresSnapshot": "test_an_attach_that_died_is_undone_by_detaching",
    "Deaf": "test_the_common_parameters_reach_the_pod",
    "Tidy": "test_stopping_and_starting_leave_alone_what_is_prepared",
    "Fickle": "test_the_same_settings_again_change_nothing",
    "FollowsStalePath": "test_a_path_that_leads_to_another_namespace_is_not_followed",
    "Reversed": "test_each_record_has_its_answer_in_order",
    "Vague": "test_describing_repeats_and_changes_nothing",
    "Mistaken": "test_into_the_pod_and_back",
    "Misnamed": "test_the_manager_has_the_type_of_its_descriptor",
    "Loose": "test_the_descriptor_can_be_used",
    "ReadsSettings": "test_describing_reads_the_record_and_not_the_settings",
    "Unchecked": "test_an_in_place_device_is_not_attached_through_a_stale_path",
    "Hasty": "test_a_recovery_that_died_is_finished_by_the_next_one",
    "AlwaysLost": "test_verification_finds_nothing_and_changes_nothing_while_the_device_is_as_claimed",
    "VerifiesBackwards": "test_verification_reports_each_record_in_order",
    "NoMac": "test_container_edits_and_metadata_describe_the_hardware",
    **dict.fromkeys(("IgnoresGroup", "StaleNode", "StaleVariable", "StaleMac"), REBOOT),
    **dict.fromkeys(("IgnoresLease", "StaleAttribute"), LOSS),
    **dict.fromkeys(("RepairsInVerify", "IgnoresVlan", "DriftIsLoss", "NeverRepairs"), DRIFT),
    **dict.fromkeys(("ReportsPod", "UndoesPod"), WORKLOAD),
    **dict.fromkeys(("DirtyAfterFree", "DirtyAfterDetach", "KeepsPodsMtu"), NEXT_POD),
    **dict.fromkeys(("StateInEdits", "OptionalState", "StateInMetadata", "StateInVerify", "StateInFree"), LOST_LINK),
}


@pytest.fixture(scope="module")
def failures(tmp_path_factory: pytest.TempPathFactory) -> Mapping[str, set[str]]:
    """What the suite finds in each manager, by its name."""
    folder = tmp_path_factory.mktemp("broken")
    for file in MANAGERS:
        shutil.copy(file, folder)
    Path(folder, "test_broken.py").write_text("".join(f"from {file.stem} import *\n" for file in MANAGERS))
    chosen = [f"test_broken.py::Test{name}" for name in UNUSUAL]
    chosen += [f"test_broken.py::Test{name}::{test}" for name in CONTROLS for test in sorted(set(EXPECTED.values()))]
    chosen += [f"test_broken.py::Test{name}::{test}" for name, test in EXPECTED.items()]
    chosen += [f"test_broken.py::TestRenewed::{LOST_LINK}"]
    command = [sys.executable, "-m", "pytest", "-q", "-rfE", "--tb=no", "-p", "no:cacheprovider", *chosen]
    output = subprocess.run(command, capture_output=True, text=True, check=False, cwd=folder).stdout
    found: dict[str, set[str]] = {name: set() for name in (*KEEPING, *EXPECTED)}
    for manager, test in re.findall(r"^(?:FAILED|ERROR) \S+::Test(\w+)::(\w+)", output, re.MULTILINE):
        found[manager].add(test)
    assert re.search(r"\d+ failed, \d+ passed", output), output
    return found


@pytest.mark.parametrize("manager", KEEPING)
def test_a_manager_that_keeps_the_contract_passes(failures: Mapping[str, set[str]], manager: str) -> None:
    assert failures[manager] == set()


@pytest.mark.parametrize(("manager", "test"), EXPECTED.items())
def test_a_manager_that_breaks_it_fails(failures: Mapping[str, set[str]], manager: str, test: str) -> None:
    assert test in failures[manager]
