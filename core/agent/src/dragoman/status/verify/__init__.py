"""``dragoman allocations --verify``: compares the ledger with the kernel, the kubelet and the claims."""
