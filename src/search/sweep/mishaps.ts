/** Notices the script lines that don't do their work, and why. */
import { notesOf } from '../../actions/note.ts';
import type { World } from '../../kernel/world.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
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
  const calls = new Map<number, ScriptLine>();
  let current: ScriptLine | undefined;
  const onEvent = ({ record }: World): void => {
    for (const note of notesOf(record)) {
      if (note.type === 'script') {
        current = lines[note.line];
        if (current !== undefined && note.what !== 'entered' && note.what !== 'reached')
          mishaps.push({ line: current, kind: note.what === 'timed-out' ? 'timeout' : 'no-target', error: null });
      } else if (note.type === 'acted' && record.actor === 'driver' && note.isEnding !== true && current !== undefined) {
        if (note.applied) effective.add(current);
        if (note.action.type === 'invoke') calls.set(note.action.call, current);
      } else if ((note.type === 'client-returned' || note.type === 'client-sequence-done') && note.error !== 'OK') {
        const line = calls.get(note.call);
        if (line?.verb === 'operation' && isSequence(line.operation) === (note.type === 'client-sequence-done'))
          mishaps.push({ line, kind: CONNECTION_ERRORS.includes(note.error) ? 'connection-error' : 'rejected', error: note.error });
      }
    }
  };
  return { mishaps, effective, onEvent };
}
