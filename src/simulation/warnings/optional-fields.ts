/** The fields that only some notes of a type have. A check may ask for one of them to say that it never occurs. */

import type { EventNote } from '../../actions/note.ts';

type NoteOfType<Type, Note = EventNote> = Note extends { readonly type: infer Own }
  ? Type extends Own
    ? Note
    : never
  : never;
type FieldOf<Note> = Note extends unknown ? keyof Note & string : never;
type OptionalFieldOf<Note, Field = FieldOf<Note>> = Field extends string
  ? [Note] extends [Record<Field, unknown>]
    ? never
    : Field
  : never;
type OptionalField = { [Type in EventNote['type']]: `${Type} ${OptionalFieldOf<NoteOfType<Type>>}` }[EventNote['type']];

/** Omitting one is a compile error. */
const OPTIONAL_FIELDS: Readonly<Record<OptionalField, true>> = {
  'acted backoffUs': true,
  'acted isEnding': true,
  'acted isProlonging': true,
  'acted packets': true,
  'acted remedy': true,
  'acted sparesLinks': true,
  'client-registration error': true,
  'client-returned isConnect': true,
  'client-state reply': true,
  'epoch-acked quorum': true,
  'handler-closed limit': true,
  'left-role limit': true,
  'log-synced isSkipped': true,
  'node-added voters': true,
  'node-down lastsUs': true,
  'node-paused lastsUs': true,
  'packet-dropped rule': true,
  'recovered bytes': true,
  'request-too-long restoresWatches': true,
  'session-expired isByLearner': true,
  'session-expired isForced': true,
  'session-expired isLate': true,
  'snapshot-installed bytes': true,
  'sync-plan bytes': true,
  'sync-plan releaseMode': true,
};

export function isOptionalField(note: string, field: string): boolean {
  return Object.hasOwn(OPTIONAL_FIELDS, `${note} ${field}`);
}
