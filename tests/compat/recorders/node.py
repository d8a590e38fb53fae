"""Write the state folder and the ``dragoman.dev`` objects of a busy node to ``recorded/``."""

import asyncio
import shutil
import sqlite3
import subprocess
import sys
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
import yaml

from dragoman.kubelet.environment import prepare_environment
from tests.addresses.objects import address_pool
from tests.e2e import objects
from tests.e2e.trial import UPLINK
from tests.e2e.workplace import workplace
from tests.lab.vm import build

API = {"apiVersion": "dragoman.dev/v1alpha1"}
PLURALS = ("clusterconfigs", "nodeconfigs", "addresspools", "addressblocks")
SETTINGS = {
    "deviceManagerConfigs": {
        "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 8, "shared": True}]},
        "netdev": {"selectors": [{"ifNames": ["spare0"]}, {"drivers": ["mlx5_core"], "vendorIDs": ["0x15b3"]}]},
        "sriov": {"ifaces": [{"ifName": "ens1f0", "vfCount": 4, "bandwidth": "25G"}], "offer": "listed"},
        "rxQueue": {"ifaces": [{"ifName": "ens2f0", "count": 2}]},
    },
    "pools": [{"name": "all", "filter": {"deviceManagers": ["macvlan", "netdev"]}}],
}
PODS = {
    "dhcp": ("macvlan", {"dhcp": True, "routes": [{"destination": "10.0.0.0/8", "gateway": "192.0.2.9"}]}),
    "pool": ("macvlan", {"addressFrom": {"pool": "storage"}}),
    "cni": ("macvlan", {"addressFrom": {"cni": "storage"}}),
    "nic": ("netdev", {"mtu": 1300}),
}
HOST = f"""address add 192.0.2.1/24 dev {UPLINK}-wire
    link add spare0 up mtu 1400 type veth peer name spare0-wire
    link set spare0-wire up
    address add 198.18.0.1/24 dev spare0
    address add 2001:db8:1::1/64 dev spare0 nodad
    route add 198.19.0.0/24 via 198.18.0.2 dev spare0 metric 7
    route add 198.19.1.0/24 via 198.18.0.2 dev spare0 table 100
    rule add from 198.18.0.1 table 100 priority 100
    neighbour add 198.18.0.9 lladdr 02:00:00:00:00:09 dev spare0
"""

prepare_environment()


def start(stack, *command, **options):
    stack.callback(stack.enter_context(subprocess.Popen(command, **options)).terminate)


@pytest.mark.asyncio(loop_scope="session")
async def test_record(tmp_path):
    output = Path("recorded")
    ipam = {"subnet": "203.0.113.0/24", "dataDir": str(tmp_path)}
    binary = shutil.copy(build.tools() / "usr/lib/cni/host-local", tmp_path)
    network = {"name": "storage", "binary": str(binary), "ipam": ipam}
    async with workplace() as make:
        trial = await make(deviceManagerConfigs={}, pluginConfigs={"cniIpam": {"networks": [network]}})
        await asyncio.to_thread(subprocess.run, ["ip", "-batch", "-"], input=HOST.encode(), check=True)
        with ExitStack() as stack:
            dnsmasq = [build.tools() / "usr/sbin/dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0"]
            dnsmasq += ["--leasefile-ro", "--no-ping", "--dhcp-range=192.0.2.50,192.0.2.50,12h"]
            start(stack, *dnsmasq, f"--interface={UPLINK}-wire", env=build.tool_environment())
            start(stack, sys.executable, "-m", "dragoman", "--config", trial.node.settings_file, "controller")
            await run_pods(trial)
        await trial.agent.kill()
        shutil.copytree(trial.node.state_dir, output / "state", ignore=shutil.ignore_patterns("ledger.db*", "lock"))
        with closing(sqlite3.connect(trial.node.state_dir / "ledger.db")) as ledger:
            ledger.execute("VACUUM INTO 'recorded/state/ledger.db'")
        stored = [each for plural in PLURALS for each in trial.api.list(plural)]
        (output / "objects.yaml").write_text(yaml.safe_dump_all(stored))


async def run_pods(trial):
    pool = {"cidr": "198.51.100.0/29", "gateway": "198.51.100.1", "exclude": ["198.51.100.2"]}
    selector = {"matchExpressions": [{"key": "example.com/off", "operator": "DoesNotExist"}]}
    trial.apply(
        address_pool("storage", pool, routes=[{"destination": "10.1.0.0/16", "metric": 5}], namespaces=["default"]),
        API
        | {"kind": "ClusterConfig", "metadata": {"name": "all"}, "spec": {"nodeSelector": selector, "spec": SETTINGS}},
    )
    await trial.start()
    for name, (manager, parameters) in PODS.items():
        trial.apply(objects.device_class(name, objects.manager_is(manager)))
        trial.start_pod(name, {"podIfName": "net1", **parameters}, objects.request(device_class_name=name))
    await trial.running(*PODS)
    await trial.attached(*PODS)
    with_status = [plural for plural in PLURALS if plural != "addressblocks"]
    await trial.until(lambda: all(trial.api.list(plural)[0].get("status") for plural in with_status), "all statuses")
