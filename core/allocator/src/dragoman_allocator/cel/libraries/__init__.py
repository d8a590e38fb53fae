"""The functions that CEL expressions can call: those of Kubernetes' base environment, and those that DRA adds.

Each module is one library. Its ``OVERLOADS`` declare the signatures of its functions, mostly with their
implementations. Its optional ``SINGLETONS`` are implementations that serve all signatures of a function.
"""

from dragoman_allocator import _saturating
from dragoman_allocator.cel.functions import Function, table
from dragoman_allocator.cel.libraries import (
    authorization,
    conversions,
    formats,
    formatting,
    lists,
    network,
    optionals,
    quantities,
    standard,
    strings,
    times,
    urls,
)

_LIBRARIES = (
    standard,
    conversions,
    times,
    strings,
    formatting,
    lists,
    optionals,
    quantities,
    network,
    urls,
    formats,
    authorization,
)


def functions(*, includes: bool = True, since_1_38: bool = False, stored: bool = True) -> dict[str, Function]:
    """Return all functions by name. The argument ``includes`` says whether the function of that name is among them.

    The function that 1.38 adds, ``isMask``, is only for expressions that are already ``stored``, because new ones must
    still compile after a rollback to 1.37.
    """
    overloads = [overload for library in _LIBRARIES for overload in library.OVERLOADS]
    if since_1_38:
        # Kubernetes 1.38 parses quantities by other rules, so the two functions that parse them are replaced.
        overloads = [overload for overload in overloads if overload.function not in ("quantity", "isQuantity")]
        overloads += quantities.constructors(_saturating.parse_text)
        if stored:
            overloads.append(network.IS_MASK)
    if not includes:
        overloads = [overload for overload in overloads if overload.function != "includes"]

    singletons = {name: run for library in _LIBRARIES for name, run in getattr(library, "SINGLETONS", {}).items()}
    return table(overloads, singletons)
