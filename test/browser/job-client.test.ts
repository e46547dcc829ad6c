// The page's interface to a background worker. Fake workers replace the browser's and crash on request.

import { afterEach, beforeEach, expect, test } from 'vitest';
import { startJobClient } from '../../web/worker/jobs/job-client.ts';

/** Number of workers that crash before one completes its job. */
let doomed = 0;
let started = 0;
const ended: number[] = [];

class FakeWorker extends EventTarget {
  readonly place = ++started;

  postMessage({ requested }: { readonly requested: unknown }): void {
    const dies = this.place <= doomed;
    queueMicrotask(() => {
      if (dies) this.dispatchEvent(Object.assign(new Event('error'), { message: 'out of memory' }));
      else this.dispatchEvent(new MessageEvent('message', { data: { type: 'done', result: requested } }));
    });
  }

  terminate(): void {
    ended.push(this.place);
  }
}

const before = { Worker: globalThis.Worker, window: globalThis.window };

beforeEach(() => {
  doomed = 0;
  started = 0;
  ended.length = 0;
  Object.assign(globalThis, { Worker: FakeWorker, window: globalThis });
});
afterEach(() => void Object.assign(globalThis, before));

test('a worker that dies is replaced, and its job is done again', async () => {
  doomed = 2;
  const helper = startJobClient();
  expect(await helper.run('explain', { text: 'name: x' })).toEqual({ text: 'name: x' });
  expect(ended).toEqual([1, 2]);
  await helper.run('explain', { text: 'name: y' });
  expect(started).toBe(3);
  helper.end();
  expect(ended).toEqual([1, 2, 3]);
});

test('a job that kills every worker is abandoned with the reason', async () => {
  doomed = Infinity;
  await expect(startJobClient().run('explain', { text: 'name: x' })).rejects.toThrow('out of memory');
  expect(started).toBe(3);
});
