"""A program that translates a pod's networks and attaches them with the agent's own functions, without a cluster.

It also runs on release 0.1.4. Each line of its input is a JSON list of a method's name and arguments.
"""

import json
import logging
import sys
from ipaddress import ip_interface
from pathlib import Path

from dragoman.model.claims.addresses import with_addresses
from dragoman.model.claims.parameters import decode
from dragoman_hookspecs import AssignedAddresses, Link, merge_parameters
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import Leases, move_back, move_in, snapshot
from dragoman_multus._definition.generated import class_parameters
from dragoman_multus._definition.translate import translate
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.claims import claim_spec


class Attacher:
    def __init__(self, folder):
        self._leases = Leases(folder, logging.getLogger(), wait=120)
        self._prepared, self._attached = {}, {}

    def prepare(self, links, cluster_networks):
        """Return the parameters, and the notes about changed flows."""
        networks = [translate(_definition(link)) for link in links]
        attachments = parse_annotation(json.dumps([link["entry"] for link in links]), "default")
        claim = claim_spec(attachments, {network.name: network for network in networks}, "dragoman.dev")
        merged = []
        for link, network, config in zip(links, networks, claim.spec["devices"]["config"], strict=True):
            values = merge_parameters([class_parameters(network), config["opaque"]["parameters"]])
            merged.append(values)
            parameters = decode(values | {"clusterNetworks": _as_networks(cluster_networks)}, None, complete=True)
            gateways = tuple(str(span.gateway) for span in network.ipam.ranges)
            parameters = with_addresses(parameters, AssignedAddresses(addresses=tuple(link["pooled"])))
            self._prepared[parameters.pod_if_name] = network.link.parent, parameters, gateways
        notes = [note for source in (*networks, claim) for note in source.notes]
        messages = [note.message for note in notes if getattr(note, "reason", "") == "FlowChanged"]
        return {"parameters": merged, "notes": messages}

    def attach(self, name, path):
        parent, parameters, gateways = self._prepared[name]
        with Netlink() as netlink:
            netlink.add_link(name, "macvlan", link=netlink.link(parent).index, macvlan_mode="bridge")
            saved = snapshot(Link(name=name, identity=f"mac:{netlink.link(name).mac}"))
        self._attached[name] = saved, parameters
        move_in(saved, parameters, netns.identify(path), leases=self._leases, gateways=gateways)

    def detach(self, name, path):
        """Clean up after a link that was deleted."""
        saved, parameters = self._attached.pop(name)
        move_back(saved, netns.identify(path), parameters=parameters, leases=self._leases)


def _as_networks(texts):
    return [str(ip_interface(text).network) for text in texts]


def _definition(link):
    metadata = {"name": link["entry"]["name"], "annotations": link["annotations"]}
    return {"metadata": metadata, "spec": {"config": json.dumps(link["config"])}}


if __name__ == "__main__":
    attacher = Attacher(Path(sys.argv[1]))
    for line in sys.stdin:
        method, *arguments = json.loads(line)
        sys.stdout.write(json.dumps(getattr(attacher, method)(*arguments)) + "\n")
        sys.stdout.flush()
