"""Tests on emulated hardware, in a virtual machine with the real agent. See docs/development/lab.md."""
