/** Text of the figures for clients. A function that takes `length` returns the most that fits in that many characters. */
import { pluralize } from '../../src/base/english.ts';
import { shortenMiddle } from '../../src/base/text.ts';
import type { ClientActivity } from '../../src/view/live/view-model.ts';
import type { ClientViewModel } from '../../src/view/stage/nodes.ts';
import { clientStatus } from './ensemble.ts';
import { activityText } from './traffic.ts';

export const isClientAway = ({ paused, state }: ClientViewModel): boolean => paused || !state.startsWith('CONNECTED');

function firstThatFits(texts: readonly string[], length: number): string {
  return texts.find((text) => text.length <= length) ?? shortenMiddle(texts.at(-1) ?? '', length);
}

/** Clients whose names differ only in a number read `web ×4`. */
export function clientGroupName(clients: readonly Pick<ClientViewModel, 'name'>[], length: number): string {
  const names = clients.map(({ name }) => name);
  if (names.length === 1) return firstThatFits(names, length);

  const [stem = '', ...others] = new Set(names.map((name) => name.replace(/[-_.:]?\d+$/, '')));
  const count = `×${names.length}`;
  const room = length - count.length - 1;
  const named =
    others.length === 0 && room >= Math.min(5, stem.length)
      ? `${shortenMiddle(stem, room)} ${count}`
      : names.join(', ');

  return firstThatFits([named, pluralize(names.length, 'client'), count], length);
}

/** Clients that are offline come first. Otherwise it's the group's total rate and its median client's latency. */
export function clientGroupStatus(
  clients: readonly ClientViewModel[],
  activities: readonly ClientActivity[],
  length: number,
): string {
  const offline = clients.filter((client) => isClientAway(client) || client.isCutOff);
  const statuses = (offline.length > 0 ? offline : clients).map(clientStatus);
  const isUniform = new Set(statuses).size === 1;
  if (offline.length === 0) {
    const total = totalActivity(activities);
    const text = (total === null ? null : activityText(total)) ?? (isUniform ? (statuses[0] ?? '') : 'connected');
    return firstThatFits([text, text.replace(/ · .*| (writes?|reads?)(?= waiting)/, '')], length);
  }

  const status = isUniform ? (statuses[0] ?? '') : 'offline';
  const count = offline.length === clients.length ? '' : `${offline.length} `;
  return firstThatFits([count + status, `${count}offline`], length);
}

function totalActivity(activities: readonly ClientActivity[]): ClientActivity | null {
  const [first] = activities;
  if (first === undefined || activities.length === 1) return first ?? null;

  const sum = (valueOf: (activity: ClientActivity) => number): number =>
    activities.reduce((total, each) => total + valueOf(each), 0);
  const senders = activities.flatMap(({ traffic }) => traffic ?? []);
  const rate = senders.some((each) => each.rate === null)
    ? null
    : Math.round(10 * sum(({ traffic }) => traffic?.rate ?? 0)) / 10;
  const latencies = activities.flatMap(({ latencyUs }) => latencyUs ?? []).sort((a, b) => a - b);
  return {
    ...first,
    traffic: senders[0] === undefined ? null : { ...senders[0], rate },
    latencyUs: latencies[Math.floor(latencies.length / 2)] ?? null,
    waitingWrites: sum(({ waitingWrites }) => waitingWrites),
    waitingReads: sum(({ waitingReads }) => waitingReads),
  };
}

const NAMES_MAX = 6;

export function clientGroupLabel(clients: readonly ClientViewModel[], remarks: readonly string[]): string {
  const names = clients.slice(0, NAMES_MAX).map(({ name }) => name);
  const more = clients.length > NAMES_MAX ? [`${clients.length - NAMES_MAX} more`] : [];
  return [
    `${clientGroupName(clients, Infinity)} ${clientGroupStatus(clients, [], Infinity)}`,
    ...names,
    ...more,
    ...remarks,
  ].join(', ');
}
