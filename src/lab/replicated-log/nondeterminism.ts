/** Finds where two runs of the same plan first differ. */

import { compareText } from '../../base/text.ts';
import { describeInput } from './narration.ts';
import type { RunEntry, RunOutcome } from './state.ts';

export interface RunDifference {
  readonly entry: number;
  /** A sentence, followed by lines to show as they are. */
  readonly text: string;
}

const SHOWN_ACTIONS_MAX = 6;
const ACTION_LENGTH_MAX = 160;

const responseOf = (entry: RunEntry | undefined): readonly string[] => entry?.response ?? [];

export function findFirstDifference(one: RunOutcome, other: RunOutcome): RunDifference {
  const found = one.entries.findIndex(
    (each, id) => responseOf(each).join('\n') !== responseOf(other.entries[id]).join('\n'),
  );
  const entry = found === -1 ? one.entries.length - 1 : found;
  const first = responseOf(one.entries[entry]);
  const second = responseOf(other.entries[entry]);
  const isOrderOnly = found !== -1 && sortedTokens(first) === sortedTokens(second);
  const same = Math.max(
    0,
    [...first, ''].findIndex((action, i) => action !== second[i]),
  );

  const column = Math.max(
    0,
    (first[same] ?? '').split('').findIndex((character, i) => character !== second[same]?.[i]),
  );

  const quote = (title: string, actions: readonly string[]): string[] => [
    `${title}${same === 0 ? '' : `, from action ${same + 1}`}:`,
    ...(actions.length === same ? ['  (nothing)'] : []),
    ...actions.slice(same, same + SHOWN_ACTIONS_MAX).map((action, i) => `  ${excerpt(action, i === 0 ? column : 0)}`),
  ];

  const cause = isOrderOnly
    ? 'Only the order differs, so the likely cause is iterating over a map or a set. Go randomizes that order, so iterate over a slice or sorted keys instead.'
    : 'Look for random numbers, the real clock, threads, or iteration over a map or a set.';
  const at = ((one.entries[entry]?.at ?? 0) / 1_000_000).toFixed(4);
  const sentence = `The same run gave two different responses at ${at} s, when ${describeInput(one, entry)}. ${cause}`;
  return { entry, text: [sentence, ...quote('First response', first), ...quote('Second response', second)].join('\n') };
}

/** Splits at the punctuation of JSON, so that a list in another order counts as well as actions in another order. */
function sortedTokens(actions: readonly string[]): string {
  return actions
    .join()
    .split(/[[\]{},]/)
    .toSorted(compareText)
    .join();
}

function excerpt(text: string, column: number): string {
  const from = column < ACTION_LENGTH_MAX - 20 ? 0 : column - ACTION_LENGTH_MAX / 2;
  return `${from > 0 ? '...' : ''}${text.slice(from, from + ACTION_LENGTH_MAX)}${text.length > from + ACTION_LENGTH_MAX ? '...' : ''}`;
}
