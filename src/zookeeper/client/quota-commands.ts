/**
 * zkCli's setquota, listquota and delquota, with the same requests as SetQuotaCommand, ListQuotaCommand and
 * DelQuotaCommand.
 */

import { utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { copyTable, makeTable } from '../../base/table.ts';
import { OPEN_ACL_UNSAFE, type ErrorCode } from '../server/protocol.ts';
import { limitsPath, parseStats, statsPath, statsText } from '../server/tree/quota.ts';
import type { ClientOperation, QuotaLimit } from './items.ts';
import type { Program, SequenceOutcome, OutputLine } from './sequence.ts';
import { childrenOf, failed, visitSubTree } from './tree-commands.ts';

export const QUOTA_ROOT = '/zookeeper/quota';
const LIMITS = 'zookeeper_limits';

/** Sets a quota limit on a node. The root cannot have one, because the path of its quota node would end in a slash. */
export function* setQuota(path: string, limit: QuotaLimit, value: number): Program {
  const { error } = yield exists(path);
  if (error !== 'OK') return failed(error);

  const other = (yield* quotaBelow(path)) ?? (yield* quotaAbove(path));
  if (other !== null) return other;

  const made = yield* makeQuotaNodes(path);
  if (made !== null) return failed(made);

  const there = yield exists(limitsPath(path));
  if (there.error === 'NONODE') return yield* createQuota(path, limit, value);
  return there.error === 'OK' ? yield* changeQuota(path, limit, value) : failed(there.error);
}

function exists(path: string): ClientOperation {
  return { op: 'exists', path, watch: false };
}

function create(path: string, data: Bytes | null): ClientOperation {
  return { op: 'create', path, data, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' };
}

/** SetQuotaCommand.checkIfChildQuota: returns an error if a node below has a quota; null otherwise. */
function* quotaBelow(path: string): Program<SequenceOutcome | null> {
  const own = QUOTA_ROOT + path;
  const end = yield* visitSubTree(own, false, function* look(at) {
    const children = yield* childrenOf(at, 'getChildren');
    if (at === own || typeof children === 'string' || !children.includes(LIMITS)) return null;
    return otherQuota('child', at);
  });
  return end?.error === 'NONODE' ? null : end;
}

/** SetQuotaCommand.checkIfParentQuota: returns an error if a node above has a quota; null otherwise. */
function* quotaAbove(path: string): Program<SequenceOutcome | null> {
  let at = QUOTA_ROOT;
  for (const name of path.split('/').slice(1, -1)) {
    at += `/${name}`;
    const children = yield* childrenOf(at, 'getChildren');
    if (children === 'NONODE' || children.length === 0) return null;
    if (typeof children === 'string') return failed(children);
    if (children.includes(LIMITS)) return otherQuota('parent', at);
  }
  return null;
}

function otherQuota(where: 'parent' | 'child', at: string): SequenceOutcome {
  return { error: 'BADARGUMENTS', output: [{ key: 'other-quota', where, path: at.slice(QUOTA_ROOT.length) }] };
}

/** Creates the nodes from /zookeeper/quota down to the quota node of `path`. Returns an error code, or null on success. */
function* makeQuotaNodes(path: string): Program<ErrorCode | null> {
  let at = QUOTA_ROOT;
  const { error } = yield exists(at);
  if (error !== 'OK') return error;

  for (const name of path.split('/').slice(1)) {
    at += `/${name}`;
    const there = yield exists(at);
    if (there.error === 'OK') continue;
    if (there.error !== 'NONODE') return there.error;

    const made = yield create(at, null);
    if (made.error !== 'OK' && made.error !== 'NODEEXISTS') return made.error;
  }

  return null;
}

/** StatsTrack as the client parses it: names and values of the text (QUOTA-07). */
type Track = ReadonlyMap<string, number>;

const NO_LIMITS: Track = makeTable([
  ['count', -1],
  ['bytes', -1],
  ['countHardLimit', -1],
  ['byteHardLimit', -1],
]);

function withLimit(track: Track, limit: QuotaLimit, value: number): Track {
  return copyTable(track).set(limit, value);
}

function limitOf(track: Track, limit: QuotaLimit): number {
  return track.get(limit) ?? -1;
}

function bytesOfTrack(track: Track): Bytes {
  return statsText(limitOf(track, 'count'), limitOf(track, 'bytes'), track);
}

function* createQuota(path: string, limit: QuotaLimit, value: number): Program {
  for (const operation of [
    create(limitsPath(path), bytesOfTrack(withLimit(NO_LIMITS, limit, value))),
    create(statsPath(path), statsText(0, 0)),
  ]) {
    const { error } = yield operation;
    if (error !== 'OK') return failed(error);
  }

  const limits = yield* trackAt(limitsPath(path));
  if (typeof limits === 'string') return failed(limits);

  const usage = yield* trackAt(statsPath(path));
  return typeof usage === 'string' ? failed(usage) : { error: 'OK', output: beyond(limits, usage) };
}

function* changeQuota(path: string, limit: QuotaLimit, value: number): Program {
  const before = yield* trackAt(limitsPath(path));
  if (typeof before === 'string') return failed(before);

  const limits = withLimit(before, limit, value);
  const usage = yield* trackAt(statsPath(path));
  if (typeof usage === 'string') return failed(usage);

  const { error } = yield setLimits(path, limits);
  return { error, output: beyond(limits, usage) };
}

function setLimits(path: string, limits: Track): ClientOperation {
  return { op: 'setData', path: limitsPath(path), data: bytesOfTrack(limits), version: -1 };
}

/** SetQuotaCommand.checkQuota: returns a warning for each limit that the current usage exceeds. */
function beyond(limits: Track, usage: Track): OutputLine[] {
  const output: OutputLine[] = [];
  for (const [limit, hard] of [
    ['count', 'countHardLimit'],
    ['bytes', 'byteHardLimit'],
  ] as const) {
    const used = limitOf(usage, limit);
    const isBeyond = [limitOf(limits, limit), limitOf(limits, hard)].some((most) => most > -1 && most < used);
    if (isBeyond) output.push({ key: 'beyond-quota', limit, usage: used });
  }
  return output;
}

/** Reads a StatsTrack. Returns BADARGUMENTS for any other text, which every client can write there. */
function* trackAt(path: string): Program<Track | ErrorCode> {
  const { error, result } = yield { op: 'getData', path, watch: false };
  if (error !== 'OK') return error;
  return parseStats(result?.op === 'getData' ? result.data : null)?.said ?? 'BADARGUMENTS';
}

export function* listQuota(path: string): Program {
  const limits = yield* trackAt(limitsPath(path));
  if (typeof limits === 'string') return noQuota(limits, path);

  const usage = yield* trackAt(statsPath(path));
  if (typeof usage === 'string') return noQuota(usage, path);
  return {
    error: 'OK',
    output: [{ key: 'quota', limits: utf8OfBytes(bytesOfTrack(limits)), usage: utf8OfBytes(bytesOfTrack(usage)) }],
  };
}

function noQuota(error: ErrorCode, path: string): SequenceOutcome {
  return { error, output: error === 'NONODE' ? [{ key: 'no-quota', path }] : [] };
}

export function* delQuota(path: string, limit: QuotaLimit | null): Program {
  const own = QUOTA_ROOT + path;
  const there = yield exists(limitsPath(path));
  if (there.error === 'NONODE') return { error: 'OK', output: [{ key: 'no-quota', path }] };
  if (there.error !== 'OK') return failed(there.error);

  const limits = yield* trackAt(limitsPath(path));
  if (typeof limits === 'string') return noQuota(limits, path);

  if (limit !== null) {
    const { error } = yield setLimits(path, withLimit(limits, limit, -1));
    return noQuota(error, path);
  }

  const children = yield* childrenOf(own, 'getChildren');
  if (typeof children === 'string') return noQuota(children, path);

  for (const name of children) {
    const { error } = yield { op: 'delete', path: `${own}/${name}`, version: -1 };
    if (error !== 'OK') return noQuota(error, path);
  }

  return noQuota(yield* trimQuotaNodes(own), path);
}

/** DelQuotaCommand.trimProcQuotas: deletes empty quota nodes upwards. */
function* trimQuotaNodes(own: string): Program<ErrorCode> {
  for (let at = own; at !== QUOTA_ROOT; at = at.slice(0, at.lastIndexOf('/'))) {
    const children = yield* childrenOf(at, 'getChildren');
    if (typeof children === 'string') return children;
    if (children.length > 0) return 'OK';

    const { error } = yield { op: 'delete', path: at, version: -1 };
    if (error !== 'OK') return error;
  }
  return 'OK';
}
