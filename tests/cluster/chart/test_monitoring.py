"""The alert rules and the dashboard's queries as the chart renders them, evaluated by promtool."""

import itertools
import json
import re

import pytest
from prometheus_client.parser import text_string_to_metric_families

from tests.cluster.harness import objects
from tests.cluster.harness.driver import configs, controller
from tests.cluster.harness.programs import helm, prometheus
from tests.cluster.harness.scenarios import flows
from tests.objects.addresses import address_pool

MONITORED = {f"monitoring.{name}.enabled": True for name in ("serviceMonitor", "alerts", "dashboard")}
ONE, ZERO, GONE = "1+0x200", "0+0x200", "1 1 1 stale"
"""Samples, one a minute."""
AGENT, CONTROLLER = 'job="dragoman-agent",node="a"', 'job="dragoman-controller"'
DESIRED = 'kube_daemonset_status_desired_number_scheduled{namespace="dragoman",daemonset="dragoman-agent"}'
LINK = f'{AGENT},namespace="red",pod="p",claim="c",interface="net1"'
LOST_NODES = 'dragoman_network_lost_nodes{network="lan"}'
STANDBYS = 'dragoman_fixed_address_standbys{pool="lan",address="192.0.2.53"}'
SHARED_RDMA = 'device="mlx5_0",port="1"'


def agent(name, values=ONE):
    labels = f'{{job="dragoman-agent",node="{name}"}}'
    gauges = {f"{metric}{labels}": values for metric in ("up", "dragoman_ready", "dragoman_config_valid")}
    return gauges | {f"dragoman_pods_waiting{labels}": values.replace("1", "0")}


def of_agent(metric, values, labels=""):
    return {f"dragoman_{metric}{{{AGENT}{labels and ','}{labels}}}": values}


def leader(values):
    return {f"up{{{CONTROLLER}}}": values, f"dragoman_controller_leader{{{CONTROLLER}}}": values}


def lan_pool(free, size=100):
    gauges = {"size": size, "free": free}
    return {f'dragoman_address_pool_{name}{{pool="lan",family="IPv4"}}': f"{n}+0x200" for name, n in gauges.items()}


def nodes(a=ONE):
    return {'kube_node_info{node="a"}': a, 'kube_node_info{node="b"}': ONE}


HEALTHY = {
    **agent("a"),
    **agent("b"),
    **leader(ONE),
    **lan_pool(15),
    "dragoman_duplicate_addresses": ZERO,
    **of_agent("plugin_up", ONE, 'plugin="macvlan"'),
    **of_agent("devices", ONE, 'pool="lan",manager="macvlan",health="Healthy"'),
    **of_agent("devices", ZERO, 'pool="lan",manager="macvlan",health="Unhealthy"'),
    **of_agent("operation_errors_total", "3+0x200", 'operation="attach"'),
    **of_agent("rdma_retransmissions_total", "9000+30x200", SHARED_RDMA),
    'dragoman_cluster_configs{state="applied"}': ONE,
    'dragoman_cluster_configs{state="invalid"}': ZERO,
}
ON_A, ONLY_A = {"job": "dragoman-agent", "node": "a"}, {"node": "a"}
SITUATIONS = {
    "healthy": ({DESIRED: "2+0x200"} | nodes(), {}, {}),
    "agent gone": (agent("a", GONE), {"AgentMissing": ONLY_A}, {"Agents not ready": 1}),
    "agent gone from a node that exists": (
        agent("a", GONE) | nodes() | {DESIRED: "2+0x200"},
        {"AgentMissing": ONLY_A, "TooFewAgents": {}},
        {"Agents not ready": 1},
    ),
    "node removed": (agent("a", GONE) | nodes(GONE) | {DESIRED: "2 2 2 1+0x200"}, {}, {}),
    "node without an agent": ({DESIRED: "3+0x200"}, {"TooFewAgents": {}}, {"Agents not ready": 1}),
    "agent replaced": (agent("a", "1+0x33 stale _ _ 1+0x100"), {}, {}),
    "agent silent": (agent("a", GONE) | {f"up{{{AGENT}}}": ZERO}, {"AgentDown": ON_A}, {"Agents not ready": 1}),
    "agent not ready": (of_agent("ready", ZERO), {"AgentNotReady": ON_A}, {"Agents not ready": 1}),
    "controller gone": (leader(GONE), {"ControllerMissing": {"job": "dragoman-controller"}}, {"Controller": 1}),
    "no leader": ({f"dragoman_controller_leader{{{CONTROLLER}}}": ZERO}, {"NoLeader": {}}, {"Controller": 1}),
    "controller problem": (
        {'dragoman_controller_problems{reason="PluginFailed"}': ONE},
        {"ControllerProblem": {"reason": "PluginFailed"}},
        {"Controller": 1},
    ),
    "problem": (
        of_agent("problems", "2+0x200", 'reason="EmptyPool"'),
        {"NodeProblem": ONLY_A | {"reason": "EmptyPool"}},
        {"Node problems": 2},
    ),
    "problem solved": (of_agent("problems", "1+0x30 stale", 'reason="EmptyPool"'), {}, {}),
    "rejected": (of_agent("config_valid", ZERO), {"ConfigRejected": ON_A}, {"Nodes with rejected settings": 1}),
    "plugin": (of_agent("plugin_up", ZERO, 'plugin="macvlan"'), {"PluginDown": ON_A | {"plugin": "macvlan"}}, {}),
    "unhealthy": (
        of_agent("devices", "4+0x200", 'pool="lan",manager="macvlan",health="Unhealthy"'),
        {"DevicesUnhealthy": ONLY_A | {"pool": "lan"}},
        {"Unhealthy devices": 4},
    ),
    "waiting": (of_agent("pods_waiting", "3+0x200"), {"PodsWaiting": ON_A}, {"Pods waiting for devices": 3}),
    "errors": (
        of_agent("operation_errors_total", "0+1x200", 'operation="attach"'),
        {"OperationsFailing": ONLY_A | {"operation": "attach"}},
        {},
    ),
    "retransmissions": (
        of_agent("rdma_retransmissions_total", "0+90x200", SHARED_RDMA),
        {"RdmaRetransmissions": ONLY_A | {"device": "mlx5_0"}},
        {},
    ),
    "network lost": (
        {LOST_NODES: "0+0x28 1+0x100"},
        {"NetworkLostNodes": {"network": "lan"}},
        {},
    ),
    "network lost for nine minutes": ({LOST_NODES: "0+0x30 1+0x100"}, {}, {}),
    "network back": ({LOST_NODES: "1+0x30 0+0x100"}, {}, {}),
    "pool low": (lan_pool(14), {"AddressPoolLow": {"pool": "lan", "family": "IPv4"}}, {}),
    "pool exhausted": (lan_pool(0), {"AddressPoolExhausted": {"pool": "lan", "family": "IPv4"}}, {}),
    "only fixed addresses": (lan_pool(0, size=0), {}, {}),
    "standby lost": ({STANDBYS: "1+0x28 0+0x100"}, {"NoStandby": {"pool": "lan", "address": "192.0.2.53"}}, {}),
    "standby lost for nine minutes": ({STANDBYS: "1+0x30 0+0x100"}, {}, {}),
    "never a standby": ({STANDBYS: ZERO}, {}, {}),
    "duplicate": ({"dragoman_duplicate_addresses": ONE}, {"DuplicateAddress": {}}, {}),
    "invalid": (
        {'dragoman_cluster_configs{state="invalid"}': ONE},
        {"ClusterConfigNotApplied": {"state": "invalid"}},
        {},
    ),
}
"""How the series differ from ``HEALTHY``; the alerts that fire after 40 minutes; the tiles that are not 0."""


class Monitoring:
    def __init__(self, values):
        self.objects = helm.objects(helm.template(MONITORED | values))
        self.groups = self.objects["PrometheusRule/dragoman-alerts"]["spec"]["groups"]
        self.alerts = {rule["alert"]: rule for group in self.groups for rule in group["rules"]}
        self.dashboard = json.loads(self.objects["ConfigMap/dragoman-dashboard"]["data"]["dragoman.json"])
        self.panels = {panel["title"]: panel for panel in self.dashboard["panels"]}
        self.tiles = [title for title, panel in self.panels.items() if panel["type"] == "stat"]

    def query(self, title, node=".*"):
        (target,) = self.panels[title]["targets"]
        return target["expr"].replace("$node", node).replace("$network", "lan").replace("$__rate_interval", "5m")

    def firing(self, alerts, at="40m"):
        samples = {
            _labels(labels | {"alertname": f"Dragoman{name}"}): 1
            for name, each in alerts.items()
            for labels in (each if isinstance(each, list) else [each])
        }
        return check('sum without (alertstate, severity) (ALERTS{alertstate="firing"})', samples, at)


def _labels(labels):
    return "{" + ",".join(f"{key}={json.dumps(value)}" for key, value in labels.items()) + "}"


def check(query, samples, at="40m"):
    expected = [{"labels": labels, "value": value} for labels, value in samples.items()]
    return {"expr": query, "eval_time": at, "exp_samples": expected}


def scenario(name, series, checks):
    inputs = [{"series": key, "values": values} for key, values in series.items()]
    return {"name": name, "interval": "1m", "input_series": inputs, "promql_expr_test": checks}


@pytest.fixture(scope="module")
def chart():
    return Monitoring({})


def test_each_fault_raises_its_alert_and_colours_its_tile(chart, tmp_path):
    tests = []
    for name, (series, alerts, tiles) in SITUATIONS.items():
        checks = [check(chart.query(title), {"{}": tiles.get(title, 0)}) for title in chart.tiles]
        tests.append(scenario(name, HEALTHY | series, [chart.firing(alerts), *checks]))

    prometheus.run_tests(tmp_path, chart.groups, tests)

    raised = {f"Dragoman{name}" for _, alerts, _ in SITUATIONS.values() for name in alerts}
    assert raised | {"DragomanNoAgents"} == set(chart.alerts)
    assert {title for _, _, tiles in SITUATIONS.values() for title in tiles} == set(chart.tiles)


def test_a_lost_node_is_forgotten_after_an_hour_but_the_loss_of_all_agents_never(chart, tmp_path):
    unready, none = chart.query("Agents not ready"), {"NoAgents": {"job": "dragoman-agent"}}
    one = [chart.firing({}, "70m"), check(unready, {"{}": 0}, "70m")]
    one += [check(chart.query("Agents not ready", node), {"{}": count}) for node, count in (("a", 1), ("b", 0))]
    every = [chart.firing(none | {"AgentMissing": [ONLY_A, {"node": "b"}]}), chart.firing(none, "3h")]
    every += [check(unready, {"{}": 2}), check(unready, {"{}": 1}, "3h")]
    every += [check(chart.query(title), {}) for title in chart.tiles if title not in ("Agents not ready", "Controller")]
    tests = [
        scenario("one", HEALTHY | agent("a", GONE), one),
        scenario("all", agent("a", GONE) | agent("b", GONE) | leader(ONE), every),
    ]
    prometheus.run_tests(tmp_path, chart.groups, tests)


def test_every_graph_shows_its_quantity(chart, tmp_path):
    lan, lab = 'pool="lan",manager="macvlan"', 'pool="lab",manager="dummy"'
    series = {
        **of_agent("devices", ONE, f'{lan},health="Healthy"'),
        **of_agent("devices_in_use", ONE, lan),
        **of_agent("devices_consumed", f"{6 / 64}+0x200", lan),
        **of_agent("devices", "4+0x200", f'{lab},health="Healthy"'),
        **of_agent("devices_consumed", ONE, lab),
        **of_agent("operation_duration_seconds_bucket", "0+60x200", 'operation="attach",le="1.0"'),
        **of_agent("operation_duration_seconds_bucket", "0+60x200", 'operation="attach",le="+Inf"'),
        **of_agent("operation_errors_total", "0+30x200", 'operation="attach"'),
        **of_agent("problems", ONE, 'reason="EmptyPool"'),
        f"process_resident_memory_bytes{{{AGENT}}}": "5+0x200",
        f"process_resident_memory_bytes{{{CONTROLLER}}}": "9+0x200",
        f"dragoman_pod_receive_bytes_total{{{LINK}}}": "0+60x200",
        f"dragoman_pod_transmit_bytes_total{{{LINK}}}": "0+120x200",
        f'dragoman_policy_dropped_packets_total{{{LINK},direction="ingress"}}': "0+180x200",
        f'dragoman_source_check_dropped_packets_total{{{LINK},reason="mac"}}': "0+240x200",
    }
    expected = {
        "Devices": {'{pool="lan",health="Healthy"}': 1, '{pool="lab",health="Healthy"}': 4},
        "Devices in use": {'{pool="lan"}': 6 / 64, '{pool="lab"}': 1 / 4},
        "Latency, 99th percentile": {'{operation="attach"}': 0.99},
        "Errors": {'{operation="attach"}': 0.5},
        "Problems": {'{reason="EmptyPool"}': 1},
        "Agent memory, top 10": {f"process_resident_memory_bytes{{{AGENT}}}": 5},
        "Received by pod, top 10 (needs monitoring.trafficCounters)": {'{namespace="red",pod="p"}': 8},
        "Sent by pod, top 10 (needs monitoring.trafficCounters)": {'{namespace="red",pod="p"}': 16},
        "Dropped by network policy, top 10": {'{namespace="red",pod="p",direction="ingress"}': 3},
        "Dropped by the source check, top 10": {'{namespace="red",pod="p",interface="net1",reason="mac"}': 4},
    }
    of_hardware = {
        "RDMA: received": ("rdma_receive_bytes", 8),
        "RDMA: sent": ("rdma_transmit_bytes", 8),
        "RDMA: retransmissions": ("rdma_retransmissions", 1),
        "VFs under vfio: received": ("vf_receive_bytes", 8),
        "VFs under vfio: sent": ("vf_transmit_bytes", 8),
    }
    for rate, (title, (metric, factor)) in enumerate(of_hardware.items(), 1):
        series |= of_agent(f"{metric}_total", f"0+{60 * rate}x200", 'namespace="red",pod="p",device="d",network="lan"')
        expected[f"{title}, top 10"] = {'{node="a",namespace="red",pod="p",device="d"}': rate * factor}
    for rate, counter in enumerate(("bytes", "errors", "drops"), 1):
        for network, direction in itertools.product(("lan", "wan"), ("receive", "transmit")):
            labels = f'namespace="red",pod="{network}",network="{network}"'
            series |= of_agent(f"pod_{direction}_{counter}_total", f"0+{60 * rate}x200", labels)
    for title in [title for title in expected if " by pod, " in title]:
        expected[title] |= {f'{{namespace="red",pod="{network}"}}': 8 for network in ("lan", "wan")}
    expected |= {
        "Network: received (needs monitoring.trafficCounters)": {'{network="lan"}': 8 * (1 + 4)},  # a link and a VF
        "Network: sent (needs monitoring.trafficCounters)": {'{network="lan"}': 8 * (1 + 5)},
        "Network: errors by node, top 10": {'{node="a"}': 4},
        "Network: drops by node, top 10": {'{node="a"}': 6},
    }
    checks = [check(chart.query(title), samples) for title, samples in expected.items()]
    checks += [check(chart.query(title, "b"), {}) for title in expected]
    pools = {"Address pools: taken, top 10": 0.75, "Address pools: free addresses, bottom 10": 25}
    checks += [check(chart.query(title), {'{pool="lan",family="IPv4"}': value}) for title, value in pools.items()]
    free = "Address pools: free addresses of the network"
    checks.append(check(chart.query(free), {'{family="IPv4"}': 25}))

    prometheus.run_tests(tmp_path, [], [scenario("graphs", series | lan_pool(25), checks)])

    assert {*expected, *pools, free, "Network $network", "Address pools", "RDMA and vfio", *chart.tiles} == set(
        chart.panels
    )


def test_a_release_without_a_controller_does_not_miss_it():
    chart = Monitoring({"controller.enabled": False})
    assert "controller" not in json.dumps([chart.groups, chart.dashboard]).lower()
    assert "dragoman_address_pool" not in json.dumps([chart.groups, chart.dashboard])
    assert chart.objects["ServiceMonitor/dragoman-agent"]["spec"]["serviceDiscoveryRole"] == "EndpointSlice"


def used_labels(query, text):
    """Yield each metric of a query with the labels that select it, group it or are printed from it."""
    grouped = ",".join(re.findall(r"\b(?:by|on) \(([^)]*)\)", query))
    common = {*re.findall(r"\w+", grouped), *re.findall(r"(?:\$labels\.|\{\{)(\w+)", text)}
    for name, selector in re.findall(r"\b((?:dragoman|process)_\w+)(\{[^}]*\})?", query):
        yield name, common | set(re.findall(r"(\w+)[=!]", selector)), dict(re.findall(r'(\w+)=~?"([^"$]*)"', selector))


@pytest.mark.extended
def test_real_processes_export_every_metric_and_label_that_is_used(chart, case, tmp_path):
    case.agent.settings["monitoring"] = {"trafficCounters": True}
    case.agent.settings["pools"].append({"name": "empty", "filter": {"ifNames": ["none"]}})
    flows.install_crd(case.node)
    case.create(flows.policy("all", {flows.FOR_CLASS: "shared"}, {}, []))
    case.agent.restart()
    checked = objects.config({"linkPlugins": {"sourceCheck": {"netRaw": "allow"}}})
    case.create(objects.claim("nic", objects.request("net", "shared"), config=[checked]))
    case.create(objects.pod("red", objects.of_claim("nic")))
    configs.install(case.node)
    crds = [f"--filename={path}" for path in (helm.DEPLOY / "crds").glob("address*.yaml")]
    case.node.kubectl("apply", "--server-side", "--force-conflicts", *crds)
    case.node.kubectl("wait", "--for=condition=Established", "--timeout=100s", *crds)
    case.node.kubectl("apply", "--filename=-", stdin=json.dumps(address_pool("monitored", "198.18.0.0/24")))
    running = controller.Controller(case.node)
    # A problem's series exists only while there is one.
    running.part.env["DRAGOMAN_PLUGIN_CONFIGS__POOL_STATUS__GRACE_SECONDS"] = "-1"
    try:
        running.start()
        case.running("red")
        case.until(lambda: "dragoman_cluster_configs" in str(running.metrics()), "the controller leads")
        case.until(lambda: "dragoman_address_pool_free" in str(running.metrics()), "the pool is counted")
        exported = "".join(f"{name} {value}\n" for name, value in running.metrics().items())
        exported += case.agent.ask("metrics")
    finally:
        case.api.delete_crds(flows.POLICY_CRD)
        running.terminate()
        del case.node.parts["controller"]
        case.node.kubectl("delete", "addresspools", "monitored")
        case.api.delete_crds("nodeconfigs.dragoman.dev", "clusterconfigs.dragoman.dev")
    families = text_string_to_metric_families(exported)
    samples = [sample for family in families for sample in family.samples]
    relabelings = chart.objects["ServiceMonitor/dragoman-agent"]["spec"]["endpoints"][0]["relabelings"]
    added = {each["targetLabel"] for each in relabelings}

    queries = [(rule["expr"], json.dumps(rule["annotations"])) for rule in chart.alerts.values()]
    queries += [(each["expr"], each.get("legendFormat", "")) for p in chart.panels.values() for each in p["targets"]]
    for name, labels, values in (used for query in queries for used in used_labels(*query)):
        if name.startswith(("dragoman_rdma_", "dragoman_vf_", "dragoman_fixed_")):
            continue  # they need hardware or a standby, so their plugins' tests check names and labels
        found = [sample.labels for sample in samples if sample.name == name]
        assert any(labels <= each.keys() | added for each in found), f"no {name} with {labels}"
        for label in values.keys() - added:
            assert set(values[label].split("|")) <= {each[label] for each in found}, f"{name} {label}"

    scraped = {
        f"{sample.name}{_labels(sample.labels | ON_A)}": f"{sample.value}+0x50"
        for sample in samples
        if sample.name.startswith("dragoman_devices") and sample.labels["pool"] == "shared"
    }
    one_share = check(chart.query("Devices in use"), {'{pool="shared"}': 1 / 16})
    prometheus.run_tests(tmp_path, [], [scenario("one of 16 shared links", scraped, [one_share])])
