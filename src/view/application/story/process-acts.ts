/**
 * The acts that happen in a process. A reply or a watch event counts when the program handles it, so what it reports
 * then is in the same step.
 */

import { notesOf, type EventNote } from '../../../actions/note.ts';
import type { Item } from '../../../base/step.ts';
import { truncateText } from '../../../base/text.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import { mergeReport, reportedValue } from '../../../programs/state.ts';
import type { EventThreadItem } from '../../../zookeeper/client/items.ts';
import { isWrite, type Operation } from '../../../zookeeper/server/protocol.ts';
import { watchSetBy } from '../../live/watch-steps.ts';
import type { EventLog } from '../../record/event-log.ts';
import { append } from '../history.ts';
import { isFrozen } from '../picture/stalls.ts';
import { bestInformedServer, ownedZnodes } from '../roles.ts';
import type { Act, PlacedAct } from './acts.ts';
import { findRequest, type StoryRecord } from './record.ts';
import { describeRead, describeRejection, nameRequest, shortValue } from './replies.ts';

type Delivery = Extract<EventThreadItem, { readonly type: 'finished' | 'watched' }>;

const PRINT_LENGTH_MAX = 200;

/** Whether an event with this input hands a reply or a watch event to a program. It may have no notes. */
export function isDelivery(input: Item | null): input is Item & Delivery {
  return input?.type === 'finished' || input?.type === 'watched';
}

/** Records the requests, prints, and connection changes in the latest event, which is a client's. */
export function recordProcess(story: StoryRecord, { world }: Ensemble): void {
  const { id: event, at, node, input } = world.record;
  const notes = notesOf(world.record);
  const reply = isDelivery(input) && input.type === 'finished' ? input : null;
  const read = reply?.result?.op === 'getData' ? { ...nameRequest(reply.operation), ...reply.result } : null;
  const after = read && { path: read.path, value: shortValue(read.data), mzxid: read.stat.mzxid };
  const answered = reply === null || isWrite(reply.operation) ? undefined : findRequest(story, node, reply.call);
  const watched = reply && keyOfWatch(node, reply.operation);
  const isReacting = answered !== undefined && (answered.isReaction || watched !== null);
  if (reply !== null && watched !== null && watchSetBy(reply) !== null) {
    append(story.watches, watched, { event, place: findRequest(story, node, reply.call)?.place ?? null });
  }

  const wasFrozen = story.milestones.get(node)?.findLast(({ kind }) => kind !== 'disconnect')?.kind === 'freeze';
  if (wasFrozen !== isFrozen(world, node)) {
    append(story.milestones, node, { event, kind: wasFrozen ? 'unfreeze' : 'freeze' });
  }

  if (notes.some(isStimulus)) story.stimuli.push({ event });

  for (const note of notes) {
    if (note.type === 'program-logged') {
      story.prints.push({
        event,
        at,
        client: nodeOf(world, node).name,
        text: truncateText(note.text, PRINT_LENGTH_MAX),
      });
    } else if (note.type === 'program-started' || isConnectionLoss(note)) {
      append(story.milestones, node, { event, kind: note.type === 'program-started' ? 'start' : 'disconnect' });
    } else if (note.type === 'program-requested' || note.type === 'call-sent') {
      const isReaction = isReacting || input?.type === 'watched' || isFirstSinceLoss(story, node);
      append(story.requests, node, { event, call: note.call, place: note.place, isReaction, after });
    } else if (note.type === 'client-sent') {
      const request = findRequest(story, node, note.call);
      if (request !== undefined) append(story.sent, note.session, { event, xid: note.xid, request });
    }
  }
}

/** Returns the acts in the latest event, which is a client's. */
export function listProcessActs(eventLog: EventLog, ensemble: Ensemble): PlacedAct[] {
  const { world } = ensemble;
  const { id, node, actor } = world.record;
  // Its socket may close meanwhile, but the process can't notice that.
  if (isFrozen(world, node)) return [];

  const notes = notesOf(world.record);
  const outputs = listOutputs(notes);
  const causes = [
    ...deliveryActs(eventLog, ensemble, outputs.length > 0),
    ...notes.flatMap((note) => noteActs(eventLog, ensemble, note)),
  ];

  // A freeze that runs out has no action to tell of its end.
  const isUnfrozen =
    eventLog.live.story.milestones.get(node)?.some(({ event, kind }) => event === id && kind === 'unfreeze') === true;
  if (isUnfrozen && actor === 'thread') causes.unshift({ kind: 'unfrozen', place: null });

  // Counters are on the process's card, and so is the role that it starts with.
  const isStart = notes.some(({ type }) => type === 'program-started');
  const isReply = isDelivery(world.record.input);
  const isTold = (act: Act): boolean =>
    act.kind !== 'report' || isReply || (!isStart && reportedValue(act.values, 'role') !== undefined);
  return [...causes, ...outputs.filter(isTold)];
}

function isStimulus(note: EventNote): boolean {
  return note.type === 'program-started' || (note.type === 'acted' && note.action.type === 'invoke');
}

function isConnectionLoss(note: EventNote): boolean {
  return note.type === 'client-state' && note.state === 'CONNECTING' && note.why !== 'opened';
}

function isFirstSinceLoss({ milestones, requests }: StoryRecord, node: number): boolean {
  const change = milestones.get(node)?.at(-1);
  return change?.kind === 'disconnect' && change.event > (requests.get(node)?.at(-1)?.event ?? 0);
}

/** Returns the key in `watches` of the watch that a request asks for; null for none. */
function keyOfWatch(node: number, operation: Operation): string | null {
  if (operation.op === 'addWatch') return `${node} persistent ${operation.path}`;
  if (!('watch' in operation) || !operation.watch) return null;
  return `${node} ${operation.op === 'getData' || operation.op === 'exists' ? 'data' : 'child'} ${operation.path}`;
}

function deliveryActs(eventLog: EventLog, ensemble: Ensemble, hasOutput: boolean): PlacedAct[] {
  const { story } = eventLog.live;
  const { input, node } = ensemble.world.record;
  if (!isDelivery(input) || !story.requests.has(node)) return [];

  if (input.type === 'watched') {
    const [table = 'persistent'] = input.consumed;
    const setter = story.watches.get(`${node} ${table === 'exist' ? 'data' : table} ${input.path}`)?.at(-1);
    return [
      {
        kind: 'watch',
        change: input.event,
        path: input.path,
        isPersistent: input.consumed.length === 0,
        place: setter?.place ?? null,
      },
    ];
  }

  const request = findRequest(story, node, input.call);
  if (request === undefined) return [];

  const { place, isReaction } = request;
  const rejection = describeRejection(eventLog, ensemble, input);
  if (rejection !== null) return [{ ...rejection, place }];

  const read = describeRead(eventLog, ensemble, input, request);
  const isTold = read !== null && (read.setsWatch || isReaction || hasOutput || read.outdated !== null);
  return isTold ? [{ ...read, place }] : [];
}

function noteActs({ live }: EventLog, ensemble: Ensemble, note: EventNote): PlacedAct[] {
  const { node } = ensemble.world.record;
  if (isConnectionLoss(note)) return [{ kind: 'disconnected', place: null }];
  if (note.type === 'client-expired') return [{ kind: 'session-lost', isAssumed: note.by === 'client', place: null }];

  if (note.type === 'client-session') {
    const owned = ownedZnodes(ensemble, bestInformedServer(ensemble), node);
    if (note.how === 'reattached') return [{ kind: 'reconnected', owned: [...owned], place: null }];

    const isFirst = !live.story.milestones.has(node);
    return isFirst ? [] : [{ kind: 'new-session', place: null }];
  }

  if (note.type !== 'call-ended') return [];
  const calls = live.application.calls.get(`${node} ${note.peer}`) ?? [];
  const call = calls.at(-1);
  if (call === undefined || calls.slice(-2).every(({ outcome }) => outcome === 'answered')) return [];

  const place = findRequest(live.story, node, note.call)?.place ?? null;
  return [
    {
      kind: 'call',
      peer: call.peer,
      outcome: call.outcome,
      error: call.outcome === 'refused' ? call.error : '',
      place,
    },
  ];
}

/** At most one report, one print, and one failure. */
function listOutputs(notes: readonly EventNote[]): PlacedAct[] {
  const reports = notes.filter((note) => note.type === 'program-reported');
  const prints = notes.filter((note) => note.type === 'program-logged');
  const failure = notes.find((note) => note.type === 'program-failed');
  const [report, print] = [reports.at(-1), prints.at(-1)];

  const acts: PlacedAct[] = [];
  if (report !== undefined) {
    acts.push({ kind: 'report', values: reports.map(({ values }) => values).reduce(mergeReport), place: report.place });
  }

  if (print !== undefined) {
    acts.push({
      kind: 'print',
      text: truncateText(print.text, PRINT_LENGTH_MAX),
      count: prints.length,
      place: print.place,
    });
  }

  if (failure !== undefined) {
    acts.push({ kind: 'failure', failure: failure.kind, message: failure.message, place: failure.place });
  }

  return acts;
}
