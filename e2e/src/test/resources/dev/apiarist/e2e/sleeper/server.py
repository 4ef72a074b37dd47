"""Notes each request with the size of its body. /seen lists them, and /stream never ends."""

import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

seen = []


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()
        if self.path == "/seen":
            self.wfile.write("\n".join(seen).encode())
        elif self.path == "/stream":
            while True:
                self.wfile.write(b".")
                time.sleep(5)
        else:
            seen.append(f"{self.path} {len(body)}")

    do_POST = do_GET


time.sleep(int(os.environ.get("START_SECONDS", "0")))
ThreadingHTTPServer.request_queue_size = 256
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
