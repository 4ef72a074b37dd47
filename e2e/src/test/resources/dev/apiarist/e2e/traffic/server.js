// HTTP, WebSockets and socket.io on 8080, and gRPC on 50051. Each answer names the task. It finishes its requests on SIGTERM.
const http = require('node:http');
const grpc = require('@grpc/grpc-js');
const { WebSocketServer } = require('ws');

const address = process.env.ADDRESS ?? '0.0.0.0';
const task = require('node:crypto').randomUUID();
const streams = new Set();

const pages = {
  '/': (request, response) => request.resume().on('end', () => response.end(task)),
  '/slow': (_, response) => setTimeout(() => response.end(task), 10_000),
  '/cookies': (request, response) => response.setHeader('set-cookie', request.headers.cookie.split('; ')).end(task),
  '/events': (_, response) => {
    response.setHeader('content-type', 'text/event-stream');
    const timer = setInterval(() => response.writableEnded || response.write(`data: ${task}\n\n`), 1000);
    streams.add(response.on('close', () => clearInterval(timer)));
  },
};

const options = { maxHeaderSize: 65536, keepAliveTimeout: 80_000 };
const server = http.createServer(options, (request, response) => pages[request.url](request, response)).listen(8080, address);

const io = require('socket.io')(server, { destroyUpgrade: false });
io.on('connection', (socket) => socket.on('ask', (reply) => reply(task)));

const sockets = new WebSocketServer({ noServer: true });
server.on('upgrade', (request, socket, head) => {
  if (request.url === '/ws') {
    sockets.handleUpgrade(request, socket, head, (ws) => ws.on('error', console.error).on('message', () => ws.send(task)));
  }
});

const rpc = new grpc.Server();
rpc.addService(require('./rpc'), {
  get: (call, reply) => (call.request.isMissing ? reply({ code: grpc.status.NOT_FOUND }) : reply(null, task)),
  chat: (call) => streams.add(call.on('data', () => call.write(task))),
});
rpc.bindAsync(`${address}:50051`, grpc.ServerCredentials.createInsecure(), () => {});

process.on('SIGTERM', () => {
  sockets.clients.forEach((ws) => ws.close(1001));
  streams.forEach((stream) => stream.end());
  rpc.tryShutdown(() => io.close(() => process.exit()));
});
