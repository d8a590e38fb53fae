"""What a controller tells the nodes, and itself, in the annotations of a ConfigFragment or an AddressPool.

``FragmentAnnotations`` and ``PoolAnnotations`` read them, as any release has stored them. A new fact for the nodes gets
no annotation of its own. It becomes a field of the object's *record*, a ``FragmentRecord`` or a ``PoolRecord``, which
``with_record`` stores as JSON in one annotation. A change of the record is no edit of the object.
"""

from dragoman_kit.annotations._readers import (
    DRIVER_ANNOTATION,
    NODE_SELECTOR_ANNOTATION,
    SERVED_ANNOTATION,
    FragmentAnnotations,
    GeneratedAnnotations,
    PoolAnnotations,
    ServedClass,
)
from dragoman_kit.annotations._record import RECORD_ANNOTATION, ClosedWire, FragmentRecord, PoolRecord, with_record

__all__ = [
    "DRIVER_ANNOTATION",
    "NODE_SELECTOR_ANNOTATION",
    "RECORD_ANNOTATION",
    "SERVED_ANNOTATION",
    "ClosedWire",
    "FragmentAnnotations",
    "FragmentRecord",
    "GeneratedAnnotations",
    "PoolAnnotations",
    "PoolRecord",
    "ServedClass",
    "with_record",
]
