"""Tests of the chart, and of the agent as its DaemonSet, on a node of their own."""
