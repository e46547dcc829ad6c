/**
 * States that few runs reach. A hunt counts the runs that reach each one, so that a change that makes one unreachable
 * gets noticed.
 */

import type { EventNote } from '../../actions/note.ts';
import { counterOf } from '../../base/zxid.ts';
import type { NoteOf, NoteType } from '../../properties/fact.ts';
import type { ServerGhost } from '../../properties/ghost/ghost.ts';

interface RareState {
  readonly name: string;
  readonly type: NoteType;
  /** `server` is the one that emitted the note, unless a client did. */
  readonly isShownBy: (note: EventNote, server: ServerGhost | undefined) => boolean;
}

function rareState<T extends NoteType>(
  name: string,
  type: T,
  test: (note: NoteOf<T>, server: ServerGhost | undefined) => boolean = () => true,
): RareState {
  const hasType = (note: EventNote): note is NoteOf<T> => note.type === type;
  return { name, type, isShownBy: (note, server) => hasType(note) && test(note, server) };
}

function isWritingSnapshot(server: ServerGhost | undefined): boolean {
  return server !== undefined && server.begun !== null && !server.snapshots.includes(server.begun);
}

const RARE_STATES: readonly RareState[] = [
  rareState('log truncated', 'truncated'),
  rareState('snapshot installed', 'snapshot-installed'),
  rareState('damaged snapshot skipped', 'recovered', ({ skippedSnapshots }) => skippedSnapshots > 0),
  rareState('files purged', 'purged', ({ files }) => files > 0),
  rareState('reconfiguration committed', 'reconfig-committed', ({ zxid }) => counterOf(zxid) > 0),
  rareState('zxids exhausted', 'left-role', ({ why }) => why === 'counter-exhausted'),
  rareState('read-only session', 'client-state', ({ why }) => why === 'established-read-only'),
  rareState('local session upgraded', 'local-session', ({ what }) => what === 'upgraded'),
  rareState(
    'ephemeral deleted during a snapshot',
    'session-closed',
    ({ deleted }, server) => deleted.length > 0 && isWritingSnapshot(server),
  ),
  rareState('watches restored', 'client-resets-watches'),
  rareState('recipe waited', 'client-waits'),
];

/** Not a note's state: the acceptance phase ran to its end (acceptance.ts). */
export const ACCEPTED = 'acceptance phase finished';

/** Counts the seeds that got an extra run (../from-script/first-start.ts). Only hunts of applications have those. */
export const DISTURBED_START = 'first start disturbed';

/** Counts the seeds that got a second run, of the strategy `lasting`. */
export const LASTING_RUN = 'lasting run added';

/** Counts the seeds that got a batch of walks after their other runs. */
export const ADDED_WALKS = 'walks added';

export const RARE_STATE_NAMES: readonly string[] = [...RARE_STATES.map(({ name }) => name), ACCEPTED];

const STATES_BY_TYPE = new Map(
  RARE_STATES.map(({ type }) => [type, RARE_STATES.filter((state) => state.type === type)]),
);

export function recordRareStates(reached: Set<string>, note: EventNote, server: ServerGhost | undefined): void {
  const states = STATES_BY_TYPE.get(note.type);
  if (states !== undefined) for (const { name, isShownBy } of states) if (isShownBy(note, server)) reached.add(name);
}
