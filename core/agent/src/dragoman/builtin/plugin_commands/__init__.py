"""Adds the commands of installed plugins, such as ``dragoman explain``, to the program."""
