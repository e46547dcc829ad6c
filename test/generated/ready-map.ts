// The map that What if? opens with.

import { listFindings } from '../../src/experiment/outages/answer.ts';
import { listPendingRuns, nameRun, summarizeCells, type MapResults } from '../../src/experiment/outages/cells.ts';
import { listCureCandidates } from '../../src/experiment/outages/cures.ts';
import { diagnoseOutage } from '../../src/experiment/outages/diagnose.ts';
import { parseOutageMap, type OutageMap } from '../../src/experiment/outages/map.ts';
import { measureOutage, type OutageOutcome } from '../../src/experiment/outages/measure.ts';
import type { PlayedOpenings } from '../../src/experiment/outages/openings.ts';
import { writeRunText, type MapRunKey } from '../../src/experiment/outages/run-text.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

export const READY_MAP_FILE = 'web/pages/what-if/map/ready.generated.json';

export const THREE_SITES = `name: What takes us down?
ensemble: { servers: 5 }
sites: { east: [s1, s2], mid: [s3], west: [s4, s5] }
network:
  between: { east - west: 30ms, east - mid: 15ms, west - mid: 20ms }
outages: usual
`;

export function openMapRun(map: OutageMap, key: MapRunKey, traced = false) {
  return openRun(parseScenario(writeRunText(map, key), map.file), { traced });
}

export function runMap(map: OutageMap): MapResults {
  const results = new Map<string, OutageOutcome>();
  const openings: PlayedOpenings = new Map();
  for (let keys = listPendingRuns(map, results); keys.length > 0; keys = listPendingRuns(map, results)) {
    for (const key of keys) results.set(nameRun(key), measureOutage(openMapRun(map, key), { openings }).outcome);
  }
  return results;
}

/** Returns the cells, with cures for each finding's example. */
export function drawCells(map: OutageMap) {
  const cells = summarizeCells(map, runMap(map));
  const examples = listFindings(cells).map(({ example }) => example);

  return cells.map((cell) => {
    if (!examples.includes(cell)) return cell;
    const candidates = listCureCandidates(map, cell.faults, cell.votes);
    return { ...cell, ...diagnoseOutage(openMapRun(map, cell.example!, true), candidates) };
  });
}

export function readyMap(): string {
  const map = parseOutageMap(THREE_SITES, 'scenario');
  return `${JSON.stringify({ text: THREE_SITES, map, cells: drawCells(map) })}\n`;
}
