"""Compile and evaluate the CEL expressions of device selectors and derived attributes (KEP-4381, KEP-6080).

``Environment.compile`` returns a ``Program``, which gives the same results, errors and cost as the scheduler of
Kubernetes 1.37. An expression is parsed into a tree (``parser``), type-checked (``checker``), and turned into nested
Python closures (``plan``). *Upstream* is cel-go, the implementation that Kubernetes uses.

The parser, checker and evaluator are our own, because no CEL engine for Python can be given Kubernetes' macros, types,
defaults and costs. README.md in this folder says what was tried, how the modules fit, and which expressions are
refused.
"""

from dragoman_allocator.cel.environment import Environment, Program
from dragoman_allocator.cel.errors import Aborted, CompileError, EvaluationError, RefusedError

__all__ = ["Aborted", "CompileError", "Environment", "EvaluationError", "Program", "RefusedError"]
