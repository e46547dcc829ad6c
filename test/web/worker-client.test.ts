// The page's connection to its worker: a busy worker is kept, and a silent one is given up.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startWorkerClient } from '../../web/run/worker-client.ts';

let receive = (_data: object): void => {};

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal(
    'Worker',
    class {
      addEventListener(type: string, listener: (event: { readonly data: object }) => void): void {
        if (type === 'message') receive = (data) => listener({ data });
      }
      postMessage(): void {}
      terminate(): void {}
    },
  );
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('a worker lives for as long as it sends heartbeats, and for two minutes after the last', async () => {
  const deaths: boolean[] = [];
  const engine = startWorkerClient({ onProgress: () => {}, onDeath: (_, hasReplied) => deaths.push(hasReplied) });
  const first = engine.request({ type: 'acts', note: '', isEarly: false, acts: [] });
  for (let minute = 0; minute < 10; minute++) {
    vi.advanceTimersByTime(60_000);
    receive({ type: 'busy' });
  }

  vi.advanceTimersByTime(119_000);
  expect(deaths).toEqual([]);
  vi.advanceTimersByTime(1_000);
  expect(deaths).toEqual([true]);
  expect(await first).toMatchObject({ type: 'failed' });
});

test("a computer that wakes up after an hour doesn't give up on its worker", () => {
  const due: (() => void)[] = [];
  for (const timer of ['setTimeout', 'setInterval']) vi.stubGlobal(timer, (fire: () => void) => due.push(fire));
  const onDeath = vi.fn<() => void>();
  void startWorkerClient({ onProgress: () => {}, onDeath }).request({
    type: 'acts',
    note: '',
    isEarly: false,
    acts: [],
  });

  // Each overdue timer fires once.
  vi.setSystemTime(Date.now() + 3_600_000);
  for (const fire of due) fire();
  expect(due).toHaveLength(1);
  expect(onDeath).not.toHaveBeenCalled();
});
