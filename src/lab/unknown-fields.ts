/**
 * Names the fields that a student's functions read although an argument or a Stat doesn't have them. The sandbox
 * doesn't check types.
 */

import { closestMatch } from '../base/text.ts';
import { describeUnknownStatField, locateFieldRead } from '../library/client/stat-fields.ts';
import { LAB_TEXT } from '../text/labs.ts';
import { isStudentError } from './check-answers.ts';
import type { SandboxedCode, UnknownArgumentField, UnknownField } from './sandboxed-code.ts';

const FIELDS_MAX = 3;

export function describeUnknownFields(code: SandboxedCode, source: string): string[] {
  try {
    return [...new Set(code.findUnknownFields().flatMap((read) => describeField(read, source) ?? []))].slice(
      0,
      FIELDS_MAX,
    );
  } catch (error) {
    if (isStudentError(code, error)) return []; // it exceeds a limit, which its grade already says
    throw error;
  }
}

function describeField(read: UnknownField, source: string): string | null {
  if ('caller' in read) return describeArgumentField(read);

  const mistake = describeUnknownStatField(read.field, read.known);
  return mistake === null ? null : LAB_TEXT.warningAt(locateFieldRead(read.place, source, read.field), mistake);
}

function describeArgumentField({ caller, field, known }: UnknownArgumentField): string {
  const [containing] = known
    .filter((name) => field.length > 2 && name.toLowerCase().includes(field.toLowerCase()))
    .toSorted((a, b) => a.length - b.length);
  return LAB_TEXT.unknownField(caller, field, containing ?? closestMatch(field, known), known);
}
