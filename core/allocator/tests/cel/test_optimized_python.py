"""Expressions work when Python runs with -O, which removes assert statements."""

import subprocess
import sys

PROGRAM = """
from dragoman_allocator.cel import Environment
from dragoman_allocator.objects import Device

print(Environment().compile('device.driver == "a.example.com"').evaluate("a.example.com", Device()))
"""


def test_an_operator_with_two_operands_compiles_without_asserts():
    result = subprocess.run([sys.executable, "-O", "-c", PROGRAM], capture_output=True, text=True, check=False)

    assert (result.stdout, result.stderr) == ("True\n", "")
