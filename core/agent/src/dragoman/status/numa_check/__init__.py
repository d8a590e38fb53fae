"""Warns a pod whose exclusive CPUs and NIC are on different NUMA nodes."""
