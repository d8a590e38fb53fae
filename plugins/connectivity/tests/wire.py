"""Reports for a network whose behaviour is a function, at sizes that no test cluster has."""

from msgspec.structs import replace

from dragoman_connectivity import _diagnosis, _plan
from dragoman_connectivity._messages import Count, Link, Reply, Result, Route
from dragoman_connectivity._model import Node, Path, Report
from dragoman_connectivity._rounds import FOLLOW_UPS, Rounds

GATEWAY = "10.0.255.254"


def node(number, *, name=None, mtu=9000, kind="macvlan", carrier=True, vlan=100, addresses=None, routes=None):
    addresses = addresses or (f"10.0.{number // 250}.{number % 250 + 1}/16", f"fd00::{number:x}/64")
    routes = routes or (Route(destination="10.0.0.0/16"), Route(destination="fd00::/64"))
    link = Link(
        name="net1",
        kind=kind,
        mac=f"02:00:00:00:00:{number:02x}",
        mtu=mtu,
        carrier=carrier,
        addresses=addresses,
        routes=routes,
    )
    return Node(name=name or f"node-{number}", link=link, parent="eth1", vlan=vlan, holders={})


def nodes(count, **options):
    return [node(number, **options) for number in range(1, count + 1)]


def works(path, lost=0, **changes):
    sent = path.target.packets
    count = Count(sent=sent, received=sent - lost if path.destination else None, answered=sent - lost) if sent else None
    sound = Result(
        passed=path.target.protocols, neighbour=True, largest=path.target.mtu, count=count, round_trip_ms=0.25
    )
    return replace(sound, **changes)


def silent(path, neighbour=False):
    return Result(failed=path.target.protocols, neighbour=neighbour)


def small(path, largest=1500):
    return works(path, largest=largest)


def without(*protocols):
    def result(path):
        passed = tuple(each for each in path.target.protocols if each not in protocols)
        return works(path, passed=passed, failed=protocols)

    return result


def fault(result, where):
    """Return a network on which the paths ``where`` have that result, and the others work."""
    return lambda path: result(path) if where(path) else works(path)


def touching(*names):
    return lambda path: bool(set(names) & set(path.ends))


def across(names):
    return lambda path: path.destination and (path.source in names) != (path.destination in names)


def measured(members, answer):
    """Run all rounds. ``answer`` gets the paths of each node, and returns the replies."""
    owners = {address.partition("/")[0]: each.name for each in members for address in each.link.addresses}

    def paths(name, targets):
        return [Path(source=name, destination=owners.get(each.address), target=each) for each in targets]

    def ask(targets):
        return answer({name: paths(name, own) for name, own in targets.items()})

    rounds = Rounds({each.name: each for each in members}, ask)
    rounds.measure(_plan.first_round(rounds.nodes, [GATEWAY]))
    for _ in range(FOLLOW_UPS):
        rounds.measure(rounds.follow_up())
    return rounds.paths


def report(members, network=works, denied_by=lambda *_: [], name="default/storage"):
    def answer(paths):
        return {name: Reply(round=1, results=tuple(map(network, own))) for name, own in paths.items()}

    by_name, paths = {each.name: each for each in members}, measured(members, answer)
    findings, gaps = _diagnosis.diagnose(by_name, paths, denied_by), list(_diagnosis.gaps(by_name, paths))
    return Report(network=name, namespace="default", nodes=members, paths=paths, findings=findings, gaps=gaps)
