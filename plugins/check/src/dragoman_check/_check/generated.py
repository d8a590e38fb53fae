"""Checks an object from which a controller generates others, its *source*, by checking what it would generate.

The generated objects join the input, so that pods, claims and other pools are checked against them. ``Results`` reports
their findings at the source. A dump also has the *stored* versions, which contribute their age and status.
"""

from functools import cached_property

from dragoman.settings.installed import Installed
from dragoman_check._check.objects import Objects
from dragoman_check._check.plugin_kinds import PluginKinds
from dragoman_check._check.references import References
from dragoman_check._check.results import Results
from dragoman_check._check.settings import SettingsInputs
from dragoman_hookspecs import DeviceManager, Fault, GeneratedObject, InvalidConfig, JsonObject, ObjectGenerator
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.generated import selectors
from dragoman_kit.json_access import object_at, text_at

type _Identity = tuple[str, str, str]
"""An object's API version, kind and name."""


class Generated:
    """Hands generated objects to the other parts of the check. Use it once all files are read."""

    def __init__(
        self, results: Results, references: References, settings: SettingsInputs, objects: Objects, plugins: PluginKinds
    ) -> None:
        self._results = results
        self._references = references
        self._settings = settings
        self._objects = objects
        self._plugins = plugins
        self._generators = [each.generator for each in plugins.source_kinds]
        self._stored: dict[_Identity, JsonObject] = {}
        self._accepted: list[tuple[ObjectGenerator, Manifest]] = []

    def has_source(self, body: JsonObject) -> bool:
        """Return whether an object is marked as generated. This also works while files are read."""
        return any(_source_name(generator, body) for generator in self._generators)

    def adopt(self, stored: JsonObject) -> bool:
        """Let the source of a stored object stand for it; return False if the source is not in the input."""
        if not any((each.annotation, _source_name(each, stored)) in self._source_names for each in self._generators):
            return False
        self._stored[_identity(stored)] = stored
        return True

    def add_fragments(self, driver: str) -> None:
        """Report the errors of the sources themselves, and add their fragments to the settings."""
        written = {_identity(each.body) for each in self._references.objects if not self.has_source(each.body)}
        for kind in self._plugins.source_kinds:
            for source in self._plugins.whole_objects(kind.generator.kind):
                with self._plugins.reporting_crash(kind.owner, f"check of {kind.generator.kind.kind}"):
                    self._add_source(kind.generator, source, driver, written)

    def add_others(self, driver: str, installed: Installed) -> None:
        """Add the classes and pools. They come after the settings, which may name the driver."""
        types = {each.settings_key: each.type for each in installed.descriptors if isinstance(each, DeviceManager)}
        for generator, source in self._accepted:
            for generated in generator.generate(source.body, driver):
                if generated.body["kind"] == kinds.CONFIG_FRAGMENTS.kind:
                    continue
                body = self._as_stored(generated.body, source)
                if generated.manager:
                    of_manager = {"deviceManager": types.get(generated.manager, generated.manager)}
                    narrowed = [*body["spec"]["selectors"], *selectors(of_manager, {}, driver)]
                    body["spec"] = body["spec"] | {"selectors": narrowed}
                self._add_object(Manifest(source.source, body), source, generated)

    @cached_property
    def _source_names(self) -> set[tuple[str, str]]:
        """The name of each source, after the annotation that refers to it."""
        return {
            (generator.annotation, text_at(source.body, "metadata", "name"))
            for generator in self._generators
            for source in self._plugins.whole_objects(generator.kind)
        }

    def _add_source(self, generator: ObjectGenerator, source: Manifest, driver: str, written: set[_Identity]) -> None:
        try:
            outputs = generator.generate(source.body, driver)
        except InvalidConfig as error:
            self._results.add(source, error.faults)
            return

        if taken := written.intersection(_identity(generated.body) for generated in outputs):
            _, kind, name = max(taken)
            advice = f"give the {generator.kind.kind} another name, or remove the {kind}"
            self._results.add(source, [Fault("metadata.name", f"is taken by the hand-written {kind} {name}; {advice}")])
            return

        self._accepted.append((generator, source))
        for generated in outputs:
            if generated.body["kind"] == kinds.CONFIG_FRAGMENTS.kind:
                place = self._settings.add_object(source.source, generated.body)
                self._results.redirect(place, source, generated)
                self._results.checked -= 1  # the settings will count it, but only the source is a document

    def _add_object(self, manifest: Manifest, source: Manifest, generated: GeneratedObject) -> None:
        self._results.redirect(manifest, source, generated)
        self._references.add_object(manifest)
        self._plugins.add_matching(manifest)
        if self._objects.add(manifest):
            self._results.checked -= 1
        self._plugins.share(manifest)

    def _as_stored(self, body: JsonObject, source: Manifest) -> JsonObject:
        """Return a copy with the age and the status that the object has in the cluster, if the input shows those."""
        stored = self._stored.get(_identity(body), {})
        created = text_at(source.body, "metadata", "creationTimestamp")
        age = {"creationTimestamp": created} if created else {}
        return stored | body | {"metadata": age | object_at(stored, "metadata") | body["metadata"]}


def _source_name(generator: ObjectGenerator, body: JsonObject) -> str:
    return text_at(body, "metadata", "annotations", generator.annotation)


def _identity(body: JsonObject) -> _Identity:
    return text_at(body, "apiVersion"), text_at(body, "kind"), text_at(body, "metadata", "name")
