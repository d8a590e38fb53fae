# pip install pre-commit tox && pre-commit install
# The hooks run tox's environments, so that the tools have the same versions and options as in CI.
repos:
  - repo: local
    hooks:
      - id: ruff
        name: ruff's fixes and format
        entry: tox run -qq -e fix --
        language: system
        types: [python]
        require_serial: true
      - id: imports
        name: import rules
        entry: tox run -qq -e imports
        language: system
        files: /(src|released)/.*\.py$|^\.importlinter$
        pass_filenames: false
      - id: generated
        name: generated files
        entry: tox run -qq -e generated
        language: system
        exclude: (^|/)tests/
        pass_filenames: false
      - id: actionlint
        name: GitHub workflows
        entry: actionlint
        language: golang
        additional_dependencies: [github.com/rhysd/actionlint/cmd/actionlint@v1.7.12]
        files: ^\.github/workflows/
