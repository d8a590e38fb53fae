"""Tells ``dragoman config check`` which Multus networks the controller would refuse under the administrator's rules.

The controller's settings say which namespaces it serves, and their ``rules`` what each namespace may use. They are
applied here only if they are among the checked files.

The inputs may have the settings of several clusters, so a refusal counts only if all of them agree.
"""

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.json_access import text_at
from dragoman_kit.wording import some
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.rule_advice import how_to_share
from dragoman_multus._controller.settings import ALL, MultusSettings, may_use
from dragoman_multus._pod.annotation import Attachment
from dragoman_multus._pod.mentions import RENDER_FIRST


class Rules:
    """Checks definitions and pods against the controller's settings that were found in the input."""

    def __init__(self) -> None:
        self._serving: list[MultusSettings] = []
        """The settings that say which namespaces are served."""
        self._with_rules: list[MultusSettings] = []
        """The same, and also the settings that have only rules."""
        self._unchecked_definitions: set[str] = set()
        """The names of the definitions that have no namespace."""
        self._unchecked_uses: set[str] = set()
        """The names of the networks that pods without a namespace use."""

    def add_settings(self, sections: Sequence[JsonObject]) -> None:
        """Add the section ``multus`` of each set of settings."""
        for section in sections:
            with contextlib.suppress(InvalidConfig):
                settings = schema.decode(MultusSettings, section)
                if settings.namespaces is not None:
                    self._serving.append(settings)
                    self._with_rules.append(settings)
                elif settings.rules:
                    # This values file adds to another, which names the namespaces. Assume that all are served.
                    self._with_rules.append(replace(settings, namespaces=(ALL,)))

    def leave_to_multus(self, name: str) -> bool:
        """Return whether the definitions of this name are meant to stay with Multus."""
        return any(name in settings.left_to_multus for settings in self._with_rules)

    def check_definition(self, body: JsonObject) -> Iterator[Fault]:
        """Yield why the controller would refuse a definition that can be translated."""
        if not text_at(body, "metadata", "namespace"):
            self._unchecked_definitions.add(text_at(body, "metadata", "name"))
            return  # Kustomize or Helm decides which rule applies

        verdicts = [evaluate(body, settings, driver="") for settings in self._with_rules]
        # A ``foreign`` definition stays with Multus, which is no refusal by a rule.
        if verdicts and all(verdict.refusal and not verdict.foreign for verdict in verdicts):
            yield ConfigWarning("", f"would be refused: {verdicts[0].refusal}")

    def check_pod(self, namespace: str, attachments: Sequence[Attachment]) -> Iterator[Fault]:
        """Yield why the pods of a namespace would not get these networks."""
        if any(self.leave_to_multus(attachment.network.name) for attachment in attachments):
            return
        if not namespace:
            self._unchecked_uses.update(attachment.network.name for attachment in attachments)
            return

        if self._serving and not any(settings.serves(namespace) for settings in self._serving):
            cause = f"the chart value multus.namespaces does not cover namespace {namespace}"
            advice = f"to have Dragoman serve them, add {namespace}"
            if any(settings.coexist for settings in self._serving):
                yield ConfigWarning("networks", f"{cause}, so only Multus would attach these networks; {advice}")
            else:
                yield ConfigWarning("networks", f"{cause}, so the pod is refused; {advice}")
            return

        deciding = [settings for settings in self._with_rules if settings.serves(namespace)]
        for index, attachment in enumerate(attachments):
            owner = attachment.network.namespace
            if deciding and not any(may_use(settings, namespace, owner) for settings in deciding):
                advice = how_to_share(deciding[0], owner, namespace)
                message = f"namespace {namespace} may not use network {attachment.network}; {advice}"
                yield ConfigWarning(f"networks[{index}]", message)

    def notes(self) -> Iterator[str]:
        """Yield a note on the definitions, and one on the pods, to which the given settings could not be applied."""
        if not self._with_rules:
            return

        advice = f"if Kustomize, Flux or Helm sets it, {RENDER_FIRST}"
        if names := sorted(name for name in self._unchecked_definitions if not self.leave_to_multus(name)):
            yield f"multus.rules were not applied to definitions without a namespace ({some(names)}); {advice}"
        if names := sorted(self._unchecked_uses):
            pods = f"pods without a namespace (those that use {some(names)})"
            yield f"multus.namespaces and multus.rules were not applied to {pods}; {advice}"
