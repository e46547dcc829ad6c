/** Reads a link in the format of link.ts, from any version. The workbench's first frame only writes links. */

import { joinFirstFew } from '../base/english.ts';
import { truncateText } from '../base/text.ts';
import type { ManualAction } from './click.ts';
import { findDivergence, type Divergence } from './divergence.ts';
import { replaceBugCodes } from './former/bug-codes.ts';
import { convertLessonField } from './former/lesson-steps.ts';
import { resolveLinkedName } from './former/linked-texts.ts';
import { InputError } from './input-error.ts';
import {
  checkpointEvents,
  computeChecksum,
  FIELDS,
  FORMAT,
  shortenHash,
  UNPACKED_BYTES_MAX,
  withoutLesson,
  type LinkOverrides,
  type LinkViewState,
  type NamedScenario,
  type RunLink,
} from './link.ts';
import { isRecordingFile } from './recording-format.ts';
import { defaultsToSimpleTiming, withSimpleTiming } from './timing.ts';

const UNKNOWN_NAME_LENGTH_MAX = 40;

const SEED_MAX = 200;
const EVENT_MAX = 2_000_000;

/** A link whose scenario text and clicks are still packed. */
export interface PackedLink extends LinkViewState {
  readonly scenario: NamedScenario | { readonly packed: string; readonly hasSimpleTiming?: boolean };
  readonly clicks: string | null;
  /** Whether the checksum is wrong, because the link was truncated or edited. */
  readonly isChanged: boolean;
  /** The names of the fields that mean nothing to this version. */
  readonly unknownFields: readonly string[];
}

/** Parses a fragment without unpacking it; null if it is empty. Throws InputError. */
export function readPackedLink(fragment: string): PackedLink | null {
  const [, check, rest = ''] = /^#?(?:k=([^&]*)(?:&|$))?(.*)$/s.exec(fragment) ?? [];
  if (rest === '' && check === undefined) return null;

  const fields = parseFields(rest);
  const isChanged =
    check !== undefined && check !== computeChecksum(withoutLesson(rest)) && check !== computeChecksum(rest);
  const engine = parseEngineVersion(fields, isChanged);
  const seed = fields.get('seed')?.[0];
  if (seed !== undefined && seed.length > SEED_MAX) {
    throw invalidLinkError(`its seed has ${seed.length} characters, but the limit is ${SEED_MAX}`, isChanged);
  }

  const scenario = { ...parseScenarioField(fields, engine, isChanged), ...parseTimingField(fields, engine, isChanged) };
  const hash = fields.get('h')?.[0] ?? null;
  const time = parseNumberField(fields, 'at', isChanged);
  const head = parseNumberField(fields, 'head', isChanged);
  return {
    engine,
    scenario,
    choices: parseOverrides(fields),
    event: parseNumberField(fields, 'e', isChanged),
    ...(time !== null && { time }),
    ...(head !== null && { head }),
    ...parseOrigins(fields),
    ...(fields.get('own')?.[0] === '1' && { isOwn: true }),
    hash: hash !== null && /^[0-9a-f]{16}$/.test(hash) ? hash : null,
    marks: (fields.get('m')?.[0] ?? '').match(/[0-9a-f]{4}/g) ?? [],
    lesson: parseStepField(fields, 'name' in scenario ? scenario.name : null),
    clicks: fields.get('do')?.[0] ?? null,
    isChanged,
    unknownFields: [...fields.keys()].filter((key) => key !== '' && !FIELDS.some((field) => field === key)),
  };
}

/** Returns a sentence without its final period; null if the link has no such fields. */
export function describeUnknownFields(names: readonly string[]): string | null {
  if (names.length === 0) return null;

  const quoted = joinFirstFew(names.map((name) => `"${truncateText(name, UNKNOWN_NAME_LENGTH_MAX)}"`));
  const fields = names.length === 1 ? `field ${quoted} is` : `fields ${quoted} are`;
  return `The link's ${fields} ignored. To change a run, use seed, preset, mutate, mode, or until`;
}

/** Completes a link with its unpacked parts. Throws InputError. */
export function completeLink(
  { isChanged, ...packed }: Omit<PackedLink, 'unknownFields'>,
  unpacked: { readonly text: string | null; readonly clicks: string | null },
): RunLink {
  const { text, clicks } = unpacked;
  const scenario = 'name' in packed.scenario ? packed.scenario : { text: linkedText(packed.scenario, text ?? '') };
  const rows = clicks === null ? [] : clicks.split('\n');
  return { ...packed, scenario, clicks: rows.map((row) => parseClick(row, isChanged)) };
}

/** Returns the text that a link runs, given its scenario's own. */
export function linkedText({ hasSimpleTiming }: Pick<NamedScenario, 'hasSimpleTiming'>, text: string): string {
  // A recording has a version of its own.
  return hasSimpleTiming === true && !isRecordingFile(text) ? withSimpleTiming(text) : text;
}

/**
 * Finds where a run diverges from the run of the link. Null if no difference is found. `hashAt` returns null for an
 * event that the run has not reached.
 */
export function findDivergenceFromLink(
  { event, hash, marks }: RunLink,
  hashAt: (event: number) => string | null,
): Divergence | null {
  if (event === null || hash === null || hashAt(event) === hash) return null;
  const said = [...checkpointEvents(event).slice(0, marks.length), event];
  const known = said.filter((at) => hashAt(at) !== null);
  return findDivergence(known, (i) => {
    const at = known[i] ?? 0;
    return at !== event && shortenHash(hashAt(at) ?? '') === marks[said.indexOf(at)];
  });
}

function parseFields(rest: string): ReadonlyMap<string, string[]> {
  const fields = new Map<string, string[]>();
  for (const field of rest.split('&')) {
    const at = field.indexOf('=');
    const key = at === -1 ? field : field.slice(0, at);
    fields.set(key, [...(fields.get(key) ?? []), decoded(at === -1 ? '' : field.slice(at + 1))]);
  }
  return fields;
}

type Fields = ReadonlyMap<string, readonly string[]>;

function decoded(text: string): string {
  const spaced = text.replaceAll('+', ' ');
  try {
    return decodeURIComponent(spaced);
  } catch {
    return spaced; // a hand-written link may have a literal percent sign
  }
}

/** Extracts the engine's version from a field such as `1-0.1.0`. */
function parseEngineVersion(fields: Fields, isChanged: boolean): string | null {
  const version = fields.get('v')?.[0];
  if (version === undefined) return null;

  const [, format = '', engine = ''] = /^(\d{1,9})(?:-(.{0,40}))?$/s.exec(version) ?? [];
  if (format === '') {
    throw invalidLinkError(`its format version must be a number, but got "${version.slice(0, 40)}"`, isChanged);
  }

  if (Number(format) > FORMAT) {
    throw invalidLinkError(
      `it uses format ${format}, so it needs ${engine === '' ? 'a newer Zablab' : `Zablab ${engine}`}. This version reads format ${FORMAT}`,
      isChanged,
    );
  }

  return engine === '' ? null : engine;
}

function parseScenarioField(fields: Fields, engine: string | null, isChanged: boolean): PackedLink['scenario'] {
  const packed = fields.get('t')?.[0];
  if (packed !== undefined) return { packed };

  const scenario = fields.get('s')?.[0];
  if (scenario === undefined) {
    throw invalidLinkError("it doesn't name a scenario. A link looks like #s=failures/leader-crash", isChanged);
  }

  return scenario.startsWith('~') ? { packed: scenario.slice(1) } : { name: resolveLinkedName(scenario, engine) };
}

function parseTimingField(
  fields: Fields,
  engine: string | null,
  isChanged: boolean,
): Pick<NamedScenario, 'hasSimpleTiming'> {
  const timing = fields.get('timing')?.[0];
  if (timing !== undefined && timing !== 'simple') {
    throw invalidLinkError(`its timing can only be "simple", but got "${timing.slice(0, 40)}"`, isChanged);
  }

  return timing === 'simple' || defaultsToSimpleTiming(engine) ? { hasSimpleTiming: true } : {};
}

function parseStepField(fields: Fields, id: string | null): string | null {
  const older = fields.get('lesson')?.[0];
  return fields.get('step')?.[0] ?? (older === undefined ? null : convertLessonField(older, id));
}

function parseOverrides(fields: Fields): LinkOverrides {
  // Trims the values. An accidental space after a seed would silently select another run.
  const [seed, preset, mode, until] = ['seed', 'preset', 'mode', 'until'].map((key) => fields.get(key)?.[0]?.trim());
  const mutate = fields.get('mutate');
  return {
    ...(seed === undefined ? {} : { seed }),
    ...(preset === undefined ? {} : { preset }),
    ...(mode === undefined ? {} : { mode }),
    ...(until === undefined ? {} : { until }),
    ...(mutate === undefined ? {} : { mutate: replaceBugCodes(mutate.flatMap((ids) => ids.split(','))) }),
  };
}

const NUMBER_FIELDS = {
  e: { name: 'event', max: EVENT_MAX },
  head: { name: 'last event', max: EVENT_MAX },
  at: { name: 'time', max: Number.MAX_SAFE_INTEGER },
} as const;

function parseNumberField(fields: Fields, key: keyof typeof NUMBER_FIELDS, isChanged: boolean): number | null {
  const text = fields.get(key)?.[0];
  if (text === undefined) return null;

  const { name, max } = NUMBER_FIELDS[key];
  if (/^\d+$/.test(text) && Number(text) <= max) return Number(text);

  throw invalidLinkError(`its ${name} must be a number up to ${max}, but got "${text.slice(0, 40)}"`, isChanged);
}

/** They only change the page's wording, so a damaged list is no reason to refuse the link. */
function parseOrigins(fields: Fields): Pick<LinkViewState, 'origins'> {
  const items = [...(fields.get('by')?.[0] ?? '').matchAll(/(\d+)(?:-(\d+))?/g)];
  const own = items.flatMap(([, index, to]) => (to === undefined ? [Number(index)] : []));
  const chaos = items.flatMap(([, from, to]) => (to === undefined ? [] : [[Number(from), Number(to)] as const]));
  return items.length === 0 ? {} : { origins: { own, chaos } };
}

/** Parses a click in the form `<after> <at> <line>`. */
function parseClick(row: string, isChanged: boolean): ManualAction {
  const [, after, at, line] = /^(\d{1,9}) (\d{1,15}) (\{.*\})$/.exec(row) ?? [];
  if (line === undefined || !isJson(line)) {
    throw invalidLinkError(
      `each recorded action must have an event, a time, and a script line, but got "${row.slice(0, 80)}"`,
      isChanged,
    );
  }
  return { after: Number(after), at: Number(at), line };
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

export type PackedPart = 'text' | 'clicks';

const PARTS: Readonly<Record<PackedPart, string>> = { text: 'its scenario', clicks: 'its list of actions' };
const UNDECODABLE = {
  characters: "has characters that aren't base64url",
  coding: "can't be decoded",
  size: `is larger than ${UNPACKED_BYTES_MAX} bytes`,
} as const;

/** Creates the error for a part that cannot be unpacked. */
export function unpackError(found: keyof typeof UNDECODABLE, part: PackedPart, isChanged: boolean): InputError {
  return invalidLinkError(`${PARTS[part]} ${UNDECODABLE[found]}`, isChanged);
}

/** Creates the error for an invalid link. If the checksum is wrong, the message says that the link was changed. */
export function invalidLinkError(message: string, isChanged: boolean): InputError {
  const why = isChanged ? '. The link was cut off or edited, so copy it again in full' : '';
  return new InputError({ file: 'link', line: 0, column: 0 }, `${message}${why}`);
}
