/** Runs single seeds of the default hunt in the instrumented build. */

import { createHash } from 'node:crypto';
import { parentPort } from 'node:worker_threads';
import { notesOf } from '../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import type { World } from '../../src/kernel/world.ts';
import { CLIENT_RESULTS } from '../../src/search/effect/run-hash.ts';
import { listWalkKinds } from '../../src/search/hunt/campaign.ts';
import { huntedProperties, runHuntPlan } from '../../src/search/hunt/hunt-run.ts';
import { DEFAULT_STRATEGY, listHuntPlans, recoveryCheckOf } from '../../src/search/strategies/strategy.ts';
import { runWalkBatch } from '../../src/search/walk/batch.ts';
import { mutantSwitch } from './switch.ts';
import type { MutantRunResult, MutantTask } from './trial.ts';

function run({ seed, mutant }: MutantTask): MutantRunResult {
  Object.assign(mutantSwitch, { active: mutant, hits: 0, reached: new Set() });
  const results = createHash('sha1');
  const onEvent = ({ record }: World): void => {
    mutantSwitch.hits = 0;
    for (const note of notesOf(record)) if (CLIENT_RESULTS.has(note.type)) results.update(JSON.stringify(note));
  };
  try {
    const runs = listHuntPlans(DEFAULT_STRATEGY, seed).map((plan) =>
      runHuntPlan(plan, BUG_FREE_DECISIONS, { stops: true, onEvent }),
    );
    for (const kind of listWalkKinds({ strategy: DEFAULT_STRATEGY }, seed)) {
      const properties = huntedProperties(recoveryCheckOf(DEFAULT_STRATEGY));
      runs.push(...runWalkBatch(seed, BUG_FREE_DECISIONS, { kind, ensemble: null, properties, onEvent }).walks);
    }

    const violation = runs.flatMap(({ violations }) => violations)[0]?.violation ?? null;
    const failure = violation === null ? null : `${violation.property} ${violation.kind}`;
    const lengths = runs.map(({ events, virtualUs }) => `${events} ${virtualUs}`).join(' ');
    return { failure, course: `${lengths} ${results.digest('hex')}`, reached: [...mutantSwitch.reached] };
  } catch (error) {
    return { failure: `crash: ${error instanceof Error ? error.message : String(error)}`, course: '', reached: [] };
  }
}

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
parentPort?.on('message', (task: MutantTask) => parentPort?.postMessage(run(task)));
