/**
 * Plays lab 7's live run. Each request describes the whole run, so a new worker can take over, and the kept run only
 * saves time.
 */
import {
  advanceLiveRun,
  canContinue,
  openLiveRun,
  type LiveAction,
  type LiveRun,
  type LiveRunEnd,
} from '../../../src/lab/replicated-log/live-run.ts';
import { describeWaitingClient } from '../../../src/lab/replicated-log/clients.ts';
import type { LogRunPlan } from '../../../src/lab/replicated-log/plan.ts';
import { outcomeSoFar } from '../../../src/lab/replicated-log/run.ts';
import { openLogPrograms } from '../../../src/lab/sandbox/log-programs.ts';
import { loadSandbox } from '../../../src/lab/sandbox/sandbox.ts';
import type { LabTrace } from '../../../src/lab/trace/schema.ts';
import { buildTrace } from '../../../src/lab/trace/write.ts';

export interface LiveLogSetup {
  readonly file: string;
  readonly source: string;
  readonly plan: LogRunPlan;
  readonly actions: readonly LiveAction[];
  /** The virtual time through which to run. */
  readonly until: number;
}

export interface LiveLogResult {
  readonly trace: LabTrace;
  readonly end: LiveRunEnd;
  readonly isClientWaiting: boolean;
}

let kept: { readonly key: string; readonly live: LiveRun } | null = null;

export async function playLiveLog({ file, source, plan, actions, until }: LiveLogSetup): Promise<LiveLogResult> {
  const key = JSON.stringify([source, plan]);
  if (kept?.key !== key || until < kept.live.reached || !canContinue(kept.live, actions)) {
    kept = { key, live: openLiveRun(plan, openLogPrograms(await loadSandbox(), source, file)) };
  }

  const { run } = kept.live;
  const end = advanceLiveRun(kept.live, actions, until);
  const trace = buildTrace(outcomeSoFar(run));
  const events = trace.events.map(({ actions: done = [], dropped = [], state = [], key: isKey = false, ...event }) => ({
    ...event,
    actions: done,
    dropped,
    state,
    key: isKey,
  }));

  return {
    trace: { ...trace, events, sources: [[file, source]] },
    end,
    isClientWaiting: describeWaitingClient(run.clients) !== null,
  };
}
