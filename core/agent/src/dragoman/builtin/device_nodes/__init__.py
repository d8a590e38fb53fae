"""Warns a pod of device nodes that none of its containers gets."""
