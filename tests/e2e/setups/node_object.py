"""Changes the Node object."""


def change_node(harness, *, labels=None, addresses=()):
    node = harness.api.get("nodes", harness.node.name)
    node = harness.api.update(node | {"metadata": node["metadata"] | {"labels": labels or {}}})
    harness.api.update_status(
        node | {"status": {"addresses": [{"type": "InternalIP", "address": a} for a in addresses]}}
    )
