"""Kubernetes objects that the tests of several packages share."""
