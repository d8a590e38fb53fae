"""The released name of ``responder``."""

from dragoman_pool_status.responder import *  # noqa: F403 - an alias of the whole module
from dragoman_pool_status.responder import Responder

Answering = Responder
