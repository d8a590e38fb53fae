"""Debian's udev, NetworkManager and systemd-networkd, each running in the guest for the duration of a ``with`` block.

They see the guest's own network namespace. What they configured stays until the test's fixture resets the cards.
"""

import contextlib
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.lab.hardware import sh
from tests.lab.network import wait_until

_TIMEOUT = 120
_NETWORK_MANAGER = """
[main]
plugins=keyfile
no-auto-default=*
auth-polkit=root-only
dns=none
hostname-mode=none
[keyfile]
path=/run/NetworkManager/system-connections
unmanaged-devices=*,{managed}
[logging]
level=INFO
"""


@contextmanager
def udev() -> Iterator[None]:
    """Run systemd-udevd with Debian's rules: a new link gets its predictable name, and existing links keep theirs."""
    # The guest's real command line turns the renaming off.
    command = ("env", "SYSTEMD_PROC_CMDLINE=net.ifnames=1", "/lib/systemd/systemd-udevd", "--resolve-names=never")
    with _daemon("udev", command, ready="udevadm control --ping", state="/run/udev"):
        # The network daemons ignore a link that udev has not seen.
        sh("udevadm trigger --action=add --subsystem-match=net --settle")
        yield


@contextmanager
def network_manager(*links: str) -> Iterator[None]:
    """Run NetworkManager, with udev and D-Bus, for these links only. Add connections with ``nmcli``."""
    config = Path("/run/NetworkManager.conf")
    config.write_text(_NETWORK_MANAGER.format(managed=",".join(f"except:interface-name:{link}" for link in links)))
    command = ("NetworkManager", "--debug", f"--config={config}")
    state = "/run/NetworkManager /var/lib/NetworkManager/*"
    with udev(), _dbus(), _daemon("NetworkManager", command, ready="nm-online --wait-for-startup", state=state):
        yield


@contextmanager
def networkd(**networks: str) -> Iterator[None]:
    """Run systemd-networkd, with udev, and wait until it has configured the links.

    Each argument is a link's name and its ``.network`` file without the ``[Match]`` section.
    """
    sh("systemd-sysusers systemd-network.conf; mkdir -p /run/systemd/network")
    for link, text in networks.items():
        Path(f"/run/systemd/network/10-{link}.network").write_text(f"[Match]\nName={link}\n{text}\n")
    ready = "/lib/systemd/systemd-networkd-wait-online --timeout=10" + "".join(f" -i {link}" for link in networks)
    state = "/run/systemd/netif /run/systemd/network"
    with udev(), _daemon("networkd", ("/lib/systemd/systemd-networkd",), ready=ready, state=state):
        yield


@contextmanager
def _dbus() -> Iterator[None]:
    sh("systemd-sysusers dbus.conf; mkdir -p /run/dbus")
    command = ("dbus-daemon", "--system", "--nofork", "--nopidfile", "--nosyslog")
    with _daemon("dbus", command, ready="test -S /run/dbus/system_bus_socket", state="/run/dbus"):
        yield


@contextmanager
def _daemon(name: str, command: tuple[str, ...], *, ready: str, state: str) -> Iterator[None]:
    """Run a command until the block ends, then delete its state. pytest shows its log if the test fails."""
    log = Path(f"/run/{name}.log")
    environment = os.environ | {"SYSTEMD_LOG_TARGET": "console"}
    with log.open("w") as output:
        process = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    try:
        deadline = time.monotonic() + _TIMEOUT
        while subprocess.run(["sh", "-c", ready], capture_output=True, check=False).returncode:
            assert process.poll() is None, f"{name} exited with code {process.returncode}"
            assert time.monotonic() < deadline, f"{name} is not ready after {_TIMEOUT} s: `{ready}` fails"
            time.sleep(0.3)
        yield
    finally:
        process.terminate()
        process.wait(_TIMEOUT)
        sh(f"rm -rf {state}")
        print(f"-- {name}", *log.read_text().splitlines()[-40:], sep="\n")  # noqa: T201  # captured by pytest


@contextlib.contextmanager
def dnsmasq(folder, link, addresses, *options, domain=""):
    """Serve leases of two minutes, to be renewed every three seconds. Yield a function that reads the log.

    With ``domain``, it also resolves its clients' names there.
    """
    log = folder / "dnsmasq.log"
    command = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--leasefile-ro", "--dhcp-authoritative"]
    command += [f"--interface={link}", f"--dhcp-range={addresses},2m", "--dhcp-option=option:T1,3", "--no-ping"]
    command += [f"--domain={domain}", f"--local=/{domain}/", "--no-resolv"] if domain else ["--port=0"]
    with log.open("w") as output, subprocess.Popen([*command, *options], stderr=output) as server:
        try:
            wait_until(lambda: "IP range" in log.read_text())
            yield log.read_text
        finally:
            server.kill()
            print("-- dnsmasq", *log.read_text().splitlines()[-20:], sep="\n")  # noqa: T201  # captured by pytest
