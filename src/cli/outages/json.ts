/** A map as `zablab run --json` prints it: an experiment's object, with `cells`. */

import { describeHeadline } from '../../experiment/outages/answer.ts';
import { listRuns, nameRun, type LeaderResult, type MapCell } from '../../experiment/outages/cells.ts';
import type { Cure } from '../../experiment/outages/cures.ts';
import { faultOf } from '../../experiment/outages/labels.ts';
import type { OutageMap } from '../../experiment/outages/map.ts';
import type { OutageOutcome } from '../../experiment/outages/measure.ts';
import type { MapRunKey } from '../../experiment/outages/run-text.ts';
import type { ExperimentJson } from '../experiment/experiment-json.ts';
import { listWorseCells } from './baseline.ts';
import type { CellJson } from './cell-json.ts';
import type { ExecutedMap } from './execute.ts';
import type { MapPlan } from './options.ts';

type RunJson = ExperimentJson['runs'][number];

/** `replay` returns the command that narrates a run. */
export function buildMapJson(
  { map, baseline }: MapPlan,
  { results, cells, isComplete, wallMs }: ExecutedMap,
  replay: (key: MapRunKey) => string,
): ExperimentJson {
  const runs = listRuns(map, results).flatMap((key) => {
    const result = results.get(nameRun(key));
    return result === undefined ? [] : exportRun(map, key, result, replay(key));
  });
  const exported = cells.map((cell) => exportCell(map, cell));
  const worse = baseline === null || !isComplete ? [] : listWorseCells(exported, baseline);

  return {
    formatVersion: 1,
    experiment: map.name,
    file: map.file,
    ok: isComplete && worse.length === 0 && runs.every(({ ok }) => ok),
    complete: isComplete,
    wallMs: Math.round(wallMs),
    answer: describeHeadline(map, cells),
    units: { outage: 'ms' },
    settings: [],
    runs,
    warnings: [],
    preset: map.preset,
    cells: exported,
    ...(baseline !== null && { worse }),
  };
}

function exportRun(map: OutageMap, key: MapRunKey, result: OutageOutcome | string, replay: string): RunJson {
  const outcome = typeof result === 'string' ? null : result;
  const { unmet = [], violated = [], status = 'failed' } = outcome ?? {};

  return {
    values: { faults: key.faults.join('+'), leader: key.leader },
    seed: key.seed,
    ok: status !== 'failed' && violated.length === 0,
    measurements: { outage: outcome?.status === 'recovered' ? outcome.outageUs / 1000 : null },
    unmet: [...unmet],
    violated: [...violated],
    inconclusive: [],
    error: typeof result === 'string' ? result : null,
    events: outcome?.events ?? 0,
    traceHash: outcome?.traceHash ?? '',
    replay,
    atLeast: status === 'down' ? { outage: map.limitUs / 1000 } : {},
    notFinal: status === 'cut-short' ? ['outage'] : [],
    requests: {},
    warnings: [],
    leader: outcome?.leader ?? null,
    outsideQuorum: [...(outcome?.outsideQuorum ?? [])],
  };
}

function exportCell(map: OutageMap, cell: MapCell): CellJson {
  const { faults, hasMajority, verdict, sitesDown, leaders, example, cause, cures } = cell;
  const exportLeader = ({ runs, down, outageUs }: LeaderResult): CellJson['leaders'][string] => {
    if (down > 0) return { runs, down, outage: null, atLeast: map.limitUs / 1000 };
    return { runs, down, outage: outageUs === null ? null : outageUs / 1000 };
  };

  return {
    faults: [...faults],
    lines: faults.map((id) => faultOf(map, id).line),
    hasMajority,
    verdict,
    sitesDown: [...sitesDown],
    leaders: Object.fromEntries(leaders.map((leader) => [leader.name, exportLeader(leader)])),
    example: example && { leader: example.leader, seed: example.seed },
    cause,
    cures: cures?.map(exportCure) ?? null,
  };
}

function exportCure({ line, tries, outagesUs }: Cure): NonNullable<CellJson['cures']>[number] {
  const sorted = outagesUs.map((us) => us / 1000).toSorted((a, b) => a - b);
  return { line, tries, worked: sorted.length, lowest: sorted[0] ?? null, highest: sorted.at(-1) ?? null };
}
