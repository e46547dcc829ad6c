/**
 * Checks that a run refines the specification: each event maps to a few steps, usually none, and each step's rule must
 * be able to fire.
 */

import { endangersDurability } from '../actions/catalog.ts';
import { notesOf, type EventNote } from '../actions/note.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import { makeVerifier } from '../zookeeper/zab/quorum-verifier.ts';
import type { Firing } from './firing.ts';
import { mapConfigWritten, mapEffect, mapNote, type Moment } from './mapping.ts';
import type { ScopeLimit } from './scope-limits.ts';
import { addServer, copyZab, makeZab, type Zab } from './state.ts';
import type { Step } from './step.ts';

/** Why checking ended. Nothing after `event` is checked. */
export type RefinementEnd =
  | { readonly type: 'broken'; readonly event: number; readonly firing: Firing }
  | { readonly type: 'out-of-scope'; readonly event: number; readonly limit: ScopeLimit };

export interface Refinement {
  readonly zab: Zab;
  /** The node of each of the specification's servers. */
  nodes: readonly number[];
  /** Number of steps taken. */
  steps: number;
  /** Null while the run conforms. */
  end: RefinementEnd | null;
}

/** Called before each step, including one that is rejected. */
export type StepListener = (zab: Zab, step: Step) => void;

/**
 * Starts checking a run against the specification. Call it before any server writes to disk: at the latest, right after
 * the first event.
 */
export function openRefinement({ spec, world }: Ensemble): Refinement {
  const servers = spec.servers.map(({ name, sid, learnerType }) => ({
    name,
    sid,
    isObserver: learnerType === 'OBSERVER',
  }));

  const voters = servers.flatMap(({ sid, isObserver }) => (isObserver ? [] : [sid]));
  const zab = makeZab(servers, makeVerifier(voters, spec.server.quorumConfig ?? ''));
  const nodes = servers.map((_, node) => node);
  const hasData = nodes.some((node) => peek(world.parts, nodeOf(world, node).disk).files.size > 0);
  const hasReal = spec.servers.some(({ isReal }) => isReal === true);
  const limit = hasReal ? 'real-server' : hasData ? 'initial-data' : spec.zoo.forceSync ? null : 'no-fsync';
  return { zab, nodes, steps: 0, end: limit === null ? null : { type: 'out-of-scope', event: world.events, limit } };
}

export function copyRefinement(refinement: Refinement): Refinement {
  return refinement.end === null ? { ...refinement, zab: copyZab(refinement.zab) } : refinement;
}

/** Checks the latest event against the specification. Call it after every event. */
export function refineEvent(refinement: Refinement, world: World, onStep?: StepListener): void {
  const { record } = world;
  const { effect } = record;
  if (refinement.end !== null || (record.notes.length === 0 && effect === null)) return;

  const server = refinement.nodes.indexOf(record.node);
  const moment: Moment | null = server === -1 ? null : { refinement, zab: refinement.zab, world, server, onStep };
  if (moment !== null && refinement.zab.committedConfigs.length > 0) mapConfigWritten(moment);
  for (const note of notesOf(record)) {
    const limit = scopeLimitOf(note, refinement.zab);
    if (limit !== null) refinement.end ??= { type: 'out-of-scope', event: record.id, limit };
    else if (note.type === 'node-added') {
      addServer(refinement.zab, { name: note.name, sid: note.sid, isObserver: false });
      refinement.nodes = [...refinement.nodes, record.node];
    } else if (moment !== null) mapNote(moment, note);
  }

  if (moment !== null && effect !== null) mapEffect(moment, effect);
}

function scopeLimitOf(note: EventNote, zab: Zab): ScopeLimit | null {
  switch (note.type) {
    case 'members-given':
      return 'members-edited';
    case 'node-added':
      // A new machine with an old ID has lost that server's disk.
      return zab.servers.some(({ sid }) => sid === note.sid) ? 'disk-damage' : null;
    case 'established':
      return note.epoch === 0 ? 'standalone' : null;
    case 'disk-wiped':
      return 'disk-damage';
    case 'acted': {
      const { action } = note;
      return note.applied && endangersDurability(action) ? 'disk-damage' : null;
    }
    default:
      return null;
  }
}
