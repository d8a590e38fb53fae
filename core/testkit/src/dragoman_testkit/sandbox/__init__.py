"""The sandbox: a real agent on a node with a fake API server, kubelet and runtime. Needs the extra ``sandbox``."""

from pathlib import Path

# Modules that have moved can still be imported under their earlier names.
__path__.append(str(Path(__file__).with_name("_renamed")))
