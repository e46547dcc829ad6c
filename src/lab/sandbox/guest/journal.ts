/** Lists what an async function does. Stacks are slow to take, so it's on only while a failure is being explained. */
import type { CodeAct } from '../../sandboxed-code.ts';

export type JournalEntry = CodeAct & { readonly turn: number; readonly stack: string };

/** A loop must not use up the memory. */
const ENTRIES_MAX = 2000;
const PRINTS_PER_TURN_MAX = 5;

export const journal = { isOn: false, turn: 0, entries: [] as JournalEntry[] };

export const takeStack = (): string => (journal.isOn ? String(new Error('here').stack) : '');

export const addEntry = (act: CodeAct, stack = takeStack()): void => {
  if (!journal.isOn || journal.entries.length === ENTRIES_MAX) return;

  const { turn, entries: list } = journal;
  const prints = list.slice(-PRINTS_PER_TURN_MAX).filter((each) => each.kind === 'print' && each.turn === turn);
  if (act.kind === 'print' && prints.length === PRINTS_PER_TURN_MAX) list.splice(-PRINTS_PER_TURN_MAX, 1);
  list.push({ ...act, turn, stack });
};
