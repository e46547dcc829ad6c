/** The text that `zablab confirm` prints. */

import { pluralize } from '../../base/english.ts';
import { escapeControlChars, shortenMiddle } from '../../base/text.ts';
import { zxidText } from '../../base/zxid.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { describeViolation, type Violation } from '../../properties/catalog.ts';
import { invariantLabel } from '../../properties/names.ts';
import type { Attempt, ConfirmationResult } from '../../real-server/confirm.ts';
import {
  firstViolationOf,
  isSameViolation,
  VERDICT_BY_REASON,
  violatedInvariants,
  violationsInOrder,
  type RealServerVerdict,
} from '../../real-server/verdict.ts';
import type { QuorumPortMessage, QuorumTrafficDifference } from '../../simulation/quorum-traffic.ts';
import type { RunResult } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { tenthsText } from '../../text/time.ts';
import type { Terminal } from '../io/terminal.ts';

const LABELS: Readonly<Record<RealServerVerdict, readonly [label: string, color: 'green' | 'red' | 'yellow']>> = {
  same: ['SAME', 'green'],
  fixed: ['FIXED', 'green'],
  parted: ['DIFFERENT', 'red'],
  'not-forced': ['INCONCLUSIVE', 'yellow'],
  unfinished: ['INCONCLUSIVE', 'yellow'],
};

const VALUE_LENGTH_MAX = 300;
const LIST_FORMAT = new Intl.ListFormat('en-US');

export function formatConfirmReport(
  { real, record }: { readonly real: string; readonly record?: string },
  done: ConfirmationResult,
  wallMs: number,
  colors: Terminal['colors'],
): { readonly answer: string; readonly rest: string } {
  const { reason, release, model, attempts, repaired, unhurried } = done;
  const [label, color] = LABELS[VERDICT_BY_REASON[reason]];
  const describeAttempt = (attempt: Attempt): string[] => {
    const how = attempts.length === 1 ? '' : attempt.real.isLockstep ? ', in lockstep' : ', in real time';
    const { parting } = attempt;
    return [
      `  with a real ${real} (ZooKeeper ${release.version})${how}: ${describeRealOutcome(model, attempt)}`,
      `    compared: ${describeCompared(attempt, real)}`,
      ...describeDifference(attempt, done).map((line) => `    ${escapeControlChars(line)}`),
      ...(parting === null || color === 'green' ? [] : [`    ${describeBoundaryDifference(model.run, real, parting)}`]),
    ];
  };

  const control = unhurried === null ? null : describeUnhurriedRun(unhurried, done);
  const lines = [
    colors.bold(escapeControlChars(model.run.scenario.document.name)),
    `  in the model: ${describeOutcome(model.run, model.result)}`,
    ...(reason === 'like-preset' && !done.compared.wholeRun
      ? [`  in the model of ${release.preset}: ${describeOutcome(model.run, done.forecast.result)}`]
      : []),
    ...attempts.flatMap(describeAttempt),
    ...(repaired === null ? [] : [`  control (the model with the fix): ${describeControlRun(repaired, done, true)}`]),
    ...(control === null ? [] : [`  control (the real ${real} with time to finish): ${control}`]),
    ...notesOf(done).map((note) => `  note: ${note}`),
    ...(record === undefined ? [] : [colors.dim(`Replay it without Java: zablab replay ${record}`)]),
  ];

  const answer = `${colors[color](label)}  ${describeVerdict(done)}, ${tenthsText(wallMs * 1000)}\n`;
  return { answer, rest: `\n${lines.join('\n')}\n` };
}

export function describeVerdict(done: ConfirmationResult): string {
  const { reason, release, forecast, real } = done;
  const server = `ZooKeeper ${release.version}`;
  const subject = escapeControlChars(done.difference?.subject ?? '');
  return {
    'like-model': `${server} behaves like the model`,
    'like-preset': `${server} behaves like its preset, ${describeInterference(done)}`,
    fixed: `${server} has fixed ${LIST_FORMAT.format(forecast.lacking)}, and the violation didn't occur, as expected`,
    'extra-violation': `${server} diverges from the model`,
    'missing-violation': `${server} diverges from the model`,
    'different-behavior': `${server} diverges from the model in ${subject}`,
    'unexplained-behavior': `the run with ${server} differs in ${subject}, but timing could be the cause`,
    'other-violation': `${server} violated ${firstViolationOf(real.result)?.property} instead, but its run wasn't exactly the model's`,
    'off-schedule': `${server} couldn't be made to follow the schedule`,
    chance: `${server} didn't show the violation, but this run can't rule it out`,
    'slow-machine': `this machine was too busy to test ${server}`,
    unfinished: `the run with ${server} didn't finish`,
  }[reason];
}

/** Says how the release's other bugs changed the outcome. */
function describeInterference({ model, real, otherBugs, difference }: ConfirmationResult): string {
  const [expected, found] = [firstViolationOf(model.result), firstViolationOf(real.result)];
  if (expected === null && found === null && difference !== null) {
    return `but ${escapeControlChars(difference.subject)} differs from this scenario's because of ${nameBugs(difference.bugs)}`;
  }

  const others = otherBugs.length === 0 ? 'another of its bugs' : LIST_FORMAT.format(otherBugs.map(markBugId));
  if (found === null) return "whose other bugs prevent the scenario's violation";
  if (expected === null) return `in which ${others} violates ${invariantLabel(found.property)}`;
  return `but ${others} ${isSameViolation(found, expected) ? 'caused the violation' : 'struck first'}, so the scenario's bug wasn't tested`;
}

function notesOf({
  reason,
  release: { version, preset },
  forecast: { lacking, isFixed },
  otherBugs,
}: ConfirmationResult): string[] {
  const listed = isFixed ? `${version} is listed as having fixed` : `${version} isn't listed as having`;
  return [
    ...(version === preset ? [] : [`Zablab takes ${version} to have the bugs of ${preset}`]),
    ...(lacking.length === 0 || reason === 'fixed' ? [] : [`${listed} ${LIST_FORMAT.format(lacking)}`]),
    ...(otherBugs.length === 0 || reason === 'like-preset'
      ? []
      : [
          `${version} also has ${LIST_FORMAT.format(otherBugs.map(markBugId))}, which can cause the real server's first violation`,
        ]),
  ];
}

/** Describes the run's first violation, and also the `expected` one if that comes later. */
function describeOutcome(run: Run, result: RunResult, expected: Violation | null = null): string {
  const shown = violationsInOrder(result).filter((violation, i) => i === 0 || isSameViolation(violation, expected));
  const texts = shown.map(
    (violation) =>
      `${invariantLabel(violation.property)} is violated: ${describeViolation(violation, makeNameLookup(run.ensemble))}`,
  );
  return texts.join('; then ') || 'no invariant is violated';
}

function describeUnhurriedRun({ result, isComplete }: Attempt['real'], done: ConfirmationResult): string {
  const confirmed = firstViolationOf(done.model.result);
  const showsBug = (run: RunResult | null): boolean =>
    run !== null && violatedInvariants(run).some(({ violation }) => isSameViolation(violation, confirmed));

  const text = describeControlRun(result, done, isComplete);
  return showsBug(result) && showsBug(done.unhurriedModel)
    ? `${text}, as in the model, because this bug needs no exact timing`
    : text;
}

/** Says whether the confirmed violation occurs in a control run too. */
function describeControlRun(result: RunResult, { model }: ConfirmationResult, isComplete: boolean): string {
  const confirmed = firstViolationOf(model.result);
  const again = violatedInvariants(result).find(({ id }) => id === confirmed?.property);
  if (again === undefined) return `${confirmed?.property} holds${isComplete ? '' : ', but the run ended early'}`;
  return `${again.id} is violated ${isSameViolation(again.violation, confirmed) ? 'too' : 'in another way'}`;
}

function describeRealOutcome(model: ConfirmationResult['model'], { reason, real }: Attempt): string {
  const { run, result, isOffSchedule, wasSlow } = real;
  const doubts = [...(isOffSchedule ? ['it left the schedule'] : []), ...(wasSlow ? ['the machine was busy'] : [])];
  const isOpen = VERDICT_BY_REASON[reason] === 'not-forced' && doubts.length > 0;
  const missed = result.expectations.filter(({ ok, text }) => !ok && text.startsWith('until'));
  return (
    describeOutcome(run, result, firstViolationOf(model.result)) +
    escapeControlChars(missed.map(({ text, found }) => `; "${text}" failed (${found})`).join('')) +
    (isOpen ? ` (${LIST_FORMAT.format(doubts)})` : '')
  );
}

function describeBoundaryDifference(
  run: Run,
  real: string,
  { model, real: said, after }: QuorumTrafficDifference,
): string {
  const names = makeNameLookup(run.ensemble);
  const other = names.node((model ?? said)?.other ?? -1);
  const one = (message: QuorumPortMessage | null): string =>
    message === null ? 'nothing more' : `${message.type}${message.zxid < 0 ? '' : ` ${zxidText(message.zxid)}`}`;
  return `first difference between servers: after ${after} identical messages to ${other}, ${real} sends ${one(model)} in the model, but the real server sends ${one(said)}`;
}

function describeCompared({ compared }: Attempt, real: string): string {
  const { replies, repliesFromReal, watchEvents, expectations, trees, wholeRun } = compared;
  const seen = [
    `${pluralize(replies, 'reply', 'replies')} (${repliesFromReal} from ${real})`,
    pluralize(watchEvents, 'watch event'),
  ];
  if (!wholeRun) return `${LIST_FORMAT.format(seen)}, up to the first violation`;

  const finalTrees = `${pluralize(trees.length, 'final tree')} (${trees.includes(real) ? 'including' : 'but not'} ${real}'s)`;
  return LIST_FORMAT.format([...seen, pluralize(expectations, 'expectation'), finalTrees]);
}

function describeDifference({ difference }: Attempt, { release, forecast }: ConfirmationResult): string[] {
  if (difference === null) return [];
  const { subject, model, real, cause, bugs } = difference;
  const has = bugs.every((id) => forecast.bugs.includes(id)) ? 'has' : "doesn't have";
  const explanation = {
    release: `${release.preset} ${has} ${nameBugs(bugs)}, and its preset does the same`,
    timing: 'timing, because the model does the same with another seed',
    server: 'neither timing nor a modeled bug',
    unknown: "unknown, because no modeled bug explains it, and timing can't be ruled out",
  }[cause];

  const show = (value: string | null): string => shortenMiddle(value ?? 'none', VALUE_LENGTH_MAX);
  return [
    `first difference: ${subject}`,
    `  model: ${show(model)}`,
    `  real:  ${show(real)}`,
    `  cause: ${explanation}`,
  ];
}

function nameBugs(ids: readonly string[]): string {
  return LIST_FORMAT.format(ids.map(markBugId)) || 'other bugs';
}
