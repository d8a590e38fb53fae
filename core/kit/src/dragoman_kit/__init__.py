"""The library that Dragoman's plugins build on. Import from its modules, such as ``dragoman_kit.managers``."""
