/** Quotas in the reference model, which counts each subtree afresh instead of keeping a running total. */

import { bytesLength, type Bytes } from '../../base/bytes.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { GhostState } from '../ghost/ghost.ts';
import type { BooleanOrUnknown } from './access.ts';
import { znodeAtZxid, subtreePathsAt, type ReferenceTree } from './tree.ts';

interface Usage {
  readonly count: number;
  readonly bytes: number;
}

const LIMITS_PATH = /^\/zookeeper\/quota(.+)\/zookeeper_limits$/;

export function quotaZnodePath(path: string, name: 'limits' | 'stats'): string {
  return `/zookeeper/quota${path}/zookeeper_${name}`;
}

/** Reads one number from the data of a quota's znode. Returns -1, which means no limit, if it isn't there. */
export function parseQuotaField(data: Bytes | null, name: string): number {
  return Number(new RegExp(`(?:^|[,;])${name}=(-?\\d+)`).exec(data ?? '')?.[1] ?? -1);
}

/** Paths that have or had a quota. */
export function pathsWithQuota({ states }: ReferenceTree): string[] {
  return [...states.keys()].flatMap((path) => LIMITS_PATH.exec(path)?.[1] ?? []);
}

export function isPathWithin(path: string, root: string): boolean {
  return path === root || path.startsWith(`${root}/`);
}

/** A change is charged only to the nearest quota, so the totals of nested ones depend on their history. */
function isNested(limited: readonly string[], subject: string): boolean {
  return limited.some((other) => other !== subject && (isPathWithin(other, subject) || isPathWithin(subject, other)));
}

function usageAt(model: ReferenceTree, subject: string, zxid: Zxid): Usage {
  const sizes = subtreePathsAt(model, subject, zxid).map((path) => znodeAtZxid(model, path, zxid)?.data ?? null);
  return { count: sizes.length, bytes: sizes.reduce((sum, data) => sum + (data === null ? 0 : bytesLength(data)), 0) };
}

/**
 * Whether a write that adds `growth` at `path` exceeds a hard limit. Unless `isExact`, the leader may have checked it
 * against an older tree.
 */
export function exceedsQuota(
  model: ReferenceTree,
  zxid: Zxid,
  path: string,
  growth: Usage,
  isExact: boolean,
): BooleanOrUnknown {
  const limited = pathsWithQuota(model);
  const subject = limited.find((each) => isPathWithin(path, each));
  if (subject === undefined) return false;
  if (!isExact || isNested(limited, subject)) return null;

  const limits = znodeAtZxid(model, quotaZnodePath(subject, 'limits'), zxid);
  const stats = znodeAtZxid(model, quotaZnodePath(subject, 'stats'), zxid);
  if (limits === null || stats === null) return false;

  // A stats znode that is older than its limits znode has missed some writes.
  if (stats.czxid < limits.czxid) return null;
  const usage = usageAt(model, subject, zxid);
  const exceeds = (of: keyof Usage, limit: number): boolean =>
    growth[of] !== 0 && limit > -1 && usage[of] + growth[of] > limit;
  return (
    exceeds('count', parseQuotaField(limits.data, 'countHardLimit')) ||
    exceeds('bytes', parseQuotaField(limits.data, 'byteHardLimit'))
  );
}

/** Finds a quota whose usage an up-to-date server has counted wrongly. */
export function findMiscountedQuota(model: ReferenceTree, { reader, servers, committed }: GhostState): string | null {
  const current = servers.flatMap((server) =>
    server?.up === true &&
    server.zabState === 'BROADCAST' &&
    server.line.tail.length === 0 &&
    server.line.agree >= committed.length
      ? [server.node]
      : [],
  );
  const limited = pathsWithQuota(model);
  const isMiscounted = (subject: string): boolean => {
    const [limits, stats] = (['limits', 'stats'] as const).map((name) =>
      znodeAtZxid(model, quotaZnodePath(subject, name), Infinity),
    );
    if (!limits || !stats || stats.czxid < limits.czxid || isNested(limited, subject)) return false;
    const { count, bytes } = usageAt(model, subject, Infinity);
    return current.some((node) => {
      const data = reader?.nodeAt(node, quotaZnodePath(subject, 'stats'))?.data ?? null;
      return data !== null && (parseQuotaField(data, 'count') !== count || parseQuotaField(data, 'bytes') !== bytes);
    });
  };
  return limited.find(isMiscounted) ?? null;
}
