// Clients that never repeat a request or connect again. A connection has `isOpen`, and `ask()`, which awaits an answer of its task.
const { once } = require('node:events');
const http = require('node:http');
const http2 = require('node:http2');
const net = require('node:net');
const { text } = require('node:stream/consumers');
const grpc = require('@grpc/grpc-js');
const { io } = require('socket.io-client');
const WebSocket = require('ws');

const HOST = 'app.test';
const Orders = grpc.makeGenericClientConstructor(require('./rpc'));

const send = (router, path, { headers, ...options } = {}) =>
  http.request(`http://${router}${path}`, { agent: false, maxHeaderSize: 65536, headers: { host: HOST, ...headers }, ...options });

exports.request = async (router, path, options) => {
  const [response] = await once(send(router, path, options).end(), 'response');
  return { status: response.statusCode, headers: response.headers, task: await text(response) };
};

exports.session = (router) => {
  const session = http2.connect(`http://${router}`);
  const open = (path, headers) => session.request({ ':authority': HOST, ':path': path, ...headers }).resume();
  return { session, request: async (path, headers) => (await once(open(path, headers), 'response'))[0] };
};

exports.orders = (router) =>
  new Orders(`ipv4:${router}:80`, grpc.credentials.createInsecure(), {
    'grpc.default_authority': 'grpc.test',
    'grpc.enable_http_proxy': 0,
    'grpc.enable_retries': 0,
  });

exports.call = (orders, message = {}) =>
  new Promise((resolve, reject) => orders.get(message, (error, task) => (error ? reject(error) : resolve(task))));

async function connected(kind, source, ask) {
  const connection = { kind, isOpen: true, ask };
  for (const end of ['error', 'end', 'close', 'disconnect']) {
    source.on(end, () => (connection.isOpen = false));
  }
  await ask();
  return connection;
}

exports.webSocket = async (router) => {
  const ws = new WebSocket(`ws://${router}/ws`, { headers: { host: HOST } });
  await once(ws, 'open');
  return connected('WebSocket', ws, () => {
    ws.send('?');
    return once(ws, 'message');
  });
};

exports.eventStream = async (router) => {
  const [response] = await once(send(router, '/events').on('error', () => {}).end(), 'response');
  return connected('event stream', response.resume(), () => once(response, 'data'));
};

exports.grpcStream = (router) => {
  const chat = exports.orders(router).chat().resume();
  return connected('gRPC stream', chat, () => {
    chat.write({});
    return once(chat, 'data');
  });
};

// Its long polls go to the routers by turns, and must all reach one task.
exports.socketIo = (routers) => {
  let turn = 0;
  const agent = Object.assign(new http.Agent(), { createConnection: () => net.connect(80, routers[turn++ % routers.length]) });
  const socket = io('http://source.test', { agent, forceNew: true, reconnection: false, transports: ['polling'] });
  return connected('socket.io', socket, () => socket.timeout(20_000).emitWithAck('ask'));
};
