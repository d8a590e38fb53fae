"""Which notices are repeated, and what becomes of a refused event."""

import logging

import pytest

from dragoman_hookspecs import ApiRefused
from dragoman_kit.controllers import Notice, Notices

WAITING = Notice("v1", "Pod", "shop", "web", "uid", "Waiting", "it waits")
CHANGED = WAITING._replace(reason="Changed")


class Events(list):
    """An API server that takes events, except in the namespace ``closing``."""

    def create(self, path, body):
        if "/closing/" in path:
            raise ApiRefused("the namespace is being terminated", status=403)
        self.append(body["reason"])


def test_only_a_notice_that_repeats_asks_for_another_call():
    events = Events()
    notices = Notices(events, repeats=lambda each: each == WAITING)
    assert notices.report("web", [CHANGED]) is None
    assert notices.report("web", [CHANGED, WAITING]) == pytest.approx(600)
    assert events == ["Changed", "Waiting"]


def test_a_refusal_is_raised_unless_there_is_a_logger(caplog):
    events, found = Events(), [WAITING._replace(namespace="closing"), CHANGED]
    with pytest.raises(ApiRefused):
        Notices(events).report("web", found)
    Notices(events, logger=logging.getLogger(__name__)).report("web", found)
    assert (events, "closing/web: the namespace is being terminated" in caplog.text) == (["Changed"], True)
