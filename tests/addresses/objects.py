"""Objects that the tests of address pools share."""

NODES = "/api/v1/nodes"


def address_pool(name, *ranges, **spec):
    """Each range is a CIDR or a whole entry."""
    entries = [{"cidr": each} if isinstance(each, str) else each for each in ranges]
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": name}}
    return head | {"spec": {"ranges": entries, **spec}}


def node_object(name):
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}
