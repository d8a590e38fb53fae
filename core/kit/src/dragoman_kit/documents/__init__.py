"""The one reader and writer of YAML and JSON text, for manifests and settings. Settings can also be TOML.

``docs/reference/commands.md`` lists the accepted forms and the limits.
"""

from dragoman_kit.documents._errors import DocumentError
from dragoman_kit.documents._settings import parse_settings
from dragoman_kit.documents._text import MAX_BYTES, parse, to_yaml
from dragoman_kit.documents._yaml_events import MAX_ALIASED_VALUES, MAX_DEPTH

__all__ = ["MAX_ALIASED_VALUES", "MAX_BYTES", "MAX_DEPTH", "DocumentError", "parse", "parse_settings", "to_yaml"]
