/** Notices the script lines that don't do their work, and why. */

import type { World } from '../../kernel/world.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { followLines } from '../../simulation/line-observer.ts';
import type { ErrorCode } from '../../zookeeper/server/protocol.ts';

export interface Mishap {
  readonly line: ScriptLine;
  /** `no-target` is a line such as `kill: leader` at a time without a leader. */
  readonly kind: 'connection-error' | 'rejected' | 'timeout' | 'no-target';
  readonly error: ErrorCode | null;
}

interface ScriptWatcher {
  readonly mishaps: readonly Mishap[];
  /** The lines whose actions had an effect. */
  readonly effective: ReadonlySet<ScriptLine>;
  readonly onEvent: (world: World) => void;
}

const CONNECTION_ERRORS: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'SESSIONMOVED', 'REQUESTTIMEOUT'];

export function watchScript({ lines }: Scenario): ScriptWatcher {
  const mishaps: Mishap[] = [];
  const effective = new Set<ScriptLine>();
  const follow = followLines(lines, (line, note) => {
    if (note.type === 'acted') {
      if (note.applied) effective.add(line);
    } else if (note.type === 'script') {
      if (note.what !== 'entered' && note.what !== 'reached') {
        mishaps.push({ line, kind: note.what === 'timed-out' ? 'timeout' : 'no-target', error: null });
      }
    } else if (note.error !== 'OK') {
      mishaps.push({
        line,
        kind: CONNECTION_ERRORS.includes(note.error) ? 'connection-error' : 'rejected',
        error: note.error,
      });
    }
  });
  return { mishaps, effective, onEvent: ({ record }) => follow(record) };
}
