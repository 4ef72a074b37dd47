// Usage: ROUTERS='ADDRESS...' node visitors.js SCENARIO [EVENT]. The event is a shell command that runs during the scenario.
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { setTimeout: sleep } = require('node:timers/promises');
const { call, eventStream, grpcStream, orders, request, session, socketIo, webSocket } = require('./clients');

const routers = process.env.ROUTERS.split(' ');
const [scenario, event] = process.argv.slice(2);

async function runEvent() {
  const [status] = await once(spawn('bash', ['-ec', event], { stdio: 'inherit' }), 'exit');
  assert.equal(status, 0, event);
}

// Each kind reaches each task through each router.
const openAll = (...kinds) => Promise.all(kinds.flatMap((open) => routers.flatMap((it) => [open(it), open(it), open(it), open(it)])));

async function assertWorking(connections, seconds) {
  const late = sleep(seconds * 1000, false);
  for (const it of connections) {
    assert.ok(it.isOpen, `a ${it.kind} was cut`);
    assert.ok(await Promise.race([it.ask(), late]), `a ${it.kind} hangs`);
  }
}

const scenarios = {
  async reload() {
    const connections = [await socketIo(routers), ...(await openAll(webSocket, eventStream, grpcStream))];
    await runEvent();
    await assertWorking(connections, 30);
  },

  // TCP doubles its pauses, so the next attempt can be a minute away.
  async offlineVisitor() {
    const connections = await openAll(webSocket, eventStream);
    await runEvent();
    await assertWorking(connections, 90);
  },

  async deadWorker() {
    const connections = [...(await openAll(webSocket)), ...(await openAll(eventStream)), ...(await openAll(grpcStream))];
    const answers = openAll((router) => request(router, '/slow'));
    await sleep(1000);
    await runEvent();
    await sleep(40_000);
    assert.equal(new Set(connections.filter((it) => !it.isOpen).map((it) => it.kind)).size, 3);
    await assertWorking(connections.filter((it) => it.isOpen), 15);
    (await answers).forEach((it) => assert.equal(it.status, 200));
  },

  async http2() {
    const browser = session(routers[0]);
    await Promise.all(Array.from({ length: 8 }, () => browser.request('/events')));
    assert.equal((await browser.request('/'))[':status'], 200);
    assert.equal(browser.session.remoteSettings.enableConnectProtocol, false, 'WebSockets must use HTTP/1');
  },

  async grpc() {
    const client = orders(routers[0]);
    assert.equal(new Set(await openAll(() => call(client))).size, 2);
    await assert.rejects(call(client, { isMissing: true }), /NOT_FOUND/);
  },

  async source() {
    const answers = await openAll((router) => request(router, '/', { headers: { host: 'source.test' } }));
    answers.forEach((it) => assert.deepEqual([it.status, it.task], [200, answers[0].task]));
    await socketIo(routers);
  },

  async cookies() {
    const cookies = Array.from({ length: 8 }, (_, number) => `part${number}=${'x'.repeat(4096)}`);
    const headers = { cookie: cookies.join('; ') };
    assert.deepEqual((await request(routers[0], '/cookies', { headers })).headers['set-cookie'], cookies);
    assert.deepEqual((await session(routers[0]).request('/cookies', headers))['set-cookie'], cookies);
  },

  async release() {
    await Promise.all([socketIo(routers), openAll(webSocket, eventStream, grpcStream)]);
    const clients = routers.map(orders);
    const over = runEvent().then(() => true);
    const succeed = async (router, method) => assert.equal((await request(router, '/', { method })).status, 200);
    const sent = [];
    while (!(await Promise.race([over, sleep(200)]))) {
      sent.push(...clients.map((it) => call(it)), ...routers.flatMap((it) => [succeed(it, 'GET'), succeed(it, 'POST')]));
    }
    console.log(`all ${(await Promise.all(sent)).length} requests and calls have succeeded`);
  },
};

scenarios[scenario]().then(() => process.exit());
