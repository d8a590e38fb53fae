"""Files under deploy/ that restate something of the code are current."""

import re

from tools import admission

WORKSPACE = admission.WORKSPACE


def test_the_admission_checks_are_current():
    assert admission.TARGET.read_text() == admission.render(), "run: python tools/admission.py"


def test_alerts_and_dashboard_use_documented_metrics():
    def metrics(*patterns):
        text = " ".join(path.read_text() for pattern in patterns for path in WORKSPACE.glob(pattern))
        return {name.removesuffix("_bucket") for name in re.findall(r"dragoman_\w+", text)}

    used = metrics("deploy/chart/files/alerts.yaml", "deploy/chart/files/dashboard.json")
    assert "dragoman_ready" in used
    assert used - metrics("docs/*.md", "plugins/*/README.md") == set()
