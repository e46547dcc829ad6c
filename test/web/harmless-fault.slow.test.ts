// A harmless extra fault changes no explanation: in a client's history, in Events, or on the result card.

import { expect, test } from 'vitest';
import type { CausalStep } from '../../src/view/causes/evidence.ts';
import { latestResults } from '../../src/view/live/fault-results.ts';
import { allCauses, mainCauses } from '../../web/worker/causes.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, extendBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { formatScenario, generateScenario } from '../support/generated-scenarios.ts';
import { repeats } from '../support/sample.ts';
import { resultCauses } from './why.ts';

const SEEDS = repeats(20, 1);
const HARMLESS = ['clock: { server: S, speed: 101% }', 'link: { from: S, to: admin, latency: 7ms }'];
const NAMES_HARMLESS = /101%|\b7 ms|`(clock|link)` fault/;
const EXPLAINED = ['left-role', 'session-expired', 'established'];
const EXPLAINED_MAX = 6;

const wording = (steps: readonly CausalStep[]): string =>
  steps.map(({ subject, text }) => `${subject} ${text}`).join('; ');
/** A clock or a link that's slightly off does move times and counts. */
const withoutFigures = (text: string): string => text.replaceAll(/\b\d[\w.]*( m?s\b)?/g, 'N');

/** Runs a generated scenario that ends with a harmful fault, and then `extra` before the ensemble has recovered. */
async function explain(seed: number, extra: string) {
  const ending = [`${['pause', 'kill', 'stop', 'isolate', 'kill'][seed % 5]}: s3`, 'wait: 500ms', extra, 'wait: 20s'];
  const text = formatScenario(generateScenario(seed), ending);
  const session = openSession({ text, file: 'a.yaml' });
  extendBranch(session, 45e6, Infinity);
  const { entries, live } = activeBranch(session).eventLog;
  const turns = entries.filter(({ notes }) => notes.some(({ type }) => EXPLAINED.includes(type)));
  const { out } = await zablab(['run', '-', '--client', 'app1'], { stdin: text });
  const cards = latestResults(live.faults, Infinity, Infinity).filter(
    ({ faults, impact }) => impact.kind === 'stopped' && !faults.every((each) => NAMES_HARMLESS.test(each.text)),
  );
  const explanations = [
    ...new Set(out.match(/s\d left the quorum.*|disconnected because .*/g)),
    ...turns.slice(-EXPLAINED_MAX).map(({ event }) => wording(mainCauses(session, event))),
    ...cards.map(
      ({ event, parts }) => `${parts.map(({ until }) => until).join()}: ${wording(resultCauses(session, event))}`,
    ),
  ];

  const course = entries.flatMap(({ node, notes }) =>
    notes.flatMap(({ type }) => (/role|elected|state|expired|attempt/.test(type) ? `${node} ${type}` : [])),
  );
  return { explanations, course: course.join() };
}

test('in generated scenarios, a harmless fault is never blamed, and changes no explanation', async () => {
  let compared = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const harmless = HARMLESS[seed % HARMLESS.length]!.replace('S', `s${1 + (seed % 3)}`);
    const plain = await explain(seed, 'say: Nothing');
    const extra = await explain(seed, harmless);
    const added = extra.explanations.filter((text) => !plain.explanations.includes(text));
    expect.soft(added.join('\n'), `seed ${seed}`).not.toMatch(NAMES_HARMLESS);

    // The fault may tip a race, such as which follower times out first.
    if (plain.course !== extra.course) continue;
    expect.soft(extra.explanations.map(withoutFigures), `seed ${seed}`).toEqual(plain.explanations.map(withoutFigures));
    compared += 1;
  }
  expect(compared).toBeGreaterThan(SEEDS / 2);
});

test.for([
  ['pause: a', 'link: { from: a, to: s1, latency: 777ms }'],
  ['pause: a', 'cut: s1 > s5'],
  ['pause: s5', 'link: { from: s4, to: s5, latency: 777ms }'],
  ['pause: s5', 'cut: s1 <> s2'],
])("after %s, a bystander isn't blamed, however large it is: %s", ([fault, bystander]) => {
  const lines = [
    'wait: 2s',
    'b: create /k',
    'workload: { clients: b, do: set /k x, rate: 1/s }',
    'wait: 2s',
    fault,
    'wait: 2s',
    bystander,
    'wait: 20s',
  ];

  const clients = '[{ name: a, servers: s1, timeout: 4s }, { name: b, servers: s3 }]';
  const session = openSession({
    text: `name: t\nensemble: { servers: 5 }\nclients: ${clients}\nscript: [${lines.join(', ')}]`,
    file: 'a.yaml',
  });

  extendBranch(session, 40e6, Infinity);
  const { entries, live } = activeBranch(session).eventLog;
  const expiry = entries.find(({ notes }) => notes.some(({ type }) => type === 'session-expired'));
  const causes =
    fault === 'pause: a' ? allCauses(session, expiry!.event) : resultCauses(session, live.faults.results.at(-1)!.event);
  const blamed = live.faults.actions.filter(({ event }) => causes.some((cause) => cause.event === event));
  expect(blamed.map(({ verb }) => verb)).toEqual(['pause']);
});
