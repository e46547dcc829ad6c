/** Decides which faults a sweep tries, and in which order, from the requests of a run without faults. */

import { pluralize } from '../../base/english.ts';
import { matchesOperation, OPERATION_NAMES, operationNameOf } from '../../ensemble/request-pattern.ts';
import type { ClientRequest } from '../client-requests.ts';

export const SWEEP_FAULTS = ['lose-reply', 'lose-request', 'expire', 'restart-leader', 'long-expire'] as const;
export type SweepFault = (typeof SWEEP_FAULTS)[number];

export interface SweepCase {
  readonly fault: SweepFault;
  readonly request: string;
  /** What `POST /fault` takes to arm it. */
  readonly line: string;
}

export interface SweepPlan {
  readonly requests: readonly string[];
  readonly cases: readonly SweepCase[];
  readonly omissions: readonly string[];
}

interface PlanSettings {
  readonly without: readonly SweepFault[];
  readonly containerCheckMs: number;
  readonly isStandalone: boolean;
}

interface Target {
  readonly app: string;
  readonly selector: string;
  readonly text: string;
  /** How many requests with the same text came before it. */
  readonly repeats: number;
}

/** The client library sends these to manage its session. */
const SESSION_OPERATIONS = ['auth', 'setWatches', 'closeSession'];
const CONTAINER_CHECK_MAX_MS = 2000;

export function planSweep(requests: readonly ClientRequest[], settings: PlanSettings): SweepPlan {
  const { without, containerCheckMs } = settings;
  const targets = listTargets(requests);
  const omissions = without.map((fault) => `${fault}, as requested`);
  const others = requests.length - targets.length;
  if (others > 0) {
    omissions.push(`${pluralize(others, 'request')} for session management or from clients without --app`);
  }

  const needsLongExpiry =
    requests.some(({ operation }) => operation.op === 'createContainer') && !isLeftOut('long-expire', without);
  const canWait = containerCheckMs <= CONTAINER_CHECK_MAX_MS;
  if (needsLongExpiry && !canWait) {
    omissions.push(
      'long-expire, because empty containers last too long. Add the option -Dznode.container.checkIntervalMs=500',
    );
  }

  const faults = SWEEP_FAULTS.filter((fault) =>
    fault === 'long-expire' ? needsLongExpiry && canWait : !without.includes(fault),
  );

  // Each round gives each request another fault, so a small budget still samples both. Polling comes last.
  const ranked = targets.flatMap((target, i) =>
    faults.map((fault, j) => ({ target, fault, round: ((i + j) % faults.length) + target.repeats })),
  );
  const cases = ranked
    .sort((a, b) => a.round - b.round)
    .map(({ target, fault }) => ({ fault, request: target.text, line: faultLine(fault, target, settings) }));
  return { requests: targets.map(({ text }) => text), cases, omissions };
}

export function isLeftOut(fault: SweepFault, without: readonly SweepFault[]): boolean {
  return without.includes(fault) || (fault === 'long-expire' && without.includes('expire'));
}

/** Selects requests by operation and count, because paths often have random parts. */
function listTargets(requests: readonly ClientRequest[]): Target[] {
  const counts = new Map<string, number>();
  const count = (key: string): number => counts.get(key) ?? 0;
  const targets: Target[] = [];
  for (const { app, operation } of requests) {
    const op = operationNameOf(operation);
    if (app === '' || op === null || SESSION_OPERATIONS.includes(op)) continue;

    const skip = count(`${app} ${op}`);
    const text = `${app}'s ${op}${'path' in operation ? ` ${operation.path}` : ''}`;
    targets.push({
      app,
      selector: `{ client: ${app}, op: ${op}${skip === 0 ? '' : `, skip: ${skip}`} }`,
      text,
      repeats: count(text),
    });

    const matching = OPERATION_NAMES.filter((name) => matchesOperation(operation, { op: name }));
    for (const key of [text, ...matching.map((name) => `${app} ${name}`)]) counts.set(key, count(key) + 1);
  }

  return targets;
}

function faultLine(
  fault: SweepFault,
  { app, selector }: Target,
  { containerCheckMs, isStandalone }: PlanSettings,
): string {
  if (fault === 'lose-reply' || fault === 'lose-request') return `${fault}: ${selector}`;
  const scripts = {
    expire: `expire: ${app}`,
    'restart-leader': `restart: ${isStandalone ? 'all' : 'leader'}`,
    'long-expire': `cut-off: ${app}, expire: ${app}, wait: ${3 * containerCheckMs}ms, let-back: ${app}`,
  };
  return `{ after: ${selector}, do: [${scripts[fault]}] }`;
}
