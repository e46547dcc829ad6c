// Compares sequence charts with a replay of the run, which shares nothing with the transcript that they're drawn from.

import { notesOf } from '../../src/actions/note.ts';
import type { TraceEvent } from '../../src/actions/trace-event.ts';
import { zxidText } from '../../src/base/zxid.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import type { ChartRow, SequenceChart } from '../../src/view/sequence/view-model.ts';
import { arrowKindOf, packetReadByEvent } from '../../src/view/space-time/arrows.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { chartAtCursor, type ChartRequest } from '../../web/worker/sequence-chart.ts';
import { activeBranch, cursorEvent, eventCount, type Session } from '../../web/worker/session.ts';

interface Replay {
  readonly events: readonly TraceEvent[];
  /** By the event that sent the packet. */
  readonly reads: ReadonlyMap<number, TraceEvent>;
}

export function chartAt(session: Session, event: number, request: ChartRequest = {}): SequenceChart {
  moveTo(session, { event });
  return chartAtCursor(session, request).chart!;
}

export function electionUs({ rows }: SequenceChart): number {
  const phases = rows.filter(({ kind, name }) => kind === 'phase' && /^(?:Election|Discovery|Sync)/.test(name));
  return phases.reduce((sum, { durationUs }) => sum + durationUs, 0);
}

export function replayRun(session: Session): Replay {
  const events = eventsBetween(checkpointsOf(activeBranch(session).simulation), 1, eventCount(session));
  const reads = events.filter((event) => packetReadByEvent(event) !== null);
  return { events, reads: new Map(reads.toReversed().map((event) => [event.cause, event])) };
}

/** Checks the chart at each step, and every few hundred events. */
export function* compareCharts(session: Session): Generator<string> {
  const replay = replayRun(session);
  const { steps } = activeBranch(session).eventLog.live;
  const moments = [
    ...steps.map(({ event }) => event),
    ...replay.events.map(({ id }) => id).filter((id) => id % 211 === 0),
  ];

  for (const event of moments.sort((a, b) => a - b)) {
    const chart = chartAt(session, event);
    yield* compareRows(chart, replay, cursorEvent(session));
    if (chart !== null) yield* findUnsavedPromises(chart);
  }

  yield* compareHeadings(session, replay);
}

export function* compareStepCharts(session: Session): Generator<string> {
  const replay = replayRun(session);
  for (const { event, facts, isFolded, sequence } of activeBranch(session).eventLog.live.steps) {
    const { effect } = replay.events[event - 1]!;
    // These steps take any free event, whatever it sends.
    const isUnrelated = sequence.topic === 'event' || facts.kind === 'fate';
    if (effect?.type !== 'send' || isFolded === true || isUnrelated) continue;

    const chart = chartAt(session, event);
    const { name } = arrowKindOf(effect.packet);
    if (!chart.rows.some((row) => row.name === name && row.tense !== 'future')) {
      yield `${facts.kind} at event ${event} sends ${name}, which "${chart.title}" lacks`;
    }

    yield* compareRows(chart, replay, event);
  }
}

function* compareRows(chart: SequenceChart | null, replay: Replay, cursor: number): Generator<string> {
  let previous = 0;
  for (const row of chart?.rows ?? []) {
    const where = `at event ${cursor}, "${row.name} ${row.detail}" in "${chart!.title}"`;
    if (row.event < previous && row.fold !== 'part') yield `${where} is out of order`;
    if (row.fold !== 'part') previous = row.event;

    const claims = [
      ...compareQuorum(chart!, row, replay),
      ...compareRepeat(row, replay),
      ...compareSaves(chart!, row, replay),
    ];

    for (const what of [...claims, ...compareTimes(chart!, row, replay)]) yield `${where} ${what}`;
    if (row.durationUs < 0) yield `${where} ends before it begins`;
    if (row.kind === 'wait' && row.marked.some((line) => row.lines[line] === 'down')) {
      yield `${where} has a dead server wait`;
    }

    for (const what of compareArrows(chart!, row, replay, cursor)) yield `${where} ${what}`;
  }
}

function* compareArrows(
  { lines }: SequenceChart,
  row: ChartRow,
  { events, reads }: Replay,
  cursor: number,
): Generator<string> {
  for (const { sent, from, to, state } of row.arrows) {
    const { effect, node } = events[sent - 1]!;
    const read = reads.get(sent);
    const name = effect?.type === 'send' ? arrowKindOf(effect.packet).name.replace('NOTIFICATION', 'vote') : null;

    if (name === null || !lines[from]!.nodes.includes(node)) yield "wasn't sent from there";
    if (row.fold === 'none' && row.name.split(' ')[0] !== name) yield `was a ${name}`;
    if (read !== undefined && !lines[to]!.nodes.includes(read.node)) yield 'went elsewhere';
    if (state === 'lost' && read !== undefined) yield "wasn't lost";

    const hasArrived = read !== undefined && (row.tense === 'future' || read.id <= cursor);
    if (state === 'received' && !hasArrived) yield 'is drawn as received too early';
  }
}

const packetOf = ({ effect }: TraceEvent): object | null => (effect?.type === 'send' ? effect.packet : null);
const hasNote = (event: TraceEvent, type: string): boolean => notesOf(event).some((note) => note.type === type);

/** Each member of a quorum has spoken above it, and nothing is applied there. */
function* compareQuorum(
  { rows, lines, event: begun }: SequenceChart,
  row: ChartRow,
  { events }: Replay,
): Generator<string> {
  if (row.kind !== 'quorum') return;

  const above = rows.slice(0, rows.indexOf(row));
  if (above.some((each) => each.lines.includes('applied'))) yield 'has a write applied above it';

  const [members, candidate] = row.detail.split(/ votes? for /);
  const [sends, note] =
    candidate !== undefined
      ? ['NOTIFICATION', 'quorum-agrees']
      : row.detail.endsWith('promised')
        ? ['ACKEPOCH', 'epoch-acked']
        : ['ACK', null];

  const isNoted =
    note === null
      ? ['established', 'committed'].some((type) => hasNote(events[row.event - 1]!, type))
      : events.slice(begun - 1, row.event).some((each) => hasNote(each, note));

  if (!isNoted) yield 'had no quorum';

  const named = lines.filter(({ name }, i) => members!.split(/\W+/).includes(name) && !row.marked.includes(i));
  for (const { name, nodes } of named.length === 1 && candidate !== undefined ? [] : named) {
    const sent = events.slice(begun - 1, row.event).filter(({ node }) => nodes.includes(node));
    const isForCandidate = (packet: object): boolean =>
      candidate === undefined || ('leader' in packet && `s${String(packet.leader)}` === candidate);
    if (
      !sent.some(
        ({ effect }) => effect?.type === 'send' && effect.packet.type === sends && isForCandidate(effect.packet),
      )
    ) {
      yield `comes before ${name}'s ${sends}`;
    }
  }
}

function* compareRepeat({ detail, arrows: [arrow] }: ChartRow, { events }: Replay): Generator<string> {
  if (detail !== 'again' || arrow === undefined) return;

  const own = events[arrow.sent - 1]!;
  const before = events.slice(0, arrow.sent - 1).filter(({ node }) => node === own.node);
  const ofProcess = before.slice(before.findLastIndex((each) => hasNote(each, 'node-down')) + 1);
  if (!ofProcess.some((each) => JSON.stringify(packetOf(each)) === JSON.stringify(packetOf(own)))) {
    yield 'is a new vote';
  }
}

/** A save reached the disk, and stands between what its server sent before and after it. */
function* compareSaves({ rows, lines }: SequenceChart, row: ChartRow, { events }: Replay): Generator<string> {
  for (const { kind, event, value, line } of row.saves) {
    const saved = events[event - 1]!;
    const last = events
      .slice(0, event - 1)
      .findLast(({ node, thread }) => node === saved.node && thread === saved.thread)!.effect;
    const values = notesOf(saved).map((note) =>
      'epoch' in note ? String(note.epoch) : 'zxid' in note ? zxidText(note.zxid ?? 0) : '',
    );

    // A log's fsync ends without a note, and covers what was logged before it began.
    if (saved.effect?.type === 'fsync' && saved.thread === -1) {
      values.push(...lastLogged(events.slice(0, saved.cause), saved.node));
    }

    if (!lines[line]!.nodes.includes(saved.node) || !values.includes(value)) yield `didn't save ${kind} ${value}`;
    if (kind !== 'history' && (last?.type !== 'rename' || last.to !== kind)) yield `has ${kind} only in memory`;

    const isMisplaced = (other: ChartRow, i: number): boolean =>
      other.fold === 'none' &&
      other.arrows.some(({ from, sent }) => from === line && sent < event !== i <= rows.indexOf(row));
    const isAlone = lines[line]!.nodes.length === 1 && lines[line]!.role !== 'leader';
    if (isAlone && rows.some(isMisplaced)) yield `has ${kind} out of order`;
  }
}

function lastLogged(events: readonly TraceEvent[], node: number): string[] {
  const notes = events.filter((each) => each.node === node).flatMap((each) => notesOf(each));
  return notes.flatMap((note) => (note.type === 'logged' ? zxidText(note.zxid) : [])).slice(-1);
}

/** Without a bug, a follower saves acceptedEpoch before it promises. */
function* findUnsavedPromises({ rows, title }: SequenceChart): Generator<string> {
  for (const [i, { detail, arrows }] of rows.entries()) {
    const saves = rows.slice(0, i).flatMap((row) => row.saves.filter(({ kind }) => kind === 'acceptedEpoch'));
    if (detail.startsWith('I promise') && !arrows.every(({ from }) => saves.some(({ line }) => line === from))) {
      yield `"${title}" has a promise without its save`;
    }
  }
}

function* compareTimes({ rows }: SequenceChart, row: ChartRow, { events, reads }: Replay): Generator<string> {
  const isSlow = ({ sent, state }: ChartRow['arrows'][number]): boolean =>
    state === 'received' && reads.get(sent)!.at - events[sent - 1]!.at >= 10_000;
  if (row.arrows.some(isSlow) && row.took === '') yield 'hides its delay';
  if (row.kind === 'wait' && row.lines.every((state) => state === 'down') && row.detail !== 'no server is running') {
    yield 'has nobody to wait';
  }

  if (row.kind !== 'phase') return;

  const below = rows.slice(rows.indexOf(row) + 1);
  const own = below.slice(
    0,
    [...below, row].findIndex(({ kind }) => kind === 'phase'),
  );

  const waits = own.filter(({ kind, fold }) => kind === 'wait' && fold !== 'part');
  if (waits.reduce((sum, { durationUs }) => sum + durationUs, 0) > row.durationUs) yield 'is shorter than its waits';
}

/** The heading of each step's open row states only what the run went on to do. */
export function* compareHeadings(session: Session, { events }: Replay = replayRun(session)): Generator<string> {
  for (const { event } of activeBranch(session).eventLog.live.steps) {
    const chart = chartAtCursor(session, { step: event }).chart;
    if (chart === null) continue;

    const { title, rows } = chart;
    const [first] = notesOf(events[chart.event - 1]!).filter((note) => note.type === 'session-expired');
    const later = events.slice(chart.event - 1, rows.at(-1)?.event).flatMap(notesOf);

    // A leader that steps down applies even its uncommitted proposals.
    const isClosed = events.some((each) =>
      notesOf(each).some((note) => {
        const isOwn =
          note.type === 'delivered' && note.txn.body.type === 'closeSession' && note.txn.session === first?.session;
        return isOwn && (note.via === 'commit' || each.node !== events[chart.event - 1]!.node);
      }),
    );

    const claims: readonly (readonly [RegExp, boolean])[] = [
      [/ expires /, first === undefined || isClosed],
      [/ takes over | becomes the leader/, later.some(({ type }) => type === 'established')],
      [/ is elected/, later.some(({ type }) => type === 'elected')],
      [/ commits | opens /, later.some(({ type }) => type === 'committed')],
      [/ synchronizes /, rows.some(({ name }) => name === 'UPTODATE')],
    ];

    if (claims.some(([claim, isTrue]) => claim.test(title) && !isTrue)) {
      yield `the heading "${title}" at event ${event} was only attempted`;
    }
  }
}
