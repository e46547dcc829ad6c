// Sends invalid data through the sockets of a real server, without starting one. Only that server may be affected.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { performAction } from '../../src/actions/action.ts';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { PROGRAM_EXTRAS } from '../../src/ensemble/program-extras.ts';
import { makeServerOptions, makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { serverView } from '../../src/ensemble/views.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { choosePorts, formatQuorumConfig } from '../../src/real-server/ports.ts';
import { RealServerSockets } from '../../src/real-server/sockets.ts';
import { encodeElectionPacket } from '../../src/zookeeper/wire/election-packet.ts';

const REAL = 2;

async function openClientPort() {
  const servers = makeServerOptions(3).map((server, i) => (i === REAL ? { ...server, isReal: true as const } : server));
  const ensemble = makeEnsemble(makeEnsembleSpec({ servers, extras: PROGRAM_EXTRAS }));
  const { world } = ensemble;
  for (const node of [0, 1, REAL]) performAction(ensemble, { type: 'start', node });
  runUntil(world, 2_000_000);
  const ports = await choosePorts(servers);
  const said: string[] = [];
  const inputs: string[] = [];
  const sockets = new RealServerSockets(REAL, ports, formatQuorumConfig(servers, ports), {
    act: (input) => {
      inputs.push(input.type === 'say' ? input.packet.type : input.type);
      performAction(ensemble, { type: 'real', node: REAL, input });
      runUntil(world, world.now + 10_000);
    },
    toServer: (_socket, _port, _input, deliver) => deliver(),
    wake: () => setImmediate(() => sockets.takeInputs()),
    log: (line) => said.push(line),
    onPortTaken: () => undefined,
  });

  world.observe = () => sockets.observe(world);
  onTestFinished(() => sockets.close());
  sockets.showPorts(world, false);
  return { sockets, ensemble, port: ports[0]!, said, inputs };
}

async function connectTo(port: number): Promise<Socket> {
  for (;;) {
    const socket = connect(port, '127.0.0.1');
    const isOpen = await new Promise((resolve) =>
      socket.once('connect', () => resolve(true)).once('error', () => resolve(false)),
    );
    if (isOpen === true) return socket;
  }
}

test.for([
  ['an HTTP request', Buffer.from('GET / HTTP/1.1\r\n\r\n')],
  ['an address without end', Buffer.from('ffffffffffff000000000000000000037fffffff', 'hex')],
  [
    'a frame without end',
    Buffer.concat([
      encodeElectionPacket({ type: 'INITIAL', sid: 3 }, { address: '127.0.0.1:1', config: '' }),
      Buffer.from('7fffffff', 'hex'),
    ]),
  ],
] as const)('invalid input on the election port closes only that connection: %s', async ([, bytes]) => {
  const { ensemble, port, said, inputs } = await openClientPort();
  const socket = await connectTo(port.election);
  const isOver = once(socket, 'close');
  socket.resume();
  socket.write(bytes);
  await isOver;
  expect(said).toEqual([expect.stringMatching(/ election port .*expected/)]);
  expect(inputs.filter((type) => type !== 'INITIAL')).toEqual(['dial', 'hang-up']);

  // The other two servers continue, because two of three are a quorum.
  runUntil(ensemble.world, ensemble.world.now + 5_000_000);
  expect([0, 1].map((node) => serverView(ensemble, node).serving)).toEqual([true, true]);
});
