"""The troubleshooting page has every reason. Its messages are the program's, with a row in the table of faults."""

import re
from pathlib import Path

import pytest

from tests.docs.reasons import reasons_in
from tests.faults.table import FAULTS

WORKSPACE = Path(__file__).resolve().parents[2]
PAGE = (WORKSPACE / "docs" / "operate" / "troubleshooting.md").read_text("utf-8")
SOURCES = [path for folder in ("core", "plugins") for path in WORKSPACE.glob(f"{folder}/*/src/**/*.py")]
REPORTS_NOTHING = re.compile(
    r"dragoman_(testkit|allocator|explain(?!/_outdated|/_fragments)|connectivity)/|dragoman_multus/_migration/convert"
)
NO_WARNINGS = {
    "shown as UpgradeBlocked": "CapabilityMissing CdiDirChanged DriverChanged GaveBack MountMissing NamespaceMismatch "
    "NoHandover PluginFailing PluginLost SettingsRefused StateDirChanged",
    "events of the type Normal": "AddressesProbed DeviceRecovered NetworkReady ProblemResolved",
    "only in the facts of another problem": "LinkDeleted LinkDown NoCarrier NoParent NoPool NotYetStable "
    "KernelUnsupported LinkUnusable PfNotProvisioned RdmaPortInactive TooFewQueues VfLost VfUnavailable",
    "steps of the chain": "NotConfigured NotFound NotInstalled NotLoaded NotPublished SettingsRejected",
    "only in conditions": "Applied AttachFailed FewUnclaimed Healthy Low NodeProblems NotAttached Ready Stalled",
    "not reasons": "AddressPool AreYouThere DeviceClass InfiniBand NetworkAttachmentDefinition NoExecute NoSchedule "
    "PeerSet Pod ResourceClaim Warning",
}


def linked_reasons():
    """Return the reasons that the page leaves to another, each with that page."""
    section = PAGE.partition("## Reasons that other pages explain")[2].partition("\n## ")[0]
    rows = re.findall(r"\]\((.*?)#.*?\) \| (.*) \|", section)
    return {
        reason: WORKSPACE / "docs" / "operate" / page for page, cell in rows for reason in re.findall("`(.*?)`", cell)
    }


def entries():
    cells = re.findall(r"^\| (`.*?) \|", PAGE, re.MULTILINE)
    assert cells
    return {text for cell in cells for text in re.findall("`(.*?)`", cell)}


@pytest.mark.variation
def test_every_quoted_message_is_in_the_source():
    source = re.sub(r'"\n\s*f?"', "", "".join(path.read_text("utf-8") for path in SOURCES))

    assert [part for text in entries() for part in text.split("…") if part.strip() not in source] == []


def test_every_entry_has_a_row_in_the_table_of_faults():
    assert entries() - {entry for row in FAULTS for entry in row.entries} == set()


def test_every_row_of_the_table_of_faults_is_on_the_page():
    page = entries()
    assert {(row.name, entry) for row in FAULTS for entry in row.entries if entry not in page} == set()


@pytest.mark.variation
def test_every_reason_of_a_warning_or_problem_is_on_the_page():
    sources = [path for path in SOURCES if not REPORTS_NOTHING.search(str(path))]
    found = {reason for path in sources for reason in reasons_in(path.read_text("utf-8"))}
    explained = {each for each in entries() if re.fullmatch(r"[A-Z]\w+", each)} | set(linked_reasons())
    explained |= set(re.findall(r"`(\w+)` event", PAGE))

    # Equality also shows that the search finds every known reason.
    assert found - set(" ".join(NO_WARNINGS.values()).split()) == explained


def test_a_linked_page_has_its_reasons():
    assert [each for each, page in linked_reasons().items() if f"`{each}`" not in page.read_text("utf-8")] == []
