"""NICs that the netdev manager lends to pods."""

import contextlib

from tests.lab.hardware import ip, sh

PF0, PF2, VIRT0 = "nic-0000-01-00-0", "nic-0000-81-00-0", "nic-0000-03-00-0"


def selecting(**selector):
    return {"deviceManagerConfigs": {"netdev": {"selectors": [selector]}}}


@contextlib.contextmanager
def configured(name):
    """Give a NIC a configuration, and yield a function that reads it back with iproute2."""
    sh(f"""ip -batch - <<END
        link set {name} mtu 1400
        address add 192.0.2.1/24 dev {name}
        address add 2001:db8::1/64 dev {name} nodad
        route add 198.51.100.0/24 via 192.0.2.2 dev {name} metric 7
        route add 203.0.113.0/24 via 192.0.2.2 dev {name} table 100
        rule add from 192.0.2.1 table 100 priority 100
        neighbour add 192.0.2.9 lladdr 02:00:00:00:00:09 dev {name}\nEND""")

    def state():
        [link] = ip(f"address show {name}")
        addresses = {(each["local"], each["prefixlen"]) for each in link["addr_info"] if each["scope"] == "global"}
        rest = sh(f"ip -4 route show table all dev {name}; ip rule; ip neighbour show dev {name} nud permanent")
        return link["mtu"], link["address"], "UP" in link["flags"], addresses, rest.replace("linkdown ", "")

    try:
        yield state
    finally:
        sh(f"ip rule del priority 100; ip neighbour flush dev {name} nud permanent || true")
