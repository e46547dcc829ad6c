/**
 * A cause as data: the facts that it states, and the faults behind them. It comes from the run's record alone. A
 * replay can only add to its sentence.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Proof } from '../../view/causes/proofs.ts';
import { ACK_WORDINGS } from './wordings/acks.ts';
import { CLIENT_WORDINGS } from './wordings/clients.ts';
import { LINE_WORDINGS } from './wordings/lines.ts';
import { MEASUREMENT_WORDINGS } from './wordings/measurements.ts';
import { SERVER_WORDINGS } from './wordings/servers.ts';
import type { Context, NoFacts } from './wordings/wording.ts';
import { ZNODE_WORDINGS } from './wordings/znodes.ts';

const TABLES = {
  ...SERVER_WORDINGS,
  ...ACK_WORDINGS,
  ...CLIENT_WORDINGS,
  ...ZNODE_WORDINGS,
  ...LINE_WORDINGS,
  ...MEASUREMENT_WORDINGS,
};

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
  /** The faults that brought these facts about. */
  readonly blames: Proof;
  readonly prospect: Prospect | null;
}

export type CauseOf<Kind extends CauseKind> = Links & { readonly kind: Kind; readonly facts: Facts[Kind] };
export type Cause = CauseOf<CauseKind>;

/** For each cause whose state ends if the run just continues, the microseconds that it takes. */
export type Outlook = ReadonlyMap<Cause, number>;

const WORDINGS: { readonly [Kind in CauseKind]: (facts: Facts[Kind], context: Context) => string | null } = TABLES;

export function causeOf<Kind extends CauseKind>(
  kind: Kind,
  facts: Facts[Kind],
  links: Partial<Links> = {},
): CauseOf<Kind> {
  return { kind, facts, because: null, blames: [], prospect: null, ...links };
}

/** The cause, its own cause, and so on. */
export function chainOf(cause: Cause | null): Cause[] {
  return cause === null ? [] : [cause, ...chainOf(cause.because)];
}

/** Returns a clause; null if there's nothing to say. `root` is the reason for the last cause of the chain. */
export function describeCause(cause: Cause | null, outlook: Outlook, root: string | null = null): string | null {
  if (cause === null) return root;
  const leftUs = outlook.get(cause) ?? null;
  return describeFacts(cause, {
    because: describeCause(cause.because, outlook, root),
    leftUs,
    yet: leftUs === null ? '' : ' yet',
  });
}

function describeFacts<Kind extends CauseKind>({ kind, facts }: CauseOf<Kind>, context: Context): string | null {
  return WORDINGS[kind](facts, context);
}
