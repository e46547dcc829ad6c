/** Takes a scenario's readings as the run goes on, through the code that evaluates conditions. */

import { sessionRecordOf } from '../actions/script-memory.ts';
import { isUp, resolveNodes } from '../actions/server-ref.ts';
import { unreachable } from '../base/assert.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { serverView } from '../ensemble/views.ts';
import { reportAt } from '../ensemble/with-program.ts';
import type { Measurement } from '../measurements/measure.ts';
import { hasUnservedSession } from '../measurements/pending.ts';
import { reportedValue } from '../programs/state.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { durationNames, type NumberSource, type Reading } from '../scenario/readings.ts';
import { conditionHolds, metricAt } from './conditions/evaluate-condition.ts';
import { reportedNumber } from './conditions/reports.ts';
import { dataAt, existingPaths } from './conditions/znode-facts.ts';
import { scriptStateOf } from './driver.ts';

/** The periods in which something was true. */
interface Periods {
  readonly count: number;
  readonly totalUs: number;
  /** The start of the current one; null between periods. */
  readonly since: number | null;
}

/** The maps are by a reading's name, apart from the last. */
export interface ReadingState {
  readonly readings: readonly Reading[];
  /** The first script line that doesn't just wait. Readings begin there, so that startup doesn't count as a failure. */
  readonly firstLine: number;
  startedAt: number | null;
  readonly numbers: Map<string, number>;
  readonly held: Map<string, Periods>;
  /** By node, for each client that has been connected. */
  readonly disconnected: Map<number, Periods>;
}

const NO_PERIODS: Periods = { count: 0, totalUs: 0, since: null };

export function makeReadingState({ lines }: Scenario, readings: readonly Reading[]): ReadingState {
  const firstLine = Math.max(
    0,
    lines.findIndex(({ verb }) => verb !== 'until'),
  );
  return { readings, firstLine, startedAt: null, numbers: new Map(), held: new Map(), disconnected: new Map() };
}

export function copyReadingState(state: ReadingState): ReadingState {
  if (state.readings.length === 0) return state;
  return {
    ...state,
    numbers: new Map(state.numbers),
    held: new Map(state.held),
    disconnected: new Map(state.disconnected),
  };
}

/** Call this after each event. */
export function takeReadings(state: ReadingState, ensemble: Ensemble): void {
  const { world } = ensemble;
  const { readings, numbers, held } = state;
  const script = scriptStateOf(world);
  if (readings.some((each) => 'clients' in each)) followConnection(state, ensemble);
  if (script.line < state.firstLine) return;

  state.startedAt ??= world.now;
  for (const reading of readings) {
    const { name } = reading;
    if (reading.is === 'state') {
      held.set(
        name,
        observe(held.get(name) ?? NO_PERIODS, conditionHolds(ensemble, reading.condition, script), world.now),
      );
    } else if (reading.is === 'event' && conditionHolds(ensemble, reading.condition, script)) {
      numbers.set(name, (numbers.get(name) ?? 0) + 1);
    } else if (reading.is === 'number' && reading.which !== 'last') {
      const value = readNumber(ensemble, reading.source);
      if (value !== null) {
        numbers.set(name, (reading.which === 'highest' ? Math.max : Math.min)(value, numbers.get(name) ?? value));
      }
    }
  }
}

/** Returns the readings as if the run ended at `now`. */
export function measureReadings(state: ReadingState, ensemble: Ensemble, now: number): Measurement[] {
  const script = scriptStateOf(ensemble.world);
  return state.readings.flatMap((reading): Measurement | Measurement[] => {
    const { name } = reading;
    const nodes = 'clients' in reading ? resolveNodes(ensemble, reading.clients, [], 'all') : [];
    const gaps = nodes.flatMap((node) => state.disconnected.get(node) ?? []);
    switch (reading.is) {
      case 'number':
        if (reading.which === 'last') {
          return { name, unit: 'count', kind: 'metric', value: readNumber(ensemble, reading.source), isLast: true };
        }
        return { name, unit: 'count', kind: 'metric', value: state.numbers.get(name) ?? null };
      case 'event':
        return { name, unit: 'count', kind: 'count', value: state.numbers.get(name) ?? 0 };
      case 'state': {
        const [whileTrue, whileFalse] = durationNames(name);
        const trueUs = totalUntil(state.held.get(name) ?? NO_PERIODS, now);
        return [
          {
            name,
            unit: 'count',
            kind: 'condition',
            value: Number(conditionHolds(ensemble, reading.condition, script)),
            isLast: true,
          },
          { name: whileTrue, unit: 'us', kind: 'duration', value: trueUs },
          { name: whileFalse, unit: 'us', kind: 'duration', value: now - (state.startedAt ?? now) - trueUs },
        ];
      }
      case 'expired': {
        const value = sessionRecordOf(ensemble.world).expiries.filter(
          ({ client }) => client !== null && nodes.includes(client),
        ).length;
        const isPending = hasUnservedSession(
          ensemble,
          nodes.map((node) => ({ node, hasWritten: false })),
        );
        return { name, unit: 'count', kind: 'count', value, ...(isPending && { isPending }) };
      }
      case 'disconnections':
        return { name, unit: 'count', kind: 'count', value: gaps.reduce((sum, { count }) => sum + count, 0) };
      case 'disconnected': {
        if (gaps.length === 0) return { name, unit: 'us', kind: 'duration', value: null };
        const value = Math.max(...gaps.map((each) => totalUntil(each, now)));
        return {
          name,
          unit: 'us',
          kind: 'duration',
          value,
          ...(gaps.some(({ since }) => since !== null) && { atLeast: value }),
        };
      }
      default:
        return unreachable(reading);
    }
  });
}

/** A client that's down, or that closed its own session, doesn't miss a connection. */
function followConnection({ disconnected }: ReadingState, ensemble: Ensemble): void {
  const { world, clients } = ensemble;
  const { node } = world.record;
  if (!clients.some((client) => client.node === node)) return;

  const { state, closing } = peek(world.parts, clientRefAt(world, node));
  const periods = disconnected.get(node) ?? (state === 'CONNECTED' ? NO_PERIODS : null);
  if (periods !== null) {
    disconnected.set(node, observe(periods, isUp(ensemble, node) && !closing && state !== 'CONNECTED', world.now));
  }
}

function observe(periods: Periods, isTrue: boolean, now: number): Periods {
  if (isTrue === (periods.since !== null)) return periods;
  return isTrue
    ? { ...periods, count: periods.count + 1, since: now }
    : { ...periods, totalUs: totalUntil(periods, now), since: null };
}

const totalUntil = ({ totalUs, since }: Periods, now: number): number => totalUs + now - (since ?? now);

/** A group's reports are added up. Returns null if there's no number to read. */
function readNumber(ensemble: Ensemble, source: NumberSource): number | null {
  const { world, servers } = ensemble;
  const nodes = resolveNodes(ensemble, source.subject, scriptStateOf(world).bindings, 'all');
  if (source.from === 'report') {
    const reported = nodes.flatMap((node) => reportedNumber(reportedValue(reportAt(world, node), source.key)) ?? []);
    return reported.length === 0 ? null : reported.reduce((sum, each) => sum + each);
  }

  const server = servers.find(({ node }) => nodes.length === 1 && node === nodes[0] && isUp(ensemble, node));
  if (server === undefined) return null;
  if (source.from === 'epoch') return serverView(ensemble, server.node)[source.key];
  if (source.from === 'metric') return metricAt(ensemble, server, source.key);

  const paths = [...existingPaths(ensemble, server, source.key)];
  if (source.key.includes('*')) return paths.length;
  return paths.length === 0 ? null : reportedNumber(dataAt(ensemble, server, source.key) ?? undefined);
}
