/** Collects what helps a student to debug a failing run of an application. */

import { notesOf } from '../../actions/note.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { LAB_TEXT } from '../../text/labs.ts';

const PRINTS_MAX = 5;

export interface Clues {
  /** Only this file's prints and reads count, because the lab's own programs run too. */
  readonly studentFile: string;
  readonly prints: { readonly event: number; readonly text: string }[];
  readonly unknownFields: Set<string>;
  /** By client. A checker retries failed calls, so a function that always throws would look like one that hangs. */
  readonly lastErrors: Map<string, string>;
  hasProgramFailed: boolean;
}

export function makeClues(studentFile: string): Clues {
  return { studentFile, prints: [], unknownFields: new Set(), lastErrors: new Map(), hasProgramFailed: false };
}

export function collectClues(clues: Clues, record: EventRecord, names: NameLookup): void {
  for (const note of notesOf(record)) {
    if (note.type === 'program-failed') clues.hasProgramFailed = true;

    if (note.type === 'call-answered') {
      const client = names.node(record.node);
      clues.lastErrors.delete(client);
      if ('code' in note.outcome) clues.lastErrors.set(client, LAB_TEXT.lastAnswer(client, note.outcome.message));
    }

    // A print has no place if `console.log` itself is the callback, as in `catch(console.log)`.
    if (note.type === 'program-logged' && (note.place === null || note.place.file === clues.studentFile)) {
      clues.prints.push({
        event: record.id,
        text: LAB_TEXT.print(record.at, names.node(record.node), note.place, note.text),
      });
    }

    if (note.type === 'program-warned' && note.cause === 'stat-field' && note.place?.file === clues.studentFile) {
      clues.unknownFields.add(LAB_TEXT.warningAt(note.place, note.message));
    }
  }
}

export function lastPrints({ prints }: Clues, failureEvent: number): string[] {
  const earlier = prints.filter(({ event }) => event <= failureEvent);
  return earlier.slice(-PRINTS_MAX).map(({ text }) => text);
}

export function lastError({ hasProgramFailed, lastErrors }: Clues): string[] {
  return hasProgramFailed ? [] : [...lastErrors.values()].slice(-1);
}
