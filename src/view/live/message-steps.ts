/**
 * The steps in which a message sets out: a write's first ACK, a notification, and a packet that the network catches or
 * drops. They let Next rest while that message can still be held or lost. Playback doesn't pause for them.
 */

import { notesOf } from '../../actions/note.ts';
import { zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { narrateBriefly } from '../../text/narration/event-lines.ts';
import { describeNote, isNarrated } from '../../text/narration/narrate.ts';
import { isServerPacket } from '../../zookeeper/client/read-thread.ts';
import { hasFsynced } from './commit-step.ts';
import { ackRecordsOf, type FollowedSend } from './followed.ts';
import { isRequestStep, type MessageFacts } from './request-steps.ts';
import { WRITE_STEPS } from './shown-steps.ts';
import type { NextStep, StepHistory } from './steps.ts';
import { notifyingStep } from './watch-steps.ts';

export function messageStep(history: StepHistory, ensemble: Ensemble, sent: FollowedSend): NextStep | null {
  const { steps } = history;
  const { packet, to, sequence } = sent;
  if (isServerPacket(packet) && packet.type === 'EVENT') return notifyingStep(steps, ensemble, to, packet);

  const own = describeMessage(history, ensemble, sent);
  const last = own === null ? undefined : steps.findLast((step) => step.sequence === sequence);
  if (own === null || last === undefined || !isRequestStep(last)) return null;

  // A client that has given up has no use for the rest of its story, and its write's fate says more.
  if (own.kind !== 'drop' && last.index === sequence.count) return null;
  const { client, command } = last.facts;
  const focus = { ...last.focus, node: ensemble.world.record.node };
  return { sequence, index: last.index, facts: { client, command, ...own }, focus, isQuiet: true };
}

/** Returns the sentence for the packets that a fault has caught in the latest event; null if there's none to tell. */
export function describeCatches(ensemble: Ensemble): string | null {
  const caught = notesOf(ensemble.world.record).filter(
    (note) => note.type === 'packet-caught' && isNarrated(note, 'story'),
  );
  return caught.length === 0 ? null : caught.map((note) => describeNote(note, makeNameLookup(ensemble))).join('; ');
}

function describeMessage(
  { followed }: StepHistory,
  ensemble: Ensemble,
  { packet, sequence }: FollowedSend,
): MessageFacts | null {
  const { record } = ensemble.world;
  const names = makeNameLookup(ensemble);
  const server = names.node(record.node);
  const drop = notesOf(record).find((note) => note.type === 'packet-dropped');
  if (drop !== undefined) {
    const [line] = isNarrated(drop, 'story')
      ? narrateBriefly([drop], { names, who: server, txn: null, isStartup: false })
      : [];
    if (line !== undefined) return { kind: 'drop', sentence: `${server} ${line.text}` };
  }

  const { type, zxid } = packet;
  if (type !== 'ACK' || zxid === undefined) return null;

  const isFirst = ackRecordsOf(followed, zxid, record.id).filter(({ state }) => state === 'sent').length === 1;
  if (!isFirst || sequence.count !== WRITE_STEPS) return null;
  return { kind: 'ack', server, zxid: zxidText(zxid), isFsynced: hasFsynced(ensemble, record.node, zxid) };
}
