"""The pods that the source check's tests attach links to, and the rules that it leaves."""

import subprocess
from dataclasses import replace


class TwoPods:
    """A cluster with the pods of the suite's links."""

    def watch(self, path, on_event, stopped):
        for name in ("pod-1", "pod-2"):
            on_event("ADDED", {"metadata": {"namespace": "default", "name": name, "uid": name}})
        on_event("SYNCED", {})
        stopped.wait()


def known(link):
    return replace(link, pod=replace(link.pod, uid=link.pod.name))


def ruleset():
    listing = subprocess.run(["nft", "--stateless", "list", "ruleset"], check=True, text=True, capture_output=True)
    return sorted(listing.stdout.splitlines())
