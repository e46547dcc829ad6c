// The debugger's port, with plain sockets in place of a JVM.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { JavaDebugger } from '../../src/real-server/jdwp.ts';

test("stray connections before and after the JVM's don't take its place", async () => {
  const java = await JavaDebugger.open([], () => undefined);
  onTestFinished(() => java.close());
  const connectTo = (): Socket =>
    connect(Number(java.javaOption.split(':').at(-1)), '127.0.0.1').on('error', () => undefined);
  const [silent, talker, jvm] = [connectTo(), connectTo(), connectTo()];
  await once(silent, 'data');
  await once(talker.resume().end('GET / HTTP/1.1\r\n\r\n'), 'close');
  const [handshake] = await once(jvm, 'data');
  jvm.write(handshake);
  await once(jvm, 'data'); // the debugger's first command
  await once(connectTo().resume(), 'close');
  const next = once(jvm, 'data');
  java.resume(1n);
  expect(await next).toHaveLength(1);
});
