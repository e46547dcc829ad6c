/** Sections on a node's threads: the current wait or next action of each, its mailbox, and its timer. */

import { lengthOf } from '../../base/deque.ts';
import { peek } from '../../base/parts.ts';
import type { Block } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { worldTimeOf } from '../../kernel/clock.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { stalledUntil } from '../../kernel/schedule.ts';
import type { ThreadPart } from '../../kernel/thread-state.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { timeSpanText } from '../../text/time.ts';
import { effectText, itemTitle } from '../timeline/event-row.ts';
import { detailRow, detailSection, type DetailRow, type DetailSection } from './details.ts';
import { connectionPeer, threadLabel } from './part-names.ts';

/** Returns three sections: threads with work, timers, and idle threads. */
export function threadSections(ensemble: Ensemble, node: number, names: NameLookup): DetailSection[] {
  const { world } = ensemble;
  const { threads, stalls, paused, clock } = peek(world.parts, nodeOf(world, node).part);
  const busy: DetailRow[] = [];
  const idle: DetailRow[] = [];
  const timers: { readonly at: number; readonly row: DetailRow }[] = [];
  for (const [id, ref] of threads) {
    const thread = peek(world.parts, ref);
    const name = threadLabel(ensemble, node, id);
    const isStalled = paused || stalledUntil(stalls, thread) > world.now;
    const doing = describeActivity(ensemble, thread, names);
    const threadRow = detailRow(`thread ${name}`, name, isStalled ? `${WORDS.stalled}; ${doing}` : doing);
    (isStalled || threadHasWork(thread) ? busy : idle).push(threadRow);
    const at = thread.todo.length > 0 ? Infinity : worldTimeOf(clock, thread.waitsUntil);
    if (at !== Infinity) timers.push({ at, row: detailRow(`timer ${name}`, name, formatTimeUntil(at - world.now)) });
  }

  timers.sort((a, b) => a.at - b.at);
  const { sections } = WORDS;
  return [
    detailSection('threads', sections.threads, busy),
    detailSection(
      'timers',
      sections.timers,
      timers.map((timer) => timer.row),
      true,
    ),
    detailSection('idle', sections.idle, idle, true),
  ];
}

export function formatTimeUntil(us: number): string {
  return us <= 0 ? WORDS.now : WORDS.within(timeSpanText(us));
}

export function threadHasWork({ todo, mailbox, syncing, writing, answer }: Readonly<ThreadPart>): boolean {
  return todo.length > 0 || lengthOf(mailbox) > 0 || syncing || writing !== -1 || answer !== null;
}

function describeActivity(ensemble: Ensemble, thread: Readonly<ThreadPart>, names: NameLookup): string {
  const { node, syncing, writing, todo, mailbox, blockedOn, ending } = thread;
  const peer = (link: number): string => names.node(connectionPeer(ensemble, node, link));
  const waiting = lengthOf(mailbox);
  const effect = todo[todo.length - 1];
  const first = mailbox.items[mailbox.head];
  const isAtMailbox = blockedOn === null || blockedOn.on === 'queue';
  const rest =
    waiting > (isAtMailbox && effect === undefined ? 1 : 0)
      ? `; ${WORDS.queued(isAtMailbox && effect === undefined ? waiting - 1 : waiting)}`
      : '';
  if (syncing) return WORDS.waits.disk + rest;
  if (writing !== -1) return WORDS.waits.room(peer(writing)) + rest;
  if (effect !== undefined) return WORDS.next(effectText(effect, ensemble) || effect.type) + rest;
  if (ending) return WORDS.ending;
  if (isAtMailbox) return first === undefined ? WORDS.waits.work : WORDS.next(itemTitle(first.item)) + rest;
  return describeWait(ensemble, node, blockedOn, peer) + rest;
}

function describeWait(ensemble: Ensemble, node: number, block: Block, peer: (link: number) => string): string {
  const { waits } = WORDS;
  switch (block.on) {
    case 'read':
      return waits.packet(peer(block.link));
    case 'accept':
      return waits.accept(block.port);
    case 'connect':
      return waits.connect;
    case 'condition':
      return waits.condition(block.condition);
    case 'end':
      return waits.end(threadLabel(ensemble, node, block.thread));
    case 'sleep':
      return waits.sleep;
    default:
      return waits.work;
  }
}
