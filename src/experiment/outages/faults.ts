/** The faults that a map tries, and which of their pairs are more than one fault. */

import { formatInlineValue } from '../../scenario/inline-value.ts';
import type { OutageKind } from '../../scenario/outages-schema.ts';

export type WrittenLine = Readonly<Record<string, unknown>>;

export interface MapServer {
  readonly name: string;
  readonly site: string | null;
  readonly isVoter: boolean;
}

export interface MapFault {
  /** Its name for `--set faults=`, such as `s1-off`. */
  readonly id: string;
  readonly kind: OutageKind | 'own';
  /** The server, site, or link, such as `east-west`. For the user's own fault, its line. */
  readonly subject: string;
  readonly line: WrittenLine;
  readonly repair: WrittenLine;
  /** The servers that it takes down. */
  readonly silences: readonly string[];
  /** It changes nothing if every server of one of these lists is down already. */
  readonly needs: readonly (readonly string[])[];
}

/** A site, or a voter that's outside the sites. */
interface Place {
  readonly name: string;
  readonly servers: readonly string[];
}

export function listUsualFaults(kind: OutageKind, servers: readonly MapServer[]): MapFault[] {
  const voters = servers.filter(({ isVoter }) => isVoter).map(({ name }) => name);

  if (kind === 'power') return voters.map((name) => makePowerLoss(kind, { name, servers: [name] }));
  if (kind === 'disk') return voters.map(makeHungDisk);
  if (kind === 'site') {
    const hasSeveralVoters = (site: Place): boolean => site.servers.filter((name) => voters.includes(name)).length > 1;
    return listSites(servers)
      .filter(hasSeveralVoters)
      .map((site) => makePowerLoss(kind, site));
  }

  const places = listPlaces(servers);
  return places.flatMap((one, i) => places.slice(i + 1).map((other) => makeCut(one, other)));
}

export function makeOwnFault(line: WrittenLine): MapFault {
  const subject = formatInlineValue(line).slice('{ '.length, -' }'.length);
  const id =
    subject
      .replaceAll('<>', ' ')
      .replaceAll('>', ' to ')
      .match(/[\w.%]+/g)
      ?.join('-') ?? subject;
  return { id, kind: 'own', subject, line, repair: { calm: 'all' }, silences: [], needs: [] };
}

/** Whether one of the two adds nothing to the other. */
export function isOneFault(one: MapFault, other: MapFault): boolean {
  return covers(one, other) || covers(other, one);
}

function covers({ silences }: MapFault, { needs }: MapFault): boolean {
  return needs.some((servers) => servers.every((name) => silences.includes(name)));
}

function makePowerLoss(kind: 'power' | 'site', { name, servers }: Place): MapFault {
  const target = servers.join(', ');
  const [line, repair] = [{ 'power-loss': target }, { start: target }];
  return { id: `${name}-off`, kind, subject: name, line, repair, silences: servers, needs: [servers] };
}

function makeHungDisk(name: string): MapFault {
  const thread = { server: name, thread: 'SyncThread' };
  const [line, repair] = [{ stall: thread }, { unstall: thread }];
  return { id: `${name}-disk`, kind: 'disk', subject: name, line, repair, silences: [], needs: [[name]] };
}

function makeCut(one: Place, other: Place): MapFault {
  const subject = `${one.name}-${other.name}`;
  const link = `${one.name} <> ${other.name}`;
  const [line, repair] = [{ cut: link }, { mend: link }];
  return {
    id: `${subject}-cut`,
    kind: 'cut',
    subject,
    line,
    repair,
    silences: [],
    needs: [one.servers, other.servers],
  };
}

export function listSites(servers: readonly MapServer[]): Place[] {
  const names = new Set(servers.flatMap(({ site }) => site ?? []));
  return [...names].map((name) => ({
    name,
    servers: servers.filter(({ site }) => site === name).map((server) => server.name),
  }));
}

/** Returns what links run between. With a single site, that's its voters. */
function listPlaces(servers: readonly MapServer[]): Place[] {
  const voters = servers.filter(({ isVoter }) => isVoter);
  const asPlace = ({ name }: MapServer): Place => ({ name, servers: [name] });

  const places = [...listSites(servers), ...voters.filter(({ site }) => site === null).map(asPlace)];
  return places.length > 1 ? places : voters.map(asPlace);
}
