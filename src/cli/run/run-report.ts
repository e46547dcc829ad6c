/** Text output of `zablab run`: the settings before the narration, and the result after it. */

import { formatCount, joinWithAnd, pluralize, joinFirstFew } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { zxidText } from '../../base/zxid.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { invariantLabel } from '../../properties/names.ts';
import { countRequests, hasChecks, listBelievedRules, NOTHING_CHECKED } from '../../simulation/evidence.ts';
import { describeUnexpected, violatedText, violationsInEventOrder } from '../../simulation/failure-text.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { bugNoun, releaseBugsText, type ReleaseBugs } from '../../simulation/release-bugs-text.ts';
import type { RunResult } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { formatWarning } from '../../simulation/warnings/warning.ts';
import { groupFailures, summarizeFailure } from '../../text/failures.ts';
import { describeMeasurement } from '../../text/measurements.ts';
import { nameStudentCode } from '../../text/student-code.ts';
import { shortTimeText } from '../../text/time.ts';
import { describeEndState, describeOutsiders, isCatchingUp } from '../../view/end-state-text.ts';
import { findEndState } from '../../view/end-state.ts';
import { reproduceCommand } from '../io/run-options.ts';
import { latestInputOf } from '../io/scenario-input.ts';
import { formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import { isUnjudged, type ExecutedRun } from './execute.ts';

export function formatRunHeader(run: Run, { colors, columns }: Terminal): string {
  const { name, about } = run.scenario.document;
  const lines = [colors.bold(escapeControlChars(name))];
  if (about !== undefined && about.trim() !== '') lines.push(wrapText(about, columns, '  '));
  return `${lines.join('\n')}\n  ${formatRunSettings(run)}\n\n`;
}

/**
 * Describes the settings: `seed 1, preset fixed, no bugs, fine mode`. The preset's bugs are only counted; `zablab list
 * presets --level detail` names them.
 */
export function formatRunSettings({ seed, preset, mutations, mode }: Run): string {
  const ofPreset = presetMutations(preset) ?? [];
  const own = mutations.filter((mutation) => !ofPreset.includes(mutation)).map(({ id }) => id);
  const counted = ofPreset.length === 0 ? preset : `${preset} (${pluralize(ofPreset.length, 'bug')})`;
  const mutated =
    own.length > 0
      ? `${own.length === 1 ? 'bug' : 'bugs'} ${own.join(', ')}`
      : ofPreset.length > 0
        ? 'no other bugs'
        : 'no bugs';

  return `seed ${escapeControlChars(seed)}, preset ${counted}, ${nameStudentCode(own) ?? mutated}, ${mode} mode`;
}

/** Everything that's known at the end, which follows the narration at either `--level`. */
export function formatRunTotals(run: Run, result: RunResult, known: ReleaseBugs | null, { colors }: Terminal): string {
  return [
    measurementsText(result),
    expectationsText(result),
    propertiesText(run, result, colors.red),
    releaseBugsText(run, known),
    serversText(result),
    programFailureText(run, colors.yellow),
    ...result.warnings.map((warning) => `${colors.yellow(formatWarning(warning))}\n`),
  ].join('');
}

/** What neither the opening answer nor the narration has said. */
export function formatRemainder(run: Run, result: RunResult, { colors }: Terminal): string {
  const lines = [
    ...listDetails(run, result)
      .slice(FAILURES_SHOWN)
      .map((line) => colors.red(line)),
    ...describeInconclusive(result),
    ...result.warnings.slice(WARNINGS_SHOWN).map((warning) => colors.yellow(formatWarning(warning))),
  ];
  return measurementsText(result) + programFailureText(run, colors.yellow) + lines.map((line) => `${line}\n`).join('');
}

/**
 * `watch` is the command that opens the run in the browser, if there is one. A failure ends with that instead of the
 * command to rerun it.
 */
export function formatClosingLines(
  run: Run,
  named: string,
  played: ExecutedRun,
  { colors }: Terminal,
  watch: string | null = null,
): string {
  const { result, isComplete, wallMs } = played;
  const { ok, events, virtualUs, traceHash } = result;
  const verdict = formatVerdictWord(played, colors);

  const figures = `${pluralize(events, 'event')}, ${shortTimeText(virtualUs)} simulated in ${(wallMs / 1000).toFixed(2)} s, trace ${traceHash}`;
  const next = isComplete && !ok && watch !== null ? `To watch: ${watch}` : `To rerun: ${reproduceCommand(run, named)}`;
  return `${colors.bold(verdict)}  ${figures}\n${colors.dim(next)}\n`;
}

function formatVerdictWord(played: ExecutedRun, colors: Terminal['colors']): string {
  if (!played.isComplete) return colors.yellow('INTERRUPTED');
  if (isUnjudged(played)) return colors.yellow('INCONCLUSIVE');
  return played.result.ok ? colors.green(passedText(played.result)) : colors.red('FAILED');
}

const FAILURES_SHOWN = 3;
const WARNINGS_SHOWN = 5;
const SAVED_CODE_NOTICE =
  'This run uses the code that is saved in the scenario. To test your later edits, grade or hunt again.';

/** Returns the verdict, and what went wrong. It opens the output, and it's all that `--quiet` prints. */
export function formatRunAnswer(run: Run, played: ExecutedRun, known: ReleaseBugs | null, terminal: Terminal): string {
  const { warnings } = played.result;
  const more =
    warnings.length > WARNINGS_SHOWN ? [`and ${pluralize(warnings.length - WARNINGS_SHOWN, 'more warning')}`] : [];

  // A violation ends its run early, or says itself what's wrong.
  const state = played.isComplete && played.result.violation === null ? describeEnd(run) : [];

  const lines = [
    ...state.map((text) => escapeControlChars(text)),
    ...(!played.result.ok && runsSavedCode(run, terminal) ? [SAVED_CODE_NOTICE] : []),
    ...warnings.slice(0, WARNINGS_SHOWN).map(formatWarning),
    ...more,
  ];

  return answerText(run, played, known, terminal) + lines.map((line) => `  ${terminal.colors.yellow(line)}\n`).join('');
}

function describeEnd({ ensemble, monitor }: Run): string[] {
  const end = findEndState(ensemble, monitor.checker);
  const lasting = describeEndState({ ...end, outsiders: end.outsiders.filter((each) => !isCatchingUp(each)) });
  return [
    ...lasting.map((text) => `At the end: ${text}`),
    ...describeOutsiders(end.outsiders.filter(isCatchingUp), 'ended'),
  ];
}

/**
 * A grade or a hunt saves a copy of the user's code with a run, and names it with its hash. With a `studentFile`, that
 * was said at the start.
 */
function runsSavedCode({ scenario, mutations }: Run, terminal: Terminal): boolean {
  if (scenario.document.studentFile !== undefined || latestInputOf(terminal)?.studentFile !== undefined) return false;

  const named = scenario.document.mutations ?? [];
  return mutations.some(({ id, code, isSealed }) => named.includes(id) && code !== undefined && isSealed !== true);
}

function answerText(run: Run, played: ExecutedRun, known: ReleaseBugs | null, { colors }: Terminal): string {
  const { result, isComplete } = played;
  if (!isComplete) return `${colors.yellow('INTERRUPTED')}: the run didn't finish, so it has no verdict.\n`;
  if (isUnjudged(played)) return `${colors.yellow('INCONCLUSIVE')}: ${NOTHING_CHECKED}.\n`;

  const details = listDetails(run, result);
  const allowed = groupFailures(result.expectations.filter((each) => !each.ok && !failsRun(each)));
  const missed = allowed.map((each) => `  Missed, which the scenario allows: ${summarizeFailure(each)}\n`);
  const met = hasChecks(run.scenario) && missed.length === 0 ? 'every expectation was met, and ' : '';
  if (result.ok && details.length === 0) {
    return `${colors.green('OK')}: ${met}no invariant was violated${describeCaveats(run, result)}.\n${missed.join('')}`;
  }

  const more = details.length > FAILURES_SHOWN ? [`and ${details.length - FAILURES_SHOWN} more`] : [];
  const lines = [...details.slice(0, FAILURES_SHOWN), ...more].map((line) => `  ${line}\n`);
  const heading = result.ok
    ? colors.green(passedText(result))
    : `${colors.red('FAILED')}:${countFailedLines(run, result) || describeWhatHeld(run, result, known)}`;
  return `${heading}\n${lines.join('')}${releaseBugsText(run, known)}`;
}

/** Returns the clause that qualifies a pass; empty if nothing does. */
function describeCaveats(run: Run, result: RunResult): string {
  const { ended, failed } = countRequests(run, result);
  const unknown = result.properties.flatMap(({ id, status }) => (status === 'unknown' ? [invariantLabel(id)] : []));
  const caveats = [
    ...listBelievedRules(run).map((clause) => escapeControlChars(clause)),
    ...(failed === 0 ? [] : [`${formatCount(failed)} of ${pluralize(ended, 'request')} failed`]),
    ...(unknown.length === 0 ? [] : [`${joinWithAnd(unknown)} ${unknown.length === 1 ? 'is' : 'are'} inconclusive`]),
  ];
  return caveats.length === 0 ? '' : `, but ${caveats.join(', and ')}`;
}

/** Only points to the failures, because their block follows the narration. */
function countFailedLines({ scenario }: Run, { expectations }: RunResult): string {
  const failed = expectations.filter(failsRun);
  if (failed.length === 0) return '';

  const lines = [...new Set(failed.flatMap(({ place }) => (place.line === 0 ? [] : String(place.line))))];
  const where = lines.length === 0 ? '' : `, on ${lines.length === 1 ? 'line' : 'lines'} ${joinFirstFew(lines)}`;
  if (!hasChecks(scenario)) return ` the script${where}.`;
  return ` ${failed.length} of ${pluralize(expectations.length, 'expectation')}${where}.`;
}

/** The unexpected violations, or else those that the scenario expects. */
function listDetails(run: Run, result: RunResult): string[] {
  return result.ok
    ? violationsInEventOrder(result).map((violation) => violatedText(run, violation))
    : describeUnexpected(run, result);
}

function describeInconclusive({ properties }: Pick<RunResult, 'properties'>): string[] {
  return properties.flatMap(({ id, status, reason }) =>
    status === 'unknown' && reason !== undefined ? `${invariantLabel(id)} is inconclusive: ${reason}` : [],
  );
}

/** A scenario's question may have been answered although its run failed. */
function describeWhatHeld(
  { preset, scenario }: Run,
  { expectations, unexpected }: RunResult,
  known: ReleaseBugs | null,
): string {
  // A lesson can fail in its steps alone.
  if (unexpected.length === 0) return '';
  if (!hasChecks(scenario) || expectations.some(({ ok }) => !ok)) return ' an invariant was violated.';

  const also =
    known === null
      ? 'an invariant was violated'
      : `the run also hit ${known.bugs.length === 1 ? `a ${bugNoun(known)}` : `${bugNoun(known)}s`} of ${preset}`;
  return ` every expectation was met, but ${also}.`;
}

/** A run passes with violations only if its scenario expects them, and "OK" would hide that something went wrong in it. */
function passedText(result: RunResult): string {
  const violated = violationsInEventOrder(result).map(({ property }) => property);
  return violated.length === 0 ? 'OK' : formatReproducedMessage(violated);
}

/** Reports that the expected invariants were violated. With none, it was the trace that matched. */
export function formatReproducedMessage(ids: readonly string[]): string {
  return ids.length === 0 ? 'Reproduced the same trace.' : `Reproduced ${joinWithAnd(ids)}, as expected.`;
}

type Paint = (text: string) => string;

/** Returns the failure that the user's program recorded in this run; empty if there is none. */
function programFailureText({ scenario: { document } }: Run, paint: Paint): string {
  return document.mark === undefined
    ? ''
    : paint(`The test program failed at event ${document.mark.event}: ${document.mark.says}\n`);
}

/**
 * One line for each workload, and one for each other measurement. Every run counts its elections, so they aren't
 * printed alone.
 */
function measurementsText({ measurements }: RunResult): string {
  if (measurements.length < 2) return '';
  const rows = new Map<string, string[]>();
  for (const measurement of measurements) {
    const [group = '', ...rest] =
      measurement.requests === undefined ? [escapeControlChars(measurement.name)] : measurement.name.split(' ');
    rows.getOrInsert(group, []).push([...rest, describeMeasurement(measurement)].join(' '));
  }
  return `Measurements:\n${formatTable([...rows].map(([group, cells]) => [group, cells.join(', ')]))}`;
}

function expectationsText({ expectations }: RunResult): string {
  if (expectations.length === 0) return 'Expectations: none\n';
  return `Expectations: ${expectations.filter(({ ok }) => ok).length} of ${expectations.length} met\n`;
}

/** Lists each violation. The other properties are only counted. */
function propertiesText(run: Run, { properties }: RunResult, bad: Paint): string {
  const held = properties.filter(({ status }) => status === 'held');
  const idle = properties.filter(({ status }) => status === 'not-exercised');
  const unknown = properties.filter(({ status }) => status === 'unknown');
  const violations = violationsInEventOrder({ properties });
  const idleWords = idle.length === 0 ? '' : `, ${idle.length} not exercised`;
  const unknownWords =
    unknown.length === 0 ? '' : `, ${unknown.length} inconclusive (${unknown.map(({ id }) => id).join(', ')})`;
  const lines = [
    ...violations.map((violation) => bad(`  ${violatedText(run, violation)}`)),
    ...describeInconclusive({ properties }).map((line) => `  ${line}`),
  ];

  return [
    `Invariants: ${held.length} held, ${violations.length} violated${unknownWords}${idleWords}`,
    ...lines,
    '',
  ].join('\n');
}

function serversText({ servers, preset }: RunResult): string {
  const isMixed = servers.some((server) => server.preset !== preset);
  const rows = servers.map(({ name, state, epoch, zxid, preset: release }) => [
    name,
    state,
    `epoch ${epoch < 0 ? 'none' : epoch}`,
    `zxid ${zxidText(Number.parseInt(zxid, 16))}`,
    ...(isMixed ? [release] : []),
  ]);
  return `Servers:\n${formatTable(rows)}`;
}
