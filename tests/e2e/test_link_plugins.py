"""The link plugin of docs/extend/writing-a-link-plugin.md, on the links of unchanged managers and in the commands."""

import json

import pytest
import pytest_asyncio
import yaml

from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.harness import UPLINK
from tests.e2e.setups.containers import unlisted_containers
from tests.e2e.setups.pod_network import inside
from tests.e2e.workplace import workplace
from tests.support.iproute import ip

MANIFEST = thirdparty.LINK_GROUP / "pod.yaml"
LOCKED = {"linkPlugins": {"group": {"id": 3}}, "locked": ["linkPlugins.group"]}
WITNESS = """
import json

from dragoman_hookspecs import LinkPlugin, hookimpl
from dragoman_kit.pod import open_link


class Witness:
    def __init__(self, context, settings):
        self.folder = context.state_dir

    @hookimpl
    def before_attach(self, request):
        link = request.link
        with open_link(link) as (_, found):
            seen = [link.pod.labels, link.network, link.manager, link.addresses, found.name, found.group]
        (self.folder / f"{link.pod.name}.seen").write_text(json.dumps(seen))


plugin = LinkPlugin(type="witness", settings_key="witness", create=Witness, order=1)
"""


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def node():
    async with workplace() as make:
        harness = await make(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["eth1"]}]}})
        with Netlink() as host:
            host.add_link("eth1", "veth", peer="wire1", group=5)
            for name in ("eth1", "wire1"):
                host.set_link(host.link(name).index, up=True)
        harness.offer_uplink()
        harness.apply(objects.device_class("nic", objects.manager_is("netdev")))
        harness.apply(objects.device_class("strict", objects.manager_is("macvlan"), LOCKED))
        thirdparty.install_link_group(site := harness.node.folder / "site")
        thirdparty.install(site, "witness", WITNESS)
        harness.environ.update(thirdparty.path(site))
        await harness.start()
        yield harness


async def test_the_tutorials_pod_gets_its_group_on_macvlan_and_a_change_is_repaired(node):
    for each in yaml.safe_load_all(MANIFEST.read_text()):
        node.api.create(each, "default")
    await node.running("web")
    with inside(node, "web") as pod:
        link = pod.link("net1")
        assert (link.kind, link.group) == ("macvlan", 7)
        pod.set_link(link.index, group=1)
        await eventually(lambda: pod.link_at(link.index).group == 7, "the group is repaired")
    await node.until(lambda: "its group is 1, not 7" in str(node.events("web", "DeviceDrifted")), "the pod is told")


async def test_a_host_nic_has_the_group_before_it_enters_and_returns_without_it(node):
    parameters = {
        "podIfName": "net1",
        "addresses": ["192.0.2.7/24"],
        "linkPlugins": {"group": {"id": 7}, "witness": {}},
    }
    pod = objects.pod("db", templates={"nic": "db"})
    pod["metadata"]["labels"] = {"app": "db"}
    node.apply(
        objects.template("db", objects.devices([objects.request("net", "nic")], [objects.config(parameters)])), pod
    )
    await node.running("db")

    (seen,) = node.node.state_dir.rglob("db.seen")
    assert json.loads(seen.read_text()) == [{"app": "db"}, "nic", "netdev", ["192.0.2.7/24"], "eth1", 7]
    with inside(node, "db") as netlink:
        assert netlink.link("net1").group == 7
    node.delete_pod("db")
    await node.ended("db")
    with Netlink() as host:
        assert host.link("eth1").group == 5


async def test_a_missing_plugin_is_named_on_the_pod(node):
    node.start_pod("walled", {"linkPlugins": {"firewall": {}}}, objects.request("net", "uplink"))
    await node.until(lambda: node.events("walled", "FailedPrepare"), "the claim is refused")
    assert "linkPlugins.firewall: no link plugin of this name is installed" in node.events("walled", "FailedPrepare")[0]
    assert node.phase("walled") != "Running"


async def test_the_list_of_plugins_has_it(node):
    (row,) = [each for each in await node.show("plugins") if each["distribution"] == "dragoman-link_group"]
    assert (row["kind"], row["state"], "verify_links" in row["hooks"]) == ("link", "loaded", True)


def claim(name, plugins, device_class="uplink"):
    config = objects.config({"linkPlugins": plugins})
    return objects.claim(name, objects.devices([objects.request("net", device_class)], [config]))


MISTAKES = {
    "misspelt": (claim("misspelt", {"group": {"id": 7, "idd": 7}}), "group.idd: is not a known key"),
    "locked": (claim("locked", {"group": {"id": 7}}, "strict"), "linkPlugins.group: is locked"),
    "elsewhere": (claim("elsewhere", {"firewall": {}}), "firewall: no link plugin of this name is installed"),
}


async def test_config_check_accepts_the_tutorials_manifest_and_names_each_mistake(node, tmp_path):
    strict = objects.device_class("strict", objects.manager_is("macvlan"), LOCKED)
    (tmp_path / "wrong.yaml").write_text(yaml.safe_dump_all([strict, *(each for each, _ in MISTAKES.values())]))

    output = await node.run("config", "check", str(MANIFEST), str(tmp_path / "wrong.yaml"))

    assert output.code == 1
    for line, (_, message) in zip(output.out.splitlines(), MISTAKES.values(), strict=True):
        assert message in line


@pytest.mark.variation
@pytest.mark.parametrize(("mistake", "code"), [("misspelt", 3), ("locked", 3), ("elsewhere", 0)])
async def test_explain_names_each_mistake_but_only_warns_of_a_plugin_that_the_nodes_may_have(node, mistake, code):
    wrong, message = MISTAKES[mistake]
    node.apply(wrong)
    output = await node.run("explain", f"claim/{mistake}")
    assert (output.code, message in " ".join(output.out.split())) == (code, True)


DOORMAN = """
from dragoman_hookspecs import DeviceError, LinkPlugin, hookimpl


class Doorman:
    def __init__(self, context, settings):
        self.closed = context.state_dir.parent / "closed"

    @hookimpl
    def plan_link(self, request):
        if request.is_new and self.closed.exists():
            raise DeviceError("no new links")
        return {}

    @hookimpl
    def before_attach(self, request):
        pass


plugin = LinkPlugin(type="doorman", settings_key="doorman", create=Doorman)
"""


@pytest.mark.variation
async def test_a_plugin_that_refuses_new_links_lets_that_of_a_running_pod_return(make_harness):
    harness = await make_harness()
    harness.offer_uplink()
    thirdparty.install(site := harness.node.folder / "site", "doorman", DOORMAN)
    harness.environ.update(thirdparty.path(site))
    await harness.start()
    parameters = {"podIfName": "net1", "linkPlugins": {"doorman": {}}}
    harness.start_pod("old", parameters, objects.request(device_class_name="uplink"))
    await harness.running("old")

    (harness.node.state_dir / "plugins/closed").touch()
    harness.start_pod("new", parameters, objects.request(device_class_name="uplink"))
    await harness.until(lambda: "no new links" in str(harness.events("new")), "the new pod waits")
    with inside(harness, "old") as pod:
        pod.delete_link(pod.link("net1").index)
        await eventually(lambda: pod.link("net1"), "the running pod has its link again")

    # A container that does not use the claim can start while the agent is down. It does not make the pod an old one.
    await harness.agent.kill()
    await harness.node.runtime.create_container(harness.node.pods.sandbox("new"), "sidecar")
    ip(f"link delete {UPLINK}")
    await harness.agent.start()
    await eventually(lambda: not harness.guards(), "the agent has noticed the loss")
    await harness.agent.kill()
    kernel.create_uplinks([UPLINK])
    with unlisted_containers(harness, "old"):
        await harness.start()
        await eventually(lambda: "net1" in harness.pod_links("old"), "the link returns after a restart")
    await eventually(lambda: "no new links" in harness.agent.log.read_text().rpartition("is detached")[2], "it refuses")
    assert harness.pod_links("new") == {}
