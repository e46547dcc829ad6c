/** Ranks violations by what they cost a client. */

import type { PropertyId, ViolationFor } from '../../properties/catalog.ts';
import type { Counterexample, HuntSettings } from './campaign.ts';
import { getsLongSearch } from './own-change.ts';

/** Invariants that a server can violate without any effect on its clients. */
const RULE_PROPERTIES: readonly string[] = ['I-DUR', 'I-RULE', 'I-SPEC', 'I-TIME', 'I-PREM'] satisfies PropertyId[];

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

/** Violations that clients don't notice, of invariants whose other violations they do. */
const UNNOTICED_KINDS: Readonly<Record<string, readonly string[]>> = {
  // The leader lacks nothing.
  'I-LOSS': ['stray'],
  // The other servers still serve clients.
  'I-LIVE': ['not-joined', 'several-leaders'],
  'I-STUCK': ['locked-out'],
  'I-WORK': ['leftover', 'needless-ping', 'statistics'],
  'I-LEASE': ['late-ping'],
} satisfies { readonly [Id in PropertyId]?: readonly ViolationFor<Id>['kind'][] };

/** What a counterexample shows, worst first. */
export const HARM_LEVELS = ['loss', 'client', 'outage', 'state', 'rule'] as const;
export type HarmLevel = (typeof HARM_LEVELS)[number];

/** The reference model checks both what clients get and what servers keep to themselves. */
const REFERENCE_LEVELS: Readonly<Record<string, HarmLevel>> = {
  deleted: 'loss',
  forgotten: 'loss',
  answer: 'client',
  'stale-after-sync': 'client',
  untold: 'client',
  event: 'client',
  'event-unexplained': 'client',
  'event-exposed': 'client',
  'event-withheld': 'client',
  'expired-early': 'client',
  'unasked-close': 'client',
} satisfies Partial<Record<ViolationFor<'I-REF'>['kind'], HarmLevel>>;

interface ViolationKind {
  readonly property: string;
  readonly kind: string;
}

export function isBrokenRule(property: string): boolean {
  return RULE_PROPERTIES.includes(property);
}

export function harmLevelOf({ property, kind }: ViolationKind): HarmLevel {
  if (UNNOTICED_KINDS[property]?.includes(kind) === true) return 'state';
  if (property === 'I-REF') return REFERENCE_LEVELS[kind] ?? 'state';
  if (property === 'I-LOSS') return 'loss';
  if (['I-LIVE', 'I-BOOT', 'I-WORK', 'I-CAUSE', 'I-STUCK'].includes(property)) return 'outage';
  if ([...HARM_PROPERTIES, 'I-SYNC', 'I-APP', 'I-LEASE'].includes(property)) return 'client';
  return isBrokenRule(property) ? 'rule' : 'state';
}

export function harmsClient(violation: ViolationKind): boolean {
  return HARM_LEVELS.indexOf(harmLevelOf(violation)) < HARM_LEVELS.indexOf('state');
}

/** Sorts the worst first. */
export function compareHarm(a: ViolationKind, b: ViolationKind): number {
  return HARM_LEVELS.indexOf(harmLevelOf(a)) - HARM_LEVELS.indexOf(harmLevelOf(b));
}

/**
 * A hunt for particular invariants must report those. The user's own change also gets a search if it only left a server
 * in a wrong state.
 */
export function needsHarmSearch(found: Counterexample, settings: HuntSettings): boolean {
  const isOwnWrongState = harmLevelOf(found) === 'state' && getsLongSearch(found, settings);
  return (isBrokenRule(found.property) || isOwnWrongState) && settings.properties.length === 0;
}
