/** `zablab hunt FOLDER --sweep`: sweeps each scenario in turn, and reports them like a test suite. */

import { resolve, sep } from 'node:path';
import { pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { formatJUnitXml, interruptedTestCase, type JUnitTestCase } from '../../explain/report/junit.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { countCheckedRuns, describeUntried, failsSweep, verdictText } from '../../search/sweep/summary.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { listMistakes } from '../io/mistakes.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import { printResult } from '../io/printer.ts';
import { scenariosIn } from '../io/scenario-files.ts';
import { readScenarioOrExperiment } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { readExperimentKeys } from '../io/variables.ts';
import type { HuntRequest } from './request.ts';
import { formatSweep, saveFindings, type SweptScenario } from './sweep-report.ts';

interface UnsweptFile {
  readonly file: string;
  readonly message: string;
  /** An invalid file's further mistakes. */
  readonly others?: readonly string[];
}

interface FolderSweep {
  readonly swept: (SweptScenario & { readonly file: string })[];
  /** The files that are invalid, fail without any added fault, or have no run to check. */
  readonly unread: UnsweptFile[];
  readonly skipped: UnsweptFile[];
}

/** An error in one of these would be the same for every file. */
const COMMON_FLAGS: readonly string[] = ['--preset', '--bug', '--out', '--junit'];

export async function sweepFolder(
  folder: string,
  request: HuntRequest,
  sweepFile: (file: string) => Promise<SweptScenario>,
  terminal: Terminal,
): Promise<ExitCode> {
  const result: FolderSweep = { swept: [], unread: [], skipped: [] };
  const { swept, unread, skipped } = result;

  const files = listFiles(folder, request);
  for (const file of files) {
    try {
      const message = await findReasonToSkip(file, request, terminal);
      if (message !== null) {
        skipped.push({ file, message });
        continue;
      }

      const one = await sweepFile(file);
      if (countCheckedRuns(one.json) === 0 && !isBroken(one) && !one.isInterrupted) {
        unread.push({ file, message: verdictText(one.json) });
        continue;
      }

      saveFindings(one.json, terminal);
      swept.push({ file, ...one });
      if (one.isInterrupted) break;
    } catch (error) {
      if (!(error instanceof InputError) || COMMON_FLAGS.includes(error.place.file)) throw error;
      const others = listMistakes(error, terminal).slice(1);
      unread.push({ file, message: error.message, ...(others.length > 0 && { others }) });
    }
  }

  const code = exitCodeFor(result);
  const sweeps = swept.map(({ file, json }) => ({ file, ...json }));
  const json = { formatVersion: 1, ok: code === EXIT_CODE.ok, sweeps, unread, skipped };
  printResult(terminal, request, { json, answer: summarize(result), rest: formatFiles(result, request, terminal) });
  if (request.junit !== undefined) {
    writeOutput(
      { flag: '--junit', path: request.junit, format: OUTPUT_FORMATS.junit },
      formatJUnitXml(listTestCases(result, files)),
      terminal,
    );
  }

  return code;
}

/** Leaves out the findings that an earlier sweep has saved in a subfolder. */
function listFiles(folder: string, { out }: HuntRequest): string[] {
  const isInside = (path: string, parent: string): boolean => resolve(path).startsWith(resolve(parent) + sep);
  return scenariosIn(folder).filter((file) => out === undefined || !isInside(out, folder) || !isInside(file, out));
}

async function findReasonToSkip(file: string, { set = [] }: HuntRequest, terminal: Terminal): Promise<string | null> {
  const input = await readScenarioOrExperiment(file, terminal);
  const hasSettings = readExperimentKeys(input).variables.some(({ values }) => values.length > 1);
  if (hasSettings && set.length === 0) return 'It has several settings, so sweep it by itself with --set.';

  return parseScenario(input.text, file).lines.length === 0 ? 'It has no script.' : null;
}

function isBroken({ json }: SweptScenario): boolean {
  return json.findings.some(failsSweep);
}

function exitCodeFor({ swept, unread }: FolderSweep): ExitCode {
  if (unread.length > 0 || swept.length === 0) return EXIT_CODE.badInput;
  if (swept.some(isBroken)) return EXIT_CODE.failed;
  return swept.some(({ isInterrupted }) => isInterrupted) ? EXIT_CODE.interrupted : EXIT_CODE.ok;
}

function summarize({ swept, unread }: FolderSweep): string {
  const hasStopped = swept.some(({ json, isInterrupted }) => isInterrupted || json.budgetToFinish !== undefined);
  const broken =
    swept.length === 0
      ? 'Inconclusive: no scenario was swept'
      : `The sweep broke ${swept.filter(isBroken).length} of ${pluralize(swept.length, 'scenario')}`;
  const errors = unread.length === 0 ? '' : ` ${pluralize(unread.length, 'file')} couldn't be swept.`;
  return `${broken}${hasStopped ? ', but it stopped early' : ''}.${errors}\n`;
}

function formatFiles({ swept, unread, skipped }: FolderSweep, request: HuntRequest, terminal: Terminal): string {
  const { red, green } = terminal.colors;
  const untried = `${describeUntried(request.strategy === 'lasting' ? 'lasting' : undefined)}\n`;
  const section = (verdict: string, file: string, text: string): string =>
    `${verdict}  ${escapeControlChars(file)}\n${text.replaceAll(/^(?=.)/gm, '  ')}\n`;

  const reports = swept
    .toSorted((a, b) => Number(isBroken(b)) - Number(isBroken(a)))
    .map((one) => {
      const { answer, rest = '' } = formatSweep(one.json, { ...request, named: one.file }, terminal, true);
      return section(isBroken(one) ? red('FAILED') : green('ok    '), one.file, answer + rest);
    });

  return [
    '\n',
    ...unread.map(({ file, message, others = [] }) =>
      section(red('ERROR '), file, `${[message, ...others].join('\n')}\n`),
    ),
    ...reports,
    ...skipped.map(({ file, message }) => section('skipped', file, `${message}\n`)),
    untried,
  ].join('');
}

/** Two scenarios may have the same name, so each test's begins with its file. */
function listTestCases({ swept, unread, skipped }: FolderSweep, files: readonly string[]): JUnitTestCase[] {
  const unfinished = files.slice(swept.length + unread.length + skipped.length);
  const blank = { property: 'sweep', message: null, seconds: 0, repro: '' };
  return [
    ...swept.flatMap(({ file, testCases }) => testCases.map((each) => ({ ...each, name: `${file}: ${each.name}` }))),
    ...unread.map(({ file, message, others = [] }) => ({
      ...blank,
      name: file,
      message: message.replaceAll(/\n */g, ' '),
      repro: [message, ...others].join('\n'),
    })),
    ...skipped.map(({ file, message }) => ({ ...blank, name: file, skipped: message })),
    ...unfinished.map((file) => interruptedTestCase(file, 'sweep')),
  ];
}
