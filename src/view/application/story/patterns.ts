/** Says when two acts count as the same: in another round, or in another process. */

import { reportedValue } from '../../../programs/state.ts';
import type { Act, Activity, Owner, PlacedAct } from './acts.ts';

/**
 * Acts with the same pattern are repeats: the same line did the same thing with the same outcome, whatever the values
 * were.
 */
export function patternOf({ node, acts }: Activity): string {
  return JSON.stringify(acts.map((act) => [act.kind, act.place, ...listTraits(act, node)]));
}

/**
 * Rows with the same likeness read the same, apart from the process's name and what it stores in the znodes that it
 * creates.
 */
export function likenessOf(client: string, acts: readonly PlacedAct[]): string {
  const withoutData = (act: PlacedAct): PlacedAct | object =>
    act.kind === 'write'
      ? act.changes.map((change) => (change.kind === 'create' ? { ...change, value: '' } : change))
      : act;
  return JSON.stringify(acts.map(withoutData)).replaceAll(`/${client}"`, '/*"');
}

function listTraits(act: Act, node: number): unknown[] {
  switch (act.kind) {
    case 'write':
      return [act.changes[0].kind, areaOf(act.changes[0].path)];
    case 'read':
      return [act.op, areaOf(act.path), act.isMissing, act.outdated !== null, ownerKind(act.owner)];
    case 'rejected':
      return [act.op, areaOf(act.path), act.error, ownerKind(act.owner)];
    case 'watch':
      return [act.change, areaOf(act.path)];
    case 'report':
      return [reportedValue(act.values, 'role')];
    case 'call':
      return [node, act.peer, act.outcome, act.error.replaceAll(/\d+/g, '')];
    case 'strike':
      return [node, act.leg, act.fate];
    case 'print':
      return [];
    default:
      return [node];
  }
}

/** The top-level znode without its numbers, because the names below it often change with each round. */
const areaOf = (path: string): string | undefined => path.split('/')[1]?.replaceAll(/\d+/g, '');

const ownerKind = (owner: Owner | null): string => (typeof owner === 'string' ? owner : '');
