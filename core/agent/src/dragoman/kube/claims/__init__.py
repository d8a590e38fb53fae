"""Reads ResourceClaims and writes their device status."""
