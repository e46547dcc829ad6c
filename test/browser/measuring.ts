// Measures seek time, frame rate, and memory in the built page.

import type { CDPSession, Page } from 'playwright-core';

/**
 * Returns the milliseconds from each move of the slider until the page shows its event, in ascending order. The page's
 * clock measures them.
 */
export function seekTimes(page: Page, count: number, end: number): Promise<number[]> {
  return page.evaluate(
    async ([times, events]) => {
      const slider = document.querySelector<HTMLInputElement>('.lanes-scrubber input')!;
      const root = document.querySelector('.page')!;
      const took: number[] = [];
      for (let i = 0; i < times; i++) {
        const event = 1 + ((i * 7919 * 131) % (events - 1));
        const begun = performance.now();
        Reflect.set(HTMLInputElement.prototype, 'value', String(event), slider);
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        while (root.getAttribute('data-event') !== String(event)) await new Promise((resolve) => setTimeout(resolve));
        took.push(performance.now() - begun);
      }

      return took.sort((a, b) => a - b);
    },
    [count, end] as const,
  );
}

/** Returns the longest time between two animation frames while the slider is dragged from end to end. */
export function longestFrame(page: Page, end: number): Promise<number> {
  return page.evaluate(async (events) => {
    const slider = document.querySelector<HTMLInputElement>('.lanes-scrubber input')!;
    let longest = 0;
    let last = performance.now();
    for (let i = 1; i <= 120; i++) {
      Reflect.set(HTMLInputElement.prototype, 'value', String(Math.floor((events * i) / 121)), slider);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
      longest = Math.max(longest, now - last);
      last = now;
    }

    return longest;
  }, end);
}

/**
 * Measures the frame rate while the space-time diagram is dragged back and forth. The scale shows a large part of its
 * arrows.
 */
export async function panMessages(
  page: Page,
): Promise<{ readonly framesPerSecond: number; readonly medianMs: number; readonly p95Ms: number }> {
  return page.evaluate(async () => {
    const box = document.querySelector('.space-time-box')!;
    const { left, top } = box.getBoundingClientRect();
    const send = (target: EventTarget, type: string, x: number): boolean =>
      target.dispatchEvent(
        new MouseEvent(type, { bubbles: true, cancelable: true, clientX: left + x, clientY: top + 40, view: window }),
      );

    const took: number[] = [];
    let last = performance.now();
    for (let drag = 0; drag < 6; drag++) {
      const at = (i: number): number => 10 + 8 * (drag % 2 === 0 ? i : 50 - i);
      send(box, 'mousedown', at(0));
      for (let i = 0; i <= 50; i++) {
        send(window, 'mousemove', at(i));
        const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
        took.push(now - last);
        last = now;
      }
      send(window, 'mouseup', at(50));
    }

    const all = took.reduce((sum, ms) => sum + ms, 0);
    took.sort((a, b) => a - b);
    return {
      framesPerSecond: (1000 * took.length) / all,
      medianMs: took[took.length >> 1]!,
      p95Ms: took[Math.floor(took.length * 0.95)]!,
    };
  });
}

/** Returns the megabytes that the page and its worker use after a garbage collection. */
export async function memoryOf(page: Page): Promise<{ readonly worker: number; readonly page: number }> {
  const client = await page.context().newCDPSession(page);
  const worker = await attachToWorker(client);
  await collect(client, worker);
  return { worker: (await heapOf(client, worker)) / 1e6, page: (await heapOf(client, null)) / 1e6 };
}

async function attachToWorker(client: CDPSession): Promise<string> {
  const attached = new Promise<string>((resolve) =>
    client.once('Target.attachedToTarget', ({ sessionId }) => resolve(sessionId)),
  );
  await client.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false });
  return attached;
}

let nextId = 1;

/** Calls a DevTools method of the worker if `session` is given, otherwise of the page. */
async function call(
  client: CDPSession,
  session: string | null,
  method: 'Runtime.getHeapUsage' | 'HeapProfiler.collectGarbage',
): Promise<unknown> {
  if (session === null) return client.send(method);
  const id = nextId++;
  const answer = new Promise<unknown>((resolve) => {
    const listener = ({ message }: { message: string }): void => {
      const { id: answered, result } = JSON.parse(message) as { id: number; result: unknown };
      if (answered !== id) return;
      client.off('Target.receivedMessageFromTarget', listener);
      resolve(result);
    };
    client.on('Target.receivedMessageFromTarget', listener);
  });

  await client.send('Target.sendMessageToTarget', { sessionId: session, message: JSON.stringify({ id, method }) });
  return answer;
}

async function collect(client: CDPSession, session: string): Promise<void> {
  await call(client, session, 'HeapProfiler.collectGarbage');
  await call(client, null, 'HeapProfiler.collectGarbage');
}

/** Returns the bytes in use by objects and array buffers. */
async function heapOf(client: CDPSession, session: string | null): Promise<number> {
  const usage = (await call(client, session, 'Runtime.getHeapUsage')) as {
    usedSize: number;
    backingStorageSize?: number;
  };
  return usage.usedSize + (usage.backingStorageSize ?? 0);
}
