import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { writeTest } from '../../web/worker/saved-run/saved-test.ts';
import { writeExperiment } from '../../web/worker/saved-run/varied-run.ts';
import { eventCount } from '../../web/worker/session.ts';
import { click, FAULT_AT, openAtFault, playTo } from './menu-faults.ts';

test('a saved test expects the answer to each typed command', () => {
  const session = openAtFault();
  const clicks = [
    [{ alice: 'create /config v1' }],
    [{ alice: 'set /config v2' }],
    [{ bob: 'get /nothing' }, { alice: 'get /config' }],
    [{ alice: 'ls /config' }],
    [{ partition: [['leader']] }],
  ];

  for (const [i, lines] of clicks.entries()) {
    click(session, lines);
    playTo(session, FAULT_AT + (i + 1) * 1_000_000);
  }

  const { text, failure, document } = writeTest(session, eventCount(session));
  const at = expect.any(String);
  expect(failure).toBeNull();
  expect([document['script']].flat().slice(-6)).toEqual([
    { at, alice: 'create /config v1', expect: '/config' },
    { at, alice: 'set /config v2', expect: 'ok' },
    { at, bob: 'get /nothing', async: true, expect: 'NONODE' },
    { at, alice: 'get /config', expect: 'v2' },
    { at, alice: 'ls /config', expect: '' },
    { at, isolate: 'leader' },
  ]);

  expect(runToEnd(openRun(parseScenario(text.replace('set /config v2', 'delete /config'), 'test'))).ok).toBe(false);
  expect(writeExperiment(session, eventCount(session))).not.toContain('expect:');
});
