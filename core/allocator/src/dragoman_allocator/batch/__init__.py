"""The command ``dragoman-allocator batch``, which makes the library usable from any language.

It reads one JSON object per line and writes one response per line. The object's ``kind`` selects the module that
answers it (see ``kinds``). The package's README lists the fields.
"""
