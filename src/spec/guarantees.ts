/**
 * What the rules must guarantee: the paper's six properties, and three facts that they rest on. The model checker tests
 * them after every step.
 *
 * The paper's "delivers" means two things here. A leader delivers what it commits, and a serving server delivers what
 * it has applied.
 */

import { counterOf, epochOf, type Zxid } from '../base/zxid.ts';
import {
  at,
  isCommitted,
  isPrefix,
  isQuorumOf,
  NONE,
  parentOf,
  serversWhere,
  transactionsOf,
  type Epoch,
  type Zab,
} from './state.ts';
import type { Step } from './step.ts';

/** A step, with the states before and after it. */
export interface Transition {
  readonly before: Zab;
  readonly step: Step;
  readonly zab: Zab;
}

interface Property {
  readonly statement: string;
  /** `delivered` has one list of transactions for each process that delivers, in the order of delivery. */
  readonly holds: (delivered: readonly (readonly Zxid[])[], zab: Zab) => boolean;
}

export const PAPER_PROPERTIES = {
  Integrity: {
    statement: 'Only transactions that a primary has broadcast are delivered.',
    holds: (delivered, zab) => delivered.every((list) => list.every((zxid) => parentOf(zab, zxid) !== NONE)),
  },
  'Local primary order': {
    statement: 'If a primary broadcasts a before b, then every server that delivers b has delivered a.',
    holds: (delivered) => delivered.every((list) => list.every((b, i) => counterOf(b) <= 1 || list[i - 1] === b - 1)),
  },
  'Global primary order': {
    statement: "A server that delivers transactions of two primaries delivers the earlier primary's first.",
    holds: (delivered) => delivered.every((list) => list.every((b, i) => epochOf(list[i - 1] ?? 0) <= epochOf(b))),
  },
  'Total order': {
    statement: 'If any server delivers a before b, then every server that delivers b has delivered a.',
    holds: (delivered) =>
      everyPair(delivered, (one, other) =>
        one.every(
          (b, i) => !other.includes(b) || one.slice(0, i).every((a) => other.slice(0, other.indexOf(b)).includes(a)),
        ),
      ),
  },
  Agreement: {
    statement: 'If one server delivers a and another delivers b, then one of them delivers both.',
    holds: (delivered) =>
      everyPair(delivered, (one, other) => one.every((a) => other.includes(a)) || other.every((b) => one.includes(b))),
  },
  'Primary integrity': {
    statement: "A primary starts with every earlier primary's transaction that anyone ever delivers.",
    holds: (delivered, zab) =>
      zab.epochs.every(
        (e, epoch) =>
          !isEstablished(e) ||
          delivered.every((list) => list.every((zxid) => epochOf(zxid) >= epoch || isPrefix(zab, zxid, e.initial))),
      ),
  },
} satisfies Record<string, Property>;

export const SUPPORTING_FACTS = {
  'One leader per epoch': {
    statement: 'An epoch starts only once.',
    holds: ({ before, step }) =>
      step.rule !== 'chooseHistory' || (before.epochs[step.epoch ?? 0]?.leader ?? NONE) === NONE,
  },
  'Durable commits': {
    statement: 'Every commit stays on the disks of a quorum.',
    holds: ({ zab }) => zab.epochs.every((e) => !isEstablished(e) || isQuorumOf(e.config, holdersOf(zab, e.committed))),
  },
  'No uncommitted reads': {
    statement: 'Clients see only committed transactions.',
    holds: ({ zab }) => zab.servers.every(({ isServing, applied }) => !isServing || isCommitted(zab, applied)),
  },
} satisfies Record<string, { readonly statement: string; readonly holds: (transition: Transition) => boolean }>;

export type GuaranteeName = keyof typeof PAPER_PROPERTIES | keyof typeof SUPPORTING_FACTS;

/** Returns the names of the guarantees that don't hold after the step. */
export function brokenGuarantees(transition: Transition): string[] {
  const delivered = deliveriesOf(transition);
  const broken: string[] = [];
  for (const [name, { holds }] of FACTS) if (!holds(transition)) broken.push(name);
  if (delivered.length > 0) {
    for (const [name, { holds }] of PROPERTIES) if (!holds(delivered, transition.zab)) broken.push(name);
  }

  return broken;
}

const FACTS = Object.entries(SUPPORTING_FACTS);
const PROPERTIES: readonly [string, Property][] = Object.entries(PAPER_PROPERTIES);

function deliveriesOf({ before, step, zab }: Transition): Zxid[][] {
  const lists: Zxid[][] = [];
  for (const e of zab.epochs) if (isEstablished(e) && e.committed !== 0) lists.push(transactionsOf(zab, e.committed));
  for (const { isServing, applied } of zab.servers) {
    if (isServing && applied !== 0) lists.push(transactionsOf(zab, applied));
  }

  // The state stores a history as its last zxid, which can't show a gap. Append the step's own zxid to expose a skipped
  // transaction.
  const { rule, server, epoch = 0, zxid = 0 } = step;
  const me = at(before.servers, server);
  if (rule === 'commit') lists.push([...transactionsOf(before, before.epochs[epoch]?.committed ?? NONE), zxid]);
  if (rule === 'deliver' && me.isServing) lists.push([...transactionsOf(before, me.applied), zxid]);
  return lists;
}

function isEstablished(e: Epoch | undefined): e is Epoch {
  return e !== undefined && e.committed !== NONE;
}

function holdersOf(zab: Zab, history: Zxid) {
  return serversWhere(zab, zab.servers, (server) => isPrefix(zab, history, server.history));
}

function everyPair<T>(items: readonly T[], test: (one: T, other: T) => boolean): boolean {
  return items.every((one) => items.every((other) => one === other || test(one, other)));
}
