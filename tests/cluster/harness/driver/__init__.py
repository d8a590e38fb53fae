"""Dragoman on a node, without the chart: its processes, commands and configuration."""
