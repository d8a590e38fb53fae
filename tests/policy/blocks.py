"""Many policies with many blocks, in the shape of a public load test. All select every pod."""

from tests.policy.sites import addresses, policy

BLOCKS, PORTS = 450, (22, 443)
LISTED, STRANGER = 1, 130
"""Host numbers of the outside host."""


def zones(count, *, distinct):
    """Yield policies, of which every other is for ingress. Only the last lists a host of the site."""
    for number in range(count):
        second = number % 256 if distinct else 0
        first = 11 + 2 * (number // 256) if distinct else 11
        cidrs = [f"{first + each // 256}.{second}.{each % 256}.0/{25 + each % 7}" for each in range(BLOCKS)]
        cidrs += [f"{addresses(LISTED)[0]}/32"] if number == count - 1 else []
        kind, key = (("Ingress", "from"), ("Egress", "to"))[(count - 1 - number) % 2]
        rule = {"ports": [{"port": each} for each in PORTS], key: [{"ipBlock": {"cidr": each}} for each in cidrs]}
        yield policy(f"zone-{number}", {"podSelector": {}, "policyTypes": [kind], kind.lower(): [rule]})
