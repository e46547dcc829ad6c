// What the handouts and starters say about their arguments holds for the calls of real runs.

import { expect, test } from 'vitest';
import { counterOf, epochOf, makeZxid } from '../../src/base/zxid.ts';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { scenarioFiles } from '../../src/lab/directory/define.ts';
import { gradeSubmission } from '../../src/lab/grade.ts';
import { isCodeLab } from '../../src/lab/lab.ts';
import { generateRunPlan } from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { makeRunCache } from '../../src/lab/run-cache.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import type { SandboxedCode } from '../../src/lab/sandboxed-code.ts';
import type { Vote } from '../../src/zookeeper/zab/vote.ts';
import { inProcess } from './log/in-process.ts';
import { solutionOf } from './solutions.ts';
import type { SyncQuestion } from './sync/reference.ts';

/** A quotation, and whether it's about every call or says that some call is like that. */
type Claim<Args extends unknown[]> = readonly [
  quote: string,
  calls: 'every' | 'some',
  holds: (...args: Args) => boolean,
];

const sandbox = await loadSandbox();

/** Plays the lab's runs, without its samples, and returns a function that checks claims about one export's calls. */
function recordLab(
  id: string,
  seeds: number,
): <Args extends unknown[]>(name: string, claims: readonly Claim<Args>[]) => void {
  const lab = requireLab(id, 'test');
  if (!isCodeLab(lab)) throw new Error(`${id} has no functions`);

  const calls: { name: string; args: readonly unknown[] }[] = [];
  const record = (name: string, args: readonly unknown[]): readonly unknown[] => {
    calls.push({ name, args: structuredClone(args) });
    return args;
  };

  const open = (source: string, file: string): SandboxedCode => {
    const code = sandbox.open(source, file);
    return {
      ...code,
      call: (name, args) => code.call(name, record(name, args)),
      drive: (name, args, answers) => code.drive(name, record(name, args), answers),
    };
  };

  const task = {
    source: solutionOf(id),
    file: `${id}.ts`,
    scenarios: scenarioFiles(lab.files, 'public'),
    seed: 0,
    seeds,
  };

  const runsOnly = { ...lab, questions: [], followUp: () => null, countsMessages: false };
  Array.from(gradeSubmission(runsOnly, task, open, makeRunCache(), () => 0));

  const said = `${lab.files['handout.md']}${lab.files['starter.ts']!.replaceAll(/\n +\* /g, ' ')}`;
  return <Args extends unknown[]>(name: string, claims: readonly Claim<Args>[]) => {
    const made = calls.filter((call) => call.name === name).map(({ args }) => args as Args);
    for (const [quote, scope, holds] of claims) {
      expect.soft(said.includes(quote), `the lab says "${quote}"`).toBe(true);
      expect
        .soft(
          made.some((args) => holds(...args)),
          `some call shows "${quote}"`,
        )
        .toBe(true);
      if (scope === 'every') {
        expect
          .soft(
            made.find((args) => !holds(...args)),
            quote,
          )
          .toBeUndefined();
      }
    }
  };
}

test('lab 1 describes its votes and groups', { tags: ['release'] }, () => {
  const check = recordLab('vote', 40);
  check<Vote[]>('voteBeats', [
    ['interface Vote', 'every', (vote) => Object.keys(vote).join() === 'leader,zxid,electionEpoch,peerEpoch'],
    ["the candidate's server ID", 'every', (...votes) => votes.every(({ leader }) => leader >= 1 && leader <= 5)],
    ['The two votes may be from different rounds', 'some', (one, other) => one.electionEpoch !== other.electionEpoch],
    ['0 if it has no transactions', 'some', ({ zxid }) => zxid === 0],
    ["can be later than its zxid's epoch", 'some', ({ zxid, peerEpoch }) => peerEpoch > epochOf(zxid)],
  ]);
  check<number[][]>('containsQuorum', [
    ['three to five servers', 'every', (_, voters) => [3, 4, 5].includes(new Set(voters).size)],
  ]);
});

test('lab 3 describes its question', () => {
  const isEpochStart = (zxid: number): boolean => zxid > 0 && counterOf(zxid) === 0;
  const follows = (zxid: number, before: number): boolean =>
    zxid === before + 1 || (zxid > before && counterOf(zxid) === 1);
  recordLab('sync', 40)<[SyncQuestion]>('planSync', [
    [
      'interface SyncQuestion',
      'every',
      (question) => Object.keys(question).join() === 'peerLastZxid,lastProcessedZxid,committedLog',
    ],
    ['0 if it has no history', 'some', ({ peerLastZxid }) => peerLastZxid === 0],
    ['A follower can report such a zxid too', 'some', ({ peerLastZxid }) => isEpochStart(peerLastZxid)],
    [
      '`committedLog` may be empty',
      'some',
      ({ committedLog, lastProcessedZxid }) => committedLog.length === 0 && lastProcessedZxid > makeZxid(1, 0),
    ],
    [
      'oldest first, without gaps',
      'every',
      ({ committedLog: log }) => log.slice(1).every(({ zxid }, i) => follows(zxid, log[i]!.zxid)),
    ],
    [
      "the leader's last transaction, or the start of its epoch",
      'every',
      ({ lastProcessedZxid: last, committedLog }) => isEpochStart(last) || last === (committedLog.at(-1)?.zxid ?? last),
    ],
    [
      '`lastProcessedZxid` is 2.0 while `committedLog` still ends at 1.2',
      'some',
      ({ lastProcessedZxid, committedLog }) =>
        lastProcessedZxid === makeZxid(2, 0) && committedLog.at(-1)?.zxid === makeZxid(1, 2),
    ],
  ]);
});

test("lab 4 describes its client's name and its paths", () => {
  const check = recordLab('lock', 4);
  const shared: Claim<string[]>[] = [
    ['Only `acquire` gets a `zk.name`', 'every', (name) => name === ''],
    ['`own` is the path that `acquire` returned', 'every', (_, own) => /^\/[a-z-]+\/[a-z]+-\d+-\d{10}$/.test(own)],
  ];

  check<string[]>('acquire', [['such as alice-3', 'every', (name) => /^[a-z]+-\d+$/.test(name)]]);
  check('release', shared);
  check('guardedSet', [...shared, ['the znode `/till`', 'every', (_, __, path) => path === '/till']]);
});

test("lab 7's events have the fields of the protocol's examples", () => {
  const shapeOf = (line: string): string =>
    Object.keys(JSON.parse(line) as object)
      .toSorted()
      .join();

  const examples = requireLab('log', 'test')
    .files['protocol.md']!.replaceAll('...', '0')
    .match(/\{"event".*?\}(?=`)/g)!;
  const documented = examples.map(shapeOf);

  const seen = new Set<string>();
  const programs = inProcess(solutionOf('log'));
  const take: typeof programs.take = () => {
    const { ask } = programs.take();
    return {
      ask: (line) => {
        seen.add(shapeOf(line));
        return ask(line);
      },
    };
  };

  executePlan(generateRunPlan(4, 1), { ...programs, take });

  // A `get` has no value.
  expect(seen).toEqual(new Set([...documented, ...documented.map((shape) => shape.replace(',value', ''))]));
});
