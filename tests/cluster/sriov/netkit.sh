#!/bin/sh
# The guest's CNI plugin. A pod's eth0 is the peer of a netkit pair, because only those can lease RX queues.
set -eu
ipam=${CNI_PATH%%:*}/host-local
port=$(printf 'nk%.12s' "${CNI_CONTAINERID:-}")
[ "$CNI_COMMAND" != DEL ] || [ ! -e "/sys/class/net/$port" ] || ip link delete "$port"
[ "$CNI_COMMAND" = ADD ] || exec "$ipam"

lease=$("$ipam")
field() {
    rest=${lease#*\""$1"\": \"}
    echo "${rest%%\"*}"
}
address=$(field address)
ip link add "$port" up master cni0 numrxqueues 4 type netkit mode l2 peer name "$CNI_IFNAME" numrxqueues 4 netns "$CNI_NETNS"
nsenter --net="$CNI_NETNS" ip -batch - <<END
link set $CNI_IFNAME up
address add $address dev $CNI_IFNAME
route add default via $(field gateway)
END
printf '{"cniVersion": "1.0.0", "interfaces": [{"name": "%s", "sandbox": "%s"}], "ips": [{"address": "%s", "interface": 0}]}' \
    "$CNI_IFNAME" "$CNI_NETNS" "$address"
