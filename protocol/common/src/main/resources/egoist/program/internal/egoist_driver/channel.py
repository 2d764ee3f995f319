"""The lines between Egoist and this process."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Mapping
from typing import Any

debug_port = os.environ.pop("EGOIST_DEBUG_PORT", "")
if debug_port:  # the terminal belongs to the debugger
    import socket

    connection = socket.create_connection(("127.0.0.1", int(debug_port)))
    questions, answers = connection.makefile("rb"), connection.makefile("wb")
else:  # the script may print, and read: both go elsewhere from here on
    questions = os.fdopen(os.dup(0), "rb")
    answers = os.fdopen(os.dup(1), "wb")
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(2, 1)
    sys.stdout = sys.stderr


def say(answer: Mapping[str, Any]) -> None:
    """Writes an answer as one line."""
    answers.write(json.dumps(answer, separators=(",", ":")).encode() + b"\n")
    answers.flush()


def query(question: Mapping[str, Any]) -> Any:
    """Asks Egoist something during a request."""
    say(question)
    answer = json.loads(questions.readline())
    if "error" in answer:
        raise ValueError(answer["error"])
    return answer["answer"]


def leave_pipes() -> None:
    """Runs in a forked worker. If that kept the pipes open, Egoist would not notice the end of the script."""
    with open(os.devnull, "r+b") as nothing:
        for pipe in (questions, answers):
            os.dup2(nothing.fileno(), pipe.fileno(), inheritable=False)
