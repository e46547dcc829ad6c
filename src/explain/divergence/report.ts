/** Reports the first difference of two runs as JSON data and as text. */

import type { TraceEvent } from '../../actions/trace-event.ts';
import { escapeControlChars } from '../../base/text.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { serverView } from '../../ensemble/views.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { withoutComments } from '../../programs/files.ts';
import { invariantLabel } from '../../properties/names.ts';
import { BUG_AND_FIX, DIFFERENCE_TEXT as WORDS, type SideNames } from '../../text/explain.ts';
import { shortTimeText } from '../../text/time.ts';
import { eventDetails, type EventDetails } from '../../view/inspector/event-details.ts';
import { diffEnsembleState, type StatePartChange } from '../../view/inspector/state-diff.ts';
import type { RunAtDifference, FirstDifference } from './first-difference.ts';

export interface DifferenceSideReport {
  readonly preset: string;
  readonly mutations: readonly string[];
  /** Sentence that describes the differing event. Null if the run had already ended. */
  readonly happens: string | null;
  /** One sentence for each note (structured trace record) that the event emitted. */
  readonly notes: readonly string[];
  /** State changes that the event makes in this run but not in the other. */
  readonly changes: readonly string[];
  readonly servers: readonly { readonly name: string; readonly is: string }[];
  readonly violated: readonly string[];
  /** Number of the scenario's expectations that the run doesn't meet. */
  readonly failedExpectations: number;
  readonly events: number;
}

export interface DifferenceReport {
  readonly scenario: string;
  readonly seed: string;
  readonly event: number;
  readonly atUs: number;
  readonly what: FirstDifference['what'];
  readonly decisions: readonly {
    readonly point: string;
    readonly mutated: string;
    readonly fixed: string;
    /** Number of the last event that evaluated the decision. Null if none did up to the difference. */
    readonly askedAt: number | null;
  }[];
  readonly mutated: DifferenceSideReport;
  readonly fixed: DifferenceSideReport;
}

export function differenceReport(difference: FirstDifference): DifferenceReport {
  const { event, what, mutated, fixed, decisions } = difference;
  const left = describeStateChanges(mutated);
  const right = describeStateChanges(fixed);
  return {
    scenario: mutated.run.scenario.document.name,
    seed: mutated.run.seed,
    event,
    atUs: mutated.event?.at ?? fixed.event?.at ?? mutated.after.world.now,
    what,
    decisions: decisions.map((each) => ({
      point: `${each.layer}.${each.name}`,
      mutated: ruleText(each.left),
      fixed: ruleText(each.right),
      askedAt: each.askedAt,
    })),
    mutated: sideReport(
      mutated,
      left.filter((text) => !right.includes(text)),
    ),
    fixed: sideReport(
      fixed,
      right.filter((text) => !left.includes(text)),
    ),
  };
}

/** Describes a rule: a plan by its steps, a predicate by its name. */
function ruleText(value: unknown): string {
  // A function that's written inside a mutation's edit is named after the edit's field, `to`.
  if (typeof value === 'function') return WORDS.rule(value.name === 'to' ? '' : value.name);
  if (typeof value === 'boolean') return value ? WORDS.yes : WORDS.no;
  if (!Array.isArray(value)) return String(value);
  return value.map((step: unknown) => (Array.isArray(step) ? `[${step.join(' + ')}]` : String(step))).join(', ');
}

function sideReport(side: RunAtDifference, changes: readonly string[]): DifferenceSideReport {
  const { run, event, before, after, result } = side;
  const names = makeNameLookup(after);
  const viewModel = event === null ? null : eventDetails(event, before, names, []);
  return {
    preset: run.preset,
    mutations: run.mutations.map(({ id }) => id),
    happens: event === null || viewModel === null ? null : eventSentence(event, viewModel),
    notes: viewModel?.notes.map(({ sentence }) => sentence) ?? [],
    changes,
    servers: after.servers.map(({ node, name }) => ({ name, is: serverText(side, node) })),
    violated: result.properties.filter(({ status }) => status === 'violated').map(({ id }) => id),
    failedExpectations: result.expectations.filter(({ ok, isUnfired }) => !ok && isUnfired !== true).length,
    events: result.events,
  };
}

/** Says what a node received and did. A thread's own work items have internal names, so only the thread is named. */
export function eventSentence(
  event: TraceEvent,
  { subject, actor, input, effect, text, isNoteworthy }: EventDetails,
): string {
  const cause =
    event.input?.type === 'boot'
      ? WORDS.starts
      : event.input !== null && 'packet' in event.input
        ? input?.title
        : undefined;

  const title = event.effect?.type === 'fsync' ? `fsyncs ${event.effect.files.join(', ')}` : effect?.title;
  const action = event.effect?.type === 'atomic' ? undefined : title;
  const verbs = [cause, action].filter((verb) => verb !== undefined).join(' and ');
  return `${subject} ${verbs || (isNoteworthy ? text : WORDS.takesStep)} (${actor})`.trimStart();
}

function serverText({ after }: RunAtDifference, node: number): string {
  const { zxid } = makeNameLookup(after);
  const view = serverView(after, node);
  if (view.power !== 'up') return view.power;

  const { state, zabState, acceptedEpoch, currentEpoch, lastProcessedZxid, lastLoggedZxid, lastSyncedZxid } = view;
  return WORDS.server(
    state,
    zabState,
    WORDS.epochs(acceptedEpoch, currentEpoch),
    WORDS.zxids(
      zxid(lastProcessedZxid),
      lastLoggedZxid < 0 ? null : zxid(lastLoggedZxid),
      lastSyncedZxid < 0 ? null : zxid(lastSyncedZxid),
    ),
  );
}

function describeStateChanges({ before, after }: RunAtDifference): string[] {
  const { node } = makeNameLookup(after);
  return diffEnsembleState(before, after).flatMap((change) =>
    changeTexts(change, change.node === -1 ? '' : `${node(change.node)} `),
  );
}

function changeTexts({ part, how, changes }: StatePartChange, owner: string): string[] {
  if (changes.length === 0) return [`${owner}${part}: ${WORDS.change(how)}`];
  return changes.map(
    ({ name, isList, before, after }) =>
      `${owner}${part}: ${(isList ? WORDS.listBecame : WORDS.became)(name, before, after)}`,
  );
}

/**
 * Each level adds to the one before: the rule that differs, and then where the runs diverge and what the event changed
 * in each server.
 */
export type DifferenceLevel = 'outcome' | 'rule' | 'detail';

/** Formats the report without wrapping lines. `decisive` reports the decisive event, or is null if there is none. */
export function differenceText(
  first: DifferenceReport,
  decisive: DifferenceReport | null,
  level: DifferenceLevel,
  sides = BUG_AND_FIX,
): string {
  const lines = [
    ...(level === 'detail' ? detailLines(first, decisive, sides) : []),
    ...(level === 'rule' ? summaryLines(decisive ?? first, sides) : []),
    `${WORDS.outcome}:`,
    ...[first.mutated, first.fixed].map(
      (side, i) => `  ${paddedNames(sides)[i]}  ${outcomeText(side, first)} (${WORDS.setting(side)})`,
    ),
  ];
  return `${lines.map((line) => escapeControlChars(line)).join('\n')}\n`;
}

/** Expectations count only if they're how the buggy run fails, because a bug's own scenario expects what the bug does. */
function outcomeText({ violated, failedExpectations }: DifferenceSideReport, { mutated }: DifferenceReport): string {
  const failsByExpectations = mutated.violated.length === 0 && mutated.failedExpectations > 0;
  if (!failsByExpectations || violated.length > 0 || failedExpectations === 0) {
    return WORDS.violated(violated.map(invariantLabel));
  }
  return WORDS.failedExpectations(failedExpectations);
}

function paddedNames({ mutated, fixed }: SideNames): [string, string] {
  return [mutated.padEnd(fixed.length), fixed.padEnd(mutated.length)];
}

/** Summarizes the most recently evaluated rules that differ between the buggy and fixed runs. */
function summaryLines({ decisions, mutated }: DifferenceReport, sides: SideNames): string[] {
  const changes = mutated.mutations.flatMap(changeLines);
  if (changes.length > 0 && mutated.mutations.length === 1) return changes;

  const latest = Math.max(...decisions.map(({ askedAt }) => askedAt ?? 0));
  const [mine, theirs] = paddedNames(sides);

  // That the bug has a function of its own tells a reader nothing.
  return decisions
    .filter((each) => (each.askedAt ?? 0) === latest && each.mutated !== WORDS.rule(''))
    .flatMap((each) => [WORDS.differingRule(each.point), `  ${mine}  ${each.mutated}`, `  ${theirs}  ${each.fixed}`]);
}

const CHANGE_LINES_MAX = 12;

/** The reader of a link may never have seen the code that it carries. */
function changeLines(name: string): string[] {
  const lines = withoutComments(findMutation(name)?.change ?? '')
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '');
  if (lines.length === 0) return [];
  const more = lines.length > CHANGE_LINES_MAX ? [WORDS.moreLines(lines.length - CHANGE_LINES_MAX)] : [];
  return [
    WORDS.ownChange(name),
    ...[...lines.slice(0, CHANGE_LINES_MAX), ...more].map((line) => `  ${line.replaceAll('\t', '  ').trimEnd()}`),
  ];
}

export function divergenceLines({ event, atUs, what }: DifferenceReport, sides: SideNames): string[] {
  const time = shortTimeText(atUs);
  return [WORDS.shared(event, sides), what === 'event' ? WORDS.event(event, time) : WORDS.state(event, time)];
}

function detailLines(first: DifferenceReport, decisive: DifferenceReport | null, sides: SideNames): string[] {
  return [
    ...divergenceLines(first, sides),
    ...(decisive === null
      ? []
      : [
          decisive.event === first.event
            ? WORDS.decisiveToo(sides)
            : WORDS.decisive(decisive.event, shortTimeText(decisive.atUs), sides),
        ]),
    ...decisionLines(decisive ?? first, sides),
    '',
  ];
}

/**
 * Returns the lines about the differing event: first the cause, which is the rules, then their effects and the servers
 * afterward.
 */
function decisionLines({ decisions, mutated, fixed }: DifferenceReport, sides: SideNames): string[] {
  return [
    '',
    `${WORDS.decision}:`,
    ...decisions.flatMap((each) => [
      `  ${each.point}, ${each.askedAt === null ? WORDS.neverUsed : WORDS.lastUsed(each.askedAt)}`,
      `    ${sides.mutated.padEnd(8)} ${each.mutated}`,
      `    ${sides.fixed.padEnd(8)} ${each.fixed}`,
    ]),
    '',
    `${WORDS.effects}:`,
    ...sideLines(sides.mutated, mutated),
    ...sideLines(sides.fixed, fixed),
    '',
    `${WORDS.servers}:`,
    ...serverLines(mutated, fixed, sides),
  ];
}

function sideLines(label: string, { happens, notes, changes }: DifferenceSideReport): string[] {
  const details = [...notes, ...changes];
  return [
    `  ${label.padEnd(8)} ${happens ?? WORDS.over}`,
    ...(details.length === 0 ? [WORDS.nothing] : details).map((text) => `  ${''.padEnd(8)}   ${text}`),
  ];
}

function serverLines(mutated: DifferenceSideReport, fixed: DifferenceSideReport, sides: SideNames): string[] {
  return mutated.servers.flatMap(({ name, is }, i) => {
    const other = fixed.servers[i]?.is ?? '';
    if (is === other) return [`  ${name.padEnd(6)} ${is} (${WORDS.sameServer})`];
    return [
      `  ${name.padEnd(6)} ${sides.mutated.padEnd(8)} ${is}`,
      `  ${''.padEnd(6)} ${sides.fixed.padEnd(8)} ${other}`,
    ];
  });
}
