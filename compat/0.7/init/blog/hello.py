"""A tiny application. Like yours should, it finishes its work after SIGTERM."""

import os
import signal
import sys
import threading
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

stopping = threading.Event()


def query(sql: str) -> object:
    # A node that fails closes no connection, so a client needs timeouts.
    database = psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=10, tcp_user_timeout=10_000)
    with closing(database), database, database.cursor() as cursor:
        cursor.execute(sql)
        return cursor.fetchone()[0] if cursor.description else None


def migrate() -> None:
    query("CREATE SEQUENCE IF NOT EXISTS visits")
    print("The database is up to date.")


def greet() -> str:
    text = "Hello from blog."
    visit = query("SELECT nextval('visits')")
    text += f" This is visit {visit}."
    return text


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        text = "up" if self.path == "/up" else greet()
        self.send_response(200)
        self.send_header("Content-Type", "text/plain")
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())


def serve() -> None:
    with ThreadingHTTPServer(("", int(os.environ["PORT"])), Page) as server:
        server.daemon_threads = False
        threading.Thread(target=server.serve_forever).start()
        stopping.wait()
        server.shutdown()


if __name__ == "__main__":
    commands = {"serve": serve, "migrate": migrate}
    if sys.argv[1] not in commands:
        os.execvp(sys.argv[1], sys.argv[1:])
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    commands[sys.argv[1]]()
