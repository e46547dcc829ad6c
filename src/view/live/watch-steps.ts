/**
 * The steps in which a notification leaves and arrives, for a watch that one of its own steps set. A persistent watch's
 * notifications share a row.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { ErrorCode, Operation } from '../../zookeeper/server/protocol.ts';
import type { NextStep, Step } from './steps.ts';

type Notification = Extract<EventNote, { readonly type: 'client-event' }>;

export interface Watch {
  readonly path: string;
  readonly mode: 'once' | 'persistent' | 'recursive';
}

export interface WatchFacts extends Pick<Notification, 'event' | 'path' | 'consumed'> {
  readonly kind: 'watch';
  readonly client: string;
  /** How many notifications the watch has sent, with this one. */
  readonly times: number;
}

export interface NotifyingFacts extends Pick<Notification, 'event' | 'path'> {
  readonly kind: 'notifying';
  readonly server: string;
  readonly client: string;
}

export function watchSetBy({
  operation,
  error,
}: {
  readonly operation: Operation;
  readonly error: ErrorCode;
}): Watch | null {
  // Only `exists` can watch a znode that's missing.
  if (error !== 'OK' && !(error === 'NONODE' && operation.op === 'exists')) return null;
  if (operation.op === 'addWatch') {
    return { path: operation.path, mode: operation.mode === 0 ? 'persistent' : 'recursive' };
  }
  return 'watch' in operation && operation.watch ? { path: operation.path, mode: 'once' } : null;
}

/** The step that set the watch for which a server sends this notification to the client at `node`. */
export function findWatchSetter(
  steps: readonly Step[],
  node: number,
  { path }: Pick<Notification, 'path'>,
): Step | undefined {
  return findOneTimeWatch(steps, node, path, () => true) ?? findLastingWatch(steps, node, path);
}

/** Only a watch's first notification has this step. */
export function notifyingStep(
  steps: readonly Step[],
  ensemble: Ensemble,
  node: number,
  { event, path }: Pick<Notification, 'event' | 'path'>,
): NextStep | null {
  const setBy = findWatchSetter(steps, node, { path })?.event;
  if (setBy === undefined || findLastOfWatch(steps, setBy) !== undefined) return null;

  const { id, node: server } = ensemble.world.record;
  const names = makeNameLookup(ensemble);
  return {
    sequence: { topic: 'watch', first: id, count: 1, isBrief: false, node, setBy },
    index: 1,
    facts: { kind: 'notifying', server: names.node(server), client: names.node(node), event, path },
    focus: { node: server, path },
    isQuiet: true,
  };
}

function findLastOfWatch(steps: readonly Step[], setBy: number): Step | undefined {
  const last = steps.findLast(
    ({ sequence, event }) => event <= setBy || (sequence.topic === 'watch' && sequence.setBy === setBy),
  );
  return last !== undefined && last.event > setBy ? last : undefined;
}

export function watchStep(steps: readonly Step[], ensemble: Ensemble, note: Notification): NextStep | null {
  const { id, node } = ensemble.world.record;
  const { event, path, consumed, zxid } = note;
  const oneTime =
    consumed.length > 0 ? findOneTimeWatch(steps, node, path, (table) => consumed.includes(table)) : undefined;
  const setter = oneTime ?? findLastingWatch(steps, node, path);
  if (setter === undefined) return null;

  const setBy = setter.event;
  const last = findLastOfWatch(steps, setBy);
  const earlier =
    last?.facts.kind === 'watch' && consumed.length === 0 ? { sequence: last.sequence, times: last.facts.times } : null;
  const begun = last?.facts.kind === 'notifying' ? last.sequence : undefined;
  const facts = {
    kind: 'watch',
    client: makeNameLookup(ensemble).node(node),
    event,
    path,
    consumed,
    times: (earlier?.times ?? 0) + 1,
  } as const;

  return {
    sequence: earlier?.sequence ?? begun ?? { topic: 'watch', first: id, count: 1, isBrief: false, node, setBy },
    index: 1,
    facts,
    focus: { node, path, ...(zxid > 0 && { zxid }) },
    ...((earlier !== null || setter.isQuiet === true) && { isQuiet: true }),
  };
}

function watchOf({ sequence, facts }: Step, node: number): Watch | null {
  return sequence.topic === 'request' && sequence.node === node && 'watch' in facts ? facts.watch : null;
}

/** A workload may watch the same znode, so the step counts only until its watch is used up. */
function findOneTimeWatch(
  steps: readonly Step[],
  node: number,
  path: string,
  isSameKind: (table: Notification['consumed'][number]) => boolean,
): Step | undefined {
  const last = steps.findLast((step) => {
    const { sequence, facts } = step;
    if (facts.kind !== 'watch') return watchOf(step, node)?.mode === 'once' && watchOf(step, node)?.path === path;
    return (
      sequence.topic === 'watch' && sequence.node === node && facts.path === path && facts.consumed.some(isSameKind)
    );
  });
  return last?.facts.kind === 'watch' ? undefined : last;
}

function findLastingWatch(steps: readonly Step[], node: number, path: string): Step | undefined {
  return steps.findLast((step) => {
    const watch = watchOf(step, node);
    if (watch === null || watch.mode === 'once') return false;
    return watch.path === path || (watch.mode === 'recursive' && path.startsWith(watch.path.replace(/\/?$/, '/')));
  });
}
