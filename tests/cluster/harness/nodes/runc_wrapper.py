"""``python runc_wrapper.py RUNC ARGUMENTS...``: runc without the settings that a container or a small kernel refuses.

CRI-O has no option for either: a lower OOM score needs CAP_SYS_RESOURCE, and huge page limits a hugetlb cgroup.
"""

import itertools
import json
import os
import signal
import sys


def main() -> None:
    for option, value in itertools.pairwise(sys.argv):
        if option in {"--bundle", "--process"}:
            _edit(value if option == "--process" else f"{value}/config.json")
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)  # Python ignores them, which the container would inherit
    os.execv(sys.argv[1], sys.argv[1:])


def _edit(path: str) -> None:
    with open(path, "r+") as file:  # noqa: PTH123  # importing pathlib would slow down every call
        spec = json.load(file)
        process = spec.get("process", spec)
        process["oomScoreAdj"] = max(process.get("oomScoreAdj", 0), 0)
        spec.get("linux", {}).get("resources", {}).pop("hugepageLimits", None)
        file.seek(0)
        file.truncate()
        json.dump(spec, file)


if __name__ == "__main__":
    main()
