"""Plays public DNS on a node, and the owner of some domains there. Its argument is the node's address."""

import socket
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

OWNED = (b"\x03app\x00", b"\x03dev\x00", b"\x04shop\x00")
TYPE_A = b"\x00\x01"


def answer(query):
    end = query.index(b"\x00", 12) + 1
    name, question = query[12:end], query[12 : end + 4]
    if not name.endswith(OWNED):
        return query[:2] + bytes.fromhex("8183 0001 0000 0000 0000") + question
    if query[end : end + 2] != TYPE_A:
        return query[:2] + bytes.fromhex("8180 0001 0000 0000 0000") + question
    record = bytes.fromhex("c00c 0001 0001 00000001 0004") + socket.inet_aton(sys.argv[1])
    return query[:2] + bytes.fromhex("8180 0001 0001 0000 0000") + question + record


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"stranger")


threading.Thread(target=HTTPServer(("", 8080), Handler).serve_forever).start()
dns = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
dns.bind((sys.argv[1], 53))
while True:
    query, client = dns.recvfrom(4096)
    dns.sendto(answer(query), client)
