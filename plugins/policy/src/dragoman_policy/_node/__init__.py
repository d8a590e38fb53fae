"""The link plugin: keeps an nftables table in the pod for each link that a policy selects."""
