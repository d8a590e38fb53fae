"""The options and output of each command. ``dragoman.cli.lazy`` imports a module when its command runs."""
