/**
 * Turns what a run had cost at one moment into expectations. Times and errors get some room, so that a small edit
 * doesn't fail the test.
 */
import { formatDuration } from '../../../src/base/duration.ts';
import { findWorkingQuorum } from '../../../src/ensemble/health.ts';
import { serverView, currentServers } from '../../../src/ensemble/views.ts';
import { listIncompleteOutages } from '../../../src/measurements/idle-periods.ts';
import { meetsLimit } from '../../../src/measurements/limits.ts';
import { currentMeasurements, ELECTIONS, type Measurement } from '../../../src/measurements/measure.ts';
import { STUCK_US } from '../../../src/measurements/outages.ts';
import { latestAt } from '../../../src/view/application/history.ts';
import { latestResults } from '../../../src/view/live/fault-results.ts';
import type { EventLog } from '../../../src/view/record/event-log.ts';
import type { Cursor } from '../session.ts';

const ROOM = 0.25;

/**
 * The measurements that the card shows, or would show if they weren't zero. A limit on an incomplete outage would pass
 * over a real one.
 */
export function cardMeasurements(
  { live }: EventLog,
  { ensemble, monitor: { measurements, outcome } }: Cursor,
): Measurement[] {
  const isCompared = latestResults(live.faults, ensemble.world.events, 1).some(({ comparison }) => comparison !== null);
  const kinds = ['outage', ...(isCompared ? ['p50'] : []), 'errors', 'expired', 'lost'];
  const names = [
    ...[...measurements.workloads.keys()].flatMap((workload) => kinds.map((kind) => `${workload} ${kind}`)),
    ELECTIONS,
  ];

  const all = currentMeasurements(measurements, ensemble, ensemble.world.now);
  const incomplete = listIncompleteOutages(all, outcome.account.idlePeriods, ensemble.world.now).map(
    ({ name }) => name,
  );
  return names.filter((name) => !incomplete.includes(name)).flatMap((name) => all.filter((each) => each.name === name));
}

export function listExpectations(eventLog: EventLog, end: Cursor): unknown[] {
  const violated = new Set(end.monitor.checker.violations.map(({ property }) => property));
  return [
    ...roles(eventLog, end),
    ...cardMeasurements(eventLog, end).flatMap(limits),
    ...[...violated].map((violates) => ({ violates })),
  ];
}

function roles({ live }: EventLog, { ensemble }: Cursor): string[] {
  const leader = findWorkingQuorum(ensemble)?.leader.name;
  const views = currentServers(ensemble).map(({ node }) => serverView(ensemble, node));
  const isLeaderless = !views.some(({ power, state }) => power === 'up' && state === 'LEADING');
  const successor = latestResults(live.faults, ensemble.world.events, 1)[0]?.application?.handover?.to;
  const node = ensemble.clients.find(({ name }) => name === successor)?.node ?? -1;
  const role = latestAt(live.application.processes.get(node), ensemble.world.events)?.role;
  return [
    ...(leader === undefined ? [] : [`${leader} is LEADING`]),
    ...(isLeaderless ? ['no leader'] : []),
    ...(role?.recipe === null && /^[\w-]+$/.test(role.name) ? [`${successor} reports role ${role.name}`] : []),
  ];
}

/** A lower limit shows that the fault had its effect. A figure that isn't final supports no upper limit. */
function limits(measured: Measurement): string[] {
  const { name, unit, kind, value, atLeast } = measured;
  const figure = value ?? atLeast ?? 0;
  const limit = (than: 'above' | 'below', bound: number): string[] =>
    bound >= 0 && meetsLimit(measured, than, bound)
      ? [`${name.replace(' ', ' has ')} ${than} ${unit === 'us' ? formatDuration(bound) : bound}`]
      : [];
  if (kind === 'errors') return limit('below', Math.ceil(figure * (1 + ROOM)) + 1);
  if (unit !== 'us') return [...limit('above', figure - 1), ...limit('below', figure + 1)];

  const rounded = (factor: number): number => Math.round(Number((figure * factor).toPrecision(2)));
  return [...(figure >= STUCK_US ? limit('above', rounded(1 - ROOM)) : []), ...limit('below', rounded(1 + ROOM))];
}
