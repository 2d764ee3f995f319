"""Converts a policy's memory to and from text."""

from __future__ import annotations

import base64
import io
import pickle
import sys
import types
from typing import Any

from .files import is_beside
from .loading import SCRIPT_NAMES


class MemoryWriter(pickle.Pickler):
    """Writes a memory. Egoist stores it between decisions, because a peer's next one may run in another process."""

    def reducer_override(self, value: Any) -> Any:
        """Stores the read-only views of a problem, such as problem.costs, as dictionaries."""
        return (dict, (dict(value),)) if isinstance(value, types.MappingProxyType) else NotImplemented


class MemoryReader(pickle.Unpickler):
    """Reads a memory. It creates data only, because a memory may come from a checkpoint file."""

    ALLOWED = frozenset(
        [f"builtins.{name}" for name in ("bool", "bytearray", "complex", "dict", "float", "frozenset", "int", "list")]
        + [f"builtins.{name}" for name in ("range", "set", "slice", "str", "tuple")]
        + [f"collections.{name}" for name in ("Counter", "OrderedDict", "defaultdict", "deque")]
        + [f"numpy.{name}" for name in ("_frombuffer", "_reconstruct", "dtype", "ndarray", "scalar")]
        + ["array._array_reconstructor", "array.array", "decimal.Decimal", "fractions.Fraction", "random.Random"]
        + ["types.SimpleNamespace"]
    )

    def find_class(self, module: str, name: str) -> Any:
        if f"{module.partition('.')[0]}.{name}" in self.ALLOWED:
            return super().find_class(module, name)
        if module in SCRIPT_NAMES or (module in sys.modules and is_beside(sys.modules[module])):
            found = super().find_class(module, name)
            if isinstance(found, type) and found.__module__ == module:
                return found
        raise pickle.UnpicklingError(f"it holds {module}.{name}")


def unpacked(text: str | None) -> Any:
    """The memory that packed() was given."""
    return None if text is None else MemoryReader(io.BytesIO(base64.b64decode(text))).load()


def packed(memory: Any) -> str:
    """A memory as text. It is read back at once, so that the decision that returned an unsupported value fails."""
    buffer = io.BytesIO()
    try:
        MemoryWriter(buffer, protocol=4).dump(memory)
        text = base64.b64encode(buffer.getvalue()).decode()
        unpacked(text)
    except (pickle.PickleError, AttributeError, TypeError, RecursionError) as error:
        raise TypeError(
            f"the memory cannot be kept: {error}; it may hold numbers, strings, lists, tuples, sets, dictionaries,"
            " the containers of collections, NumPy arrays, and objects of the script's own top-level classes"
        ) from None
    return text
