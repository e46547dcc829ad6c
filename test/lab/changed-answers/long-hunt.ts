// A second opinion on an answer to labs 1 to 5. It shares no run with the graders: the seeds, strategies, and faults
// are its own.

import { makeKey, streamOf } from '../../../src/base/random.ts';
import { requireLab } from '../../../src/cli/lab/lab-directory.ts';
import { embedApplication } from '../../../src/lab/application/files.ts';
import { isStudentError } from '../../../src/lab/check-answers.ts';
import { isApplicationLab, isCodeLab, type ApplicationLab, type CodeLab } from '../../../src/lab/lab.ts';
import { judgeRun, passesWithRecipe } from '../../../src/lab/lock/judge.ts';
import { cachedResult, makeRunCache, recordCalls } from '../../../src/lab/run-cache.ts';
import { loadSandbox } from '../../../src/lab/sandbox/sandbox.ts';
import { openSubmission, type Submission } from '../../../src/lab/submission.ts';
import { harmOf, type Harm } from '../../../src/lab/worst-failure.ts';
import { DEFAULT_PROPERTIES } from '../../../src/properties/catalog.ts';
import { formatScenarioYaml } from '../../../src/scenario/format.ts';
import { makeScriptSeedRunner } from '../../../src/search/from-script/script-seeds.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { decisionsForBugs } from '../../../src/search/hunt/required-mutations.ts';
import { makeFixedEnsemble, makeRandomInt, pickFrom } from '../../../src/search/strategies/plan.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';

export interface HuntFinding {
  readonly harm: Harm;
  readonly seed: number;
}

type Run = (seed: number) => Harm | null;

const FIRST_SEED = 7_000_000;
/** A stuck run lasts until its deadline, so the search for something worse ends after this many. */
const STUCK_RUNS_MAX = 15;
const STREAM = streamOf('long-hunt');
const NO_BUGS = { preset: 'fixed', mutations: [], without: [] };

const sandbox = await loadSandbox();
const known = makeRunCache();

/** Returns the worst failure, or null if there is none. */
export function huntLong(id: string, source: string, runs: number): HuntFinding | null {
  const lab = requireLab(id, 'test');
  if (isApplicationLab(lab)) return findWorst(applicationRun(lab, source), runs, 1);
  if (!isCodeLab(lab)) throw new Error(`${id} has no code`);

  const code = recordCalls(sandbox.open(source, `${id}.ts`));
  try {
    const submission = openSubmission(lab, source, code);
    const run: Run = (seed) => {
      try {
        if (id === 'lock') return lockRun(submission, seed);
        return cachedResult(known.verdicts, code, `${id} ${seed}`, () => serverRun(lab, submission.mutation, seed));
      } catch (error) {
        if (isStudentError(code, error)) return 'stuck';
        throw error;
      }
    };
    return findWorst(run, runs, STUCK_RUNS_MAX);
  } finally {
    code.close();
  }
}

function findWorst(run: Run, runs: number, stuckMax: number): HuntFinding | null {
  const stuck: HuntFinding[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + runs && stuck.length < stuckMax; seed++) {
    const harm = run(seed);
    if (harm === 'unsafe') return { harm, seed };
    if (harm === 'stuck') stuck.push({ harm, seed });
  }
  return stuck[0] ?? null;
}

function serverRun({ id }: CodeLab, mutation: string, seed: number): Harm | null {
  const below = makeRandomInt(makeKey(String(seed)), STREAM);
  const commitLogCount = pickFrom(below, ['1', '3', '8', '500']);
  const ensemble = makeFixedEnsemble(pickFrom(below, id === 'vote' ? [3, 4, 5] : [3, 3, 5]), {
    commitLogCount,
    snapshotSizePermille: '-1',
  });

  const strategy = pickFrom(below, ['episodes', 'episodes', 'random', 'themes', 'dense'] as const);
  const violations = (mutations: readonly string[]) =>
    runHuntPlan(makeHuntPlan(strategy, String(seed), ensemble), decisionsForBugs({ ...NO_BUGS, mutations }), {
      stops: true,
      properties: DEFAULT_PROPERTIES,
    }).violations;

  const found = violations([mutation]);
  return found.length > 0 && violations([]).length === 0 ? harmOf(found) : null;
}

function lockRun(submission: Submission, seed: number): Harm | null {
  const text = randomLockScenario(seed);
  const { flaw } = judgeRun(submission.lab, submission, text, 'hunt.yaml');
  if (flaw === null || !passesWithRecipe(submission.lab, text)) return null;
  return flaw.isUnsafe ? 'unsafe' : 'stuck';
}

/**
 * Bob queues behind Alice and Carol, with up to three random faults before each of his calls. Carol may leave, and
 * Bob's session may expire.
 */
export function randomLockScenario(seed: number): string {
  const below = makeRandomInt(makeKey(String(seed)), STREAM);
  const aimed = () => ({ client: 'bob', skip: below(2) * below(6), times: 1 + below(2), optional: true });
  const kinds = [
    () => ({ 'lose-request': aimed() }),
    () => ({ 'lose-reply': aimed() }),
    () => ({ delay: { ...aimed(), type: 'OP', by: `${below(900)}ms` } }),
    () => ({
      stall: { server: pickFrom(below, ['s1', 's2', 's3', 's4']), thread: 'CommitProcessor', for: `${below(8000)}ms` },
    }),
  ];

  const faults = () => Array.from({ length: below(4) }, () => pickFrom(below, kinds)());
  const call = (client: string, command: string, expect: readonly string[] = ['ok']) => ({
    [client]: command,
    expect,
    within: '40s',
  });

  const idle = (client: string) => ({ until: `${client} is idle`, within: '40s' });
  const pause = () => ({ wait: `${below(pickFrom(below, [10, 1000, 4000]))}ms` });
  const isExpiring = below(4) === 0;
  const expiry = [{ expire: 'bob' }, { until: 'bob is closed' }, { open: 'bob' }, { until: 'bob is connected' }];
  const script = [
    { until: 'all serving' },
    { alice: 'multi { create /lock; create /till }' },
    ...['bob', 'carol'].map((client) => ({ [client]: 'sync /' })),
    call('alice', 'lock /lock'),
    { carol: 'lock /lock', async: true },
    { until: '/lock/carol-* exists on leader' },
    ...faults(),
    { bob: 'lock /lock', async: true, expect: 'ok' },
    pause(),
    { carol: 'close', async: true },
    pause(),
    call('alice', 'unlock /lock'),
    idle('bob'),
    ...(isExpiring ? [...expiry, call('alice', 'lock /lock')] : []),
    ...faults(),
    call('bob', 'guarded-set /lock /till bob', [isExpiring ? 'NONODE' : 'ok', 'CONNECTIONLOSS']),
    ...faults(),
    call('bob', 'unlock /lock', isExpiring ? ['ok', 'NONODE'] : ['ok']),
    call('alice', isExpiring ? 'guarded-set /lock /till alice' : 'lock /lock'),
  ];

  const clients = ['alice', 'bob', 'carol'].map((name) => ({
    name,
    servers: name === 'bob' ? 's1, s2, s3' : 's5',
    timeout: '30s',
  }));

  return formatScenarioYaml({ name: 'Random faults', seed, ensemble: { servers: 5 }, clients, script });
}

/** Lab 5 takes the same points for every failure, so the first one ends the hunt. */
function applicationRun(lab: ApplicationLab, source: string): Run {
  const settings = { ...NO_BUGS, strategy: 'mixed', properties: [], ensemble: null } as const;
  const runners = lab.hunted.map((scenario) => makeScriptSeedRunner(embedApplication(lab, scenario, source), settings));
  return (seed) => (runners[seed % runners.length]?.(seed).find === null ? null : 'stuck');
}
