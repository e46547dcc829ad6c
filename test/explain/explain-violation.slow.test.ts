// The steps that explain a violation. What they claim is checked against a separate replay of the run.

import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { parseZxid } from '../../src/base/zxid.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { logView, serverView } from '../../src/ensemble/views.ts';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { explanationText } from '../../src/explain/explanation-text.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { addCustomMutation } from '../../src/mutations/custom-mutations.ts';
import { PROPERTY_IDS, type Violation } from '../../src/properties/catalog.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { sampleWhere } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { calloutFlaws, cardFlaws } from './picture-flaws.ts';
import { untoldRequestFlaws } from './untold-requests.ts';

function read(name: string): Scenario {
  const [file, text] = SHIPPED.find(([each]) => each === `scenarios/${name}.yaml`)!;
  return parseScenario(text, file);
}

function explain(scenario: Scenario, options: RunOptions = {}, violation?: Violation): Explanation {
  return runToCompletion(
    explainViolation(scenario, options, violation ?? earliestViolation(runToEnd(openRun(scenario, options)))!),
  );
}

/** The note that a step's event must have if its title matches. */
const CLAIMS: readonly (readonly [RegExp, (note: EventNote, zxid: number | null) => boolean])[] = [
  [/^\w+ commits ([\d.]+), (?!.* by starting)/, (note, zxid) => note.type === 'committed' && note.zxid === zxid],
  [/^\w+ commits ([\d.]+), .* by starting/, (note, zxid) => note.type === 'established' && note.history >= zxid!],
  [/^\w+ proposes ([\d.]+), /, (note, zxid) => note.type === 'broadcast' && note.zxid === zxid],
  [/^\w+ logs ([\d.]+), /, (note, zxid) => note.type === 'logged' && note.zxid === zxid],
  [
    / calls .* → (?!proposed as|no reply yet|rejected by|.*arrives later|.*takes effect)/,
    ({ type }) => type === 'client-returned' || type === 'client-sequence-done',
  ],
  [/ recovers only through ([\d.]+),/, (note, zxid) => note.type === 'recovered' && note.lastProcessedZxid === zxid],
  [/ rejects \w+'s epoch /, (note) => note.type === 'epoch-refused'],
  [/ wins the election$/, (note) => note.type === 'elected'],
  [/^\w+ sends \w+ an? /, (note) => note.type === 'sync-plan'],
  [/ (?:is|are) killed$/, (note) => note.type === 'node-down' && note.how === 'kill'],
];

/** Returns everything that's wrong with an explanation. */
function flawsOf(scenario: Scenario, { steps, marks, event: end }: Explanation): string[] {
  const flaws: string[] = [];
  const addedRequests = steps.filter(({ title }) => / calls .* → /.test(title)).length;
  const hasReconfig = steps.some(({ title }) => title.includes("'s reconfig"));
  const hasCrashAfterBug = steps.some(({ kind }, i) => kind === 'fault' && steps[i - 1]?.mistake !== undefined);
  const hasShortRecovery = steps.some(({ title }) => title.includes('although it had acked'));
  const added = addedRequests + Number(hasShortRecovery) + Number(hasReconfig) + Number(hasCrashAfterBug);
  if (steps.length < 3 || steps.length - added > 6 || steps.length > 9) flaws.push(`${steps.length} steps`);
  if (steps.at(-1)?.event !== end || steps.at(-1)?.kind !== 'violation') flaws.push("doesn't end at the violation");
  if (marks.length === 0) flaws.push('marks nothing');
  const simulation = openSimulation(openRun(scenario, { traced: true }));
  const { ensemble } = simulation;
  const has = (node: number, zxid: number): boolean => logView(ensemble, node).some((each) => each.zxid === zxid);
  for (const { kind, event, at, node, title, text, sequel, zxids } of steps) {
    advanceSimulation(simulation, { events: event - ensemble.world.events });
    const { record } = ensemble.world;
    if (record.id !== event || record.at !== at) flaws.push(`"${title}" is out of order`);
    if (/undefined|NaN|nobody|\[object/.test(`${title} ${text} ${sequel}`)) flaws.push(`"${title}" has a placeholder`);
    const sitting = /(\w+) still leads epoch \d+, so there are two leaders/.exec(text)?.[1];
    const leads = (name: string) =>
      ensemble.servers.some((each) => each.name === name && serverView(ensemble, each.node).state === 'LEADING');
    if (sitting !== undefined && !leads(sitting)) flaws.push(`"${text}" isn't true`);
    if (title.includes(' truncates ') && zxids.some((zxid) => has(node, zxid))) flaws.push(`"${title}" isn't true`);
    for (const [pattern, isProof] of kind === 'bug' ? [] : CLAIMS) {
      const match = pattern.exec(title);
      const isProven = (): boolean =>
        record.node === node && notesOf(record).some((note) => isProof(note, parseZxid(match?.[1] ?? '')));
      if (match !== null && event !== end && !isProven()) flaws.push(`"${title}" isn't true`);
    }
  }

  for (const mark of marks) {
    if (
      mark.on === 'record' &&
      mark.how === 'missing' &&
      has(mark.node, mark.zxid) !== ['not applied', 'unreadable'].includes(mark.label)
    ) {
      flaws.push(`the mark "${mark.label}" isn't true`);
    }
  }

  return flaws;
}

test("ZOOKEEPER-4643's steps say why the write is lost, and mark where it's missing", async () => {
  const explanation = explain(read('bugs/zookeeper-4643'));
  expect(explanation.steps.map(({ kind }) => kind)).toEqual(['request', 'bug', 'election', 'sync', 'violation']);
  expect(explanation.marks).toEqual([
    { on: 'record', node: 0, zxid: parseZxid('1.3'), how: 'missing', label: 'never logged' },
    { on: 'record', node: 2, zxid: parseZxid('1.3'), how: 'missing', label: 'truncated' },
    { on: 'znode', path: '/a', nodes: [0, 2], label: 'should be "new"' },
  ]);
  await expect(explanationText(explanation, String)).toMatchFileSnapshot('../golden/cli/steps.txt');
});

/** CI's sample has a bug for each invariant that a bug's scenario violates. */
const SAMPLED_BUGS = [
  'child-lost-on-replay',
  'ended-session-writes',
  'event-after-reply',
  'joiner-round-ignored',
  'leader-applies-on-propose',
  'lock-without-fencing',
  'log-before-propose',
  'no-discovery',
  'no-lastzxid-check',
  'numbered-by-children',
  'old-quorum-only',
  'pending-acl-ignored',
  'promoted-observer-skips-log',
  'retry-duplicates',
  'root-under-two-names',
  'session-moved-unchecked',
  'torn-middle-refused',
  'touches-untold',
  'truncation-across-epochs',
  'two-acks-suffice',
  'watch-after-read',
  'zookeeper-1208',
  'zookeeper-1277',
  'zookeeper-1549',
  'zookeeper-2959',
  'zookeeper-4394',
  'zookeeper-4643',
  'zookeeper-4646',
  'zookeeper-4712',
].map((name) => `bugs/${name}`);

test('every violation of every bug has a few true steps and labels with the requests that it needs, and together they cover all but two invariants', () => {
  const names = SHIPPED.flatMap(([file]) => /^scenarios\/(bugs\/.*)\.yaml$/.exec(file)?.[1] ?? []);
  const covered = new Set<string>();
  const flaws = [...sampleWhere(names, (name) => SAMPLED_BUGS.includes(name)), 'failures/stale-sync'].flatMap(
    (name) => {
      const scenario = read(name);
      const result = runToEnd(openRun(scenario));
      const first = earliestViolation(result);

      // A later violation is explained only if its invariant is new, which keeps the test short.
      const wanted = result.properties.flatMap(({ id, violation }) =>
        violation === first || !covered.has(id) ? (violation ?? []) : [],
      );
      return wanted.flatMap((violation) => {
        covered.add(violation.property);
        const explanation = explain(scenario, {}, violation);
        const lacksBug =
          violation === first &&
          name.startsWith('bugs/') &&
          !explanation.steps.some(({ mistake }) => mistake !== undefined);

        const pictured =
          violation === first ? [...calloutFlaws(scenario, explanation), ...cardFlaws(scenario, explanation)] : [];
        const untold = violation === first ? untoldRequestFlaws(scenario, explanation) : [];
        return [
          ...flawsOf(scenario, explanation),
          ...pictured,
          ...untold,
          ...(lacksBug ? ['no step says what the bug did'] : []),
        ].map((flaw) => `${name} ${violation.property}: ${flaw}`);
      });
    },
  );

  expect(flaws).toEqual([]);
  // The tests of applications' hunts explain I-APP.
  expect(PROPERTY_IDS.filter((id) => !covered.has(id))).toEqual([
    'I-CAUSE',
    'I-RULE',
    'I-SPEC',
    'I-WORK',
    'I-APP',
    'I-TIME',
    'I-LEASE',
    'I-PREM',
  ]);
});

test.for([
  ['I-CAUSE', 'zookeeper-2623'],
  ['I-CAUSE', 'zookeeper-1863'],
  ['I-CAUSE', 'out-of-order-commit'],
  ['I-RULE', 'pr-1930'],
  ['I-RULE', 'zookeeper-335'],
  ['I-SPEC', 'zookeeper-4646'],
] as const)('%s is checked only on request, and its violation in %s is explained', async ([id, name]) => {
  const scenario = read(`bugs/${name}`);
  const violationOf = (options: RunOptions) =>
    runToEnd(openRun(scenario, options)).properties.find((each) => each.id === id)?.violation;
  expect(violationOf({})).toBeUndefined();
  const explanation = explain(scenario, { check: [id] }, violationOf({ check: [id] })!);
  expect(flawsOf(scenario, explanation)).toEqual([]);
  await expect(explanationText(explanation, String)).toMatchFileSnapshot(`../golden/cli/steps-${name}.txt`);
});

test('a wrong digest is traced to the znode that differs', () => {
  expect(explain(read('bugs/zookeeper-3127')).steps.at(-1)?.text).toBe('On s1, /y is "0" instead of "1".');
});

test("a write that only a new leader's history commits is shown as committed", () => {
  expect(explain(read('bugs/zookeeper-4646')).steps.map(({ title }) => title)).toContainEqual(
    expect.stringMatching(/^s3 commits 1\.3, alice's .*, by starting epoch 2$/),
  );
});

test.for([
  ['truncation-across-epochs', /^s2 sends s3 a snapshot, and s3 joins epoch 3 without 1\.4$/m],
  ['zookeeper-2845', /DIFF, and s3 joins epoch 2 without 1\.3$/m],
  ['log-before-propose', /^s3 logs 1\.3, alice's/m],
  ['zookeeper-2003', /commits 1\.2, [^]* transaction 1\.2$/],
  ['rolled-log-not-fsynced', /^A server can't restart\n[^]*s1 can't start/],
] as const)('the headings of %s show what its verdict names', ([name, wanted]) => {
  const { headline, steps } = explain(read(`bugs/${name}`));
  expect([headline, ...steps.map(({ title }) => title)].join('\n')).toMatch(wanted);
});

test("an explanation works in slices, so a long run doesn't block its caller", { tags: ['release'] }, () => {
  const scenario = read('bugs/newer-epoch-ignored');
  const work = explainViolation(scenario, {}, earliestViolation(runToEnd(openRun(scenario)))!);
  expect([work.next().done, work.next().done]).toEqual([false, false]);
});

function withQuorumRule(
  id: string,
  to: (sids: readonly number[], voters: readonly number[]) => boolean,
  text: string,
): Scenario {
  const bug = addCustomMutation({ id, edits: [{ layer: 'zab', set: 'containsQuorum', to }] }, '', BUG_FREE_DECISIONS);
  return parseScenario(`name: own\nmutations: ${bug.id}\n${text}`, 'own.yaml');
}

test.for([
  ['the old leader commits', 's4'],
  ['the new leader commits', 's1'],
] as const)('a step says that two servers lead if %s', ([, server]) => {
  const scenario = withQuorumRule(
    'half',
    (sids, voters) => 2 * sids.length >= voters.length,
    `ensemble: { servers: 4 }
clients: [{ name: alice, servers: ${server}, timeout: 40s }]
script: [until: all serving, alice: create /a, partition: [[s1, s2${server === 's1' ? ', alice' : ''}]], wait: 15s, alice: set /a 1, kill: [s1, s2], kill: s3, start: s3,
  wait: 1s, kill: s4, start: s4, wait: 5s]`,
  );
  const explanation = explain(scenario);
  expect(flawsOf(scenario, explanation)).toEqual([]);
  expect(explanation.steps.map(({ text }) => text).join(' ')).toContain(
    's4 still leads epoch 1, so there are two leaders.',
  );
});

test.for([
  ['isolate: s2, { alice: set /a 1, async: true }, wait: 5s', 'A request hangs although a quorum is intact'],
  ['kill: s3, wait: 5min', 'An intact quorum elects no leader'],
] as const)('I-STUCK is explained after "%s"', ([lines, headline]) => {
  const scenario = withQuorumRule(
    'unanimous',
    (sids, voters) => sids.length === voters.length,
    `check: I-STUCK\nclients: [{ name: alice, servers: s1 }]\nscript: [until: all serving, alice: create /a, ${lines}]`,
  );

  const explanation = explain(scenario);
  expect(explanation).toMatchObject({ headline, knownBugs: [] });
  expect(JSON.stringify(explanation.steps)).not.toContain('Bug: ');
  expect(flawsOf(scenario, explanation)).toEqual([]);
});
