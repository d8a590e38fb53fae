"""The differential test of the Multus translation: one network goes to the real CNI plugins and to a real agent.

test_plugins.py runs the cases that any kernel can, and tests/lab/test_cni_plugins.py the others. Both compare
links and tables. test_flows.py compares packets.

test_daemons.py and test_advice.py are not part of CI. They need root, and the packages wireguard-tools, wireguard-go,
openvpn, frr, keepalived and nftables.
"""
