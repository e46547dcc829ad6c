// Programs of one simulation that communicate with each other, such as a service with its own port.

import { createServer, get } from 'node:http';
import { connect, createServer as listenTcp, type AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import type { TakenOver } from '../../src/node/take-over-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { clientOf } from '../real/clients/node-client.ts';

let sim: TakenOver;

afterEach(() => sim.release());

function ask(url: string): Promise<string> {
  return new Promise((resolve, reject) => {
    get(url, { agent: false }, (response) => {
      let text = '';
      response.on('data', (chunk) => (text += String(chunk)));
      response.on('end', () => resolve(text));
    }).on('error', reject);
  });
}

function serveHttp(name: string, port = 80): void {
  sim.program(
    name,
    () => void createServer((request, response) => response.end(`${name} has ${request.url}`)).listen(port),
  );
}

test('HTTP between programs has network latency, and two programs can use the same port', async () => {
  sim = takeOver();
  serveHttp('web');
  serveHttp('shop');
  await sim.advance(1);
  const from = sim.now;
  expect(await sim.run(() => ask('http://web/a'))).toBe('web has /a');
  expect(await sim.run(async () => (await fetch('http://shop/b')).text())).toBe('shop has /b');
  expect(sim.now - from).toBeGreaterThan(1);
  expect(sim.now - from).toBeLessThan(10);
  await expect(sim.run(() => ask('http://db/'))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('a pause delays the response, and a crash closes the connection and frees the port', async () => {
  sim = takeOver();
  serveHttp('web');
  await sim.advance(1);
  sim.pause('web');
  const late = ask('http://web/');
  await sim.advance(5000);
  sim.resume('web');
  expect(await sim.run(() => late)).toBe('web has /');
  const ended = sim.program('client', () => new Promise((resolve) => connect(80, 'web').on('close', resolve).resume()));
  await sim.advance(10);
  sim.crash('web');
  await sim.run(() => ended);
  await expect(sim.run(() => ask('http://web/'))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  sim.restart('web');
  await sim.advance(1);
  expect(await sim.run(() => ask('http://web/'))).toBe('web has /');
});

test('a program that is cut off is unreachable until let-back', async () => {
  sim = takeOver();
  sim.program('web', () => {
    clientOf(sim.connectString).raw.connect();
    createServer((_, response) => response.end('here')).listen(80);
  });

  await sim.advance(1000);
  sim.fault('cut-off: web');
  const answer = ask('http://web/');
  let isThere = false;
  void answer.then(() => (isThere = true));
  await sim.advance(3000);
  expect(isThere).toBe(false);
  sim.fault('let-back: web');
  expect(await sim.run(() => answer)).toBe('here');
});

test('a partition separates programs from each other and from servers', async () => {
  sim = takeOver();
  const answers = (name: string) => () => void createServer((_, response) => response.end(name)).listen(80);
  sim.program('shop', answers('shop'));
  sim.program('bank', answers('bank'));
  const clients = ['near', 'far'].map((name) =>
    sim.program(name, () => {
      const client = clientOf(sim.connectString);
      client.raw.connect();
      return client;
    }),
  );

  await sim.advance(1000);
  sim.partition([
    ['shop', 'near', 's1', 's2', 's3'],
    ['bank', 'far'],
  ]);

  const answered: string[] = [];
  const note = (name: string) => () => void answered.push(name);
  for (const [i, { raw }] of clients.entries()) raw.exists('/', note(`servers to ${i === 0 ? 'near' : 'far'}`));

  // A program that belongs to no group of the partition is isolated.
  sim.program('third', () => void ask('http://shop/').then(note('shop to third')));
  await sim.advance(3000);
  expect(answered).toEqual(['servers to near']);
  sim.heal();
  await sim.advance(3000);
  expect(answered.toSorted()).toEqual(['servers to far', 'servers to near', 'shop to third']);
});

test('listening on port 0 assigns a free port, and closing releases it', async () => {
  sim = takeOver();
  const server = listenTcp((socket) => socket.end('bye'));
  await sim.run(() => new Promise<void>((resolve) => server.listen(0, resolve)));
  const { port } = server.address() as AddressInfo;
  expect(port).toBeGreaterThan(1024);
  const waitForEvent = await sim.run(
    () => new Promise((resolve) => connect(port).on('data', (bytes) => resolve(String(bytes)))),
  );
  expect(waitForEvent).toBe('bye');
  await sim.run(() => new Promise((resolve) => server.close(resolve)));
  await expect(sim.run(() => new Promise((_, reject) => connect(port).on('error', reject)))).rejects.toMatchObject({
    code: 'ECONNREFUSED',
  });
});
