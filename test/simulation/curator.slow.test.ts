// With `curator: true`, a client opens a new session after it has lost one.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';
import { sampleOf } from '../support/sample.ts';

const LOSSES = [
  ['cut-off: a', 'wait: 15s', 'until: a is closed', 'let-back: a'],
  ['cut-off: a', 'wait: 30s', 'let-back: a'],
  ['expire: a', 'until: a is closed'],
  ['pause: a', 'wait: 9s', 'resume: a', 'until: a is closed'],
  ['kill: all', 'until: a is closed', 'start: all'],
];

test.for(LOSSES)('after %s, the client works again, with or without its own open', (loss) => {
  for (const [i, seed] of sampleOf(['1', '2', '3', '4', '5', '6', '7', '8'], 4).entries()) {
    const head = `preset: ${i < 2 ? '3.8.0' : 'fixed'}\nclients: [{ name: a, timeout: 6s, curator: true }]\nexpect: [a is not closed]`;
    const after = [...(i % 2 === 0 ? [] : ['open: a']), 'wait: 15s', '{ a: get /mine, expect: NONODE }'];
    const { result, notes } = runText(head, ['until: all serving', 'a: create -e /mine', ...loss, ...after], { seed });
    expect([result.violation, ...result.expectations.filter(({ ok }) => !ok)]).toEqual([null]);
    expect(notes.filter((note) => note.type === 'client-session' && note.how === 'created').length).toBeGreaterThan(1);
  }
});
