"""The pods that the link plugins' tests attach links to, and the rules that they leave."""

import subprocess
from dataclasses import replace


class TwoPods:
    """A cluster with the pods of the suite's links."""

    def watch(self, path, on_event, stopped):
        for name in ("pod-1", "pod-2"):
            metadata = {"namespace": "default", "name": name, "uid": name}
            on_event("ADDED", {"metadata": metadata, "spec": {"resourceClaims": [{"resourceClaimName": name}]}})
        on_event("SYNCED", {})
        stopped.wait()


def known(link):
    return replace(link, pod=replace(link.pod, uid=link.pod.name))


def ruleset():
    listing = subprocess.run(["nft", "--stateless", "list", "ruleset"], check=True, text=True, capture_output=True)
    return sorted(listing.stdout.splitlines())
