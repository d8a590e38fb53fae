"""Keeps a pod's routing in line with the addresses and routes that a link gets after it was attached."""

from dragoman_kit.pod._routing.changes import update

__all__ = ["update"]
