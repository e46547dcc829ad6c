/** Reads a scenario with `outages` as a map: every fault and every pair of faults, under every leader. */

import { formatCount } from '../../base/english.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { NEWEST_RELEASE } from '../../mutations/releases.ts';
import { declaredSets } from '../../scenario/declared-names.ts';
import type { SeedRange } from '../../scenario/experiment-keys.ts';
import { hasGivenLogs } from '../../scenario/has-given-logs.ts';
import { InputError } from '../../scenario/input-error.ts';
import { OUTAGE_KINDS } from '../../scenario/outages-schema.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { refuseUnread } from '../../scenario/uses.ts';
import { readScenarioYaml } from '../../scenario/variables.ts';
import { isRecord } from '../../scenario/yaml-text.ts';
import { scenarioServers } from '../../simulation/ensemble-spec.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { membersOf } from '../../zookeeper/zab/quorum-config.ts';
import { isQuorum, mayLead } from '../../zookeeper/zab/quorum-verifier.ts';
import { isOneFault, listUsualFaults, makeOwnFault, type MapFault, type MapServer } from './faults.ts';
import { readLimits } from './recovery.ts';

export interface MapLeader {
  readonly name: string;
  /** A quorum in which it's needed. If only these servers start, nobody else can win. */
  readonly electors: readonly string[];
}

/** Plain data, so it can cross a thread or be stored. */
export interface OutageMap {
  readonly file: string;
  readonly name: string;
  readonly preset: string;
  /** The file's keys, which every run starts from. */
  readonly keys: Readonly<Record<string, unknown>>;
  readonly servers: readonly MapServer[];
  /** The clients that start with the servers. */
  readonly clients: readonly string[];
  /** The client that the map adds. */
  readonly writer: string;
  readonly leaders: readonly MapLeader[];
  readonly faults: readonly MapFault[];
  /** The IDs of each cell's one or two faults. Single faults come first. */
  readonly cells: readonly (readonly string[])[];
  /** The seeds that every cell gets. */
  readonly seeds: SeedRange;
  /** Writes that aren't back after this long count as down. */
  readonly limitUs: number;
}

export interface MapOverrides {
  readonly preset?: string | undefined;
  readonly seeds?: SeedRange | undefined;
}

const RUNS_MAX = 100_000;

/** Throws InputError. */
export function parseOutageMap(text: string, file: string, overrides: MapOverrides = {}): OutageMap {
  const scenario = parseScenario(text, file);
  const { document } = scenario;
  refuseUnread(scenario, 'map');
  refuseOwnDisks(scenario);

  const run = openRun(scenario);
  const { plain, seeds: ownSeeds } = readScenarioYaml(text, file);
  const servers = listServers(scenario);
  const faults = listFaults(scenario, servers);
  const clients = document.clients ?? [];

  const map = {
    file,
    name: document.name,
    preset: overrides.preset ?? document.preset ?? NEWEST_RELEASE,
    keys: isRecord(plain) ? plain : {},
    servers,
    clients: clients.filter(({ start }) => start !== 'none').map(({ name }) => name),
    writer: chooseFreeName([...declaredSets(document).keys(), ...[...servers, ...clients].map(({ name }) => name)]),
    leaders: listLeaders(run),
    faults,
    cells: listCells(faults),
    seeds: overrides.seeds ?? ownSeeds ?? readSeed(scenario),
    limitUs: readLimits(run).limitUs,
  };

  checkSize(map, scenario);
  return map;
}

/** The map decides who leads by what it puts on the disks. */
function refuseOwnDisks({ document, keyPlaceOf }: Scenario): void {
  const servers = typeof document.ensemble?.servers === 'object' ? document.ensemble.servers : [];
  const hasData = document.hardware?.data !== undefined || servers.some(({ data }) => data !== undefined);
  if (!hasData && !hasGivenLogs(document)) return;

  throw new InputError(
    keyPlaceOf(['outages']),
    'a map fills the disks itself, to choose each leader. Remove "log", "epoch", and "data"',
  );
}

function listServers({ document, keyPlaceOf }: Scenario): MapServer[] {
  const sets = declaredSets(document);
  const servers = scenarioServers(document).map(({ name, learnerType }) => ({
    name,
    site: Object.keys(document.sites ?? {}).find((site) => sets.get(site)?.includes(name)) ?? null,
    isVoter: learnerType === 'PARTICIPANT',
  }));
  if (servers.filter(({ isVoter }) => isVoter).length > 1) return servers;

  throw new InputError(keyPlaceOf(['outages']), 'a map needs at least two voters, as in `ensemble: { servers: 3 }`');
}

/** The usual kinds keep their order, and the user's own lines come last. */
function listFaults({ document: { outages = [] }, placeOf }: Scenario, servers: readonly MapServer[]): MapFault[] {
  const kinds = OUTAGE_KINDS.filter((kind) => outages.includes(kind) || outages.includes('usual'));
  const usual = kinds.flatMap((kind) => listUsualFaults(kind, servers));
  const own = outages.filter((entry) => typeof entry !== 'string').map(makeOwnFault);
  const faults = [...usual, ...own];

  const repeated = faults.find(({ id }, i) => faults.findIndex((other) => other.id === id) < i);
  if (repeated !== undefined) {
    throw new InputError(placeOf(['outages']), `two faults would both be named "${repeated.id}". Remove one of them`);
  }

  if (faults.length > 0) return faults;
  throw new InputError(placeOf(['outages']), 'this map has no faults, because no site has several voters');
}

function listCells(faults: readonly MapFault[]): string[][] {
  const pairs = faults.flatMap((one, i) =>
    faults.slice(i + 1).flatMap((other) => (isOneFault(one, other) ? [] : [[one.id, other.id]])),
  );
  return [...faults.map(({ id }) => [id]), ...pairs];
}

function listLeaders({ ensemble }: Run): MapLeader[] {
  return ensemble.servers.flatMap((candidate) => {
    const { verifier } = membersOf(serverContextOf(ensemble, candidate.node));
    if (!verifier.voters.includes(candidate.sid) || !mayLead(verifier, candidate.sid)) return [];

    let electors = verifier.voters;
    for (const sid of verifier.voters) {
      const fewer = electors.filter((other) => other !== sid);
      if (sid !== candidate.sid && isQuorum(verifier, fewer)) electors = fewer;
    }

    const names = ensemble.servers.filter(({ sid }) => electors.includes(sid)).map(({ name }) => name);
    return { name: candidate.name, electors: names };
  });
}

function chooseFreeName(taken: readonly string[]): string {
  let name = 'writer';
  for (let i = 2; taken.includes(name); i++) name = `writer-${i}`;
  return name;
}

function readSeed({ document: { seed = '1' }, placeOf }: Scenario): SeedRange {
  if (/^\d{1,15}$/.test(seed)) return { first: Number(seed), last: Number(seed) };
  throw new InputError(placeOf(['seed']), `a map counts on from its seed, so that must be a number, but got "${seed}"`);
}

function checkSize({ cells, leaders, seeds }: OutageMap, { keyPlaceOf }: Scenario): void {
  const runs = cells.length * leaders.length * (seeds.last - seeds.first + 1);
  if (runs <= RUNS_MAX) return;

  throw new InputError(
    keyPlaceOf(['outages']),
    `this map needs ${formatCount(runs)} runs, but the limit is ${formatCount(RUNS_MAX)}. Use fewer seeds or kinds, as in \`outages: [power, site]\``,
  );
}
