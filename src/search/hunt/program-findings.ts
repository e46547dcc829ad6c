/** What a search learns about an application's programs, besides violations. */

import { formatCount, joinWithAnd, pluralize } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import { formatWarning, programWarning } from '../../simulation/warnings/warning.ts';

/** A line of a program that writes to ZooKeeper. */
export interface WritingLine {
  /** As `file:line`. */
  readonly line: string;
  readonly times: number;
  readonly hasLostConnection: boolean;
}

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
  /** Missing if some of the runs are from a saved hunt that didn't record them. */
  readonly writes?: readonly WritingLine[] | undefined;
  /** The number of walks. Missing if there were none. */
  readonly walks?: number | undefined;
  /** Whether the application could have stopped working without a violation. */
  readonly isProgressUnchecked?: boolean | undefined;
}

const UNCHECKED_PROGRESS =
  'Progress wasn\'t checked, so a deadlock would pass. To check it, wrap each piece of work in zk.measure(), or add an "eventually" condition.';

const NO_WALKS = "No walks finished. They combine faults at your program's lines, and need a longer search.";

/** The most lines about what a search didn't try. */
const UNTRIED_LINES_MAX = 3;

export function mergeFindings(all: readonly (ProgramFindings | undefined)[]): ProgramFindings | undefined {
  const known = all.filter((each) => each !== undefined);
  const [first] = known;
  if (first === undefined) return undefined;

  const unmatched = (first.unmatched ?? []).flatMap((term) => {
    const inEach = known.map((each) => each.unmatched?.find(({ key }) => key === term.key));
    return inEach.includes(undefined) ? [] : (inEach.find((each) => each?.text !== null) ?? term);
  });

  const walks = known.reduce((sum, each) => sum + (each.walks ?? 0), 0);
  return {
    unreached: first.unreached.filter((line) => known.every(({ unreached }) => unreached.includes(line))),
    warnings: known
      .flatMap(({ warnings }) => warnings)
      .filter(({ key }, i, list) => i === list.findIndex((each) => each.key === key)),
    ...(unmatched.length > 0 && { unmatched }),
    ...(known.every(({ writes }) => writes !== undefined) && { writes: sumWrites(known) }),
    ...(walks > 0 && { walks }),
    ...(known.some((each) => each.isProgressUnchecked === true) && { isProgressUnchecked: true }),
  };
}

function sumWrites(all: readonly ProgramFindings[]): WritingLine[] {
  const sums = new Map<string, WritingLine>();
  for (const { line, times, hasLostConnection } of all.flatMap(({ writes = [] }) => writes)) {
    const sum = sums.get(line) ?? { times: 0, hasLostConnection: false };
    sums.set(line, { line, times: sum.times + times, hasLostConnection: sum.hasLostConnection || hasLostConnection });
  }
  return [...sums.values()].sort((a, b) => compareText(a.line, b.line));
}

/**
 * An assertion may guard a case that can't happen, so that line is neutral. A search that isn't clean ended too early
 * to have one.
 */
export function describeFindings(findings: ProgramFindings | undefined, isClean: boolean): string[] {
  const { warnings = [], unmatched = [], isProgressUnchecked = false } = findings ?? {};
  return [
    ...(isClean && isProgressUnchecked ? [UNCHECKED_PROGRESS] : []),
    ...(isClean && findings !== undefined ? describeUntried(findings) : []),
    ...[...warnings, ...(isClean ? unmatched : [])].flatMap(({ text }) =>
      text === null ? [] : formatWarning(programWarning(text)),
    ),
  ];
}

/** Says if no walks ran, and names the unreached assertions and the rarest writes that never lost their connection. */
function describeUntried({ unreached, writes, walks }: ProgramFindings): string[] {
  const assertions = `No run reached the ${unreached.length === 1 ? 'assertion' : 'assertions'} at ${joinWithAnd(unreached)}.`;
  const undisturbed = (writes ?? [])
    .filter(({ hasLostConnection }) => !hasLostConnection)
    .toSorted((a, b) => a.times - b.times)
    .map(({ line, times }) => {
      const count = times === 1 ? 'once' : `${formatCount(times)} times`;
      return `${line} ran ${count}, and never lost its connection.`;
    });

  const lines = [
    ...(writes !== undefined && walks === undefined ? [NO_WALKS] : []),
    ...(unreached.length > 0 ? [assertions] : []),
    ...undisturbed,
  ];
  if (lines.length > 0 || walks === undefined) return lines.slice(0, UNTRIED_LINES_MAX);

  return [`After ${pluralize(walks, 'walk')}, other combinations of faults are still untried.`];
}
