#!/bin/sh
# What an init system would do on the node. guest.py sets the variables.
set -eu
modprobe --all virtio_blk ext4 rdma_rxe rdma_ucm
mount -t configfs configfs /sys/kernel/config

# Settings and logs are in the host's folder. State needs a real file system, for overlays and locks.
mount --bind /run/lab "$DISK"
mount --bind "$DISK/log" /var/log
mount -t ext4 -o noatime /dev/vda /var/lib
mount --make-rshared /
cat /proc/sys/kernel/random/boot_id >"$DISK/boot_id"
echo 128 >/proc/sys/vm/nr_hugepages

for card in $CARDS; do
    for link in /sys/class/net/eth*; do
        read -r mac <"$link/address"
        [ "$mac" != "${card#*=}" ] || ip link set "${link##*/}" name "${card%=*}" up
    done
done
echo "1 1 8" >/sys/bus/netdevsim/new_device
ip link set "$(ls /sys/bus/netdevsim/devices/netdevsim1/net)" name sim0 up
rdma link add rxe0 type rxe netdev virt0
echo "$NETWORK" | ip -batch -
echo 1 >/proc/sys/net/ipv4/ip_forward

# Go's idle threads spin, and its monitor wakes every few microseconds. Both are expensive under emulation.
export GOMAXPROCS=1 GOGC=300
echo 20000000 >/proc/$$/timerslack_ns
supervise() {
    while true; do sh -c "echo \$\$ >/run/$1.pid; exec $2" || sleep 5; done >>"$DISK/logs/$1.log" 2>&1
}
supervise containerd "$CONTAINERD" &
until [ -S /run/containerd/containerd.sock ]; do sleep 1; done
supervise kubelet "$KUBELET"
