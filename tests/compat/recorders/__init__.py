"""Record what a release stores. They run in that release's checkout; ``tests/compat/README.md`` has the commands."""
