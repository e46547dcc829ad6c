/** Decides which servers can answer a condition. */
import { listMostRecentFirst } from '../../actions/client-ref.ts';
import { isUp } from '../../actions/server-ref.ts';
import { isServing } from '../../actions/server-states.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverAt, serverContextOf } from '../../ensemble/views.ts';
import type { Condition } from '../../scenario/condition.ts';
import { servingChain } from '../../zookeeper/server/admin/server-view.ts';

/** Whose tree counts: that of any running server, even if it's still empty, only a loaded one, or only one that's served to clients. */
export type TreeAccess = 'running' | 'loaded' | 'served';

const CONTENT_KINDS = ['node', 'fact', 'session', 'same-tree', 'zxid', 'in-log', 'epoch', 'metric'] as const;
const CONTENT_KIND_SET: ReadonlySet<string> = new Set(CONTENT_KINDS);

/** A condition on what servers have in memory or on disk. Their roles and processes, by contrast, can always be read. */
export type ContentCondition = Extract<Condition, { readonly is: (typeof CONTENT_KINDS)[number] }>;

export function isAboutContent(condition: Condition): condition is ContentCondition {
  return CONTENT_KIND_SET.has(condition.is);
}

export function canAnswer(ensemble: Ensemble, condition: ContentCondition, node: number, access: TreeAccess): boolean {
  const isOnDisk = condition.is === 'in-log' || (condition.is === 'zxid' && condition.which !== 'applied');
  if (isOnDisk) return true;

  if (!isUp(ensemble, node)) return false;
  if (condition.is === 'metric') return servingChain(serverContextOf(ensemble, node)) !== null;
  if (condition.is === 'epoch' || access === 'running') return true;

  const server = serverAt(ensemble, node);
  return hasTree(ensemble, server) && (access === 'loaded' || peek(ensemble.world.parts, server.refs.peer).serving);
}

/** Returns the server that a fact without `on` reads. One that's behind never stands in for it, since the fact would go back in time. */
export function findMostRecentServer(ensemble: Ensemble, access: TreeAccess): ServerHandle | undefined {
  const loaded = listMostRecentFirst(ensemble).filter((server) => hasTree(ensemble, server));
  const [first] = loaded;
  if (first === undefined || access !== 'served') return first;

  const zxidAt = ({ refs }: ServerHandle): number => peek(ensemble.world.parts, refs.database).lastProcessedZxid;
  return loaded.find((server) => zxidAt(server) === zxidAt(first) && isServing(ensemble, server)) ?? first;
}

/** Whether a running server has loaded its database. It hasn't just after its start, or in the middle of a TRUNC or SNAP. */
export function hasTree({ world }: Ensemble, { refs }: ServerHandle): boolean {
  return peek(world.parts, refs.database).initialized;
}
