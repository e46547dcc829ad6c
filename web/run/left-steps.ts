/**
 * Keeps a link to each step of a lesson as the reader left it. The links are in the browser's history entry, so they
 * outlast a reload and a visit to another page, but aren't shared with the address.
 */
import type { RunLink } from '../../src/scenario/link.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { readEntry, writeEntry } from '../browser/history-entry.ts';
import type { LessonProgress } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { currentLink } from './current-link.ts';
import { loadRun } from './load-run.ts';
import { linkedRun } from './open-link.ts';
import type { Turn } from './queue.ts';

const FIELD = 'leftSteps';

/** Saves the shown step, and forgets the later ones, because the reader is about to play them anew. */
export async function saveLatestStep(turn: Turn, { beat }: LessonProgress): Promise<void> {
  const link = await writeFragment(currentLink());
  turn.signal.throwIfAborted();
  writeLink(readLinks().slice(0, beat), beat, link);
}

/** Saves the shown step for a reader who goes back from it. A step that's still open will begin again. */
export async function saveFollowingStep(turn: Turn, { beat, phase }: LessonProgress): Promise<void> {
  const link = phase === 'over' ? await writeFragment(currentLink()) : '';
  turn.signal.throwIfAborted();
  writeLink(readLinks(), beat, link);
}

/** Shows a saved step, and resolves to whether there was one. */
export async function reopenStep(turn: Turn, beat: number): Promise<boolean> {
  const read = await readFragment(readLinks()[beat] ?? '');
  if (read === null) return false;

  // The lesson's author may have edited it since.
  const options = linkedRun(read.link);
  return options.text === getState().scenario.text && loadRun(turn, options);
}

/** Shows the saved step after this one, unless the reader has changed this one since. Resolves to whether it did. */
export async function reopenFollowingStep(turn: Turn, { beat }: LessonProgress): Promise<boolean> {
  const saved = await readFragment(readLinks()[beat] ?? '');
  turn.signal.throwIfAborted();
  return saved !== null && stepKeyOf(saved.link) === stepKeyOf(currentLink()) && reopenStep(turn, beat + 1);
}

/** Leaves out later steps' actions, which a run still has after Back. */
function stepKeyOf({ lesson, event, clicks }: RunLink): string {
  return JSON.stringify([lesson, event, clicks.filter(({ after }) => after < (event ?? 0)).map(({ line }) => line)]);
}

function writeLink(links: string[], beat: number, link: string): void {
  links[beat] = link;
  writeEntry(FIELD, links.join(' '));
}

/** Returns the links by beat. A step that wasn't saved has an empty one, or none. */
function readLinks(): string[] {
  const links = readEntry(FIELD);
  return typeof links === 'string' ? links.split(' ') : [];
}
