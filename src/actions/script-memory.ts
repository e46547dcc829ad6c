/**
 * What a script remembers of earlier events: the paths that `as` has named, how sessions ended, pauses, and the last
 * commit. It forks with the world.
 */

import { own, peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import { counterOf, type Zxid } from '../base/zxid.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import { notesOf, type ActionNote, type EventNote } from './note.ts';
import { recordSessionNote, type SessionRecord } from './session-record.ts';

export interface NamedPath {
  readonly name: string;
  readonly call: number;
  /** Null until the call has succeeded. */
  readonly path: string | null;
}

interface Pause {
  readonly node: number;
  readonly from: number;
  /** Null while it lasts. */
  readonly to: number | null;
}

interface ScriptMemory extends Item {
  readonly type: 'script-memory';
  readonly paths: readonly NamedPath[];
  readonly sessions: SessionRecord;
  /** Each process's latest. */
  readonly pauses: readonly Pause[];
  /** No server need know it, since the leader that committed it may be down. */
  readonly lastCommit: Zxid;
  /** The epoch of the latest established leader; null before the first. */
  readonly epoch: number | null;
}

const EMPTY: ScriptMemory = {
  type: 'script-memory',
  paths: [],
  sessions: { known: [], expiries: [] },
  pauses: [],
  lastCommit: 0,
  epoch: null,
};

export function scriptMemoryOf({ parts, driver }: World): ScriptMemory {
  const isMemory = (item: Item): item is ScriptMemory => item.type === 'script-memory';
  const { memory = null } = peek(parts, driver);
  return memory !== null && isMemory(memory) ? memory : EMPTY;
}

export function sessionRecordOf(world: World): SessionRecord {
  return scriptMemoryOf(world).sessions;
}

export function rememberEvent(world: World): void {
  for (const note of notesOf(world.record)) {
    const change = changeFor(world, note);
    if (change !== null) own(world.parts, world.driver).memory = { ...scriptMemoryOf(world), ...change };
  }
}

function changeFor(world: World, note: EventNote): Partial<ScriptMemory> | null {
  switch (note.type) {
    case 'acted': {
      if (note.action.type !== 'invoke') return pauseChangeFor(world, note);
      if (note.action.as === undefined) return null;

      const { as: name, call } = note.action;
      return {
        paths: [...scriptMemoryOf(world).paths.filter((each) => each.name !== name), { name, call, path: null }],
      };
    }
    case 'client-returned': {
      const { paths } = scriptMemoryOf(world);
      const { call, result } = note;
      if (!paths.some((each) => each.call === call) || result === null || !('path' in result)) return null;
      return { paths: paths.map((each) => (each.call === call ? { ...each, path: result.path } : each)) };
    }
    case 'committed':
      return note.zxid > scriptMemoryOf(world).lastCommit ? { lastCommit: note.zxid } : null;
    case 'established': {
      // A new leader's history replaces the old one, even if it has lost writes. The start of an epoch isn't a
      // transaction.
      const { history, epoch } = note;
      const lastCommit = counterOf(history) === 0 ? Math.min(history, scriptMemoryOf(world).lastCommit) : history;
      return { lastCommit, epoch, ...sessionChangeFor(world, note) };
    }
    default:
      return sessionChangeFor(world, note);
  }
}

function pauseChangeFor(world: World, { action, applied }: ActionNote): Pick<ScriptMemory, 'pauses'> | null {
  const { pauses } = scriptMemoryOf(world);
  if (action.type === 'pause' && applied) {
    const { node } = action;
    return { pauses: [...pauses.filter((each) => each.node !== node), { node, from: world.now, to: null }] };
  }

  const hasEnded = ({ node, to }: Pause): boolean => to === null && !peek(world.parts, nodeOf(world, node).part).paused;
  if (!pauses.some(hasEnded)) return null;
  return { pauses: pauses.map((each) => (hasEnded(each) ? { ...each, to: world.now } : each)) };
}

function sessionChangeFor(world: World, note: EventNote): Pick<ScriptMemory, 'sessions'> | null {
  const before = sessionRecordOf(world);
  const sessions = recordSessionNote(before, world, note);
  return sessions === before ? null : { sessions };
}
