"""The link plugin that drops a pod's frames with the tags of closed VLANs. The agent says for which links."""

from dragoman_hookspecs import AttachLink, CheckLink, Context, InvalidConfig, hookimpl
from dragoman_kit import files
from dragoman_kit.netlink import step
lazy from dragoman_kit.pod import drop_vlan_tags


class ClosedVlans:
    """Loads, changes and removes the rule of a link."""

    def __init__(self, context: Context) -> None:
        self._has_rules = context.state_dir / "closed-vlans"
        """A marker file, created before the node's first rule.

        Without it there is nothing to remove, and looking for a rule would make the kernel load nftables.
        """

    @hookimpl
    def check_link(self, request: CheckLink) -> InvalidConfig:
        """Refuse parameters that name the plugin."""
        return InvalidConfig.at("linkPlugins.closedVlans", "is not a parameter, because the Networks decide; remove it")

    @hookimpl
    def before_attach(self, request: AttachLink) -> None:
        """Make the link's rule drop ``request.closed_vlans``."""
        if request.closed_vlans and not self._has_rules.exists():
            with step("prepare the filter of VLAN tags"):
                files.write_atomic(self._has_rules, b"", durable=False)  # A power loss ends the rules too.
        if self._has_rules.exists():
            drop_vlan_tags(request.link.netns, request.link.interface, request.closed_vlans)
