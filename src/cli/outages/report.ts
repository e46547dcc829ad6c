/** `zablab run` on a map: the answer on one screen, and the exit code. */

import { formatCount, joinWithOr, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import {
  describeCaveat,
  describeCell,
  describeCureTime,
  describeDownRuns,
  describeFailedRuns,
  describeFindingRows,
  describeHeadline,
  describeLayout,
  describeOtherCells,
  listFindings,
  type MapFinding,
} from '../../experiment/outages/answer.ts';
import { defeatsMajority, listFailedRuns, type MapCell } from '../../experiment/outages/cells.ts';
import { describeFaults } from '../../experiment/outages/labels.ts';
import type { OutageMap } from '../../experiment/outages/map.ts';
import type { MapRunKey } from '../../experiment/outages/run-text.ts';
import type { ExperimentJson } from '../experiment/experiment-json.ts';
import type { ExperimentFlags } from '../experiment/options.ts';
import { formatGivenFlags } from '../experiment/report.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { printResult } from '../io/printer.ts';
import { shellQuote } from '../io/run-options.ts';
import type { ScenarioInput } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { executeMap } from './execute.ts';
import { buildMapJson } from './json.ts';
import { planMap } from './options.ts';

export interface MapReport {
  readonly json: ExperimentJson;
  /** Why the map fails; none if it passes. */
  readonly failures: readonly string[];
  readonly headline: readonly string[];
  readonly details: readonly string[];
}

/** These keep the answer on one screen. The JSON has everything. */
const SHOWN_MAX = { rows: 3, failures: 4 };

export async function runMapCommand(
  named: string,
  input: ScenarioInput,
  flags: ExperimentFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const { json, failures, headline, details } = await reportMap(named, input, flags, terminal);
  const format = (lines: readonly string[]): string => lines.map((line) => `${escapeControlChars(line)}\n`).join('');
  printResult(terminal, flags, {
    json,
    answer: terminal.colors.red(format(failures)) + format(headline),
    rest: format(details),
  });

  if (!json.complete) return EXIT_CODE.interrupted;
  if (json.runs.some(({ error }) => error !== null)) return EXIT_CODE.bug;
  return json.ok ? EXIT_CODE.ok : EXIT_CODE.failed;
}

export async function reportMap(
  named: string,
  input: ScenarioInput,
  flags: ExperimentFlags,
  terminal: Terminal,
): Promise<MapReport> {
  const plan = planMap(input, flags);
  const { map } = plan;
  const executed = await executeMap(plan, flags, terminal);
  const { cells } = executed;

  const file = [
    shellQuote(named),
    ...(flags.preset === undefined ? [] : ['--preset', shellQuote(flags.preset)]),
    ...formatGivenFlags(flags),
  ].join(' ');
  const pick = ({ faults, leader, seed }: MapRunKey): string =>
    `${file} --set ${shellQuote(`faults=${faults.join('+')}`)} --set leader=${leader} --seed ${seed}`;
  const json = buildMapJson(plan, executed, (key) => `zablab run ${pick(key)}`);

  const findings = listFindings(cells);
  const [only] = cells.length === 1 ? cells : [];
  const watched = (only ?? findings[0]?.example)?.example ?? null;
  const details = [
    ...(only === undefined ? formatFindings(map, findings, cells) : formatOnlyCell(only)),
    describeCaveat(map),
    ...(watched === null ? [] : [`To watch it: npx zablab page ${pick(watched)}`]),
    `To see every pair: npx zablab page ${file}`,
    ...(flags.plot === undefined ? [] : [`Saved ${flags.plot}`]),
  ];

  const size = `${describeSize(cells)}, in ${pluralize(json.runs.length, 'run')}`;
  const headline = [
    `${map.name} (${describeLayout(map)}: ${size})`,
    ...(json.complete ? [] : ['The map was interrupted, so these results are partial.']),
    only === undefined ? describeHeadline(map, cells) : formatExample(map, only),
    ...(json.worse?.length === 0 && json.complete ? ['No cell is worse than in the baseline.'] : []),
  ];

  const failedRuns = describeFailedRuns(listFailedRuns(map, executed.results)).map(
    ({ text, example }) => `${text} For example: zablab run ${pick(example)}`,
  );
  const worseCells = (json.worse ?? []).map(
    ({ faults, why }) => `Worse than the baseline: ${faults.join('+')} (${why})`,
  );
  const failures = [failedRuns, worseCells].flatMap((lines) => shorten(lines, SHOWN_MAX.failures));
  return { json, failures, headline, details };
}

function describeSize(cells: readonly MapCell[]): string {
  const singles = cells.filter(({ faults }) => faults.length === 1).length;
  return cells.length === 1
    ? 'one cell'
    : `${pluralize(singles, 'fault')} and ${pluralize(cells.length - singles, 'pair')}`;
}

function formatFindings(map: OutageMap, findings: readonly MapFinding[], cells: readonly MapCell[]): string[] {
  const paragraphs = findings.flatMap((finding, i) => {
    const rows = shorten(describeFindingRows(map, finding), SHOWN_MAX.rows);
    const lines = [
      ...rows.map((row) => `- ${row}`),
      formatExample(map, finding.example),
      ...formatCures(finding.example),
    ];
    return ['', `${i + 1}. ${finding.title}:`, ...lines.map((line) => `   ${line}`)];
  });

  return [...paragraphs, '', describeOtherCells(map, cells)];
}

function formatOnlyCell(cell: MapCell): string[] {
  return defeatsMajority(cell) ? [describeDownRuns([cell]), ...formatCures(cell)] : [];
}

function formatExample(map: OutageMap, cell: MapCell): string {
  const leader = defeatsMajority(cell) ? ` while ${cell.example?.leader} leads` : '';
  return `If ${describeFaults(map, cell.faults)}${leader}: ${describeCell(map, cell)}`;
}

function formatCures({ cures }: MapCell): string[] {
  if (cures === null) return [];

  const worked = cures.filter(({ outagesUs }) => outagesUs.length > 0);
  if (worked.length === 0) return ['No cure worked in that run.'];
  return [`Back after: ${joinWithOr(worked.map((cure) => `${cure.label} (${describeCureTime(cure)})`))}`];
}

function shorten(lines: readonly string[], max: number): readonly string[] {
  if (lines.length <= max + 1) return lines;
  return [...lines.slice(0, max), `and ${formatCount(lines.length - max)} more, which --json lists`];
}
