/** Explains a NONODE that a missing parent caused, since the error doesn't say which znode is missing. */

import type { EventNote } from '../../actions/note.ts';
import { joinWithAnd } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { serverAt } from '../../ensemble/views.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { createdPaths } from '../../scenario/paths.ts';
import type { ClientState } from '../../zookeeper/client/client-state.ts';
import { quoteWord } from '../../zookeeper/client/zkcli-words.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { parentOf } from '../../zookeeper/server/tree/path.ts';

export type Reply = Extract<EventNote, { readonly type: 'client-returned' | 'client-sequence-done' }>;

interface MissingParent {
  /** Completes "because". */
  readonly reason: string;
  /**
   * Null if an earlier line creates the znode, so that the script may mean it to be gone, or if the same multi creates
   * a part of its path.
   */
  readonly advice: string | null;
  /** The lines that the advice says to add. */
  readonly added: readonly string[];
}

/** These create or list znodes below their path. */
const RECIPES_WITH_PARENT: readonly string[] = ['lock', 'elect', 'offer', 'take', 'enter'];

/** Call this in the event in which the line's client gets NONODE. Returns null if it has another cause. */
export function findMissingParent(
  ensemble: Ensemble,
  lines: readonly ScriptLine[],
  line: ScriptLine,
  reply: Reply,
): MissingParent | null {
  const { world } = ensemble;
  const client = peek(world.parts, clientRefAt(world, world.record.node));
  if (client.state !== 'CONNECTED') return null;

  const { refs } = serverAt(ensemble, client.server);
  const { needed, created } = findNeededPath(reply, client);
  const missing: string[] = [];
  for (
    let path = needed;
    path !== null && !created.includes(path) && nodeAt(world.parts, refs, path) === null;
    path = parentOf(path)
  ) {
    missing.unshift(path);
  }

  const [top] = missing;
  if (top === undefined) return null;

  const reason = `${top} doesn't exist`;
  const creator = lines.find((each) => each !== line && createdPaths([each]).some((path) => missing.includes(path)));
  const isInMulti = created.some((path) => top.startsWith(`${path}/`));
  if (isInMulti || (creator !== undefined && lines.indexOf(creator) < lines.indexOf(line))) {
    return { reason, advice: null, added: [] };
  }

  if (creator !== undefined) return { reason, advice: `Move this line below "${creator.text}"`, added: [] };

  const item =
    reply.type === 'client-sequence-done' && reply.command.op === 'take'
      ? [`offer ${quoteWord(reply.command.path)} item`]
      : [];

  const commands = [...missing.map((path) => `create ${quoteWord(path)}`), ...item];
  const added = commands.map((command) => `${line.client}: ${command}`);
  return { reason, advice: `Add ${joinWithAnd(added.map((text) => `"${text}"`))} before it`, added };
}

/** Returns the znode that a write which got NONODE needed: its own, or for a create, its parent. Null for a read. */
export function findWrittenZnode({ world }: Ensemble, reply: Reply): string | null {
  const { needed } = findNeededPath(reply, peek(world.parts, clientRefAt(world, world.record.node)));
  if (needed !== null) return needed;
  if (reply.type === 'client-sequence-done') return reply.command.op === 'deleteall' ? reply.command.path : null;

  const { operations, index } = findFailedOperation(reply);
  const failed = operations[index];
  return failed !== undefined && isWrite(failed) && failed.op !== 'check' && 'path' in failed ? failed.path : null;
}

function findFailedOperation({ operation, result }: Extract<Reply, { readonly type: 'client-returned' }>) {
  const operations = operation.op === 'multi' ? operation.ops : [operation];
  const index = result?.op === 'multi' ? result.results.findIndex(({ error }) => error === 'NONODE') : 0;
  return { operations, index };
}

/** `created` lists what the same multi would have created first. */
function findNeededPath(
  reply: Reply,
  { held }: Readonly<ClientState>,
): { needed: string | null; created: readonly string[] } {
  if (reply.type === 'client-sequence-done') {
    const { command } = reply;
    if (command.op === 'guarded-set' && held.some(({ path }) => path === command.path)) {
      return { needed: command.target, created: [] };
    }
    return { needed: RECIPES_WITH_PARENT.includes(command.op) ? command.path : null, created: [] };
  }

  const { operations, index } = findFailedOperation(reply);
  const paths = operations.map((each) => ('mode' in each && 'acl' in each ? each.path : null));
  const failed = paths[index] ?? null;
  return {
    needed: failed === null ? null : parentOf(failed),
    created: paths.slice(0, index).flatMap((path) => path ?? []),
  };
}
