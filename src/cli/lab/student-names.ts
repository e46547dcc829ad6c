/** Works out students' names from the names of their files and directories. */

import { createHash } from 'node:crypto';
import { basename } from 'node:path';

/** Moodle's "Download all submissions" starts each name with the student's name and participant number. */
const MOODLE_NAME = /^(.*)_(\d+)_assignsubmission_[a-z]+/s;

export interface MoodleParticipant {
  readonly name: string;
  readonly number: string;
}

export function parseMoodleName(text: string): MoodleParticipant | null {
  const [, name, number] = MOODLE_NAME.exec(text) ?? [];
  return name === undefined || number === undefined ? null : { name, number };
}

/**
 * Canvas names an upload NAME_[LATE_]USERID_FILEID_FILENAME. Anonymous grading replaces the name and the user ID by
 * `anon_` and five characters. A typed entry or a link has no file ID.
 */
const CANVAS_USER = String.raw`(?:(?:LATE_|late_)?(anon)_(?:LATE_|late_)?([A-Za-z\d]{5})|(.+?)_(?:LATE_|late_)?(\d{3,}))`;
const CANVAS_UPLOAD = new RegExp(String.raw`^${CANVAS_USER}_(?:(\d{3,})_(.+)|(?:text|link)\.html)$`, 's');

/** What browsers and Canvas add to a name that's taken: ` (1)`, `-1`, or a UUID. */
const COPY_SUFFIX = /( ?\(\d+\)|-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|-\d+){1,2}(?=\.\w+$)/i;

export const withoutCopySuffix = (name: string): string => name.replace(COPY_SUFFIX, '');

export interface CanvasUpload {
  readonly user: string;
  /** Later uploads have higher IDs. */
  readonly fileId: number;
  /** The student's name for the file, perhaps with a suffix. */
  readonly fileName: string;
}

export function parseCanvasName(text: string): CanvasUpload | null {
  const [, anonymous, anonymousId, name = anonymous, id = anonymousId, fileId = '0', fileName = text] =
    CANVAS_UPLOAD.exec(text) ?? [];
  return name === undefined ? null : { user: `${name}_${id}`, fileId: Number(fileId), fileName };
}

const originalFileName = (name: string): string => parseCanvasName(name)?.fileName ?? name;

/** The name for a table of `all` students. Participants with the same name keep their numbers. */
export function displayName(student: string, all: readonly string[]): string {
  const own = parseMoodleName(student);
  if (own === null) return student;
  const isShared = all.map(parseMoodleName).some((other) => other?.name === own.name && other.number !== own.number);
  return isShared ? `${own.name} (participant ${own.number})` : own.name;
}

/** File systems allow 255 bytes, and the longest suffix needs the rest. */
const STEM_BYTES_MAX = 180;
// oxlint-disable-next-line no-control-regex -- file systems refuse these
const FORBIDDEN_IN_FILE_NAME = process.platform === 'win32' ? /[\0-\x1f<>:"|?*]/ : /\0/;

/** The start of the names of a student's files under `--out`. */
export function fileStem({ student, lab }: { readonly student: string; readonly lab: string }): string {
  if (Buffer.byteLength(student) <= STEM_BYTES_MAX && !FORBIDDEN_IN_FILE_NAME.test(student)) return `${student}-${lab}`;
  const start = student.replaceAll(/[^\w -]/g, '').slice(0, 100);
  return `${start}-${createHash('sha256').update(student).digest('hex').slice(0, 8)}-${lab}`;
}

/** Returns the name that tells a lab 7 program's language, without what a course system or an editor has added. */
export function programFileName(file: string): string {
  return originalFileName(basename(file))
    .toLowerCase()
    .replace(/\.txt$/, '');
}
