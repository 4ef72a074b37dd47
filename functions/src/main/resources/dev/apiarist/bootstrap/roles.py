"""Gives each container the credentials of the AWS role that it was started with.

The protocol is that of ECS: https://docs.aws.amazon.com/sdkref/latest/guide/feature-container-credentials.html
It needs only Python 3.9 and its standard library, which every image with cloud-init has.
"""

from __future__ import annotations

import calendar
import collections
import contextlib
import hashlib
import hmac
import http.client
import http.server
import json
import os
import re
import socket
import socketserver
import ssl
import sys
import threading
import time
import urllib.parse
import weakref
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

VARIABLE = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"
# Times are in seconds. After a failed renewal, STS and enroll are not asked again for so long.
STS_BACKOFF, ENROLL_BACKOFF = 5, 30
# Renewals within this time share an answer of enroll.
SHARED_ANSWER = 1
# The timeout of each attempt. A call of STS that hangs is repeated while the SDK still waits. enroll may start cold.
STS_TIMEOUTS, ENROLL_TIMEOUTS = (0.5, 3, 10), (10, 10)
# How long requests wait for a renewal: with credentials, with credentials that end soon, and without any.
# Most SDKs wait for a second or two, and some never ask again.
SHORT_WAIT, LONG_WAIT, LONGEST_WAIT = 0.5, 4, 15
# A renewal cannot wait for a cold start of enroll, so the list is also read at an interval.
CONFIRMATION_WAIT, LIST_INTERVAL = 0.3, 600
# Every role allows an hour, also a chained one.
SHORTEST_LIFE, LONGEST_LIFE = 2700, 3600
# For each source address.
MOST_THREADS, MOST_QUEUED = 16, 1024
# Loading the certificates takes a part of the second for which SDKs wait.
TLS = ssl.create_default_context()


class Refusal(Exception):
    def __init__(self, message: str, status: int = 403) -> None:
        super().__init__(message)
        self.status = status


def request(
    url: str, method: str = "GET", body: str = "", headers: dict[str, str] | None = None, timeout: float = 10
) -> tuple[int, str]:
    """Sends a request without a proxy. With the scheme unix, the fragment is the path of a socket."""
    parts = urllib.parse.urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=timeout, context=TLS)
        if parts.scheme == "https"
        else http.client.HTTPConnection(parts.netloc, timeout=timeout)
    )
    try:
        with contextlib.closing(connection):
            if parts.scheme == "unix":
                connection.sock = socket.socket(socket.AF_UNIX)
                connection.sock.settimeout(timeout)
                connection.sock.connect(parts.fragment)
            connection.request(method, parts.path or "/", body or None, headers or {})
            response = connection.getresponse()
            return response.status, response.read().decode()
    except (OSError, http.client.HTTPException) as error:
        raise Refusal(f"{parts.netloc} does not answer: {error}", 503) from error


def sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


@dataclass(frozen=True)
class Credentials:
    arn: str = ""
    answer: str = ""
    issued: float = 0
    expires: float = 0

    def are_fresh(self) -> bool:
        return time.time() < (self.issued + self.expires) / 2

    def end_soon(self) -> bool:
        """Most SDKs renew earlier, five minutes or more before the end."""
        return time.time() > self.expires - 120

    def are_valid(self) -> bool:
        return time.time() < self.expires


@dataclass(frozen=True)
class Aws:
    """Calls STS and enroll with the node's role."""

    region: str
    imds: str
    enroll: str
    sts: str

    def roles(self) -> dict[str, str]:
        status, body = self.post("lambda", self.enroll, "application/json", '{"phase":"roles"}', ENROLL_TIMEOUTS)
        if status != 200:
            raise Refusal(f"enroll answers {status}", 503)
        return dict(json.loads(body))

    def assume(self, arn: str, name: str, life: int) -> Credentials:
        session = {"RoleArn": arn, "RoleSessionName": name, "DurationSeconds": life}
        form = urllib.parse.urlencode({"Action": "AssumeRole", "Version": "2011-06-15", **session})
        status, body = self.post("sts", self.sts, "application/x-www-form-urlencoded", form, STS_TIMEOUTS)
        found = collections.defaultdict(str, re.findall(r"<(\w+)>([^<]*)</\1>", body))
        if status != 200:
            raise Refusal(f"STS answers {status} {found['Code']}: {found['Message']}", 403 if status == 403 else 503)
        answer = {key: found[key] for key in ("AccessKeyId", "SecretAccessKey", "Expiration")}
        answer.update(Token=found["SessionToken"], RoleArn=arn)
        expires = calendar.timegm(time.strptime(found["Expiration"][:19], "%Y-%m-%dT%H:%M:%S"))
        return Credentials(arn, json.dumps(answer), time.time(), expires)

    def post(self, service: str, url: str, content_type: str, body: str, timeouts: Sequence[float]) -> tuple[int, str]:
        """Repeats a call that has failed but was not denied. Some SDKs never repeat their own request."""

        def attempt(timeout: float) -> tuple[int, str]:
            headers = self.sign(self.node_credentials(timeout), service, url, content_type, body)
            return request(url, "POST", body, headers, timeout)

        for failures, timeout in enumerate(timeouts[:-1], 1):
            with contextlib.suppress(Refusal):
                status, answer = attempt(timeout)
                if status in (200, 403):
                    return status, answer
            time.sleep(0.1 * failures)
        return attempt(timeouts[-1])

    def node_credentials(self, timeout: float) -> Any:
        def read(method: str, path: str, headers: dict[str, str]) -> str:
            status, body = request(f"{self.imds}/latest/{path}", method, "", headers, timeout)
            if status != 200:
                raise Refusal(f"the instance's metadata answers {status} for {path}", 503)
            return body

        token = read("PUT", "api/token", {"X-aws-ec2-metadata-token-ttl-seconds": "60"})
        roles, session = "meta-data/iam/security-credentials/", {"X-aws-ec2-metadata-token": token}
        return json.loads(read("GET", roles + read("GET", roles, session).strip(), session))

    def sign(self, node: Any, service: str, url: str, content_type: str, body: str) -> dict[str, str]:
        """Returns the headers: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv.html"""
        parts, now = urllib.parse.urlsplit(url), time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        headers = {"content-type": content_type, "host": parts.netloc, "x-amz-date": now}
        headers["x-amz-security-token"] = node["Token"]
        names, scope = ";".join(headers), f"{now[:8]}/{self.region}/{service}/aws4_request"
        lines = ["POST", parts.path or "/", "", *map(":".join, headers.items()), "", names, sha256(body)]
        key = ("AWS4" + node["SecretAccessKey"]).encode()
        for part in [*scope.split("/"), "\n".join(["AWS4-HMAC-SHA256", now, scope, sha256("\n".join(lines))])]:
            key = hmac.digest(key, part.encode(), "sha256")
        signature = f"Credential={node['AccessKeyId']}/{scope}, SignedHeaders={names}, Signature={key.hex()}"
        return {**headers, "authorization": "AWS4-HMAC-SHA256 " + signature}


class Background:
    """Work that runs in one thread at a time. Its callers share a run, and can stop waiting for it."""

    def __init__(self, work: Callable[[], None]) -> None:
        self.work, self.lock, self.thread = work, threading.Lock(), threading.Thread()
        self.began = self.ended = float("-inf")

    def run(self, backoff: float, wait: float) -> None:
        """Starts a run, unless one has ended within the backoff. The wait counts from the run's start."""
        with self.lock:
            if not self.thread.is_alive() and time.monotonic() >= self.ended + backoff:
                self.thread, self.began = threading.Thread(target=self.run_once, daemon=True), time.monotonic()
                self.thread.start()
            thread, deadline = self.thread, self.began + wait
        thread.join(deadline - time.monotonic())

    def run_once(self) -> None:
        try:
            self.work()
        finally:
            self.ended = time.monotonic()


class RoleList:
    """The roles of the node's group. The node script writes them, and enroll knows later changes."""

    def __init__(self, file: Path, stack_prefix: str, aws: Aws) -> None:
        """The ARN of a role that the stack has created is the prefix and the role's name."""
        self.file, self.stack_prefix, self.aws, self.refresh = file, stack_prefix, aws, Background(self.read)
        self.arns: dict[str, str] = json.loads(file.read_text())
        self.confirmed = float("-inf")

    def read(self) -> None:
        try:
            self.arns, self.confirmed = self.aws.roles(), time.monotonic()
            if self.arns != json.loads(self.file.read_text()):
                self.file.with_suffix(".new").write_text(json.dumps(self.arns))
                self.file.with_suffix(".new").replace(self.file)
        except (Refusal, OSError, ValueError) as error:  # the known roles work without the functions
            log(f"cannot update the list of roles: {error}")

    def needs_confirmation(self, role: str) -> bool:
        """STS denies a role that the stack has created as soon as its entry changes, so that role needs no function.

        A role of the user can stay allowed for another entry, and only enroll knows of the change.
        """
        return self.arns.get(role) != self.stack_prefix + role

    def keep_current(self) -> None:
        if time.monotonic() - self.confirmed > LIST_INTERVAL and any(map(self.needs_confirmation, self.arns)):
            self.refresh.run(ENROLL_BACKOFF, wait=0)

    def life(self, role: str) -> int:
        """Credentials end an hour after their ARN was last known to be right, unless enroll is down."""
        age = time.monotonic() - self.confirmed if self.needs_confirmation(role) else 0
        return int(max(SHORTEST_LIFE, LONGEST_LIFE - age))

    def arn(self, role: str, backoff: float, is_in_doubt: bool = False) -> str:
        if is_in_doubt or role not in self.arns:
            self.refresh.run(backoff, LONGEST_WAIT)
        elif self.needs_confirmation(role):
            self.refresh.run(backoff, CONFIRMATION_WAIT)
        if arn := self.arns.get(role):
            return arn
        raise Refusal(f"this node's group has no role '{role}': check its name and groups in the cluster's roles")


class Session:
    """The credentials of one service. A request in the second half of their life renews them."""

    def __init__(self, role: str, name: str, roles: RoleList, aws: Aws) -> None:
        self.role, self.name, self.roles, self.aws = role, name, roles, aws
        self.last, self.renewal = Credentials(), Background(self.renew)
        self.failure: tuple[str, int] | None = None

    def current(self) -> Credentials:
        """Credentials for a former ARN count as expired."""
        last = self.last
        return last if last.arn == self.roles.arns.get(self.role) else Credentials()

    def answer(self) -> str:
        held, backoff = self.current(), STS_BACKOFF if self.failure else 0
        if not held.are_fresh():
            # Some tools read their credentials only once. But in an outage, short ones are better than a timeout.
            self.renewal.run(backoff, LONG_WAIT if held.end_soon() and not self.failure else SHORT_WAIT)
        if not self.current().are_valid():
            self.renewal.run(STS_BACKOFF, LONGEST_WAIT)  # goes on waiting for the same run
        held = self.current()
        if not held.are_valid():
            raise Refusal(*self.failure or ("STS has not answered yet", 503))
        return held.answer

    def renew(self) -> None:
        if self.current().are_fresh():  # the run before has just ended
            return
        try:
            self.last, self.failure = self.assume(), None
        except (Refusal, KeyError, ValueError) as error:
            self.failure = str(error), error.status if isinstance(error, Refusal) else 503
            log(f"cannot renew the role {self.role} for {self.name}: {error}")

    def assume(self) -> Credentials:
        backoff = ENROLL_BACKOFF if self.failure else SHARED_ANSWER
        arn = self.roles.arn(self.role, backoff)
        try:
            credentials = self.aws.assume(arn, self.name, self.roles.life(self.role))
            if arn == self.roles.arns.get(self.role):  # enroll may have answered meanwhile
                return credentials
        except Refusal as refusal:
            if refusal.status != 403:
                raise
        arn = self.roles.arn(self.role, backoff, is_in_doubt=True)
        return self.aws.assume(arn, self.name, self.roles.life(self.role))


@dataclass(frozen=True)
class Connection:
    address: str
    port: int
    endpoint: str
    accepted: float


class Network:
    """A process's network namespace. Its folder in /proc stays open, so a later process is never taken for it."""

    def __init__(self, process: Path) -> None:
        self.folder = os.open(process, os.O_DIRECTORY)
        weakref.finalize(self, os.close, self.folder)
        self.sources: set[str] = set()
        self.read = float("-inf")

    def file(self, name: str) -> str:
        try:
            with open(os.open(name, os.O_RDONLY, dir_fd=self.folder)) as file:
                return file.read()
        except OSError:
            return ""

    def has_opened(self, connection: Connection) -> bool:
        """An address alone can be forged. Java connects with IPv6 sockets, whose addresses end the same."""
        if not has_address(self.file("net/fib_trie"), connection.address):
            return False
        source = f"{hexadecimal(connection.address)}:{connection.port:04X}"
        # A busy container's table is long, so one reading serves all connections that were accepted before it.
        if self.read > connection.accepted and source in self.sources:
            return True
        # The client may have half closed it.
        row = re.compile(rf"(\w{{8}}:\w{{4}}) [0F]*{hexadecimal(connection.endpoint)}:0050 0[145] ")
        self.read, self.sources = time.monotonic(), set()
        for table in ("tcp", "tcp6") * 2:  # the kernel may skip a row while others change
            lines = self.file("net/" + table).splitlines()
            self.sources.update(found for line in lines if ":0050 " in line for found in row.findall(line))
            if source in self.sources:
                return True
        return False


def hexadecimal(address: str) -> str:
    return socket.inet_aton(address)[::-1].hex().upper()


def has_address(routes: str, address: str) -> bool:
    return re.search(rf"-- {re.escape(address)}\n +/32 host LOCAL", routes) is not None


@dataclass(frozen=True)
class Container:
    network: Network
    name: str
    role: str
    problem: str


@dataclass(frozen=True)
class Containers:
    """Finds the container that has opened a connection."""

    proc: Path
    engine: str

    def caller(self, connection: Connection) -> Container:
        """Others can have its address in networks of their own, for example with a nested engine or a VPN."""
        problem = "the request comes from no container with a network of its own"
        for identifier in dict.fromkeys(self.at(connection.address)):
            found = self.inspect("containers", identifier)
            if found and not found["HostConfig"]["NetworkMode"].startswith("container:"):
                problem = "the container with this address has not sent the request"
                with contextlib.suppress(OSError):  # it has ended
                    network = Network(self.proc / str(found["State"]["Pid"]))
                    if network.has_opened(connection):
                        return self.describe(found, network)
        raise Refusal(problem)

    def at(self, address: str) -> Iterator[str]:
        """Asks the kernel, because the engine lists a container only some time after its start."""
        owners = {os.readlink(self.proc / "self/ns/net"): False}
        for process in self.proc.glob("[0-9]*"):
            with contextlib.suppress(OSError):  # it has ended
                network = os.readlink(process / "ns/net")
                if network not in owners:
                    owners[network] = has_address((process / "net/fib_trie").read_text(), address)
                if owners[network]:
                    # A node of the local cloud is a container too, and some lines name only that one.
                    lines = (process / "cgroup").read_text().splitlines()
                    yield from max((re.findall("[0-9a-f]{64}", line) for line in lines), key=len)[-1:]

    def describe(self, found: Any, network: Network) -> Container:
        path, problem = ["", *paths(found)][-1], ""
        if not path:
            problem = f"this container was not started with {VARIABLE}"
        elif (image := self.inspect("images", found["Image"])) is None:
            raise Refusal("the engine does not know this container's image", 503)
        elif path in paths(image):
            problem = f"{VARIABLE} must come from the service: remove it from the image"
        name = (found["Config"].get("Labels") or {}).get("com.docker.swarm.service.name", found["Name"][1:])
        name = re.sub(r"[^\w+=,.@-]", "-", name, flags=re.A)[:64].ljust(2, "_")
        return Container(network, name, path.strip("/"), problem)

    def inspect(self, kind: str, name: str) -> Any:
        """Returns None if the engine does not know it."""
        status, body = request(f"unix://engine/{kind}/{name}/json#{self.engine}")
        if status not in (200, 404):
            raise Refusal(f"the engine answers {status} for {kind}/{name}", 503)
        return json.loads(body) if status == 200 else None


def paths(inspected: Any) -> list[str]:
    """Returns each value of the variable. An image may have several, of which Docker takes the first."""
    pairs = (it.partition("=") for it in (inspected.get("Config") or {}).get("Env") or [])
    return [value for name, _, value in pairs if name == VARIABLE]


class Client:
    """A source address. It has its own queue and threads, so a flood delays only itself."""

    def __init__(self, containers: Containers) -> None:
        self.containers, self.lock, self.queue = containers, threading.Lock(), WorkQueue()
        self.container: Container | None = None
        self.next_log = 0.0

    def caller(self, connection: Connection) -> Container:
        with self.lock:
            if not (self.container and self.container.network.has_opened(connection)):
                self.container, self.next_log = self.containers.caller(connection), 0
            return self.container

    def log_rarely(self, line: str) -> None:
        if time.monotonic() >= self.next_log:
            self.next_log = time.monotonic() + 60
            log(line)


class WorkQueue:
    """Unlike a ThreadPoolExecutor, it has a limit, and its threads end when it is empty."""

    def __init__(self) -> None:
        self.lock, self.threads = threading.Lock(), 0
        self.waiting: collections.deque[Callable[[], None]] = collections.deque()

    def offer(self, work: Callable[[], None]) -> bool:
        with self.lock:
            if len(self.waiting) >= MOST_QUEUED:
                return False
            if self.threads < MOST_THREADS:
                threading.Thread(target=self.drain, daemon=True).start()
                self.threads += 1
            self.waiting.append(work)
            return True

    def drain(self) -> None:
        while True:
            with self.lock:
                if not self.waiting:
                    self.threads -= 1
                    return
                work = self.waiting.popleft()
            work()


class Handler(http.server.BaseHTTPRequestHandler):
    timeout = 2
    server: Server

    def __init__(self, request: Any, source: Connection, server: Server) -> None:
        self.source = source
        super().__init__(request, (source.address, source.port), server)

    def do_GET(self) -> None:
        status, body = self.server.answer(self.source, self.path)
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_: Any) -> None:
        """A flood would fill the log."""


class Server(socketserver.TCPServer):
    allow_reuse_address = True
    request_queue_size = 4096

    def __init__(self, address: tuple[str, int], containers: Containers, roles: RoleList, aws: Aws) -> None:
        super().__init__(address, Handler)
        self.endpoint, self.containers, self.roles, self.aws = address[0], containers, roles, aws
        self.clients: dict[str, Client] = {}
        self.sessions: dict[tuple[str, str], Session] = {}

    def service_actions(self) -> None:
        self.roles.keep_current()

    def process_request(self, request: Any, client_address: Any) -> None:
        address, port = client_address
        connection = Connection(address, port, self.endpoint, time.monotonic())
        client = self.clients.setdefault(address, Client(self.containers))
        if not client.queue.offer(lambda: self.serve(request, connection)):
            client.log_rarely(f"refused {address}: {MOST_QUEUED} of its requests are waiting")
            self.shutdown_request(request)

    def serve(self, request: Any, connection: Connection) -> None:
        try:
            with contextlib.suppress(OSError):  # the client has gone
                Handler(request, connection, self)
        except Exception:  # the thread must go on with its queue
            self.handle_error(request, connection.address)
        finally:
            self.shutdown_request(request)

    def answer(self, connection: Connection, path: str) -> tuple[int, str]:
        client, name = self.clients[connection.address], connection.address
        try:
            container = client.caller(connection)
            name = container.name
            return 200, self.session(container, path).answer()
        except Refusal as refusal:
            client.log_rarely(f"refused {name}: {refusal}")
            error = {"Code": "AccessDenied" if refusal.status == 403 else "Unavailable", "Message": str(refusal)}
            # SDKs differ in the letter case that they read.
            return refusal.status, json.dumps({**error, **{key.lower(): text for key, text in error.items()}})

    def session(self, container: Container, path: str) -> Session:
        if container.problem:
            raise Refusal(container.problem)
        if path.strip("/") != container.role:
            raise Refusal(f"this container was started with the role '{container.role}'")
        key = container.role, container.name
        return self.sessions.get(key) or self.sessions.setdefault(key, Session(*key, self.roles, self.aws))


def log(line: str) -> None:
    print("apiarist-roles:", ascii(line)[1:-1], file=sys.stderr, flush=True)


def main() -> None:
    endpoint, port, root, region, imds, enroll, sts, stack_prefix = sys.argv[1:]
    aws = Aws(region, imds, enroll, sts)
    roles = RoleList(Path(root + "/etc/apiarist/roles.json"), stack_prefix, aws)
    Server((endpoint, int(port)), Containers(Path("/proc"), root + "/run/docker.sock"), roles, aws).serve_forever()


if __name__ == "__main__":
    main()
