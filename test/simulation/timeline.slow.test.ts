import { describe, expect, test } from 'vitest';
import { performAction, type Action } from '../../src/actions/action.ts';
import { traceEventOf, type TraceEvent } from '../../src/actions/trace-event.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { forkEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import { appendTraceRow, copyTrace, makeTrace, traceRowAt, type TraceRow } from '../../src/ensemble/trace.ts';
import { nextTime, runUntil } from '../../src/kernel/run.ts';
import type { EventRecord } from '../../src/kernel/world.ts';
import {
  copyChecker,
  makeChecker,
  observeEvent,
  finalPropertyReports,
  type Checker,
} from '../../src/properties/checker.ts';
import {
  advanceSimulation,
  branchSimulation,
  applyInput,
  openWithCheckpoints,
  checkpointsOf,
  type RunMonitor,
  type Simulation,
} from '../../src/simulation/simulation.ts';
import { eventsBetween, seek, type Copyable } from '../../src/simulation/timeline.ts';
import { repeats } from '../support/sample.ts';
import { stateKey } from '../support/state-key.ts';
import { contentOf, hashOf, openSwarm, playSwarm } from '../support/swarm-world.ts';

/** A monitor that checks the invariants and exposes its verdict. */
interface Check extends RunMonitor, Copyable<Check> {
  readonly checker: Checker;
}

type Run = Simulation<Check>;

function makeMonitor(checker: Checker): Check {
  return {
    checker,
    onEvent: (ensemble) => observeEvent(checker, ensemble),
    endsAt: () => Infinity,
    copy: () => makeMonitor(copyChecker(checker)),
  };
}

/** Returns an action that a user might perform at the current end of the run, drawn from the seed. */
function clickOf(seed: number, n: number, { servers }: Ensemble): Action {
  const node = drawBelow(makeKey(`clicks ${seed}`), streamOf('node'), n, servers.length);
  const clicks: readonly Action[] = [
    { type: 'kill', node },
    { type: 'start', node },
    { type: 'partition', groups: [[node]] },
    { type: 'heal' },
    { type: 'power-loss', node, keep: 'none', torn: false },
    { type: 'calm' },
  ];
  return clicks[n % clicks.length] ?? { type: 'heal' };
}

const STRETCH = 350;

function openChecked(ensemble: Ensemble, spacing: number): Run {
  return openWithCheckpoints({ ensemble, monitor: makeMonitor(makeChecker(ensemble)) }, spacing);
}

/** Makes a run with an action after every `spacing` events. The action itself also counts as an event. */
function playWithClicks(seed: number, events: number, spacing: number): Run {
  const timeline = openChecked(openSwarm(seed), spacing);
  for (let n = 0; timeline.ensemble.world.events < events; n++) {
    advanceSimulation(timeline, { events: STRETCH });
    applyInput(timeline, clickOf(seed, n, timeline.ensemble));
  }
  return timeline;
}

/** Makes the same run up to event `id` without a timeline, and returns what it reported. */
function playStraight(
  seed: number,
  id: number,
): { readonly ensemble: Ensemble; readonly checker: Checker; readonly events: TraceEvent[] } {
  const ensemble = openSwarm(seed);
  const { world } = ensemble;
  const checker = makeChecker(ensemble);
  const events: TraceEvent[] = [];
  world.observe = () => {
    observeEvent(checker, ensemble);
    events.push(traceEventOf(world.record));
  };

  for (let n = 0; world.events < id; n++) {
    runUntil(world, Infinity, Math.min(STRETCH, id - world.events));
    if (world.events < id) performAction(ensemble, clickOf(seed, n, ensemble));
  }

  return { ensemble, checker, events };
}

function verdictOf({ checker }: Check, ensemble: Ensemble): unknown {
  return finalPropertyReports(checker, ensemble);
}

function draws(seed: number, count: number, limit: number): number[] {
  return Array.from({ length: count }, (_, i) => drawBelow(makeKey(`seeks ${seed}`), streamOf('seek'), i, limit));
}

describe('seeking to an event', () => {
  test('restores the world, invariants, and state key at any event of a run with clicks', () => {
    for (let seed = 1; seed <= repeats(5, 1); seed++) {
      const timeline = playWithClicks(seed, 4000, 700);
      const { events } = timeline.ensemble.world;
      for (const id of [0, 1, 699, 700, 701, STRETCH, STRETCH + 1, events - 1, events, ...draws(seed, 8, events)]) {
        const { ensemble, monitor } = seek(checkpointsOf(timeline), id);
        const straight = playStraight(seed, id);
        expect(hashOf(ensemble.world), `seed ${seed}, event ${id}`).toBe(hashOf(straight.ensemble.world));
        expect(contentOf(ensemble.world), `seed ${seed}, event ${id}`).toEqual(contentOf(straight.ensemble.world));
        expect(stateKey(ensemble.world)).toBe(stateKey(straight.ensemble.world));
        expect(verdictOf(monitor, ensemble)).toEqual(finalPropertyReports(straight.checker, straight.ensemble));
      }
    }
  });

  test("does not change the run or the invariants' state", () => {
    for (let seed = 9; seed <= repeats(14, 9); seed++) {
      const timeline = playWithClicks(seed, 3000, 500);
      for (const id of draws(seed, 20, timeline.ensemble.world.events)) {
        const { ensemble } = seek(checkpointsOf(timeline), id);
        runUntil(ensemble.world, Infinity, 1000);
        performAction(ensemble, { type: 'calm' });
      }

      const { events } = timeline.ensemble.world;
      const straight = playStraight(seed, events);
      expect(contentOf(timeline.ensemble.world)).toEqual(contentOf(straight.ensemble.world));
      advanceSimulation(timeline, { events: 1000 });
      runUntil(straight.ensemble.world, Infinity, 1000);
      expect(contentOf(timeline.ensemble.world)).toEqual(contentOf(straight.ensemble.world));
      expect(verdictOf(timeline.monitor, timeline.ensemble)).toEqual(
        finalPropertyReports(straight.checker, straight.ensemble),
      );
    }
  });

  test('fails if the event has not happened yet', () => {
    const timeline = playWithClicks(1, 400, 100);
    expect(() => seek(checkpointsOf(timeline), timeline.ensemble.world.events + 1)).toThrow('is not in the run');
    expect(() => seek(checkpointsOf(timeline), -1)).toThrow('is not in the run');
  });

  test('gives the same state regardless of checkpoint spacing', () => {
    const timelines = [50, 333, 5000].map((spacing) => playWithClicks(15, 3000, spacing));
    const [first] = timelines;
    for (const timeline of timelines) {
      expect(hashOf(timeline.ensemble.world)).toBe(hashOf(first!.ensemble.world));
      for (const id of draws(15, repeats(10, 3), 3000)) {
        expect(contentOf(seek(checkpointsOf(timeline), id).ensemble.world)).toEqual(
          contentOf(seek(checkpointsOf(first!), id).ensemble.world),
        );
      }
    }
  });
});

describe('long runs', () => {
  test('keep a bounded number of checkpoints but can still seek to every event', () => {
    const timeline = openChecked(openSwarm(37), 1);
    const clicks = new Map<number, number>();
    while (timeline.ensemble.world.events < 3000) {
      advanceSimulation(timeline, { events: 99 });
      clicks.set(timeline.ensemble.world.events, clicks.size % 3);
      applyInput(timeline, { type: clicks.size % 2 === 0 ? 'start' : 'kill', node: (clicks.size + 2) % 3 });
      expect(checkpointsOf(timeline).checkpoints.length).toBeLessThanOrEqual(400);
    }

    expect(checkpointsOf(timeline).spacing).toBe(8);
    const starts = [
      ...checkpointsOf(timeline).checkpoints.map(({ ensemble }) => ensemble.world.events),
      timeline.ensemble.world.events,
    ];

    const gaps = starts.slice(1).map((start, i) => start - (starts[i] ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(2 * checkpointsOf(timeline).spacing);
    expect(starts[0]).toBe(0);
    const sparse = openChecked(openSwarm(37), 1000);
    for (const { after, at, action } of checkpointsOf(timeline).actions) {
      advanceSimulation(sparse, { events: after - sparse.ensemble.world.events });
      applyInput(sparse, action, { at });
    }

    for (const id of [1, 2, 100, 101, ...draws(37, repeats(30, 6), 3000)]) {
      expect(contentOf(seek(checkpointsOf(timeline), id).ensemble.world), `event ${id}`).toEqual(
        contentOf(seek(checkpointsOf(sparse), id).ensemble.world),
      );
    }
  });

  test('drop the oldest rows of an endless trace and keep the rest', () => {
    const trace = makeTrace();
    const record: EventRecord = { ...openSwarm(1).world.record };
    const rows = 70 * 65_536 + 10;
    for (let id = 1; id <= rows; id++) {
      record.id = id;
      record.at = 3 * id;
      appendTraceRow(trace, record);
    }

    expect(trace.blocks.filter((block) => block !== null)).toHaveLength(64);
    const first = 7 * 65_536 + 1;
    expect(traceRowAt(trace, first - 1)).toBeNull();
    for (const id of [first, first + 1, rows - 11, rows]) {
      expect(traceRowAt(trace, id)).toMatchObject({ id, at: 3 * id });
    }

    // A branch that starts in the discarded part of the trace has rows only from its own start.
    const early = copyTrace(trace, 1000);
    appendTraceRow(early, { ...record, id: 1001, at: 5 });
    expect([1, 1000, 1001].map((id) => traceRowAt(early, id)?.at ?? null)).toEqual([null, null, 5]);
    expect(traceRowAt(trace, rows)?.at).toBe(3 * rows);
  });
});

describe('the stored trace', () => {
  test('has one row for each event of the run', () => {
    const timeline = playWithClicks(2, 3000, 700);
    const { events } = playStraight(2, timeline.ensemble.world.events);
    expect(checkpointsOf(timeline).trace.length).toBe(events.length);
    expect(events.map(({ id }) => traceRowAt(checkpointsOf(timeline).trace, id))).toEqual(events.map(rowOfEvent));
    expect(traceRowAt(checkpointsOf(timeline).trace, 0)).toBeNull();
    expect(traceRowAt(checkpointsOf(timeline).trace, events.length + 1)).toBeNull();
  });

  test('regenerates full events with all their notes, including clicks', () => {
    const timeline = playWithClicks(3, 3000, 700);
    const { events } = playStraight(3, timeline.ensemble.world.events);
    for (const first of [1, 690, STRETCH, 2500]) {
      const made = eventsBetween(checkpointsOf(timeline), first, first + 60);
      const known = events.slice(first - 1, first + 60);
      expect(made.map(withoutNotes)).toEqual(known.map(withoutNotes));
      for (const [i, { notes }] of known.entries()) expect(made[i]?.notes).toEqual(expect.arrayContaining([...notes]));
    }
  });
});

describe('branches', () => {
  test('a branch shares earlier events and diverges without changing the original', () => {
    for (let seed = 16; seed <= repeats(19, 16); seed++) {
      const timeline = playWithClicks(seed, 3000, 500);
      const { events } = timeline.ensemble.world;
      const before = contentOf(timeline.ensemble.world);
      const [fork = 0] = draws(seed, 1, events);
      const other = branchSimulation(timeline, fork);
      expect(hashOf(other.ensemble.world)).toBe(hashOf(seek(checkpointsOf(timeline), fork).ensemble.world));
      expect(checkpointsOf(other).trace.length).toBe(fork);
      applyInput(other, { type: 'kill', node: 0 });
      advanceSimulation(other, { events: 2000 });
      for (const id of draws(seed, 5, events)) {
        const { ensemble } = seek(checkpointsOf(timeline), id);
        expect(contentOf(ensemble.world), `seed ${seed}, event ${id}`).toEqual(
          contentOf(playStraight(seed, id).ensemble.world),
        );
        if (id <= fork) {
          expect(contentOf(seek(checkpointsOf(other), id).ensemble.world)).toEqual(contentOf(ensemble.world));
        }
      }

      expect(contentOf(timeline.ensemble.world)).toEqual(before);
      expect(rowsOf(other, 1, fork)).toEqual(rowsOf(timeline, 1, fork));
    }
  });

  test('a branch with no new inputs reproduces the original run', () => {
    const timeline = playWithClicks(20, 2000, 500);
    const other = branchSimulation(timeline, 900);
    for (const { after, action, at } of checkpointsOf(timeline).actions.filter((entry) => entry.after >= 900)) {
      advanceSimulation(other, { events: after - other.ensemble.world.events });
      applyInput(other, action, { at });
    }

    advanceSimulation(other, { events: timeline.ensemble.world.events - other.ensemble.world.events });
    expect(contentOf(other.ensemble.world)).toEqual(contentOf(timeline.ensemble.world));
    expect(verdictOf(other.monitor, other.ensemble)).toEqual(verdictOf(timeline.monitor, timeline.ensemble));
    expect(rowsOf(other, 1, checkpointsOf(other).trace.length)).toEqual(
      rowsOf(timeline, 1, checkpointsOf(timeline).trace.length),
    );
  });

  test('a branch can start from another branch or from the beginning of the run', () => {
    const timeline = playWithClicks(21, 2000, 300);
    const second = branchSimulation(branchSimulation(timeline, 1500), 700);
    expect(contentOf(second.ensemble.world)).toEqual(contentOf(playStraight(21, 700).ensemble.world));
    const fresh = branchSimulation(timeline, 0);
    expect(checkpointsOf(fresh).trace.length).toBe(0);
    advanceSimulation(fresh, { events: 300 });
    expect(hashOf(fresh.ensemble.world)).toBe(hashOf(playStraight(21, 300).ensemble.world));
  });
});

describe('the input log', () => {
  test('replaying the inputs on the same specification reproduces the run', () => {
    for (let seed = 22; seed <= repeats(26, 23); seed++) {
      const timeline = playWithClicks(seed, 2500, 600);
      const again = openSwarm(seed);
      for (const { after, at, action } of checkpointsOf(timeline).actions) {
        runUntil(again.world, Infinity, after - again.world.events);
        performAction(again, action, at);
      }

      runUntil(again.world, Infinity, timeline.ensemble.world.events - again.world.events);
      expect(contentOf(again.world), `seed ${seed}`).toEqual(contentOf(timeline.ensemble.world));
    }
  });

  test('survives a JSON round trip', () => {
    const timeline = playWithClicks(27, 1500, 600);
    expect(checkpointsOf(timeline).actions.length).toBeGreaterThan(2);
    expect(JSON.parse(JSON.stringify(checkpointsOf(timeline).actions))).toEqual(checkpointsOf(timeline).actions);
  });

  test('peeking at the next event does not change the run', () => {
    for (let seed = 1; seed <= repeats(6, 1); seed++) {
      const run = openSwarm(seed, { mode: 'coarse' });
      for (let point = 0; point < 40; point++) {
        playSwarm(run, run.world.events + 37);
        const ended = [false, true].map((looks) => {
          const fork = forkEnsemble(run);
          for (const type of ['kill', 'start'] as const) {
            if (looks) nextTime(fork.world);
            performAction(fork, { type, node: point % 3 });
          }
          runUntil(fork.world, Infinity, 300);
          return hashOf(fork.world);
        });
        expect(ended[1], `seed ${seed}, event ${run.world.events}`).toBe(ended[0]);
      }
    }
  });

  test('several inputs after one event are applied in their order', () => {
    const timeline = openChecked(openSwarm(28), 100);
    advanceSimulation(timeline, { events: 250 });
    for (const node of [0, 1, 2]) applyInput(timeline, { type: 'kill', node });
    for (const node of [2, 1, 0]) {
      applyInput(timeline, { type: 'start', node }, { at: timeline.ensemble.world.now + 1000 });
    }

    advanceSimulation(timeline, { events: 200 });
    const rows = rowsOf(timeline, 1, checkpointsOf(timeline).trace.length);
    expect(rows.slice(250, 256).map((row) => row?.kind)).toEqual(['kill', 'kill', 'kill', 'start', 'start', 'start']);
    for (const id of [250, 251, 253, 256, 300, 450]) {
      const { ensemble } = seek(checkpointsOf(timeline), id);
      runUntil(ensemble.world, Infinity, 0);
      expect(ensemble.world.events).toBe(id);
      expect(traceRowAt(checkpointsOf(timeline).trace, id)?.at).toBe(ensemble.world.now);
    }

    expect(contentOf(seek(checkpointsOf(timeline), 450).ensemble.world)).toEqual(
      contentOf(branchSimulation(timeline, 450).ensemble.world),
    );
  });
});

function rowsOf(run: Run, first: number, last: number): (TraceRow | null)[] {
  return Array.from({ length: last + 1 - first }, (_, i) => traceRowAt(checkpointsOf(run).trace, first + i));
}

function withoutNotes(event: TraceEvent): TraceEvent {
  return { ...event, notes: [] };
}

/** Returns the trace row of a full event. */
function rowOfEvent({ id, at, node, thread, cause, input, effect }: TraceEvent): TraceRow {
  const kind = effect === null ? (input?.type ?? '') : `${input?.type ?? ''}>${effect.type}`;
  const carried =
    effect === null
      ? input
      : 'packet' in effect
        ? effect.packet
        : 'record' in effect
          ? effect.record
          : 'item' in effect && effect.type !== 'continue'
            ? effect.item
            : input;
  return { id, at, node, thread, kind, zxid: carried?.zxid ?? input?.zxid ?? -1, cause };
}
