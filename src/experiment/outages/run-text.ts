/** Writes one run of a map as an ordinary scenario. */

import { assert } from '../../base/assert.ts';
import { formatDuration } from '../../base/duration.ts';
import { joinWithAnd } from '../../base/english.ts';
import { drawBelow, makeKey, streamOf } from '../../base/random.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { isRecord } from '../../scenario/yaml-text.ts';
import type { MapFault, WrittenLine } from './faults.ts';
import { describeFault, faultOf } from './labels.ts';
import type { OutageMap } from './map.ts';

export interface MapRunKey {
  readonly faults: readonly string[];
  readonly leader: string;
  readonly seed: string;
}

/** An idle ensemble hides some stalls, because its servers all have the same log. */
const WRITE_EVERY_US = 2_000_000;

const REPLACED_KEYS = ['name', 'about', 'seed', 'preset', 'outages', 'ensemble', 'clients', 'start', 'script'];

export function writeRunText(map: OutageMap, key: MapRunKey): string {
  const { keys, writer } = map;
  const faults = key.faults.map((id) => faultOf(map, id));
  const kept = Object.entries(keys).filter(([name]) => !REPLACED_KEYS.includes(name));

  return formatScenarioYaml({
    name: `${joinWithAnd(faults.map(describeFault))}, while ${key.leader} leads`,
    seed: key.seed,
    preset: map.preset,
    ensemble: writeEnsemble(map, key.leader),
    ...Object.fromEntries(kept),
    clients: [...listOf(keys['clients']), writer],
    start: 'none',
    script: [
      ...writeElection(map, key.leader),
      ...listOf(keys['script']),
      { [writer]: `create /${writer}` },
      { workload: { clients: writer, do: `set /${writer} x`, rate: `${60_000_000 / WRITE_EVERY_US}/min` } },
      { wait: formatDuration(drawDelayUs(key.seed)) },
      ...inScriptOrder(faults).map(({ line }) => line),
      { wait: formatDuration(map.limitUs) },
    ],
  });
}

/** One more transaction gives the leader the best vote. */
function writeEnsemble({ keys, servers }: OutageMap, leader: string): WrittenLine {
  const { servers: listed, observers: _, ...settings } = isRecord(keys['ensemble']) ? keys['ensemble'] : {};

  const written = servers.map(({ name, isVoter }, i) => {
    const own = listOf(listed)[i];
    return {
      name,
      ...(!isVoter && { observer: true }),
      ...(isRecord(own) && own),
      epoch: 1,
      ...(name === leader && { log: ['1.1'] }),
    };
  });
  return { servers: written, ...settings };
}

/** The other servers start later. Otherwise, a near quorum could elect its own best vote before it hears a distant one. */
function writeElection({ leaders, servers, clients, writer }: OutageMap, leader: string): WrittenLine[] {
  const electors = leaders.find(({ name }) => name === leader)?.electors;
  assert(electors !== undefined, 'a leader of this map');

  const others = servers.map(({ name }) => name).filter((name) => !electors.includes(name));
  return [
    { start: electors.join(', ') },
    { until: `leader is ${leader}` },
    { start: [...others, ...clients, writer].join(', ') },
    { until: 'all serving' },
  ];
}

/** The seed also moves the faults within the time between two writes, and between two pings. */
function drawDelayUs(seed: string): number {
  return WRITE_EVERY_US + 1000 * drawBelow(makeKey(seed), streamOf('outage'), 0, WRITE_EVERY_US / 1000);
}

/** The user's own line may name a role, which nobody has once the other fault has struck. */
function inScriptOrder(faults: readonly MapFault[]): MapFault[] {
  return faults.toSorted((a, b) => Number(b.kind === 'own') - Number(a.kind === 'own'));
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
