"""What a policy change does to an open connection, by the plugin's promises. It imports nothing of Dragoman."""

from dataclasses import replace

FIRST_EPHEMERAL_PORT = 32768


def opposite(connection):
    """Return the flow that the server's packets would be as a new connection."""
    flow = connection.flow
    return replace(flow, source=flow.destination, destination=flow.source, port=connection.client_port)


def expected(cluster, connection, tracked):
    """Return for each turn whether its message must arrive after a change, or None if it may.

    ``tracked`` has the ends whose pods have been filtered since the connection opened, and so know its direction.
    """
    flow = connection.flow
    if flow.protocol == "TCP":
        return [cluster.allows(flow)] * 3
    if flow.port == connection.client_port:
        return _between_equal_ports(cluster, connection)
    if cluster.allows(flow):
        return _allowed_udp(connection, cluster.filtered(flow) - tracked)
    return _forbidden_udp(cluster, connection, tracked)


def _between_equal_ports(cluster, connection):
    """Each end is a client too."""
    forbidding = {"client": cluster.forbidding(connection.flow), "server": cluster.forbidding(opposite(connection))}
    if forbidding["client"] & forbidding["server"]:
        return [False] * 3
    if all(forbidding.values()):  # hole punching: each filter takes the other end's datagram for a reply
        return [None] * 3
    return [None if forbidding[connection.first] else True, True, True]


def _allowed_udp(connection, newly_filtered):
    flow = connection.flow
    if not newly_filtered:
        return [True] * 3
    if flow.port >= FIRST_EPHEMERAL_PORT:  # nothing shows which end is the client
        return [None] * 3
    is_evident = connection.connected and flow.destination not in newly_filtered
    return [True if connection.first == "client" or is_evident else None, True, True]


def _forbidden_udp(cluster, connection, tracked):
    """A pod that does not know the direction may take the server's datagram for the first of a new connection."""
    flow = connection.flow
    forbidding = cluster.forbidding(flow)
    if forbidding & (tracked | cluster.forbidding(opposite(connection))):
        return [False] * 3
    server_is_closed = flow.destination in forbidding and flow.port < FIRST_EPHEMERAL_PORT
    return [False if side == "client" and server_is_closed else None for side in connection.turns]
