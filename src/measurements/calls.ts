/** Keeps what the clients sent and got back, in a lesson that draws a history. */

import type { EventNote } from '../actions/note.ts';
import type { EventRecord } from '../kernel/world.ts';

type Note<Type> = Extract<EventNote, { readonly type: Type }>;

export interface CallNote {
  readonly event: number;
  readonly node: number;
  readonly note: Note<'client-invoked' | 'client-returned'>;
}

/** Beyond this, a list is incomplete. Each note copies it, so that checkpoints can share it. */
export const CALL_NOTES_MAX = 2000;

/** Returns the list to use from now on. */
export function keepCallNote(
  notes: readonly CallNote[],
  { id, node }: EventRecord,
  note: EventNote,
): readonly CallNote[] {
  const isCall = note.type === 'client-invoked' || note.type === 'client-returned';
  return isCall && notes.length < CALL_NOTES_MAX ? [...notes, { event: id, node, note }] : notes;
}
