// The worker's message queue. The result of a message must not depend on when it is processed.

import { afterAll, expect, test, vi } from 'vitest';
import { onHeartbeat } from '../../src/base/heartbeat.ts';
import type { FromWorker, WorkerRequest } from '../../web/protocol/protocol.ts';
import { NOTHING, scenarioText } from './moment.ts';

/** Starts the worker as the page does. Returns a function that sends a request and resolves to the reply. */
async function startWorker(): Promise<(request: WorkerRequest) => Promise<FromWorker>> {
  const inbox = new EventTarget();
  const pending = new Map<number, (reply: FromWorker) => void>();
  const receive = (message: FromWorker): void => void ('id' in message && pending.get(message.id)?.(message));
  vi.stubGlobal('self', { addEventListener: inbox.addEventListener.bind(inbox), postMessage: receive });
  await import('../../web/worker.ts');
  let id = 0;
  return (request) => {
    id += 1;
    inbox.dispatchEvent(new MessageEvent('message', { data: { ...request, id } }));
    return new Promise((resolve) => pending.set(id, resolve));
  };
}

afterAll(() => {
  // Later files share this process, and a heartbeat without `self` would end their runs.
  onHeartbeat(() => {});
  vi.unstubAllGlobals();
});

test('a search canceled while queued ends as soon as it starts', async () => {
  const send = await startWorker();
  const text = scenarioText('basics/first-steps');
  void send({
    type: 'open',
    text,
    file: 'first-steps.yaml',
    seed: null,
    overrides: {},
    clicks: [],
    event: null,
    frameRequest: NOTHING,
  });

  const searched = send({ type: 'find', watch: 's1 is down', direction: 1, frameRequest: NOTHING });
  void send({ type: 'cancel' });
  expect(await searched).toMatchObject({ type: 'frame', search: { found: false, isQuiet: false } });
});
