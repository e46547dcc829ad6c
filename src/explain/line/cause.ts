/** A cause as data: the facts that it states, and the faults that it blames. It becomes a sentence only after the replays have checked it. */
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { CLIENT_WORDINGS } from './wordings/clients.ts';
import { LINE_WORDINGS } from './wordings/lines.ts';
import { MEASUREMENT_WORDINGS } from './wordings/measurements.ts';
import { SERVER_WORDINGS } from './wordings/servers.ts';
import type { Context, NoFacts } from './wordings/wording.ts';
import { ZNODE_WORDINGS } from './wordings/znodes.ts';

const TABLES = { ...SERVER_WORDINGS, ...CLIENT_WORDINGS, ...ZNODE_WORDINGS, ...LINE_WORDINGS, ...MEASUREMENT_WORDINGS };

export type CauseKind = keyof typeof TABLES;
export type Facts = { readonly [Kind in CauseKind]: FactsOf<(typeof TABLES)[Kind]> };
type FactsOf<Wording> = Wording extends () => unknown
  ? NoFacts
  : Wording extends (facts: infer Stated, context: Context) => unknown
    ? Stated
    : never;

/** How to find out whether a state ends by itself. */
export interface Prospect {
  readonly from: Ensemble;
  readonly isOver: (later: Ensemble) => boolean;
}

interface Links {
  readonly because: Cause | null;
  /** The events of the faults that brought these facts about. If the line fails the same way without them, the cause is dropped. */
  readonly blames: readonly number[];
  /** How many of them the facts can do without and still explain the result. Null if any one of them is enough. */
  readonly spare: number | null;
  /** The events of the faults that should have satisfied the line, but didn't. It fails without them too, which says nothing new. */
  readonly despite: readonly number[];
  readonly prospect: Prospect | null;
}

export type CauseOf<Kind extends CauseKind> = Links & { readonly kind: Kind; readonly facts: Facts[Kind] };
export type Cause = CauseOf<CauseKind>;

/** For each cause whose state ends if the run just continues, the microseconds that it takes. */
export type Outlook = ReadonlyMap<Cause, number>;

const WORDINGS: { readonly [Kind in CauseKind]: (facts: Facts[Kind], context: Context) => string | null } = TABLES;

export function causeOf<Kind extends CauseKind>(kind: Kind, facts: Facts[Kind], links: Partial<Links> = {}): Cause {
  return { kind, facts, because: null, blames: [], spare: null, despite: [], prospect: null, ...links };
}

/** The cause, its own cause, and so on. */
export function chainOf(cause: Cause | null): Cause[] {
  return cause === null ? [] : [cause, ...chainOf(cause.because)];
}

/** Turns a reason into a circumstance, as after "although". */
export function asConcession(cause: Cause | null): Cause | null {
  return cause && { ...cause, because: asConcession(cause.because), blames: [], despite: [...cause.despite, ...cause.blames] };
}

/** Whether the replays contradict the cause. `cleared` are the events of the faults that the line didn't need. */
export function isRefuted({ blames, spare }: Cause, cleared: readonly number[]): boolean {
  return blames.length > 0 && blames.filter((event) => cleared.includes(event)).length > Math.min(spare ?? Infinity, blames.length - 1);
}

/** Returns a clause that ends before the first refuted cause; null if nothing is left to say. */
export function describeCause(cause: Cause | null, cleared: readonly number[], outlook: Outlook): string | null {
  if (cause === null || isRefuted(cause, cleared)) return null;
  const leftUs = outlook.get(cause) ?? null;
  return describeFacts(cause, { because: describeCause(cause.because, cleared, outlook), leftUs, yet: leftUs === null ? '' : ' yet' });
}

function describeFacts<Kind extends CauseKind>({ kind, facts }: CauseOf<Kind>, context: Context): string | null {
  return WORDINGS[kind](facts, context);
}
