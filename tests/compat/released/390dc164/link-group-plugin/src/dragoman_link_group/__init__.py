"""Link plugin that puts a pod's link into an interface group, which firewall rules can match whatever its name."""

from dataclasses import dataclass

from dragoman_hookspecs import (
    AttachLink,
    Attachment,
    CheckLink,
    Context,
    DetachLink,
    InvalidConfig,
    LinkPlugin,
    VerifyLinks,
    hookimpl,
)
from dragoman_kit.pod import open_link


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupSettings:
    """``reserved``: the groups that no claim may ask for."""

    reserved: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupParameters:
    """``id``: the number of the group."""

    id: int

    def __post_init__(self) -> None:
        if not 0 < self.id < 2**31:
            raise InvalidConfig.at("id", f"must be from 1 to {2**31 - 1}, not {self.id}")


def _group(attachment: Attachment) -> int | None:
    with open_link(attachment) as (_, link):
        return link.group if link else None


def _set_group(attachment: Attachment, group: int) -> None:
    with open_link(attachment) as (netlink, link):
        if link:
            netlink.set_link(link.index, group=group)


class LinkGroup:
    """Keeps no state: each request has the parameters and the plan."""

    def __init__(self, context: Context, settings: GroupSettings) -> None:
        self.settings = settings

    @hookimpl
    def check_link(self, request: CheckLink) -> None:
        """Refuse a reserved group."""
        if request.parameters.id in self.settings.reserved:
            raise InvalidConfig.at("id", f"{request.parameters.id} is reserved on this node")

    @hookimpl
    def plan_link(self, request: AttachLink) -> dict[str, int]:
        """Record the group that the link has on the host."""
        return {"group": _group(request.link) or 0}

    @hookimpl
    def before_attach(self, request: AttachLink) -> None:
        """Set the group, which the link keeps when it moves into the pod."""
        _set_group(request.link, request.link.parameters.id)

    after_attach = before_attach  # for a link that its manager creates inside the pod

    @hookimpl
    def after_detach(self, request: DetachLink) -> None:
        """Restore the recorded group."""
        _set_group(request.link, request.link.plan["group"])

    @hookimpl
    def verify_links(self, request: VerifyLinks) -> list[str]:
        """Report the links that are in another group."""
        found = ((_group(link), link.parameters.id) for link in request.links)
        return ["" if group in (wanted, None) else f"its group is {group}, not {wanted}" for group, wanted in found]


plugin = LinkPlugin(
    type="group", settings_key="group", settings=GroupSettings, parameters=GroupParameters, create=LinkGroup
)
