/**
 * The two steps of a session's expiry: the leader gives up on it, and then commits the transaction that deletes its
 * ephemeral znodes. If another leader takes over first, the second step says what became of it.
 */

import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { serverView } from '../../ensemble/views.ts';
import { committedTxn } from '../../text/narration/event-lines.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { findSessionTimeout } from '../causes/session-timeout.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { recordedOwnerName } from '../record/session-owners.ts';
import type { NextStep, Step, StepHistory } from './steps.ts';

/** Why a session is no longer its client's: the client declared it expired, or has opened another. Null if it still is. */
export type OldSession = 'given-up' | 'replaced' | null;

export type ExpiryFacts = { readonly client: string; readonly old: OldSession } & (
  | /** `isForced` is set if a script line or a click expired the session, instead of its timeout. */
    {
      readonly kind: 'expiry';
      readonly server: string;
      readonly epoch: number;
      readonly isForced: boolean;
      readonly hasQuorum: boolean;
    }
  | {
      readonly kind: 'session-end';
      readonly deleted: readonly string[];
      readonly leader: string;
      readonly zxid: string;
    }
);

/** Playback pauses once for the sessions that expire within this time. */
const TOGETHER_US = 100_000;

export function expiryStep(
  { steps, unfinished, isChaosOn }: StepHistory,
  ensemble: Ensemble,
  note: EventNote,
  eventLog: EventLog,
): NextStep | null {
  if (note.type === 'local-session') return localExpiryStep(eventLog, ensemble);
  if (note.type !== 'session-expired' && note.type !== 'committed') return null;

  const { id, at, node } = ensemble.world.record;
  const isFirstOf = (kind: ExpiryFacts['kind']): boolean =>
    !isChaosOn &&
    at - (steps.findLast(({ facts, isQuiet }) => facts.kind === kind && isQuiet !== true)?.at ?? -Infinity) >
      TOGETHER_US;

  if (note.type === 'session-expired') {
    if (note.isByLearner === true) return null;
    const hasQuorum = findWorkingQuorum(ensemble)?.leader.node === node;
    const { session } = note;
    const epoch = serverView(ensemble, node).currentEpoch;
    const names = makeNameLookup(ensemble);
    const owner = eventLog.sessionOwners.get(session);
    const client = recordedOwnerName(ensemble, eventLog.sessionOwners, session);
    const old = owner === undefined ? null : findWhyOld(ensemble, eventLog, owner, session);
    return {
      sequence: { topic: 'expiry', first: id, count: 2, isBrief: false, session },
      index: 1,
      facts: {
        kind: 'expiry',
        client,
        old,
        server: names.node(node),
        epoch,
        isForced: note.isForced === true,
        hasQuorum,
      },
      focus: { node },
      ...((!hasQuorum || !isFirstOf('expiry')) && { isQuiet: true }),
    };
  }

  const txn = committedTxn(ensemble);
  const step = txn && sessionEndStep([...unfinished.values()], txn, node, makeNameLookup(ensemble).node(node));
  return step === null || isFirstOf('session-end') ? step : { ...step, isQuiet: true };
}

/**
 * Returns the last step of an expiry whose leader has a successor, which either committed it with its history or never
 * had it.
 */
export function overtakenExpiryStep({ live, commits }: EventLog, ensemble: Ensemble, last: Step): NextStep | null {
  const { sequence, facts, event } = last;
  const successor = live.followed.leaders.at(-1);
  if (
    facts.kind !== 'expiry' ||
    successor === undefined ||
    (successor.event < event && successor.epoch <= facts.epoch)
  ) {
    return null;
  }

  const leader = makeNameLookup(ensemble).node(successor.node);
  for (const commit of commits.txns.slice(countUpToEvent(commits.txns, event))) {
    const step = sessionEndStep([last], commit.txn, successor.node, leader);
    if (step !== null) return { ...step, isQuiet: true, happened: { event: commit.event, at: commit.at } };
  }

  const sentence = `${facts.server}’s attempt to expire ${facts.client}’s session has no effect, because ${leader} took over without it`;
  // A deposed leader can make its attempt after the takeover.
  const later = successor.event > event ? successor : last;
  const happened = { event: later.event, at: later.at };
  return { sequence, index: sequence.count, facts: { kind: 'event', sentence }, isQuiet: true, happened };
}

function localExpiryStep({ expiries, live, sessionOwners }: EventLog, ensemble: Ensemble): NextStep | null {
  const { id, node } = ensemble.world.record;
  const expiry = expiries.at(-1);
  if (expiry?.event !== id || !expiry.isLocal) return null;

  const names = makeNameLookup(ensemble);
  const client = recordedOwnerName(ensemble, sessionOwners, expiry.session);
  const sentence = `${names.node(node)} expires ${client}’s local session. No other server knew it, so nothing is committed`;
  const sequence = { topic: 'event', first: id, count: 1, isBrief: false } as const;
  return {
    sequence,
    index: 1,
    facts: { kind: 'event', sentence },
    focus: { node },
    ...(live.isChaosOn && { isQuiet: true }),
  };
}

function sessionEndStep(steps: readonly Step[], txn: Txn, node: number, leader: string): NextStep | null {
  const body = bodyOf(txn);
  if (body.type !== 'closeSession') return null;

  const last = steps.findLast(({ sequence }) => sequence.topic === 'expiry' && sequence.session === txn.session);
  if (last?.facts.kind !== 'expiry') return null;

  const deleted = body.paths2Delete;
  const [path] = deleted;
  return {
    sequence: last.sequence,
    index: 2,
    facts: {
      kind: 'session-end',
      client: last.facts.client,
      old: last.facts.old,
      deleted,
      leader,
      zxid: zxidText(txn.zxid),
    },
    focus: { node, zxid: txn.zxid, ...(path !== undefined && { path }) },
    ...(path === undefined && { isQuiet: true }),
  };
}

function findWhyOld(ensemble: Ensemble, eventLog: EventLog, owner: number, session: string): OldSession {
  if (findSessionTimeout(ensemble, eventLog, session).givenUp !== null) return 'given-up';

  const { clients, world } = ensemble;
  const handle = clients.find(({ node }) => node === owner);
  return handle === undefined || [session, NO_SESSION].includes(peek(world.parts, handle.client).session)
    ? null
    : 'replaced';
}
