// A slow reference implementation of the part of I-SESS that's about ended sessions.

import { epochOf } from '../../src/base/zxid.ts';
import { classifyTxn, isSessionWrite } from '../../src/ensemble/txn-view.ts';
import { findCreatedEphemeral } from '../../src/properties/checks/ephemerals.ts';
import type { Txn } from '../../src/properties/fact.ts';
import { broadcastBy, lastZxid, type NaiveHistory, type NotedAt } from './naive-history.ts';

export function doesEndedSessionAct(history: NaiveHistory, { note, where: { node } }: NotedAt): boolean {
  if (note.type === 'established') return hasLateWrite(history, history.trees[node]!);
  if (note.type === 'client-state') return note.state === 'CONNECTED' && hasDialedLate(history, node, note.session);

  const txn = note.type === 'committed' ? broadcastBy(history.before, note.zxid, node) : null;
  return txn !== null && findCreatedEphemeral(txn) === null && hasLateWrite(history, [txn]);
}

function hasLateWrite({ committed }: NaiveHistory, txns: readonly Txn[]): boolean {
  const added = txns.filter(({ zxid }) => zxid > lastZxid(committed));
  return added.some(
    (txn, i) => isSessionWrite(txn) && findClose([...committed, ...added.slice(0, i)], txn.session) !== undefined,
  );
}

function hasDialedLate({ before, committed, committedAfter }: NaiveHistory, client: number, session: string): boolean {
  const index = before.findLastIndex(({ note, where }) => note.type === 'client-dials' && where.node === client);
  const dial = before[index]?.note;
  if (dial?.type !== 'client-dials') return false;

  const earlier = before.slice(0, index);
  const hadSession = earlier.some(({ note }) => note.type === 'client-session' && note.session === session);
  const epochs = earlier.flatMap(({ note, where }) =>
    note.type === 'current-epoch' && where.node === dial.server ? [note.epoch] : [],
  );
  const close = findClose(committed.slice(0, committedAfter[index]), session);
  return hadSession && close !== undefined && (epochs.at(-1) ?? -1) >= epochOf(close.zxid);
}

function findClose(txns: readonly Txn[], session: string): Txn | undefined {
  const own = txns.filter((txn) => txn.session === session);
  const opened = own.findLastIndex((txn) => classifyTxn(txn) === 'opens-session');
  return own.slice(opened + 1).find((txn) => classifyTxn(txn) === 'closes-session');
}
