/** Unrolls the `repeat` lines of a script and the operations of groups, so that nothing else has to know about them. */

import { isVerb, resolveVerbAlias } from '../../actions/catalog.ts';
import { ROLE_NAMES } from '../../actions/server-ref.ts';
import { formatCount } from '../../base/english.ts';
import type { DeclaredSets } from '../declared-names.ts';
import { inputErrorAt } from '../error-with-fix.ts';
import { describeFoundValue } from '../input-error.ts';
import { actorKey } from '../modifiers.ts';
import { booleanSchema } from '../scalars.ts';
import { isRecord, valueAt, withValueAt, type ParsedYaml, type YamlPath } from '../yaml-text.ts';

/** One line of the unrolled script. In `yaml`, the line at `path` has its values in place of `$it`. */
export interface UnrolledLine {
  readonly path: YamlPath;
  readonly yaml: ParsedYaml;
  /** Whether a `repeat` around the line is turned off. */
  readonly isOff: boolean;
  readonly turn?: RepeatTurn;
}

/** One turn of an outermost `repeat`. Its lines share this object. */
export interface RepeatTurn {
  readonly it: string;
}

export interface ScriptNames {
  readonly clients: readonly string[];
  readonly groups: readonly string[];
  readonly members: DeclaredSets;
}

const REPEATED_LINES_MAX = 10_000;

const IT = /\$(?:it\b|\{it\})/g;
const CLIENT = /\$(?:client\b|\{client\})/g;
/** Roles that stand for several servers, which aren't known until the line runs. */
const CHANGING_ROLES: readonly string[] = ['followers', 'rest'];

/**
 * Returns a function that unrolls one line of the script. It throws an InputError once all lines together exceed the
 * limit.
 */
export function makeUnroller(yaml: ParsedYaml, names: ScriptNames): (path: YamlPath) => UnrolledLine[] {
  let repeated = 0;
  const unroll = (line: UnrolledLine, outermost: YamlPath): UnrolledLine[] => {
    const { path } = line;
    const found = valueAt(line.yaml.plain, path);
    if (!isRepeat(found, names)) {
      const lines = linesOfMembers(line, found, names);
      repeated += lines.length - 1;
      if (repeated > REPEATED_LINES_MAX) throw tooManyLines(yaml, outermost);
      return lines;
    }

    const isOff = isTurnedOff(line, found) || line.isOff;
    const paths = bodyPaths(line, found);
    const items = itemsOf(line, found['repeat'], names);
    repeated += items.length * paths.length;
    if (repeated > REPEATED_LINES_MAX) throw tooManyLines(yaml, outermost);
    return items.flatMap((it) => {
      const plain = withValueAt(line.yaml.plain, [...path, 'do'], substitute(found['do'], it, names));
      const turn = line.turn ?? { it };
      return paths.flatMap((inner) => unroll({ path: inner, yaml: { ...line.yaml, plain }, isOff, turn }, outermost));
    });
  };
  return (path) => unroll({ path, yaml, isOff: false }, path);
}

type Mapping = Readonly<Record<string, unknown>>;

function isRepeat(line: unknown, { clients }: ScriptNames): line is Mapping {
  return isRecord(line) && Object.hasOwn(line, 'repeat') && !clients.includes('repeat');
}

/** A group's operation becomes one line for each member. A group named like a verb doesn't hide that verb. */
function linesOfMembers(line: UnrolledLine, found: unknown, { groups, members }: ScriptNames): UnrolledLine[] {
  const group = isRecord(found) ? actorKey(Object.keys(found)) : undefined;
  if (!isRecord(found) || group === undefined || !groups.includes(group) || isVerb(resolveVerbAlias(group, []))) {
    return [line];
  }

  const { yaml, path } = line;
  const { [group]: command, ...modifiers } = found;
  if ('as' in modifiers) {
    throw inputErrorAt(
      yaml,
      [...path, 'as'],
      `"as" names one path, but each member of ${group} runs this line. Write a line for each`,
      {
        skipsDefault: true,
      },
    );
  }

  return (members.get(group) ?? []).map((member) => {
    const own = { [member]: typeof command === 'string' ? command.replace(CLIENT, member) : command, ...modifiers };
    const written = (at: YamlPath): YamlPath => (at[path.length] === member ? at.with(path.length, group) : at);
    const located: ParsedYaml = {
      plain: withValueAt(yaml.plain, path, own),
      placeOf: (at) => yaml.placeOf(written(at)),
      keyPlaceOf: (at) => yaml.keyPlaceOf(written(at)),
      placeInside: (at, offset) => yaml.placeInside(written(at), offset),
      rangeOf: (at) => yaml.rangeOf(written(at)),
    };
    return { ...line, yaml: located };
  });
}

function tooManyLines(yaml: ParsedYaml, path: YamlPath): Error {
  const message = `"repeat" and groups can produce at most ${formatCount(REPEATED_LINES_MAX)} lines in a script. For many requests, use a workload`;
  return inputErrorAt(yaml, [...path, 'repeat'], message, { value: '3' });
}

function isTurnedOff({ yaml, path }: UnrolledLine, line: Mapping): boolean {
  const other = Object.keys(line).find((key) => !['repeat', 'do', 'off'].includes(key));
  if (other !== undefined) {
    const message = `"repeat" doesn't take "${other}". It takes only "do" and "off". Put the lines to repeat under "do"`;
    const { repeat, ...body } = line;
    const fix = 'do' in line ? ({ isUnwanted: true } as const) : { at: path, value: { repeat, do: [body] } };
    throw inputErrorAt(yaml, [...path, other], message, { place: yaml.keyPlaceOf([...path, other]), ...fix });
  }

  const off = booleanSchema.safeParse(line['off'] ?? 'false');
  if (off.success) return off.data;

  throw inputErrorAt(
    yaml,
    [...path, 'off'],
    `"off" must be true or false, but got ${describeFoundValue(line['off'])}`,
    { value: 'true' },
  );
}

function bodyPaths({ yaml, path }: UnrolledLine, { do: body }: Mapping): YamlPath[] {
  const at = [...path, 'do'];
  const fix = { value: [{ wait: '1s' }] };
  if (isRecord(body)) return [at];

  if (body === undefined) {
    throw inputErrorAt(yaml, path, '"repeat" needs "do", with the lines to repeat', { ...fix, at });
  }

  const wrong: unknown = Array.isArray(body) && body.length > 0 ? body.find((each) => !isRecord(each)) : body;
  if (wrong === undefined && Array.isArray(body)) return body.map((_, i) => [...at, i]);

  throw inputErrorAt(yaml, at, `"do" must be a list of script lines, but got ${describeFoundValue(wrong)}`, fix);
}

function itemsOf({ yaml, path }: UnrolledLine, value: unknown, names: ScriptNames): readonly string[] {
  const at = [...path, 'repeat'];
  if (typeof value === 'string' && /^\d+$/.test(value)) {
    return Array.from({ length: Math.min(Number(value), REPEATED_LINES_MAX + 1) }, (_, i) => String(i + 1));
  }

  const isList = typeof value === 'string' && (value.includes(',') || /^[A-Za-z/]/.test(value));
  const listed: readonly unknown[] = isList
    ? value.split(',').map((each) => each.trim())
    : Array.isArray(value)
      ? value
      : [];

  const items = listed.filter((each) => typeof each === 'string').filter((each) => each !== '');
  if (items.length === 0 || items.length < listed.length) {
    throw inputErrorAt(
      yaml,
      at,
      `"repeat" must be a whole number or a list of names, but got ${describeFoundValue(value)}`,
      {
        value: '3',
      },
    );
  }

  const role = items.find((each) => CHANGING_ROLES.includes(each));
  if (role === undefined) return items.flatMap((each) => expandItem(each, names));

  throw inputErrorAt(
    yaml,
    at,
    `"repeat" can't go through "${role}", because roles change during a run. List the servers by name`,
    {
      value: 'all',
    },
  );
}

/** A site or `all except s1` is one turn, so that a script can fail one site after another. */
function expandItem(item: string, { groups, members }: ScriptNames): readonly string[] {
  return groups.includes(item) || ROLE_NAMES.includes(item) ? (members.get(item) ?? [item]) : [item];
}

/** The body of an inner `repeat` has a `$it` of its own. */
function substitute(value: unknown, it: string, names: ScriptNames): unknown {
  if (typeof value === 'string') return value.replace(IT, () => it);
  if (Array.isArray(value)) return value.map((each) => substitute(each, it, names));
  if (!isRecord(value)) return value;

  const isInner = isRepeat(value, names);
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key.replace(IT, () => it),
      isInner && key === 'do' ? each : substitute(each, it, names),
    ]),
  );
}
