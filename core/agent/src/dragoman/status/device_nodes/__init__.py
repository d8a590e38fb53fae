"""Warns a pod of device nodes that none of its containers gets, and of their variables that are overwritten."""
