// The headings tell a story by themselves, and its end says what the harm cost.

import { expect, test } from 'vitest';
import { serverView } from '../../src/ensemble/views.ts';
import { explainViolation, explainWithReplays } from '../../src/explain/explain-violation.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { scenarioText } from '../web/moment.ts';

const read = (bug: string) => parseScenario(scenarioText(`bugs/${bug}`), 'bug.yaml');
const headingsOf = ({ steps }: Explanation): string[] => steps.map(({ title }) => title);

function explain(
  bug: string,
  how: typeof explainViolation | typeof explainWithReplays = explainViolation,
): Explanation {
  const scenario = read(bug);
  return runToCompletion(how(scenario, {}, earliestViolation(runToEnd(openRun(scenario)))!));
}

test("a fault is needed if the write survives without it, and the promoted observer's story has its reconfig and its last crash", () => {
  const explanation = explain('promoted-observer-skips-log', explainWithReplays);
  expect(explanation.replays?.summary).toBe('With this seed, it took all 4 faults.');
  expect(explanation.replays?.rows[0]?.outcome).toBe('I-LOSS is violated in another way');
  expect(headingsOf(explanation)).toEqual([
    's4 is killed',
    "s3 commits 1.3, alice's create /b",
    "s3 proposes 1.4, alice's reconfig that promotes the observer s4 and removes s2",
    's3 sends s4 a DIFF of 2 transactions',
    's4 saves the epoch without its DIFF',
    's2 and s3 are killed',
    's4 wins the election',
    's4 became the leader of epoch 3 without committed transaction 1.3',
  ]);
});

test('a committed reconfig has a step if the server at fault missed its commit', () => {
  expect(headingsOf(explain('epoch-by-old-voters'))).toContain(
    "s3 commits 1.3, alice's reconfig that adds s4 and removes s1",
  );
});

test('a stuck proposal is traced to the one that blocks it', () => {
  const last = explain('reconfig-unasked').steps.at(-1)!;
  expect(last.title).toMatch(/^s3 still hasn't committed 1\.3, which blocks \d+ later proposals$/);
  expect(last.text).toContain('s4 and s5 never logged it, because observers get no proposals');
});

test("a winner that can't lead is told with the epoch that was rejected", () => {
  expect(headingsOf(explain('zookeeper-2959')).join('\n')).toMatch(
    /s3 wins[^]*s1 rejects s3's epoch 2[^]*s3 is still trying to lead/,
  );
});

test.for(['zookeeper-2959', 'zookeeper-1514', 'joins-by-next-config'])(
  'in %s, the servers are out for as long as the end says',
  (bug) => {
    const { text, at, event } = explain(bug).steps.at(-1)!;
    const [, names = '', seconds] = /^(.*) been able to serve clients for the last ([\d.]+) s\.$/.exec(text) ?? [];
    const since = at - Number(seconds) * 1e6 + 1000;

    const states = new Set<boolean>();
    runToEnd(openRun(read(bug)), (ensemble) => {
      if (ensemble.world.now < since || ensemble.world.events > event) return;
      for (const { name, node } of ensemble.servers) {
        if (names.includes(name)) states.add(serverView(ensemble, node).serving);
      }
    });

    expect([...states]).toEqual([false]);
  },
);

test("a crash in a bug's heading isn't told again, and the picture names the mistake", () => {
  expect(explain('zookeeper-4643').steps[1]).toMatchObject({
    title: 's1 saves its epoch before its log, and then is killed',
    sequel: expect.stringMatching(/^Then s2 is killed too, and s1 and s3 restart\./),
    callouts: [{ text: 'Bug: saves its epoch before its log' }],
  });
});
