/** What a search learns about an application's programs, besides violations. */

import { joinWithAnd } from '../../base/english.ts';
import { formatWarning, programWarning } from '../../simulation/warnings/warning.ts';

export interface ProgramFindings {
  /** The assertions that no run reached, each as `file:line`. */
  readonly unreached: readonly string[];
  /** One for each line and cause. */
  readonly warnings: readonly { readonly key: string; readonly text: string }[];
  /**
   * The terms of `always` and `eventually` that matched nothing in any run. `text` is the warning, if that's
   * suspicious.
   */
  readonly unmatched?: readonly { readonly key: string; readonly text: string | null }[] | undefined;
  /** Whether the application could have stopped working without a violation. */
  readonly isProgressUnchecked?: boolean | undefined;
}

const UNCHECKED_PROGRESS =
  'Progress wasn\'t checked, so a deadlock would pass. To check it, wrap each piece of work in zk.measure(), or add an "eventually" condition.';

export function mergeFindings(all: readonly (ProgramFindings | undefined)[]): ProgramFindings | undefined {
  const known = all.filter((each) => each !== undefined);
  const [first] = known;
  if (first === undefined) return undefined;

  const unmatched = (first.unmatched ?? []).flatMap((term) => {
    const inEach = known.map((each) => each.unmatched?.find(({ key }) => key === term.key));
    return inEach.includes(undefined) ? [] : (inEach.find((each) => each?.text !== null) ?? term);
  });

  return {
    unreached: first.unreached.filter((line) => known.every(({ unreached }) => unreached.includes(line))),
    warnings: known
      .flatMap(({ warnings }) => warnings)
      .filter(({ key }, i, list) => i === list.findIndex((each) => each.key === key)),
    ...(unmatched.length > 0 && { unmatched }),
    ...(known.some((each) => each.isProgressUnchecked === true) && { isProgressUnchecked: true }),
  };
}

/**
 * An assertion may guard a case that can't happen, so that line is neutral. A search that isn't clean ended too early
 * to have one.
 */
export function describeFindings(findings: ProgramFindings | undefined, isClean: boolean): string[] {
  const { unreached = [], warnings = [], unmatched = [], isProgressUnchecked = false } = findings ?? {};
  const line = `No run reached the ${unreached.length === 1 ? 'assertion' : 'assertions'} at ${joinWithAnd(unreached)}.`;
  return [
    ...(isClean && isProgressUnchecked ? [UNCHECKED_PROGRESS] : []),
    ...(isClean && unreached.length > 0 ? [line] : []),
    ...[...warnings, ...(isClean ? unmatched : [])].flatMap(({ text }) =>
      text === null ? [] : formatWarning(programWarning(text)),
    ),
  ];
}
