/**
 * File of a recorded session, with one JSON object per line. The first describes the served ensemble. Each further line
 * is an input; the last holds the number of events and the hash of their trace. A replay needs no clocks or sockets.
 */

import { z } from 'zod';
import type { Action } from '../actions/action.ts';
import { predates } from '../base/version.ts';
import { MEANINGS_SINCE } from '../scenario/former/meanings-version.ts';
import { convertStoredText } from '../scenario/former/stored-text.ts';
import { InputError } from '../scenario/input-error.ts';
import { RECORDING_FORMAT } from '../scenario/recording-format.ts';
import { defaultsToSimpleTiming, withSimpleTiming } from '../scenario/timing.ts';
import { parseRecordedAction } from './recording-actions.ts';

/** Overrides of fields in ZooConfig and ServerConfig. */
const settings = z.record(
  z.string(),
  z.union([z.number(), z.boolean(), z.string(), z.null(), z.array(z.string()).readonly()]),
);

const sessionHead = z.object({
  format: z.literal(RECORDING_FORMAT),
  /** In version 1, servers have every feature, whatever their preset. */
  formatVersion: z.literal([1, 2]),
  /** Version of Zablab that recorded the session. Another version may run it differently. */
  version: z.string(),
  /** Name of the scenario's file, for error messages. */
  file: z.string(),
  /** Text of the scenario. */
  scenario: z.string(),
  /** Overrides of the scenario's settings; null to use the scenario's own. */
  seed: z.string().nullable(),
  preset: z.string().nullable(),
  mutations: z.array(z.string()).nullable(),
  /** Wall-clock time at the start, in microseconds since 1970. */
  startUs: z.int(),
  zoo: settings,
  server: settings,
  /** Name of the real server, if one took part. */
  real: z.string().optional(),
  /** Applications, in the order of their endpoints. Absent in recordings from before they had any. */
  apps: z.array(z.string().min(1)).optional(),
  /** Set if the applications were programs of `zablab/node`. */
  runsApps: z.literal(true).optional(),
  /**
   * Set if the network and the disks took as long as in a simulated run, instead of being as fast as loopback and a RAM
   * disk.
   */
  hasSimulatedTiming: z.literal(true).optional(),
});

export type RecordingHeader = z.output<typeof sessionHead>;

const inputEntry = z.object({ after: z.int().min(0), at: z.int().min(0), action: z.unknown().transform(parseAction) });
const sessionEnd = z.object({ events: z.int().min(0), traceHash: z.string() });

export type RecordingEnd = z.output<typeof sessionEnd>;

/**
 * Recorded action of a client or user. `after` is the id of the preceding event, and `at` the time on the servers'
 * clocks in microseconds.
 */
export interface RecordedInput {
  readonly after: number;
  readonly at: number;
  readonly action: Action;
}

export interface RecordedRun {
  readonly head: RecordingHeader;
  readonly inputs: readonly RecordedInput[];
  /** Last line of the file; null if the recording was interrupted. */
  readonly end: RecordingEnd | null;
}

export function createRecordingHeader(head: Omit<RecordingHeader, 'format' | 'formatVersion'>): RecordingHeader {
  return { format: RECORDING_FORMAT, formatVersion: 2, ...head };
}

/** Parses a session file. An incomplete last line, left by a crash, is ignored. Throws InputError. */
export function parseRecording(text: string, file: string): RecordedRun {
  const lines = text.split('\n');
  const rest = lines.pop() ?? ''; // text after the last newline: empty, or a line that a crash cut off
  const head = convertHeader(read(sessionHead, lines[0] ?? rest, { file, line: 1 }));
  const inputs: RecordedInput[] = [];
  let end: RecordingEnd | null = null;
  for (const [i, line] of lines.entries()) {
    if (i === 0) continue;
    if (end !== null) {
      throw new InputError({ file, line: i + 1, column: 1 }, 'unexpected line after the end of the recording');
    }
    if (line.startsWith('{"events"')) end = read(sessionEnd, line, { file, line: i + 1 });
    else inputs.push(parseInputLine(line, inputs.at(-1), { file, line: i + 1 }));
  }

  return { head, inputs, end };
}

/** The largest value of jute.maxbuffer, which is a Java int. */
const REQUEST_BYTES_MAX = 0x7fff_ffff;

/** A header from before 0.4 has no limit on requests, and the default one could refuse a recorded request. */
function withRequestLimit(head: RecordingHeader): RecordingHeader {
  return predates(head.version, '0.4.0') ? { ...head, zoo: { juteMaxBuffer: REQUEST_BYTES_MAX, ...head.zoo } } : head;
}

function withRecordedTiming(head: RecordingHeader): RecordingHeader {
  return defaultsToSimpleTiming(head.version) ? { ...head, scenario: withSimpleTiming(head.scenario) } : head;
}

function withRecordedMeanings(head: RecordingHeader): RecordingHeader {
  if (!predates(head.version, MEANINGS_SINCE)) return head;

  const { text, seed } = convertStoredText(head.scenario);
  return { ...head, scenario: text, seed: head.seed ?? seed };
}

function convertHeader(head: RecordingHeader): RecordingHeader {
  return withRecordedMeanings(withRecordedTiming(withRequestLimit(head)));
}

/** Formats a session as a file, the inverse of `parseRecording`. */
export function formatRecording({ head, inputs, end }: RecordedRun): string {
  return [head, ...inputs, ...(end === null ? [] : [end])].map((line) => `${JSON.stringify(line)}\n`).join('');
}

interface LinePlace {
  readonly file: string;
  readonly line: number;
}

function parseAction(value: unknown, ctx: z.RefinementCtx): Action {
  try {
    return parseRecordedAction(value);
  } catch (error) {
    if (!(error instanceof z.ZodError)) throw error;
    for (const { path, message } of error.issues) ctx.addIssue({ code: 'custom', path, message });
    return z.NEVER;
  }
}

function parseInputLine(text: string, before: RecordedInput | undefined, place: LinePlace): RecordedInput {
  const entry = read(inputEntry, text, place);
  if (before !== undefined && (entry.after <= before.after || entry.at < before.at)) {
    throw new InputError(
      { ...place, column: 1 },
      `this input (after event ${entry.after}) is out of order. It must come later than the one on the previous line.`,
    );
  }
  return entry;
}

function read<S extends z.ZodType>(schema: S, text: string, place: LinePlace): z.output<S> {
  try {
    return schema.parse(JSON.parse(text));
  } catch (error) {
    const why =
      error instanceof z.ZodError
        ? error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; ')
        : String(error);
    throw new InputError({ ...place, column: 1 }, `this line isn't part of a valid recording: ${why}`);
  }
}
