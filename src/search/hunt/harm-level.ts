/** Ranks violations by what they cost a client. */
import type { PropertyId } from '../../properties/catalog.ts';
import type { Counterexample, HuntSettings } from './campaign.ts';
import { getsLongSearch } from './own-change.ts';

/** Invariants that a server can violate without any effect on its clients. */
const RULE_PROPERTIES: readonly string[] = ['I-DUR', 'I-RULE', 'I-SPEC', 'I-TIME'] satisfies PropertyId[];

/** Invariants whose violation a client can see: a lost write, a wrong reply or event, a lost session, or an outage. */
export const HARM_PROPERTIES: readonly PropertyId[] = [
  'I-LOSS',
  'I-UNC',
  'I-FIFO',
  'I-MONO',
  'I-WORD',
  'I-WLOST',
  'I-EPH',
  'I-EXP',
  'I-LIVE',
  'I-MUTEX',
  'I-RECIPE',
  'I-LIN',
];
/** Violations of I-LIVE in which the other servers still serve clients, and of I-LOSS in which the leader lacks nothing. */
export const HARMLESS_KINDS: readonly string[] = ['not-joined', 'several-leaders', 'stray'];

/** What a counterexample shows, worst first. */
export const HARM_LEVELS = ['loss', 'client', 'outage', 'state', 'rule'] as const;
export type HarmLevel = (typeof HARM_LEVELS)[number];

interface ViolationKind {
  readonly property: string;
  readonly kind: string;
}

export function isBrokenRule(property: string): boolean {
  return RULE_PROPERTIES.includes(property);
}

export function harmLevelOf({ property, kind }: ViolationKind): HarmLevel {
  if (property === 'I-LOSS') return HARMLESS_KINDS.includes(kind) ? 'state' : 'loss';
  if (['I-LIVE', 'I-BOOT', 'I-WORK', 'I-CAUSE'].includes(property)) return 'outage';
  if ([...HARM_PROPERTIES, 'I-SYNC', 'I-APP'].includes(property)) return 'client';
  return isBrokenRule(property) ? 'rule' : 'state';
}

/** Sorts the worst first. */
export function compareHarm(a: ViolationKind, b: ViolationKind): number {
  return HARM_LEVELS.indexOf(harmLevelOf(a)) - HARM_LEVELS.indexOf(harmLevelOf(b));
}

/** A hunt for particular invariants must report those. The user's own change also gets a search if it only left a server in a wrong state. */
export function needsHarmSearch(found: Counterexample, settings: HuntSettings): boolean {
  const isOwnWrongState = harmLevelOf(found) === 'state' && getsLongSearch(found, settings);
  return (isBrokenRule(found.property) || isOwnWrongState) && settings.properties.length === 0;
}
