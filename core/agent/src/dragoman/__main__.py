"""``python -m dragoman``, for when the script is not on the PATH."""

from dragoman.cli.main import main

main(prog_name="dragoman")
