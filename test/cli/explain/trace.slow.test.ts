// `zablab explain` tells the story of a lab 7 trace, also of one that an older version saved.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainJson } from '../../../src/cli/explain/explain-json.ts';
import { readTrace } from '../../../src/lab/trace/read.ts';
import { tellStory } from '../../../src/lab/trace/story/story.ts';
import { zablab } from '../../support/command-line.ts';

const fileOf = (name: string): string => `test/kept/lab/${name}.trace.json`;
const traceOf = (name: string) => readTrace(readFileSync(fileOf(name), 'utf8'), name);

test.for(['deleted-entry', 'two-leaders', 'stale-ack', 'applied-twice'])(
  'explain tells the steps of %s',
  async (name) => {
    const { code, out } = await zablab(['explain', fileOf(name)]);
    expect(code).toBe(0);
    await expect(out).toMatchFileSnapshot(`../../golden/lab/story-${name}.txt`);
  },
);

test("the JSON opens at the helper's caller, and has every event with --level detail", async () => {
  const { trace } = explainJson.parse(
    JSON.parse((await zablab(['explain', fileOf('deleted-entry'), '--json', '--level', 'detail'])).out),
  );
  expect(trace?.rows).toHaveLength(traceOf('deleted-entry').events.length);
  expect(trace?.rows[trace.opening! - 1]).toMatchObject({
    text: 's2 deletes entry 3, which s1 has applied.',
    place: 'log.ts:87',
  });
});

test('a flag that would change the run is refused, as is a missing trace', async () => {
  expect(await zablab(['explain', fileOf('two-leaders'), '--seed', '2'])).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('--seed'),
  });
  expect(await zablab(['explain', fileOf('missing')])).toMatchObject({
    code: 2,
    err: expect.stringContaining('no such trace'),
  });
});

test.for([
  [
    'log.py',
    'Traceback (most recent call last):\n  File "log.py", line 9, in main\n  File "log.py", line 4, in at\nIndexError: out of range',
  ],
  [
    'log.java',
    'Exception in thread "main" java.lang.IndexOutOfBoundsException: out of range\n\tat java.util.ArrayList.get(ArrayList.java:427)\n\tat Server.at(log.java:4)\n\tat log.main(log.java:9)',
  ],
  [
    'log.go',
    'panic: runtime error: index out of range\n\ngoroutine 1 [running]:\nmain.at(...)\n\tlog.go:4 +0x1d\nmain.main()\n\tlog.go:9 +0x2',
  ],
] as const)('an exception in %s cites the line that threw it, and its caller', ([file, output]) => {
  const trace = traceOf('stale-ack');
  const text = `s2 received {"event":"timer"} and exited. Its standard error:\n${output}`;
  const { verdict, rows } = tellStory({ ...trace, violation: { ...trace.violation!, text } });
  expect(verdict).toMatchObject({
    headline: 's2 threw an exception',
    text: expect.stringContaining('out of range'),
    rule: null,
  });

  expect(rows.at(-1)?.citation).toMatchObject({ line: { file, line: 4 }, caller: { file, line: 9 } });
});

test("a trace whose violation doesn't match its events still has a story", () => {
  const trace = traceOf('deleted-entry');
  for (const rule of [
    'election safety',
    'state machine safety',
    'linearizability',
    'liveness',
    'I/O protocol',
    'constructor',
  ]) {
    for (let last = 1; last <= trace.events.length; last += 7) {
      const { steps, opening } = tellStory({
        ...trace,
        events: trace.events.slice(0, last),
        violation: { rule, text: '', steps: [last] },
      });
      expect(steps).toContain(opening);
    }
  }
});

test('a run that was stopped for its elections blames no request or follower that was still on its way', () => {
  const trace = traceOf('deleted-entry');
  for (let last = 1; last <= trace.events.length; last += 7) {
    const violation = { rule: 'liveness', text: 'No leader lasts: 4 more were elected.', steps: [last] };
    const stored = JSON.stringify({ ...trace, events: trace.events.slice(0, last), violation });
    const { verdict } = tellStory(readTrace(stored, 'a.trace.json'));
    expect(verdict?.headline).toBe('The servers have no lasting leader');
  }
});
