"""A node for roles.py. AWS and the engine are local servers, and /proc is a folder, so it needs no privileges."""

from __future__ import annotations

import contextlib
import http.client
import http.server
import json
import shutil
import socketserver
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Callable
from pathlib import Path
from typing import Any

import roles

ARN = "arn:aws:iam::123456789012:role/"
LOOPBACK = "127.0.0.1"
# A status that closes the connection without an answer.
RESET = 0


class Clock:
    """Replaces the module time. Sleeping advances it, and each reading adds a microsecond."""

    def __init__(self) -> None:
        self.now, self.lock = 1_800_000_000.0, threading.Lock()
        self.gmtime, self.strftime, self.strptime = time.gmtime, time.strftime, time.strptime

    def sleep(self, seconds: float) -> None:
        with self.lock:
            self.now += seconds

    def time(self) -> float:
        self.sleep(1e-6)
        return self.now

    monotonic = time


class Api:
    """Counts calls, and fails or delays them."""

    def __init__(self, answer: Callable[[str], tuple[int, str]]) -> None:
        self.answer, self.calls = answer, 0
        self.failures: list[int] = []
        self.delays: list[Callable[[], object]] = []

    def call(self, body: str) -> tuple[int, str]:
        self.calls += 1
        if self.delays:
            self.delays.pop(0)()
        return (self.failures.pop(0), "<Code>Failure</Code>") if self.failures else self.answer(body)


class Container:
    """A process with a network namespace. All have the same address."""

    def __init__(self, process: Path, identifier: str, role: str, port: int) -> None:
        self.process, self.identifier, self.role, self.port, self.uses_ipv6 = process, identifier, role, port, False
        (process / "ns").mkdir(parents=True)
        (process / "ns/net").symlink_to(f"net:[{process.name}]")
        (process / "cgroup").write_text(f"0::/system.slice/docker-{identifier}.scope\n")
        (process / "net").mkdir()
        (process / "net/fib_trie").write_text(f"  |-- {LOOPBACK}\n     /32 host LOCAL\n")

    def list_connection(self, port: int) -> None:
        address = "0000000000000000FFFF00000100007F" if self.uses_ipv6 else "0100007F"
        with (self.process / ("net/tcp6" if self.uses_ipv6 else "net/tcp")).open("a") as table:
            table.write(f"   0: {address}:{port:04X} {address}:0050 01 00000000:00000000\n")

    def close_connections(self) -> None:
        for table in self.process.glob("net/tcp*"):
            table.unlink()

    def ask_at_once(self, count: int, role: str = "") -> list[str]:
        """Returns each refusal or key. A key is the IAM role, the session's name and a serial number."""
        with contextlib.ExitStack() as cleanup:
            cleanup.callback(self.close_connections)
            connections = [http.client.HTTPConnection(LOOPBACK, self.port, timeout=30) for _ in range(count)]
            for connection in connections:
                cleanup.callback(connection.close)
                connection.connect()
                self.list_connection(connection.sock.getsockname()[1])
            for connection in connections:
                connection.request("GET", "/" + (role or self.role))
            answers = [json.load(it.getresponse()) for it in connections]
        return [it.get("AccessKeyId") or f"{it['Code']}: {it['Message']}" for it in answers]

    def ask(self, role: str = "") -> str:
        return self.ask_at_once(1, role)[0]

    def stop(self) -> None:
        shutil.rmtree(self.process)


class Node(contextlib.ExitStack):
    def __init__(self, clock: Clock, entries: dict[str, str]) -> None:
        """The entries map the cluster's roles to the names of IAM roles."""
        super().__init__()
        self.clock, self.entries, self.issued, self.pid = clock, entries, 0, 0
        self.sts, self.enroll = Api(self.assume), Api(lambda _: (200, json.dumps(self.arns())))
        self.engine: dict[str, Any] = {"image": {"Config": {"Env": []}}}
        self.root = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.file = self.root / "roles.json"
        self.file.write_text(json.dumps(self.arns()))
        Container(self.root / "self", "", "", 0)

        engine, cloud = str(self.root / "engine"), socketserver.ThreadingTCPServer((LOOPBACK, 0), self.handler())
        url = f"http://{LOOPBACK}:{cloud.server_address[1]}"
        aws = roles.Aws("us-east-1", url, url + "/enroll", url + "/sts")
        self.server = roles.Server(
            (LOOPBACK, 0),
            roles.Containers(self.root, engine),
            roles.RoleList(self.file, ARN + "apiarist.shop.", aws),
            aws,
        )
        for server in (cloud, socketserver.UnixStreamServer(engine, self.handler()), self.server):
            threading.Thread(target=self.enter_context(server).serve_forever, args=[0.005]).start()
            self.callback(server.shutdown)
        self.callback(self.finish_calls)

    def finish_calls(self) -> None:
        for work in [*(it.renewal for it in self.server.sessions.values()), self.server.roles.refresh]:
            if work.thread.is_alive():
                work.thread.join()

    def start(self, service: str, role: str, network: str = "default") -> Container:
        self.pid += 1
        identifier = f"{self.pid:064x}"
        self.engine[identifier] = {
            "Name": "/task",
            "Image": "image",
            "State": {"Pid": self.pid},
            "HostConfig": {"NetworkMode": network},
            "Config": {
                "Labels": {"com.docker.swarm.service.name": service},
                "Env": [f"{roles.VARIABLE}=/{role}"] if role else [],
            },
        }
        return Container(self.root / str(self.pid), identifier, role, self.server.server_address[1])

    def arns(self) -> dict[str, str]:
        return {role: ARN + name for role, name in self.entries.items()}

    def assume(self, body: str) -> tuple[int, str]:
        """The node's policy allows the ARNs of all entries."""
        form = dict(urllib.parse.parse_qsl(body))
        if form["RoleArn"] not in self.arns().values():
            return 403, "<Code>AccessDenied</Code>"
        self.issued += 1
        key = f"{form['RoleArn'].removeprefix(ARN)} {form['RoleSessionName']} {self.issued}"
        end = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(self.clock.time() + int(form["DurationSeconds"])))
        return 200, f"<AccessKeyId>{key}</AccessKeyId><Expiration>{end}</Expiration>"

    def answer(self, path: str, body: str) -> tuple[int, str]:
        if path in ("/sts", "/enroll"):
            return (self.sts if path == "/sts" else self.enroll).call(body)
        if path.endswith("/security-credentials/node"):
            return 200, json.dumps(dict.fromkeys(["AccessKeyId", "SecretAccessKey", "Token"], "dummy"))
        if path.startswith("/latest/"):
            return 200, "node"
        found = self.engine.get(path.split("/")[2])
        return (200, json.dumps(found)) if found else (404, "{}")

    def handler(self) -> type[http.server.BaseHTTPRequestHandler]:
        answer = self.answer

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, body = answer(self.path, self.rfile.read(int(self.headers.get("Content-Length", 0))).decode())
                if status != RESET:
                    with contextlib.suppress(ConnectionError):  # the call has timed out
                        self.wfile.write(f"HTTP/1.0 {status} \r\n\r\n{body}".encode())

            do_PUT = do_POST = do_GET

        return Handler
