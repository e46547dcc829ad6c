// Guesses at the course's challenges, as a reader who hasn't understood them would.

import { expect, test } from 'vitest';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { checkAnswers, guessAnswers } from '../support/guessed-answers.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const lessons = SHIPPED.filter(([file]) => file.startsWith('scenarios/lessons/'));

function openChallenge(name: string): readonly [scenario: Scenario, index: number] {
  const [file, text] = lessons.find(([each]) => each.includes(name))!;
  const scenario = parseScenario(text, file);
  return [scenario, scenario.document.beats!.length - 1];
}

test.for(lessons.map(([file]) => file))('%s gives a readable reason for each rejected guess, and clicking around rarely wins', (file) => {
  const [scenario, index] = openChallenge(file);
  const beat = scenario.document.beats![index]!;
  const hasOnlyClicks = beat.allow!.every((verb) => verb === 'kill' || verb === 'start');
  const results = checkAnswers(scenario, index, guessAnswers(beat, hasOnlyClicks ? 16 : 3, 10));
  expect(results.length).toBeGreaterThan(0);
  const reasons = results.filter(({ outcome }) => outcome === 'rejected').map(({ why }) => why);
  expect(reasons.filter((why) => /^$|: $|null|undefined|&&|BROADCAST|couldn't be tested/.test(why))).toEqual([]);
  // A guess can hit on the real solution, which may be just two clicks.
  expect(results.filter(({ outcome }) => hasOnlyClicks && outcome === 'accepted').length).toBeLessThanOrEqual(4);
});

test.for([
  ['01-', 'You only have 2 moves', [{ kill: 's1, s2' }, { start: 's2, s3' }]],
  ['05-', 'alice is cut off from s1 and s3', [{ partition: [['s1', 's3']] }, { wait: '15s' }, { alice: 'set /note "Meet at 9"' }]],
  ['06-', 'quorum of the 4 voters without s2 and s3', [{ carol: 'reconfig -remove 1' }, { kill: 's3' }]],
  ['04-', '(there is no leader;', [{ kill: 's1, s2' }]],
  ['07-', 'carol only connects to s3, which is down', [{ kill: 's3' }, { carol: 'set /kitchen x' }]],
  ['07-', 'without s2 and s3)', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { kill: 's3' }]],
  ['07-', '(s3 has "x")', [{ kill: 's2' }, { carol: 'set /kitchen x' }, { 'power-loss': 's1' }, { start: 's1' }]],
  ['11-', 'in line twice', [{ alice: 'create -e -s /booth/a' }, { alice: 'create -e -s /booth/b' }]],
  ['11-', 'wake a herd', [{ alice: 'ls -w /booth' }, { carol: 'delete /booth/x-0000000000' }]],
  ['your-own', 'wake a herd', [{ carol: 'ls -w /dj' }, { kill: 'alice, bob' }]],
  ['three-more', 'Watch /claim itself', [{ alice: 'ls -w /' }]],
  ['three-more', "still Bob's claim", [{ alice: 'multi { set /claim alice }' }]],
  ['counting', 'in lowercase', [{ alice: 'multi { create /receipts/Gina }' }]],
  ['a-moment', '(s1 has /dave)', [{ alice: 'create /dave' }]],
  ['soup', 'has "Alice", but capital letters matter', [{ alice: 'set /party/dishes/pie/cook Alice' }]],
  ['soup', "alice's last command ended in NONODE", [{ alice: 'set /pie alice' }]],
] as const)('a reader who is stuck in %s is told: %s', ([name, reason, lines]) => {
  expect(checkAnswers(...openChallenge(name), [[...lines]])[0]!.why).toContain(reason);
});
