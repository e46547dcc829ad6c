/**
 * Situations that runs have reached. A situation is a pair of facts about one server at one event: its role, files,
 * running thread, evaluated rules and faults. Pairs of roles of two servers count too. Pairs that no run has reached
 * show what a hunt has not tested.
 */

import { notesOf } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { kindOf } from '../../base/step.ts';
import type { Decisions } from '../../ensemble/spec.ts';
import { THREAD_NAMES, threadNameOf } from '../../ensemble/thread-names.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { observeDecisionReads } from '../../mutations/observe-decisions.ts';
import type { GhostState, ServerGhost } from '../../properties/ghost/ghost.ts';

/**
 * Each entry is a pair `fact + other`, in sorted order, or a single fact from coverage-gaps.ts. A fact is written as
 * its kind and its name, such as `rule zab.newLeaderPlan`.
 */
export type CoveredSituations = Set<string>;

/** Recorder for the situations of one run. */
export interface SituationRecorder {
  /** Decision table for the run. It reports every decision point that is read. */
  readonly decisions: Decisions;
  readonly onEvent: (world: World, ghost: GhostState) => void;
  readonly seen: () => CoveredSituations;
}

export function makeSituationRecorder(rules: Decisions): SituationRecorder {
  const numbers = new Map<string, number>();
  const pairs = new Set<number>();
  /** Role and files of each node before the current event, because a fault may have removed them. */
  const [roles, files]: [number[], number[]] = [[], []];
  let requested: number[] = [];
  const numberOf = (fact: string): number => {
    const known = numbers.get(fact);
    if (known !== undefined) return known;
    numbers.set(fact, numbers.size);
    return numbers.size - 1;
  };

  const addPairs = (facts: readonly number[]): void => {
    for (const [i, one] of facts.entries()) for (const other of facts.slice(i + 1)) pairs.add(one * FACTS_MAX + other);
  };
  const look = (world: World, server: ServerGhost): void => {
    const { node } = server;
    const role = numberOf(`role ${server.up ? `${server.state} ${server.zabState}` : 'down'}`);
    if (role !== roles[node]) {
      for (const [other, its] of roles.entries()) if (other !== node && its !== undefined) addPairs([role, its]);
    }

    roles[node] = role;
    const { actor, effect } = world.record;
    if (files[node] === undefined || actor !== 'thread' || (effect !== null && effect.type !== 'send')) {
      files[node] = numberOf(describeDiskFiles(world, node));
    }
  };

  return {
    decisions: observeDecisionReads(rules, ({ layer, name }) => {
      const point = numberOf(`rule ${layer}.${name}`);
      if (!requested.includes(point)) requested.push(point);
    }),
    onEvent: (world, ghost) => {
      const { node, actor, thread } = world.record;
      for (const [at, what] of appliedFaults(world)) {
        addPairs([numberOf(what), roles[at] ?? -1, files[at] ?? -1].filter((each) => each !== -1));
      }

      const server = ghost.servers[node];
      if (server !== undefined) {
        const name = actor === 'thread' ? threadNameOf(kindOf(thread)) : '';
        const ran = THREAD_NAMES.includes(name) ? [numberOf(`thread ${name}`)] : [];
        addPairs([
          ...ran,
          ...requested,
          ...(roles[node] === undefined ? [] : [roles[node]]),
          ...(files[node] === undefined ? [] : [files[node]]),
        ]);
      }

      requested = [];
      for (const each of server === undefined ? ghost.servers : [server]) if (each !== undefined) look(world, each);
    },
    seen: () => {
      const facts = [...numbers.keys()];
      return new Set(
        [...pairs].map((pair) => pairKey(facts[Math.floor(pair / FACTS_MAX)] ?? '', facts[pair % FACTS_MAX] ?? '')),
      );
    },
  };
}

/** Upper bound on the number of facts, so that two indices fit into one number. */
const FACTS_MAX = 65_536;

function pairKey(one: string, other: string): string {
  return one < other ? `${one} + ${other}` : `${other} + ${one}`;
}

/** Returns the faults that the event's actions applied, with the node of each. */
function appliedFaults(world: World): [number, string][] {
  if (world.record.notes.length === 0) return [];
  return notesOf(world.record).flatMap((note): [number, string][] => {
    if (note.type !== 'acted' || !note.applied || !('node' in note.action)) return [];
    return [[note.action.node, `fault ${note.action.type}`]];
  });
}

/** Describes the newest log and the snapshots of a server by what is on disk. */
function describeDiskFiles(world: World, node: number): string {
  const { files } = peek(world.parts, nodeOf(world, node).disk);
  const all = [...files].map(([name, ref]) => ({ name, file: peek(world.parts, ref) }));
  const log = all.findLast(({ name }) => name.startsWith('log.'))?.file;
  const snapshots = all.filter(({ name }) => name.startsWith('snapshot.'));
  const end =
    log === undefined
      ? 'no log'
      : log.length === 0
        ? 'log empty'
        : log.synced < log.length
          ? 'end of log not synced'
          : 'log synced';

  const last =
    snapshots.length === 0
      ? 'no snapshot'
      : snapshots.some(({ file }) => file.durable)
        ? 'snapshot synced'
        : 'snapshots not synced';

  return `files ${end}, ${last}`;
}
