"""Bonds in the pod."""
