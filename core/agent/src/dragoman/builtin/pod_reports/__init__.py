"""Calls ``report_pod`` of the writers, and holds a pod back until that has succeeded."""
