"""Mutation tests of the code that decides what a pod gets."""
