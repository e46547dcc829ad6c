/** Says which acts share a row of Story, and which rows fold into one. */

import type { Step } from '../../live/steps.ts';
import type { Act, Activity, ProcessFacts } from './acts.ts';

export type ProcessStep = Step & { readonly facts: ProcessFacts };

/** Acts this close together belong to one round. It's longer than the pauses of `eachSession` and `retry`. */
export const ROUND_US = 250_000;
const TOGETHER_US = 100_000;
/** Clients wait for a random time before they reconnect. */
const RECONNECT_US = 2_000_000;
const ROW_ACTS_MAX = 4;

export const CONNECTION_ACTS: readonly Act['kind'][] = [
  'unfrozen',
  'disconnected',
  'reconnected',
  'new-session',
  'session-lost',
];

export const isProcessStep = (step: Step): step is ProcessStep => step.facts.kind === 'process';

/** Whether two processes did the same at about the same time. */
export function areAlike(a: ProcessFacts, b: ProcessFacts): boolean {
  const withinUs = a.acts[0].kind === 'reconnected' ? RECONNECT_US : TOGETHER_US;
  return a.client !== b.client && Math.abs(a.since - b.since) <= withinUs && a.likeness === b.likeness;
}

/** Returns the row with those of a process's next acts that add something; null if they begin a row of their own. */
export function joinRow(row: Activity['acts'], acts: Activity['acts']): Activity['acts'] | null {
  const last = row.at(-1) ?? row[0];
  const added = acts.filter((act) => !isConfirmation(last, act));
  const [next] = added;
  if (next === undefined) return row;

  const isAnnounced = row.length === 1 && last.kind === 'report' && next.kind === 'write';
  return row.length + added.length <= ROW_ACTS_MAX && (isAnnounced || continues(last, next))
    ? [...row, ...added]
    : null;
}

/** Whether the act only finds what the process's create has just shown. */
function isConfirmation(last: Act, act: Act): boolean {
  const isCheck = (act.kind === 'read' && act.op === 'exists' && !act.setsWatch && !act.isMissing) || isTaken(act);
  if (!isCheck || !('owner' in act)) return false;
  if (last.kind === 'write') return act.owner === 'itself' && last.changes.some(({ path }) => path === act.path);
  return last.kind === 'rejected' && isTaken(last) && last.path === act.path;
}

const isTaken = (act: Act): boolean => act.kind === 'rejected' && act.error === 'NODEEXISTS';

function continues(last: Act, next: Act): boolean {
  if (next.kind === 'report' || next.kind === 'print') {
    return !['expiry', 'strike', 'call', 'report', 'print'].includes(last.kind);
  }
  if (next.kind !== 'read') return false;
  if (last.kind === 'write') return last.changes[0].kind === 'create';
  return (
    isTaken(last) || (last.kind === 'read' && last.outdated === null && (last.op !== 'list' || next.op === 'exists'))
  );
}
