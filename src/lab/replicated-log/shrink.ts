/** Minimizes a run that violates a rule, by removing parts of the plan as long as it still fails in the same way. */

import type { PlannedFault, PlannedOperation, LogRunPlan } from './plan.ts';
import type { StudentProcessProvider } from './protocol.ts';
import { executePlan } from './run.ts';
import type { RunOutcome } from './state.ts';

type TryChange = (change: Partial<LogRunPlan>) => boolean;

const RANDOM_PASSES = [
  removeNetworkFaults,
  removeEarlyFaults,
  useOneKey,
  earlierEnd,
  fewerFaults,
  fewerOps,
  simplifyFaults,
];
/** A script keeps all its commands, so that the run still fits its description. */
const SCRIPT_PASSES = [shortenCommands];

/** Yields after each pass. `most` limits the number of runs, and of the lines that programs receive in them. */
export function* shrinkRun(
  found: RunOutcome,
  programs: StudentProcessProvider,
  most: { readonly runs: number; readonly lines: number },
): Generator<void, RunOutcome> {
  const { rule, symptom } = found.violation ?? {};
  let best = found;
  let runs = 0;
  let lines = 0;
  const attempt: TryChange = (change) => {
    if (runs >= most.runs || lines >= most.lines) return false;
    const outcome = executePlan({ ...best.plan, ...change }, programs);
    runs += 1;
    lines += outcome.lines;
    if (outcome.violation?.rule !== rule || outcome.violation?.symptom !== symptom) return false;

    best = outcome;
    return true;
  };

  const now = (): LogRunPlan => best.plan;
  for (let before = ''; before !== JSON.stringify(best.plan);) {
    before = JSON.stringify(best.plan);
    for (const pass of found.plan.script === null ? RANDOM_PASSES : SCRIPT_PASSES) {
      pass(now, attempt);
      yield;
    }
  }

  return best;
}

/** Replays fewer messages, and sends fewer requests. */
function shortenCommands(now: () => LogRunPlan, attempt: TryChange): void {
  for (const [i, cue] of now().script?.cues.entries() ?? []) {
    const { script } = now();
    if (script === null || !('count' in cue)) continue;
    const counts = [1, 2, 4, 8, 16, 32, 64].filter((count) => count < cue.count);
    counts.some((count) => attempt({ script: { ...script, cues: script.cues.with(i, { ...cue, count }) } }));
  }
}

function removeNetworkFaults(now: () => LogRunPlan, attempt: TryChange): void {
  if (now().lost + now().twice > 0 && !attempt({ lost: 0, twice: 0 })) attempt({ twice: 0 });
  if (now().delay[1] > 5) attempt({ delay: [1, 5] });
}

/**
 * Removes the faults of the first leaders, so that the failure occurs earlier. The seed stays, because the verdict
 * names it.
 */
function removeEarlyFaults(now: () => LogRunPlan, attempt: TryChange): void {
  const { faults } = now();
  const last = Math.max(0, ...faults.map(({ led }) => led ?? 0));
  for (let skip = last - 1; skip > 0; skip = Math.floor(skip / 2)) {
    const rest = faults.filter(({ led }) => led === null || led > skip);
    const renumbered = rest.map((fault) => (fault.led === null ? fault : { ...fault, led: fault.led - skip }));
    if (attempt({ faults: renumbered })) return;
  }
}

function useOneKey(now: () => LogRunPlan, attempt: TryChange): void {
  const isPlain = ({ op, key }: PlannedOperation): boolean => key === 'x' && op !== 'put';
  if (now().clients.flat().every(isPlain)) return;
  attempt({
    clients: now().clients.map((ops) => ops.map((op) => ({ ...op, key: 'x', op: op.op === 'put' ? 'append' : op.op }))),
  });
}

function earlierEnd(now: () => LogRunPlan, attempt: TryChange): void {
  for (const calm of [200, 500, 1000, 2000]) if (calm < now().calm && attempt({ calm })) return;
}

function fewerFaults(now: () => LogRunPlan, attempt: TryChange): void {
  removeItems(
    (faults) => attempt({ faults }),
    () => now().faults,
  );
}

function fewerOps(now: () => LogRunPlan, attempt: TryChange): void {
  for (const i of now().clients.keys()) {
    removeItems<PlannedOperation>(
      (ops) => attempt({ clients: now().clients.with(i, ops) }),
      () => now().clients[i] ?? [],
    );
  }
}

/** Removes all items if possible, then half of them, a quarter, and finally single ones. */
function removeItems<T>(attempt: (list: readonly T[]) => boolean, now: () => readonly T[]): void {
  if (now().length === 0 || attempt([])) return;
  for (let size = Math.ceil(now().length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = now().length - size; from > -size; from -= size) {
      const all = now();
      attempt([...all.slice(0, Math.max(0, from)), ...all.slice(Math.max(0, from) + size)]);
    }
  }
}

function simplifyFaults(now: () => LogRunPlan, attempt: TryChange): void {
  for (const [i, fault] of now().faults.entries()) {
    if (fault.do === 'crash' && fault.moment !== 'now') {
      attempt({ faults: now().faults.with(i, { ...fault, moment: 'now' } satisfies PlannedFault) });
    }
  }
}
