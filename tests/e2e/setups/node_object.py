"""Changes the Node object."""


def change_node(trial, *, labels=None, addresses=()):
    node = trial.api.get("nodes", trial.node.name)
    node = trial.api.update(node | {"metadata": node["metadata"] | {"labels": labels or {}}})
    trial.api.update_status(node | {"status": {"addresses": [{"type": "InternalIP", "address": a} for a in addresses]}})
