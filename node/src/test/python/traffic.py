"""Uses the node of one member of HistoriesTest: traffic.py MEMBER MEMBERS durable|plain.

Each success sets the time of a file such as tcp-1-2 to the moment at which the attempt began.
The file ledger-1 lists the durable messages that member 1 has published, and what its session got.
"""

import contextlib
import http.client
import json
import os
import socket
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

SELF, MEMBERS = int(sys.argv[1]), int(sys.argv[2])
DURABLE = sys.argv[3] == "durable"
HOST = "127.0.0.1"
SERVICE = 7000  # the port SERVICE + N is forwarded to the service of member N
PAUSE_SECONDS = 6
GAPS: set[tuple[str, str]] = set()


def record(name: str, began: float) -> None:
    draft = Path(f"{name}.new")
    draft.touch()
    os.utime(draft, (began, began))
    draft.replace(name)


def note(kind: str, seconds: float, *details: str) -> None:
    with Path(f"ledger-{SELF}").open("a") as ledger:
        ledger.write(" ".join([kind, str(int(seconds * 1000)), *details]) + "\n")


def request(method: str, path: str, body: str | None = None) -> http.client.HTTPResponse:
    token = Path(f"n{SELF}/api.token").read_text().strip()
    connection = http.client.HTTPConnection(HOST, 61224)
    connection.request(method, path, body, {"Authorization": f"Bearer {token}"})
    return connection.getresponse()


def publish() -> None:
    now = time.time()
    response = request("POST", f"/v1/publish?topic=times&durable={json.dumps(DURABLE)}", f"{SELF} {now}")
    response.read()
    if DURABLE and response.status < http.HTTPStatus.MULTIPLE_CHOICES:
        note("published", now)


def subscribe() -> None:
    for line in request("GET", "/v1/subscribe?topic=times"):
        event = json.loads(line.removeprefix(b"data:")) if line.startswith(b"data:") else {}
        if event.get("topic") == "times" and "text" in event:
            source, sent = event["text"].split()
            record(f"message-{source}-{SELF}", float(sent))


def read_session() -> None:
    kind, event_id = "", ""
    for line in request("GET", "/v1/subscribe?topic=times&session=ledger"):
        field, _, value = line.decode().strip().partition(": ")
        if field == "event":
            kind = value
        elif field == "id":
            event_id = value
        elif field == "data":
            event = json.loads(value)
            if kind == "subscribed":
                note("subscribed", time.time())
            elif kind == "gap" and (event_id, value) not in GAPS:  # a session repeats what is not acknowledged
                GAPS.add((event_id, value))
                note("gap", time.time(), event.get("sourceName", ""), event["reason"])
            elif "text" in event:
                source, sent = event["text"].split()
                note("received", float(sent), source)
        elif not field:
            kind = ""


def serve_tcp() -> None:
    with socket.create_server((HOST, SERVICE)) as server:
        while True:
            with server.accept()[0] as client, contextlib.suppress(OSError):
                client.send(bytes([SELF]))


def serve_udp() -> None:
    with socket.socket(type=socket.SOCK_DGRAM) as server:
        server.bind((HOST, SERVICE))
        while True:
            server.sendto(bytes([SELF]), server.recvfrom(1)[1])


def use(protocol: str, member: int) -> None:
    if not Path("use-services").exists():
        return
    began = time.time()
    with socket.socket(type=socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM) as client:
        client.settimeout(8)
        client.connect((HOST, SERVICE + member))
        if protocol == "udp":
            client.send(b"?")
        if client.recv(1) == bytes([member]):
            record(f"{protocol}-{SELF}-{member}", began)


def repeat(work: Callable[..., None], *arguments: object) -> None:
    while True:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):  # the node is away at times
            work(*arguments)
        time.sleep(PAUSE_SECONDS)


def main() -> None:
    for work in (publish, subscribe, serve_tcp, serve_udp):
        threading.Thread(target=repeat, args=(work,)).start()
    if DURABLE:
        threading.Thread(target=repeat, args=(read_session,)).start()
    for member in set(range(1, MEMBERS + 1)) - {SELF}:
        for protocol in ("tcp", "udp"):
            threading.Thread(target=repeat, args=(use, protocol, member)).start()


if __name__ == "__main__":
    main()
