/** Collects the programs' warnings, one for each line and cause. */

import type { ProgramNote } from '../../programs/note.ts';
import type { ProgramWarning } from '../../programs/program.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import { atLine, describeProgramWarning } from '../../text/narration/programs.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';

export interface OpenWarning extends ProgramWarning {
  /** A client's group, or else its name. */
  readonly who: string;
  /** How often it was given and not withdrawn. */
  readonly count: number;
}

export function followProgramWarnings(
  open: readonly OpenWarning[],
  note: Extract<ProgramNote, { readonly type: 'program-warned' }>,
  who: string,
): readonly OpenWarning[] {
  const { cause, message, place, isWithdrawn } = note;
  const known = open.find((each) => each.who === who && warningKey(each) === warningKey(note));
  if (known === undefined) return isWithdrawn ? open : [...open, { cause, message, place, who, count: 1 }];
  return open
    .map((each) => (each === known ? { ...each, count: each.count + (isWithdrawn ? -1 : 1) } : each))
    .filter(({ count }) => count > 0);
}

/** Leaves out the rejection that I-APP reports, which it can do only once the run `isJudged` at its end. */
export function listProgramWarnings(
  { monitor, ensemble }: ScenarioSimulation,
  isJudged: boolean,
): readonly OpenWarning[] {
  const { programWarnings } = monitor.outcome.account;
  if (!isJudged || !programWarnings.some(({ cause }) => cause === 'rejection')) return programWarnings;

  const reported = finalPropertyReports(monitor.checker, ensemble).flatMap(({ violation }) =>
    violation?.property === 'I-APP' && violation.kind === 'rejection' ? atLine(violation.operands.place) : [],
  );
  return programWarnings.filter(({ cause, place }) => cause !== 'rejection' || !reported.includes(atLine(place)));
}

/** Leaves out the message, which may contain data. */
export function warningKey({ cause, place }: ProgramWarning): string {
  return cause + atLine(place);
}

export function describeOpenWarning(warning: OpenWarning): string {
  return `${warning.who} ${describeProgramWarning(warning)}`;
}
