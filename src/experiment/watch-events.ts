/**
 * A watch's result comes long after its line's reply, so the events of each client that sets one get a row of their
 * own.
 */

import { notesOf } from '../actions/note.ts';
import { formatCount } from '../base/english.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import type { Run } from '../simulation/run-scenario.ts';
import { PLAIN_TURN, type LineEnding } from './line-endings.ts';
import { keyOfPath, keyOfWatchEvents } from './written-lines.ts';

export interface WatchEventObserver {
  readonly onEvent: () => void;
  /** One ending for each client, such as `NodeDataChanged ×2 + NodeDeleted`. The members of a group share a key. */
  readonly finish: () => LineEnding[];
}

export function makeWatchEventObserver({ scenario, ensemble: { world, clients } }: Run): WatchEventObserver {
  const watchers = new Map<number, { readonly key: string; readonly counts: Map<string, number> }>();
  for (const line of scenario.lines.filter(setsWatch)) {
    const node = clients.find(({ name }) => name === line.client)?.node ?? -1;
    if (!watchers.has(node)) {
      watchers.set(node, { key: keyOfWatchEvents(keyOfPath(line.path.slice(0, -1))), counts: new Map() });
    }
  }

  const onEvent = (): void => {
    const counts = watchers.get(world.record.node)?.counts;
    if (counts === undefined) return;
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-event') counts.set(note.event, (counts.get(note.event) ?? 0) + 1);
    }
  };

  const finish = (): LineEnding[] =>
    [...watchers.values()].map(({ key, counts }) => {
      const text = [...counts]
        .map(([event, count]) => (count === 1 ? event : `${event} ×${formatCount(count)}`))
        .join(' + ');
      return { ...PLAIN_TURN, key, kind: 'reply', text: text || 'no event', count: 1 };
    });

  return { onEvent, finish };
}

function setsWatch(line: ScriptLine): boolean {
  return (
    line.verb === 'operation' &&
    (line.operation.op === 'addWatch' || ('watch' in line.operation && line.operation.watch))
  );
}
