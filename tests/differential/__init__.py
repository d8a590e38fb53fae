"""Compares the allocator library with Kubernetes' own code, on random inputs (``worlds``).

``upstream/`` is a Go program, built on the published Kubernetes modules, that reads the same input as
``dragoman-allocator batch``. Its first build takes about ten minutes. Eviction is not compared.

    tox run -e differential                      # the tests, then 500 inputs of each kind
    tox run -e differential -- --kind allocate --count 20000 --seed 7
    tox run -e differential -- --release 1.38    # not in CI; run it after a change to the allocator's rules
    python -m tests.differential run --show ID   # one input and both answers

Every difference is our bug, with three exceptions, which a run counts:

- Upstream cannot decode the input, panics or times out. The library then only must not crash.
- Upstream's answer depends on the order of a Go map, and it returns our answer when it is asked again.
- ``known`` lists the difference.
"""
