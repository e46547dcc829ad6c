/** A cut between two groups of machines takes one action for each direction of each link, but is told once. */

import type { EventNote } from '../../actions/note.ts';
import { joinFirstFew } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { lastingText } from './ensemble.ts';

type Direction = readonly [from: string, to: string];

export interface LinkChange {
  readonly direction: Direction;
  /** What the links are now, such as `cut for 5 s`. */
  readonly state: string;
}

/** Returns null unless the note is about a cut or a mend that changed something. */
export function findLinkChange(note: EventNote | null | undefined, names: NameLookup): LinkChange | null {
  if (note?.type !== 'acted' || !note.applied || note.upshot === 'already') return null;

  const { action } = note;
  if (action.type !== 'cut' && action.type !== 'mend') return null;
  const state = action.type === 'cut' ? `cut${lastingText(action)}` : 'restored';
  return { direction: [names.node(action.from), names.node(action.to)], state };
}

/** Returns a phrase such as `from s1 and s2 to s4`; null unless these are all the links between two groups, and several. */
export function describeSides(directions: readonly Direction[]): string | null {
  const [first] = directions;
  if (first === undefined) return null;

  const senders = new Set(directions.flatMap(([from, to]) => (to === first[1] ? from : [])));
  const receivers = new Set(directions.flatMap(([from, to]) => (from === first[0] ? to : [])));
  const count = (a: Set<string>, b: Set<string>): number =>
    new Set(directions.filter(([from, to]) => a.has(from) && b.has(to)).map(String)).size;
  const links = senders.size * receivers.size;
  const [there, back] = [count(senders, receivers), count(receivers, senders)];
  if (links === 1 || there !== links || (back !== 0 && back !== links) || there + back !== directions.length) {
    return null;
  }

  const list = (names: Set<string>): string =>
    joinFirstFew([...names].sort((a, b) => a.length - b.length || compareText(a, b)));
  return `${back === 0 ? '' : 'both ways '}from ${list(senders)} to ${list(receivers)}`;
}

/** Replaces neighboring lines that change all the links between two groups at one instant by a single line. */
export function foldLinkChanges<Line extends { readonly at: number; readonly text: string }>(
  lines: readonly Line[],
  changeOf: (line: Line) => LinkChange | null,
): Line[] {
  const runs: { readonly lines: [Line, ...Line[]]; readonly changes: LinkChange[] }[] = [];
  for (const line of lines) {
    const change = changeOf(line);
    const run = runs.at(-1);
    if (change !== null && run?.changes[0]?.state === change.state && run.lines[0].at === line.at) {
      run.lines.push(line);
      run.changes.push(change);
    } else runs.push({ lines: [line], changes: change === null ? [] : [change] });
  }

  return runs.flatMap(({ lines: own, changes }) => {
    const sides = describeSides(changes.map(({ direction }) => direction));
    return sides === null ? own : { ...own[0], text: `the links are ${changes[0]?.state} ${sides}` };
  });
}
