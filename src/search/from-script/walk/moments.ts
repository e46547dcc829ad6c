/**
 * Names the places at which a walk can inject a fault. A site is a line that makes a request or a call, for one group
 * of clients. A moment is a site plus what the program was reacting to, such as "line 37 returned NODEEXISTS".
 */

import type { EventNote } from '../../../actions/note.ts';
import { errorOf } from '../../../zookeeper/client/sequence.ts';
import { isWrite, type Operation } from '../../../zookeeper/server/protocol.ts';
import type { ApplicationProcess } from '../application-faults.ts';

export type Moment = {
  readonly process: ApplicationProcess;
  /** The site without a request's znodes. */
  readonly step: string;
  /** Whether the line is Zablab's, and not the application's. */
  readonly isInHelper: boolean;
  readonly site: string;
  /** The site, or the key if the program is handling a refusal, which is other code than the usual way there. */
  readonly branch: string;
  readonly key: string;
  /** Tells apart the same moment in another process, or with data of another shape. */
  readonly variant: string;
} & (
  | { readonly kind: 'call'; readonly peer: string }
  | { readonly kind: 'read' | 'write'; readonly op: Operation['op']; readonly znodes: readonly string[] }
);

/** The last thing that a process learned. */
export interface Cause {
  readonly text: string;
  readonly at: number;
  /** `refusal`: a server has rejected the request. `error`: any other failure. */
  readonly kind: 'news' | 'error' | 'refusal';
}

export interface FinishedWrite {
  readonly process: ApplicationProcess;
  readonly site: string;
  /** Its process and line. */
  readonly author: string;
  readonly znodes: readonly string[];
  readonly isRefused: boolean;
}

/** The process that recorded a note, and the lines of the requests and calls that are under way. */
export interface NoteSource {
  readonly process: ApplicationProcess;
  readonly lines: ReadonlyMap<number, string>;
  readonly now: number;
}

/** A program that acts later than this is reacting to a timer. */
const REACTION_US = 1000;
const SHAPE_LENGTH = 80;

/** Returns null unless the note is a program's request or call. */
export function readMoment(note: EventNote, source: NoteSource, cause: Cause | undefined): Moment | null {
  if (note.type !== 'call-sent' && note.type !== 'client-invoked') return null;
  const { process, lines, now } = source;
  if (note.type === 'client-invoked' && !lines.has(note.call)) return null;

  // A retry may come long after its error.
  const reason = cause !== undefined && (cause.kind !== 'news' || now - cause.at <= REACTION_US) ? cause : null;
  const ownFiles = Object.keys(process.program?.files ?? {});
  const isInHelper = !ownFiles.some((file) => lines.get(note.call)?.startsWith(`${file}:`));
  const name = (subject: string, data: string) => {
    const site = siteOf(source, note.call, subject);
    const key = `${site} after ${reason?.text ?? ''}`;
    const branch = reason?.kind === 'refusal' ? key : site;
    const step = note.type === 'call-sent' ? site : siteOf(source, note.call, note.operation.op);
    return { process, step, isInHelper, site, branch, key, variant: `${process.name} ${shapeOf(data)}` };
  };

  // One wrapper's line may send every call, so the message belongs to the site.
  if (note.type === 'call-sent') {
    const { peer, message } = note;
    return { ...name(`${shapeOf(peer)} ${firstWords(message)}`, message), kind: 'call', peer };
  }

  const { operation } = note;
  return {
    ...name(subjectOf(operation), dataOf(operation)),
    kind: isWrite(operation) ? 'write' : 'read',
    op: operation.op,
    znodes: listZnodes(operation),
  };
}

/** Returns null unless the program learns something from the note. */
export function readCause(note: EventNote, { lines, now: at }: NoteSource): Cause | null {
  switch (note.type) {
    case 'client-returned': {
      const error = errorOf(note);
      const failure = note.zxid < 0 ? 'error' : 'refusal';
      return { text: `${lines.get(note.call)} ${error}`, at, kind: error === 'OK' ? 'news' : failure };
    }
    case 'call-ended': {
      const { outcome } = note;
      const result = 'code' in outcome ? outcome.code : firstWords(outcome.reply);
      return { text: `${lines.get(note.call)} ${result}`, at, kind: 'code' in outcome ? 'error' : 'news' };
    }
    case 'call-received':
      return { text: `call ${firstWords(note.message)}`, at, kind: 'news' };
    case 'client-event':
      return { text: note.event, at, kind: 'news' };
    case 'program-started':
      return { text: 'start', at, kind: 'news' };
    default:
      return null;
  }
}

/** Returns null unless the note is a server's answer to a write. */
export function readFinishedWrite(note: EventNote, source: NoteSource): FinishedWrite | null {
  if (note.type !== 'client-returned' || !isWrite(note.operation) || note.zxid < 0) return null;
  return {
    process: source.process,
    site: siteOf(source, note.call, subjectOf(note.operation)),
    author: `${source.process.name} ${source.lines.get(note.call)}`,
    znodes: listZnodes(note.operation),
    isRefused: errorOf(note) !== 'OK',
  };
}

/** Whether the write changes one of these znodes, or its list of children. */
export function touches(write: FinishedWrite, znodes: readonly string[]): boolean {
  return write.znodes.some((path) => znodes.includes(path) || znodes.includes(parentOf(path)));
}

/** Also counts their parents and siblings. Znodes under the root have nothing to do with each other. */
export function touchesFamily(write: FinishedWrite, znodes: readonly string[]): boolean {
  return touches(write, [...znodes, ...znodes.map(parentOf).filter((parent) => parent !== '')]);
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

function siteOf({ process, lines }: NoteSource, call: number, subject: string): string {
  return `${process.group ?? process.name} ${lines.get(call)} ${subject}`;
}

function subjectOf(operation: Operation): string {
  return `${operation.op} ${shapeOf(listZnodes(operation).join())}`;
}

/** Leaves out long numbers, because sequence numbers and session IDs differ from run to run. */
function listZnodes(operation: Operation): string[] {
  if ('ops' in operation) return operation.ops.flatMap(listZnodes);
  return 'path' in operation && operation.path !== null ? [operation.path.replace(/\d[\da-fx]{3,}/g, '')] : [];
}

function dataOf(operation: Operation): string {
  if ('ops' in operation) return operation.ops.map(dataOf).join();
  return 'data' in operation ? String(operation.data) : '';
}

function shapeOf(text: string): string {
  return text
    .slice(0, 4 * SHAPE_LENGTH)
    .replace(/\d[\da-fx-]*/g, '')
    .slice(0, SHAPE_LENGTH);
}

function firstWords(json: string): string {
  const words = json.slice(0, SHAPE_LENGTH).match(/\b[a-z]+\b/gi) ?? [];
  return words.slice(0, 2).join(' ');
}
