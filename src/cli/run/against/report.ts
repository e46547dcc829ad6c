/** Prints the verdict on a change, one table of its differences, and the commands that open them. */

import { formatCount, joinWithAnd, pluralize } from '../../../base/english.ts';
import { escapeControlChars } from '../../../base/text.ts';
import { findInvariant, invariantLabel } from '../../../properties/names.ts';
import { formatAmount } from '../../../text/measurements.ts';
import type { CommandResult } from '../../io/printer.ts';
import { formatTable, type Terminal } from '../../io/terminal.ts';
import type { ChangeJson, CheckJson, FigureJson, MeasurementJson } from './json.ts';

type Row = CheckJson | MeasurementJson;

const UNTESTED_NOTE =
  "That doesn't make your change safe. To try other faults and more invariants, use `zablab hunt` with --against.";

export function formatChange(json: ChangeJson, { colors }: Terminal): CommandResult {
  const clear = json.measurements.filter(hasMoved);
  const moved = [...clear, ...json.measurements.filter(({ verdict }) => verdict === 'unclear')];
  const rows: Row[] = [...json.checks, ...moved];
  const commands = [...new Set(rows.map(({ command }) => command))];
  const hasSeveralFiles = new Set([...json.checks, ...json.measurements].map(({ file }) => file)).size > 1;

  const cells = rows.map((row) => [
    row.verdict,
    describeSubject(row, hasSeveralFiles),
    describeSide(row, 'original'),
    describeSide(row, 'changed'),
    `Run ${commands.indexOf(row.command) + 1}`,
  ]);

  const table = [
    formatTable([['Verdict', 'What', 'Original', 'Your change', 'Open'], ...cells], ''),
    ...commands.map((command, i) => `Run ${i + 1}: ${escapeControlChars(command)}`),
    '',
  ];

  const paint = json.ok ? colors.bold : colors.red;
  return {
    json,
    answer: `${paint(describeVerdict(json, hasSeveralFiles))}\n`,
    rest: ['', ...(rows.length === 0 ? [] : table), ...listNotes(json, moved.length), ''].join('\n'),
  };
}

/** The first line. It leads with a check that differs, or else with whatever does. */
function describeVerdict(json: ChangeJson, namesFile: boolean): string {
  const { measurements, runs, differed, stillFailing } = json;
  const checks = describeChecks(json);
  const standstills = measurements.filter(isStandstill);
  const leading = checks === null && standstills.length === 0 ? measurements.filter(hasMoved) : standstills;
  const facts = [...describeMoves(leading, namesFile), ...describeFailedRequests(json)];
  const shared =
    stillFailing === 0
      ? []
      : [`A check fails on both sides in ${formatCount(stillFailing)} of ${pluralize(runs, 'run')}.`];

  if (checks !== null) return [checks, ...facts, ...shared].join(' ');

  const alike = facts.length === 0 ? ", so these runs can't tell them apart" : '';
  if (differed === 0) {
    return [...shared, ...facts, `Every run has the same trace without your change${alike}.`].join(' ');
  }

  const both = stillFailing === 0 ? 'both pass their checks' : 'fail the same checks';
  return [...facts, ...shared, `Your change and the original ${both}${alike}.`].join(' ');
}

/** Returns null if runs were compared, and no check differs. */
function describeChecks({ checks, runs, crashed }: ChangeJson): string | null {
  const count = (verdict: CheckJson['verdict']): number => checks.filter((each) => each.verdict === verdict).length;
  const [broken, fixed, gone] = [count('now fails'), count('now passes'), count('no longer reproduces')];
  const isOnlyDeparting = broken === 0 && count('departs from Zab') > 0;
  const effects = [
    ...(broken === 0 ? [] : [`breaks ${pluralize(broken, 'check')}`]),
    ...(fixed === 0 ? [] : [`fixes ${pluralize(fixed, 'check')}`]),
    ...(gone === 0 ? [] : [`no longer reproduces ${pluralize(gone, 'expected violation')}`]),
    ...(isOnlyDeparting ? ["departs from Zab's specification, which is no harm by itself"] : []),
  ];

  if (broken > 0) return `Your change ${joinWithAnd(effects)}.`;
  if (effects.length > 0) return `Nothing now fails. Your change ${joinWithAnd(effects)}.`;
  if (crashed > 0) {
    return `Inconclusive: ${pluralize(crashed, 'run')} crashed on both sides. Leave out --against to see why.`;
  }
  return runs === 0 ? 'Inconclusive: there were no runs to compare.' : null;
}

/** The table has the others. */
function describeMoves([first, ...others]: readonly MeasurementJson[], namesFile: boolean): string[] {
  if (first === undefined) return [];

  const move = isStandstill(first) ? 'falls to zero' : `is ${first.verdict}`;
  const more = others.length === 0 ? '' : `, and ${pluralize(others.length, 'other measurement')} moved too`;
  return [`With your change, ${escapeControlChars(describeSubject(first, namesFile))} ${move}${more}.`];
}

function describeFailedRequests({ requestCounts: { original, changed } }: ChangeJson): string[] {
  if (changed === null || changed.failed + (original?.failed ?? 0) === 0) return [];

  const own = `${formatCount(changed.failed)} of ${pluralize(changed.ended, 'request')} failed with your change`;
  if (original === null) return [`${own}, but the original doesn't count them.`];
  return [`${own}, and ${formatCount(original.failed)} of ${formatCount(original.ended)} with the original.`];
}

/** A script without expectations passes even if the change serves nobody. */
function isStandstill({ unit, original, changed }: MeasurementJson): boolean {
  return unit === 'per-second' && (original.lowest.value ?? 0) > 0 && changed.highest.value === 0;
}

function hasMoved({ verdict }: MeasurementJson): boolean {
  return verdict === 'higher' || verdict === 'lower';
}

function listNotes({ ok, runs, differed, measurements, skipped }: ChangeJson, moved: number): string[] {
  const same = measurements.length - moved;
  return [
    `Your change affected ${formatCount(differed)} of ${pluralize(runs, 'run')}.`,
    ...(same === 0 ? [] : [`${pluralize(same, 'measurement')} didn't move.`]),
    ...(moved > 0 && runs > 1 ? ['Measurements are medians (lowest to highest).'] : []),
    ...(runs === 1 ? ['One run may differ by chance, so add --seeds 1..20.'] : []),
    ...skipped.map((file) => `Skipped ${escapeControlChars(file)}, because a map or a problem has no runs to compare.`),
    ...(ok && differed > 0 ? [UNTESTED_NOTE] : []),
  ];
}

function describeSubject(row: Row, namesFile: boolean): string {
  const invariant = 'kind' in row && row.kind === 'invariant' ? findInvariant(row.name) : null;
  const name = invariant === null ? row.name : invariantLabel(invariant);
  const values = Object.entries(row.values).map(([variable, value]) => `${variable}=${value}`);
  const place = [...(namesFile ? [row.file] : []), ...values].join(' ');
  return place === '' ? name : `${place}: ${name}`;
}

function describeSide(row: Row, side: 'original' | 'changed'): string {
  if ('kind' in row) return row[side] === 0 ? 'passes' : `fails ${row[side]} of ${row.runs}`;

  const { lowest, median, highest } = row[side];
  const [low, middle, high] = [lowest, median, highest].map((figure) => formatFigure(figure, row.unit));
  return low === high ? `${middle}` : `${middle} (${low} to ${high})`;
}

function formatFigure({ value, isAtLeast }: FigureJson, unit: MeasurementJson['unit']): string {
  if (value === null) return 'no samples';

  const amount = unit === 'ms' ? formatAmount('us', value * 1000) : formatAmount(unit, value);
  return isAtLeast ? `at least ${amount}` : amount;
}
