// Compares Messages' charts with a replay of the run, which shares nothing with the transcript that they're drawn from.

import { notesOf } from '../../src/actions/note.ts';
import type { TraceEvent } from '../../src/actions/trace-event.ts';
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

/** Checks the chart at each step, every few hundred events, and at each card's election. */
export function* compareCharts(session: Session): Generator<string> {
  const replay = replayRun(session);
  const { steps, faults } = activeBranch(session).eventLog.live;
  const moments = [...steps.map(({ event }) => event), ...replay.events.map(({ id }) => id).filter((id) => id % 211 === 0)];
  for (const event of moments.sort((a, b) => a - b)) yield* compareRows(chartAt(session, event), replay, cursorEvent(session));

  for (const card of faults.results) {
    const onCard = card.parts.find(({ phase }) => phase === 'election')?.durationUs;
    const end = steps.find(({ event, facts }) => facts.kind === 'established' && event > card.faults[0].event && event <= card.event);
    // A card whose fault came in the middle of an election has only the rest of it.
    if (onCard === undefined || end === undefined || end.sequence.first < card.faults[0].event) continue;

    const inChart = electionUs(chartAt(session, end.event));
    if (inChart !== onCard) yield `the election took ${onCard} µs on the card, but ${inChart} in Messages`;
  }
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
    if (!chart.rows.some((row) => row.name === name && row.tense !== 'future'))
      yield `${facts.kind} at event ${event} sends ${name}, which "${chart.title}" lacks`;
    yield* compareRows(chart, replay, event);
  }
}

function* compareRows(chart: SequenceChart | null, replay: Replay, cursor: number): Generator<string> {
  let previous = 0;
  for (const row of chart?.rows ?? []) {
    const where = `at event ${cursor}, "${row.name} ${row.detail}" in "${chart!.title}"`;
    if (row.event < previous) yield `${where} is out of order`;
    if (row.fold !== 'part') previous = row.event;

    const isQuorum = notesOf(replay.events[row.event - 1]!).some(({ type }) =>
      ['quorum-agrees', 'established', 'committed'].includes(type),
    );
    if (row.kind === 'quorum' && !isQuorum) yield `${where} had no quorum`;
    if (row.durationUs < 0) yield `${where} ends before it begins`;
    if (row.kind === 'wait' && row.marked.some((line) => row.lines[line] === 'down')) yield `${where} has a dead server wait`;
    for (const what of compareArrows(chart!, row, replay, cursor)) yield `${where} ${what}`;
  }
}

function* compareArrows({ lines }: SequenceChart, row: ChartRow, { events, reads }: Replay, cursor: number): Generator<string> {
  for (const { sent, from, to, state } of row.arrows) {
    const { effect, node, at } = events[sent - 1]!;
    const read = reads.get(sent);
    const name = effect?.type === 'send' ? arrowKindOf(effect.packet).name.replace('NOTIFICATION', 'vote') : null;

    if (name === null || !lines[from]!.nodes.includes(node)) yield "wasn't sent from there";
    if (row.fold === 'none' && row.name.split(' ')[0] !== name) yield `was a ${name}`;
    if (read !== undefined && !lines[to]!.nodes.includes(read.node)) yield 'went elsewhere';
    if (state === 'lost' && read !== undefined) yield "wasn't lost";

    const hasArrived = read !== undefined && read.at - at < 10_000 && (row.tense === 'future' || read.id <= cursor);
    if (state === 'received' && !hasArrived) yield 'is drawn as received too early';
  }
}
