// Turns what either side's servers hold into the page's frames, so that both are drawn by the same rules.

import { isDeepStrictEqual } from 'node:util';
import { SERVER_NAMES, type Frame, type LogEntry, type ServerState } from '../../../web/pages/raft/recording.ts';
import { linkOf } from './model.ts';
import type { Story } from './story.ts';

/** A server as its side reports it, without what the story and the earlier frames add. */
export type ServerSample = Omit<ServerState, 'cutFrom' | 'isIsolated' | 'read'>;

/** Adds a frame, unless it would look like the last one. `reply` answers the story's read. */
export function addFrame(
  frames: Frame[],
  story: Story,
  ms: number,
  samples: ServerSample[],
  reply: string | null,
): void {
  const past = story.actions.filter((action) => action.ms <= ms);
  const sinceHeal = past.slice(past.findLastIndex(({ verb }) => verb === 'heal') + 1);
  const cuts = sinceHeal.flatMap((action) => (action.verb === 'cut' ? [action.link] : []));
  const unreachable = (name: string): string[] => SERVER_NAMES.filter((other) => cuts.includes(linkOf(name, other)));
  const isIsolated = (name: string): boolean => unreachable(name).length === SERVER_NAMES.length - 1;
  const isUp = (name: string): boolean => samples.some((each) => each.name === name && each.role !== 'down');

  const last = frames.at(-1);
  const servers = samples.map((sample, i): ServerState => {
    const { name, log } = sample;
    const isRead = past.some((action) => action.verb === 'read' && action.server === name);
    return {
      ...sample,
      log: [...log, ...listDiscarded(last?.servers[i]?.log ?? [], log)],
      isIsolated: isUp(name) && isIsolated(name),
      cutFrom: unreachable(name).filter((other) => [name, other].every((end) => isUp(end) && !isIsolated(end))),
      read: isRead ? { reply } : null,
    };
  });

  if (!isDeepStrictEqual(servers, last?.servers)) frames.push({ ms, servers });
}

function listDiscarded(before: readonly LogEntry[], now: readonly LogEntry[]): LogEntry[] {
  const gone = before.filter(({ tag, value }) => !now.some((entry) => entry.tag === tag && entry.value === value));
  return gone.map((entry) => ({ ...entry, fate: 'discarded' }));
}
