"""Compares the kernel, the reports and what the user has written.

What a new pod would get is not computed the way Dragoman does: a *probe* pod is started, and its link is read.
"""

from collections import Counter

from tests.e2e.histories.observed import without_prefixes
from tests.e2e.setups.multus import KEY


def check_no_duplicates(links):
    present = filter(None, links.values())
    held = Counter((link.shape.parent, ip) for link in present for ip in without_prefixes(link.addresses))
    twice = [(parent, ip) for (parent, ip), count in held.items() if parent and count > 1]
    assert not twice, f"held twice: {twice}"


def check_stable_address(history, name):
    """Call this when the pod has started."""
    pod = history.pods[name]
    if pod.has_named_claim and pod.network.stable_pool:
        kept = history.kept.setdefault(name, pod.link.addresses)
        assert pod.link.addresses == kept, f"pod {name} had the stable {set(kept)}, and has {set(pod.link.addresses)}"


async def probe_errors(history, probe):
    """Return how a probe differs from the network as it is written: in its link, or in why it cannot start."""
    harness, obstacles = history.harness, history.network.obstacles(history.parents)
    if harness.phase(probe) == "Running":
        links = history.links(probe)
        check_no_duplicates(links)
        if obstacles:
            return [f"a new pod starts despite {obstacles}"]
        link, promised = links[probe], history.network.promised(history.parents)
        return [] if link and link.shape == promised else [f"a new pod gets {link}, not {promised}"]

    told = history.refusal(probe)
    if not obstacles:
        return [f"a new pod does not start: {told}"]
    if not _names_any(told, obstacles):
        told = (await harness.run("explain", "pod", probe)).out
    return [] if _names_any(told, obstacles) else [f"a new pod is not told of {obstacles}: {told}"]


def report_errors(history, reports):
    """Yield what is wrong with the running pods and their reports. A probe has confirmed what new pods get."""
    links = history.links()
    check_no_duplicates(links)
    yield from _reservation_errors(history)
    for name, pod in history.pods.items():
        link = links[name]
        errors = [
            *_link_errors(history, pod, link),
            *_view_errors(link, reports.views(history.harness, name)),
            *_advice_errors(history, pod, link, reports.advice(name)),
        ]
        if link and link.shape.mtu < pod.network.mtu and not history.harness.events(name, "MtuLowered"):
            errors.append(f"no event says that its MTU is {link.shape.mtu}, not {pod.network.mtu}")
        yield from (f"pod {name}: {error}" for error in errors)


def _reservation_errors(history):
    """A pod may get a freed address again by luck, so the reservation itself is checked too."""
    stored = history.harness.api.stored("addressreservations")
    reserved = without_prefixes(address for body in stored for address in body["spec"].get("addresses", ()))
    for name, addresses in history.kept.items():
        if lost := without_prefixes(addresses) - reserved:
            yield f"pod {name}: its stable {lost} is no longer reserved"


def _link_errors(history, pod, link):
    """While its parent exists, a pod has the link that it started with, and as much of its MTU as fits."""
    started = pod.link
    if (parent_mtu := history.parents.get(started.shape.parent)) is None:
        return
    mtu = min(started.shape.mtu, parent_mtu) if pod.network.manager == "macvlan" else started.shape.mtu
    if link and not pod.network.mtu and mtu < link.shape.mtu <= parent_mtu:
        mtu = link.shape.mtu  # A link that is restored without a written MTU takes that of its new parent.
    expected = started._replace(shape=started.shape._replace(mtu=mtu))
    if link != expected:
        yield f"it has {link}, not {expected}"


def _view_errors(link, views):
    actual = {"addresses": set(), "mac": None, "mtu": None}
    if link:
        actual = {"addresses": without_prefixes(link.addresses), "mac": link.mac, "mtu": link.shape.mtu}
    for report, view in views.items():
        # The annotation keeps a lost link until it is restored: whereabouts frees any address that is not listed there.
        if report == KEY and not link:
            continue
        if any(actual[key] != value for key, value in view.items()):
            yield f"{report} shows {view}, and the kernel has {actual}"


def _advice_errors(history, pod, link, advice):
    network = history.network
    # A pod of a network that has since been renamed still asks for the old name.
    if network.obstacles(history.parents) or pod.network.name != network.name:
        if says_to_recreate(advice):
            yield f"it could not start again, and status says: {advice}"
    elif link and link.shape.parent:
        is_outdated = link.shape != network.promised(history.parents) or _loses_address(pod, network)
        if is_outdated and not says_to_recreate(advice):
            yield f"it has {link} and new pods get {network.promised(history.parents)}, but status says: {advice!r}"
        elif advice and not is_outdated:
            yield f"it has what new pods get, and status says: {advice}"


def _loses_address(pod, network):
    """Return whether the pool no longer has the pod's address, or is stable and has not reserved it."""
    is_reserved = pod.network.stable and pod.network.pool == network.pool
    is_unreserved = network.stable and pod.has_named_claim and not is_reserved
    return is_unreserved or not all(map(network.contains, pod.link.addresses))


def says_to_recreate(advice):
    return "recreate " in advice


def _names_any(text, words):
    return any(word in text for word in words)
