"""Settings: layered files, the node's NodeConfig object and the environment, checked once into one frozen object.

loaded = Source(Path("/etc/dragoman/settings.yaml"), environ=os.environ).load()
loaded.settings.driver_name
"""

lazy from dragoman.settings.environment import SectionSchemas
lazy from dragoman.settings.errors import LayeredFault, SettingsError
lazy from dragoman.settings.files import DEFAULT_FILE
lazy from dragoman.settings.loading import Loaded, Source, check_file
lazy from dragoman.settings.model import Limits, Paths, Settings

__all__ = [
    "DEFAULT_FILE",
    "LayeredFault",
    "Limits",
    "Loaded",
    "Paths",
    "SectionSchemas",
    "Settings",
    "SettingsError",
    "Source",
    "check_file",
]
