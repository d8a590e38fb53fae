"""Runs the demo."""

import sys

from dragoman_testkit.sandbox.demo import main

if __name__ == "__main__":
    sys.exit(main())
