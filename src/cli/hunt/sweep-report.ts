/** Reports a sweep of a script as text, JSON, and JUnit XML. */

import { joinWithAnd } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import type { JUnitTestCase } from '../../explain/report/junit.ts';
import {
  connectionErrorText,
  countCheckedRuns,
  countsText,
  describeFault,
  describeUntried,
  failsSweep,
  groupByFault,
  scopeLines,
  titleText,
  verdictText,
  type FaultFindings,
  type SweepSummary,
} from '../../search/sweep/summary.ts';
import { summarizeSweep, type Sweep, type SweepFinding } from '../../search/sweep/sweep.ts';
import { carriedCodeLines, type CarriedCode } from '../io/carry-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import { isDetailed, type CommandResult } from '../io/printer.ts';
import { customMutationFlags, shellQuote } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { unusedOutFlag } from './output-directory.ts';
import { bugArguments, huntCommandText, type HuntRequest } from './request.ts';

type FindingJson = SweepFinding & Pick<CarriedCode, 'includesCode'> & { readonly file: string | null };

/** The output of `hunt --sweep --json`. Fields may be added. */
export interface SweepJson extends SweepSummary<FindingJson> {
  readonly formatVersion: 1;
  readonly scenario: string;
  /** A `--budget` that's likely to finish the sweep. Only if it stopped early. */
  readonly budgetToFinish?: string;
}

export interface SweptScenario {
  readonly json: SweepJson;
  /** Empty without `--junit`. */
  readonly testCases: readonly JUnitTestCase[];
  readonly isInterrupted: boolean;
}

/** The runs so far only estimate how long the rest will take. */
const BUDGET_MARGIN = 1.5;

export function buildSweepJson(sweep: Sweep, nextFile: (() => string) | null, wallMs: number): SweepJson {
  const { scenario, size, done } = sweep;
  const { findings, ...counts } = summarizeSweep(sweep);
  const files = new Map([...new Set(findings.map(({ repro }) => repro))].map((repro) => [repro, nextFile?.()]));
  return {
    formatVersion: 1,
    scenario: scenario.document.name,
    findings: findings.map((finding) => ({ ...finding, file: files.get(finding.repro) ?? null })),
    ...counts,
    ...(done < size && { budgetToFinish: `${Math.ceil((BUDGET_MARGIN * wallMs * size) / done / 60_000)}min` }),
  };
}

export function saveFindings({ findings }: SweepJson, terminal: Terminal): void {
  // Findings with the same run share a file.
  for (const [path, repro] of new Map(findings.map(({ file, repro: text }) => [file, text]))) {
    if (path !== null) writeOutput({ flag: '--out', path, format: OUTPUT_FORMATS.unused }, repro, terminal);
  }
}

/** A folder's report says only once what no sweep tries. */
export function formatSweep(
  json: SweepJson,
  request: HuntRequest,
  { colors }: Terminal,
  isInFolder = false,
): Omit<CommandResult, 'json'> {
  const shown = json.findings.filter((finding) => failsSweep(finding) || isDetailed(request));
  const others = json.findings.filter((finding) => !shown.includes(finding));
  const safe = (lines: readonly string[]): string[] => lines.map((line) => escapeControlChars(line));
  const paragraphs = [
    ...groupByFault(shown).map((fault) => [
      colors.red(escapeControlChars(titleText(fault.first))),
      ...safe(faultLines(fault, request)),
    ]),
    safe(connectionErrorLines(others)),
    scopeLines(json, { whyStopped: 'A sweep ends at its --budget, or with Ctrl-C.' }).filter(
      (line) => !isInFolder || line !== describeUntried(json.strategy),
    ),
    finishLines(json, request),
    isInFolder && !json.findings.some(failsSweep) ? [] : nextStepLines(json, request),
  ];

  return {
    answer: `${verdictText(json)}\n`,
    rest: paragraphs.map((lines) => (lines.length === 0 ? '' : `\n${lines.join('\n')}\n`)).join(''),
  };
}

/** A failure's text is a scenario that can be run, so its Why? follows as comments. */
export function listSweepTestCases(json: SweepJson, whys: ReadonlyMap<SweepFinding, string>): JUnitTestCase[] {
  const { scenario, findings, untried, budgetToFinish } = json;
  const textOf = (each: SweepFinding): string => {
    const why = whys.get(each)?.trimEnd().split('\n') ?? [];
    return why.length === 0 ? each.repro : `${each.repro}\n${why.map((line) => `# ${line}`.trimEnd()).join('\n')}\n`;
  };

  const passed = { name: scenario, property: 'sweep', message: null, seconds: 0, repro: '' };
  const failed = findings.filter(failsSweep).map((each) => ({
    ...passed,
    name: `${scenario}: ${titleText(each)}`,
    message: `If ${each.cause}: ${each.found}`,
    repro: textOf(each),
  }));

  const reason = `Stopped before: ${countsText(untried)}. To finish the sweep, use --budget ${budgetToFinish}.`;
  const skipped =
    budgetToFinish === undefined ? [] : [{ ...passed, name: `${scenario}: the rest of the sweep`, skipped: reason }];
  const whole = { ...passed, message: countCheckedRuns(json) === 0 ? verdictText(json) : null };
  return [...(failed.length === 0 ? [whole] : failed), ...skipped];
}

function faultLines(fault: FaultFindings<FindingJson>, { bug = [] }: HuntRequest): string[] {
  const { added, file, includesCode } = fault.first;
  const { before, after } = describeFault(fault);
  const bugs = includesCode === true || customMutationFlags(bug) === '' ? [] : bugArguments(bug);
  const command =
    file === null ? [] : [...carriedCodeLines(fault.first), `zablab page ${[file, ...bugs].map(shellQuote).join(' ')}`];
  return [...before, ...added.map((line) => `  - ${line}`), ...after, ...command].map((line) => `  ${line}`);
}

function connectionErrorLines(findings: readonly FindingJson[]): string[] {
  const text = connectionErrorText(findings);
  if (text === null) return [];
  const files = [...new Set(findings.flatMap(({ file }) => (file === null ? [] : shellQuote(file))))];
  return [`${text} --level detail shows them.`, ...(files.length === 0 ? [] : [`  Saved as ${joinWithAnd(files)}`])];
}

function finishLines({ budgetToFinish }: SweepJson, request: HuntRequest): string[] {
  return budgetToFinish === undefined
    ? []
    : ['To finish the sweep:', `  ${sweepCommandText({ ...request, budget: budgetToFinish })}`];
}

function nextStepLines({ findings, budgetToFinish }: SweepJson, request: HuntRequest): string[] {
  if (findings.some(failsSweep)) {
    return request.out === undefined
      ? ['To save each one as your scenario with that change:', `  ${sweepCommandText(request)} ${unusedOutFlag()}`]
      : [];
  }
  return budgetToFinish === undefined
    ? ['To try random faults after the script:', `  ${huntCommandText(request)} --from-script`]
    : [];
}

function sweepCommandText(request: HuntRequest): string {
  const limits = (['strategy', 'runs', 'seed', 'seeds', 'budget'] as const).map((flag) =>
    request[flag] === undefined ? '' : ` --${flag} ${shellQuote(request[flag])}`,
  );
  return `${huntCommandText(request)} --sweep${limits.join('')}`;
}
