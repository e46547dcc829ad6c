/** Names a map's faults, cures, and times. */

import { assert } from '../../base/assert.ts';
import { joinWithAnd, joinWithOr } from '../../base/english.ts';
import type { MapFault } from './faults.ts';
import type { OutageMap } from './map.ts';

const PHRASES: Readonly<Record<MapFault['kind'], (subjects: readonly string[]) => string>> = {
  cut: (links) => `${joinWithOr(links)} is cut`,
  power: (servers) => `${joinWithOr(servers)} loses power`,
  site: (sites) => `${joinWithOr(sites)} loses power`,
  disk: (servers) => `${joinWithOr(servers.map((name) => `${name}'s`))} disk hangs`,
  own: (lines) => joinWithOr(lines.map((line) => `"${line}"`)),
};

export function faultOf({ faults }: OutageMap, id: string): MapFault {
  const fault = faults.find((each) => each.id === id);
  assert(fault !== undefined, 'a fault of this map');
  return fault;
}

export function describeFault({ kind, subject }: MapFault): string {
  return PHRASES[kind]([subject]);
}

export function describeFaults(map: OutageMap, ids: readonly string[]): string {
  return joinWithAnd(ids.map((id) => describeFault(faultOf(map, id))));
}

/** Says that any one of the faults happens, as in "s1 or s2 loses power, or s1's disk hangs". */
export function describeAlternatives(faults: readonly MapFault[]): string {
  const kinds = [...new Set(faults.map(({ kind }) => kind))];
  const subjectsOf = (kind: MapFault['kind']): string[] =>
    faults.filter((fault) => fault.kind === kind).map(({ subject }) => subject);
  return kinds.map((kind) => PHRASES[kind](subjectsOf(kind))).join(', or ');
}

export function describeRepair({ kind, subject }: MapFault): string {
  if (kind === 'cut') return `mend ${subject}`;
  if (kind === 'disk') return `repair ${subject}'s disk`;
  return kind === 'own' ? 'end every fault' : `start ${subject}`;
}

/** Rounds up, so that "within" stays true. */
export function wholeSeconds(us: number): number {
  return Math.ceil(us / 1_000_000);
}
