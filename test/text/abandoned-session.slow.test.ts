// A client that abandons its session can't know whether the servers still have it.

import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';

test("the story doesn't say that an expired session stays open", async () => {
  const script = 'until: alice is connected, pause: alice, until: session of alice expired, resume: alice, open: alice';
  const { out } = await zablab(['run', '-', '--level', 'story'], { stdin: `clients: [alice]\nscript: [${script}]` });

  expect(out).toMatch(/closeSession[^]*abandons session \w+ without closing it/);
});
