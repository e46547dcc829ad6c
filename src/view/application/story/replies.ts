/** Turns the answer to a program's read, or to a request that failed, into an act. */

import type { Bytes } from '../../../base/bytes.ts';
import { peek } from '../../../base/parts.ts';
import { compareText, truncateText } from '../../../base/text.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { clientRefAt } from '../../../ensemble/memory.ts';
import { kindOfChange } from '../../../ensemble/txn-view.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import type { EventThreadItem } from '../../../zookeeper/client/items.ts';
import { isWrite, type Operation } from '../../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../../zookeeper/server/tree/data-tree.ts';
import { watchSetBy } from '../../live/watch-steps.ts';
import type { EventLog } from '../../record/event-log.ts';
import { compareInLine } from '../../record/lock-lanes.ts';
import { znodeDataText } from '../../record/znode-changes.ts';
import { bestInformedServer, ownedZnodes } from '../roles.ts';
import type { Act, Owner, ReadAct, RequestName } from './acts.ts';
import type { ProgramRequest } from './record.ts';

export type Reply = Extract<EventThreadItem, { readonly type: 'finished' }>;

const READS: Partial<Record<Operation['op'], ReadAct['op']>> = {
  getData: 'get',
  getChildren: 'list',
  getChildren2: 'list',
  exists: 'exists',
  addWatch: 'addWatch',
};
const VALUE_LENGTH_MAX = 32;
const CHILDREN_MAX = 5;

export const shortValue = (data: Bytes | null): string => truncateText(znodeDataText(data), VALUE_LENGTH_MAX);

export function nameRequest(operation: Operation): RequestName {
  const op = READS[operation.op] ?? kindOfChange(operation.op) ?? operation.op;
  if (!('path' in operation)) return { op, path: '' };

  // Only ZooKeeper knows a sequential znode's name.
  const isSequential = 'acl' in operation && 'mode' in operation && operation.mode.includes('SEQUENTIAL');
  return { op, path: isSequential ? operation.path.replace(/[^/]*$/, '…') : (operation.path ?? '') };
}

/** Returns null unless it's a read that ZooKeeper answered. */
export function describeRead(
  eventLog: EventLog,
  ensemble: Ensemble,
  reply: Reply,
  { after }: ProgramRequest,
): ReadAct | null {
  const { operation, error, result } = reply;
  const op = READS[operation.op];
  if (op === undefined || (error !== 'OK' && error !== 'NONODE')) return null;

  const { path } = nameRequest(operation);
  const names = result !== null && 'children' in result ? result.children : [];
  const owned = ownedZnodes(ensemble, bestInformedServer(ensemble), ensemble.world.record.node);
  const isLine = names.every((name) => /\d{10}$/.test(name));
  const first = names.toSorted(isLine ? compareInLine : compareText).slice(0, CHILDREN_MAX);
  const isOutdated =
    after !== null && after.path !== path && (findZnode(ensemble, after.path)?.mzxid ?? 0) > after.mzxid;
  return {
    kind: 'read',
    op,
    path,
    isMissing: error === 'NONODE',
    value: result?.op === 'getData' ? shortValue(result.data) : '',
    children: first.map((name) => ({ name, isOwn: owned.includes(`${path === '/' ? '' : path}/${name}`) })),
    childCount: names.length,
    owner: result?.op === 'exists' ? describeOwner(eventLog, ensemble, result.stat.ephemeralOwner) : null,
    setsWatch: watchSetBy(reply) !== null,
    outdated: isOutdated ? { path: after.path, value: after.value } : null,
  };
}

/** Returns null if the request succeeded, or is a read whose failure the lost connection explains. */
export function describeRejection(eventLog: EventLog, ensemble: Ensemble, reply: Reply): Act | null {
  const { operation } = reply;
  const error = firstError(reply);
  const isCutOff = error === 'CONNECTIONLOSS' || error === 'SESSIONEXPIRED';
  if (error === 'OK' || (!isWrite(operation) && (isCutOff || error === 'NONODE'))) return null;

  const request = nameRequest(operation);
  const session = error === 'NODEEXISTS' ? findZnode(ensemble, request.path)?.ephemeralOwner : undefined;
  const owner = session === undefined ? null : describeOwner(eventLog, ensemble, session);
  return { kind: 'rejected', ...request, error, owner, isUnknown: error === 'CONNECTIONLOSS' };
}

/** A failed multi has its error in one of its parts. */
export function firstError({ error, result }: Pick<Reply, 'error' | 'result'>): Reply['error'] {
  const parts = result?.op === 'multi' ? result.results : [];
  return parts.find((part) => part.error !== 'OK')?.error ?? error;
}

function findZnode(ensemble: Ensemble, path: string): ReturnType<typeof nodeAt> {
  const server = bestInformedServer(ensemble);
  return server === undefined ? null : nodeAt(ensemble.world.parts, server.refs, path);
}

function describeOwner({ sessionOwners }: EventLog, { world }: Ensemble, session: string): Owner | null {
  const owner = sessionOwners.get(session);
  if (owner === undefined) return null;
  if (owner !== world.record.node) return { name: nodeOf(world, owner).name };
  return peek(world.parts, clientRefAt(world, owner)).session === session ? 'itself' : 'old-session';
}
