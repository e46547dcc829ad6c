/**
 * `zablab replay`: runs a counterexample again and reports whether it still violates the expected properties.
 *
 * A different trace hash is reported but does not count as a failure: other versions may produce another trace. If the
 * file expects no violation, only the trace hash is compared.
 */

import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { invariantLabel } from '../../properties/names.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { violatedText, violationsInEventOrder } from '../../simulation/failure-text.ts';
import { expectedViolations } from '../../simulation/outcome.ts';
import type { RunResult } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { readCounterexample } from '../io/counterexample-input.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { printResult, type OutputFlags } from '../io/printer.ts';
import { parseRunInput } from '../io/run-input.ts';
import { parseChoice } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExecutedRun } from './execute.ts';
import type { ReplayJson } from './replay-json.ts';
import { buildSessionReplayJson, formatSessionReplay } from './replay-recorded.ts';
import { buildRunJson } from './run-json.ts';
import { formatReproducedMessage, formatRunSettings } from './run-report.ts';
import { parseClientFlag, runHoldingNarration } from './run.ts';

export interface ReplayFlags extends OutputFlags {
  readonly trace?: string;
  readonly client?: string;
}

const LEVELS = ['story', 'detail'] as const;

export async function replayCommand(named: string, flags: ReplayFlags, terminal: Terminal): Promise<ExitCode> {
  const level = flags.level === undefined ? null : parseChoice(flags.level, LEVELS, '--level', 'level');
  const { scenario, options, link, session } = parseRunInput(await readCounterexample(named, terminal), {}, terminal);
  if (session === null) checkIsCounterexample(scenario);
  const run = openRun(scenario, {
    ...options,
    traced: level === 'detail' || flags.trace !== undefined || flags.client !== undefined,
  });

  const how = {
    level: flags.json === true || flags.quiet === true ? null : level,
    trace: flags.trace ?? null,
    client: parseClientFlag(flags),
    link,
  };

  const { played, narrator } = await runHoldingNarration({ run, named }, how, terminal);
  if (session !== null) {
    if (!played.isComplete) {
      narrator?.finish('', null);
      return EXIT_CODE.interrupted;
    }

    const json = buildSessionReplayJson(named, session, played);
    const text = formatSessionReplay(json, terminal);
    narrator?.finish(`${text.answer}\n`, null);
    printResult(terminal, flags, { json, ...text });
    return json.same === false ? EXIT_CODE.failed : EXIT_CODE.ok;
  }

  const verdict = verdictOf(scenario, played);
  const json: ReplayJson = { formatVersion: 1, ...verdict, run: buildRunJson(run, named, played) };
  const answer = verdict.reproduces
    ? terminal.colors.green(formatReproducedMessage(expectedViolations(scenario).map(invariantLabel)))
    : terminal.colors.red(`Not reproduced: ${verdict.why}.`);
  const lines = [
    ...(verdict.reproduces && verdict.sameTrace === false
      ? [`The trace differs, though: ${describeTraceMismatch(scenario)}.`]
      : []),
    ...played.result.warnings.flatMap(({ kind, text }) =>
      kind === 'other-version' ? `${escapeControlChars(text)}.` : [],
    ),
    ...violationsInEventOrder(played.result).map((violation) => violatedText(run, violation)),
    `${escapeControlChars(scenario.document.name)}: ${formatRunSettings(run)}`,
    `trace ${played.result.traceHash}`,
  ];

  narrator?.finish(`${answer}\n\n`, null);
  printResult(terminal, flags, { json, answer: `${answer}\n`, rest: `${lines.join('\n')}\n` });
  if (!played.isComplete) return EXIT_CODE.interrupted;
  return verdict.reproduces ? EXIT_CODE.ok : EXIT_CODE.failed;
}

function checkIsCounterexample(scenario: Scenario): void {
  if (expectedViolations(scenario).length === 0 && scenario.document.traceHash === undefined) {
    throw new InputError(
      scenario.placeOf(['expect']),
      'this scenario expects no violation, so there is nothing to reproduce. Add one, such as "expect: [violates: I-LOSS]", or use `zablab run`.',
    );
  }
}

type Verdict = Omit<ReplayJson, 'formatVersion' | 'run'>;

function verdictOf(scenario: Scenario, { isComplete, result }: ExecutedRun): Verdict {
  const { traceHash, traceVersion = null } = scenario.document;
  const sameTrace = traceHash === undefined || !isComplete ? null : traceHash === result.traceHash;
  const why = isComplete ? describeReplayMismatch(scenario, result, sameTrace) : 'the run was interrupted';
  return { reproduces: why === '', why, sameTrace, traceVersion };
}

/** Describes what did not reproduce; empty if everything did. */
function describeReplayMismatch(scenario: Scenario, { properties }: RunResult, sameTrace: boolean | null): string {
  const expected = expectedViolations(scenario);
  const missing = expected.filter((id) => !properties.some((each) => each.id === id && each.status === 'violated'));
  if (missing.length > 0) {
    return `${missing.map(invariantLabel).join(', ')} ${missing.length === 1 ? "wasn't" : "weren't"} violated`;
  }
  return expected.length === 0 && sameTrace === false ? `the trace differs: ${describeTraceMismatch(scenario)}` : '';
}

function describeTraceMismatch({ document: { traceHash, traceVersion } }: Scenario): string {
  const expected = `the file expects ${traceHash}`;
  if (traceVersion === undefined) return `${expected} (it came from another version, or the scenario has been edited)`;

  // A warning names any other version.
  return traceVersion === VERSION ? `${expected} (the scenario has been edited)` : expected;
}
