/** The calls between an application's cards. */

import { truncateText } from '../../../base/text.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import { latestAt, type CallEnd } from '../history.ts';
import type { ApplicationCard } from './cards.ts';
import { TEXT_MAX } from './exchanges.ts';
import type { PictureMoment } from './moment.ts';

/** The latest call from one card to another. `from` and `to` name the processes. */
export interface ApplicationCall {
  readonly from: string;
  readonly to: string;
  readonly event: number;
  /** idle: it was long ago. harmful: its handler broke a rule. */
  readonly outcome: CallEnd['outcome'] | 'idle' | 'harmful';
  /** A refusal's error, or a harmful call's message. */
  readonly text: string;
}

/** How long a call stays on the stage. A refusal stays long enough to be read. */
const SHOWN_US = { answered: 3_000_000, unanswered: 3_000_000, refused: 10_000_000 } as const;

/** Returns each caller's last call to each peer, oldest first. */
export function latestCalls({ eventLog, ensemble }: PictureMoment): CallEnd[] {
  const lists = [...eventLog.live.application.calls.values()];
  return lists.flatMap((calls) => latestAt(calls, ensemble.world.events) ?? []).sort((a, b) => a.event - b.event);
}

export const isCallRecent = ({ time }: PictureMoment, { at, outcome }: CallEnd): boolean =>
  time - at < SHOWN_US[outcome];

export function listCalls(moment: PictureMoment, cards: readonly ApplicationCard[]): ApplicationCall[] {
  const { world } = moment.ensemble;
  const seatOf = new Map(cards.flatMap(({ names, key }) => names.map((name) => [name, key])));
  const calls = new Map<string, ApplicationCall>();
  const add = (call: ApplicationCall): void => {
    const [from, to] = [seatOf.get(call.from), seatOf.get(call.to)];
    if (from === undefined || to === undefined || from === to) return;
    calls.set(`${from} ${to}`, { ...call, text: truncateText(call.text, TEXT_MAX) });
  };

  for (const end of latestCalls(moment)) {
    const outcome = isCallRecent(moment, end) ? end.outcome : 'idle';
    add({
      from: nodeOf(world, end.node).name,
      to: end.peer,
      event: end.event,
      outcome,
      text: outcome === 'refused' ? end.error : '',
    });
  }

  const failures = [...moment.eventLog.live.application.failures.values()].flatMap(
    (each) => latestAt(each, world.events) ?? [],
  );
  for (const { node, event, call } of failures) {
    if (call !== null) {
      add({ from: call.peer, to: nodeOf(world, node).name, event, outcome: 'harmful', text: call.message });
    }
  }

  return [...calls.values()];
}
