/**
 * Reads script lines that a user enters during a run, for example by a click on the page. The scenario's own parser
 * reads them, so they mean the same as in a file.
 */

import {
  describeKnownClients,
  resolveClientRef,
  resolveSessionRefs,
  describeNobody,
  isOwnerRef,
} from '../actions/client-ref.ts';
import { actionsForLine, addedServerNames, findUnresolvedRef, refsInLine } from '../actions/line.ts';
import { describeUnnamedPath, listKnownPathNames } from '../actions/named-paths.ts';
import type { NameBindings } from '../actions/server-ref.ts';
import { assert } from '../base/assert.ts';
import { applicationsOf } from '../ensemble/applications.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { realClients } from '../ensemble/real-clients.ts';
import { siteNames } from '../ensemble/sites.ts';
import { validateScenarioNames } from '../scenario/check-names.ts';
import type { ManualAction } from '../scenario/click.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScenario, type Scenario, type ScriptLine } from '../scenario/parse-scenario.ts';
import { pathNamesIn } from '../scenario/paths.ts';
import { describeOwnRequests, type RealClientNames } from '../scenario/real-clients/check-real-client.ts';
import { groupNames } from '../scenario/workloads/client-groups.ts';
import { parseLimit } from '../scenario/workloads/measurement-names.ts';
import { isRecord, readYaml } from '../scenario/yaml-text.ts';
import { listProgramNames } from './ensemble-spec.ts';
import type { RunInput } from './entry.ts';
import type { RunOptions } from './run-scenario.ts';

/**
 * Parses a line and checks its names against the ensemble; returns null for a disabled line. `file` is the name used in
 * error messages. Throws InputError.
 */
export function parseScriptLine(
  ensemble: Ensemble,
  text: string,
  file: string,
  bindings: NameBindings = [],
): ScriptLine | null {
  return withUsersPlaces(true, () =>
    checkedLine(ensemble, withBoundNames(readLine(ensemble, text, file), bindings), []),
  );
}

/** A line without braces may end in its `for`, as in `pause: leader, for: 5s`. */
const TRAILING_FOR = /^(?!\s*\{)(.*?[^,\s])[,\s]+(for: [\w. ]+)$/;

/** Moves such a `for` to a line of its own, which makes the text valid YAML. */
export function withOwnForLine(text: string): string {
  return text.includes('\n') ? text : text.replace(TRAILING_FOR, '$1\n$2');
}

function readLine(ensemble: Ensemble, text: string, file: string, pathNames = listKnownPathNames(ensemble)): Scenario {
  const parsed = readScript(
    ensemble,
    `${headOf(ensemble)}\n- ${withOwnForLine(text.trimEnd().replaceAll('\n', ' ')).replace('\n', '\n  ')}\n`,
    file,
    pathNames,
  );
  if (parsed.document.script?.length === 1 && parsed.lines.length <= 1) return parsed;
  throw new InputError(
    { file, line: 0, column: 0 },
    `"${text}" must be a single script line, such as { kill: leader }`,
  );
}

/**
 * Parses several lines and checks them together, because one may use a name that another defines. `text` is a YAML
 * list, a single line, or a file with a `script` list. Throws InputError.
 */
export function parseScriptLines(
  ensemble: Ensemble,
  text: string,
  file: string,
  bindings: NameBindings,
): readonly ScriptLine[] {
  const { plain } = readYaml(text, file);
  const read = (whole: string): readonly ScriptLine[] => {
    const parsed = withBoundNames(readScript(ensemble, whole, file), bindings);
    checkScript(ensemble, parsed, []);
    return parsed.lines;
  };
  if (isRecord(plain) && 'script' in plain) return read(text);

  // A text with a document marker can't be nested in another document.
  const isNestable = !/^(?:---|\.\.\.|%|\uFEFF)/m.test(text);
  const nested = `${Array.isArray(plain) ? '  ' : '- '}${isNestable ? text.replaceAll('\n', '\n  ') : JSON.stringify(plain)}`;
  return withUsersPlaces(isNestable, () => read(`${headOf(ensemble)}\n${nested}`));
}

/** The start of a scenario whose script is the user's text. That text begins below it, after two characters. */
function headOf({ clients }: Ensemble): string {
  return `name: script\nclients: ${JSON.stringify(clients.map(({ name }) => name))}\nscript:`;
}

const HEAD_LINES = 3;
const INDENT = 2;

/** Moves an error's place from the generated scenario to the user's text, or removes it if the text was rewritten. */
function withUsersPlaces<T>(isVerbatim: boolean, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { place, what, choices, example } = error;
    const line = isVerbatim ? Math.max(0, place.line - HEAD_LINES) : 0;
    throw new InputError(
      { file: place.file, line, column: Math.max(1, place.column - INDENT) },
      what,
      choices,
      example,
    );
  }
}

/** Parses a scenario, whose parser doesn't know the applications. */
function readScript(
  ensemble: Ensemble,
  text: string,
  file: string,
  pathNames = listKnownPathNames(ensemble),
): Scenario {
  try {
    return parseScenario(text, file, pathNames);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const app = realClientNames(ensemble, []).apps.find((name) => error.what.startsWith(`unknown client "${name}"`));
    throw app === undefined ? error : new InputError(error.place, describeOwnRequests(app));
  }
}

function withBoundNames(parsed: Scenario, bindings: NameBindings): Scenario {
  return { ...parsed, unbound: [...parsed.unbound, ...bindings.map(([name]) => name)] };
}

/** Names that these lines will give count as applications' names, because only the run can tell. */
function realClientNames(ensemble: Ensemble, lines: readonly ScriptLine[]): RealClientNames {
  const apps = [...applicationsOf(ensemble)].flatMap(([app, { name, endpoint }]) =>
    endpoint === null ? [] : [app, name],
  );
  const given = lines.flatMap((line) =>
    line.verb === 'name-client' && ensemble.outside !== null ? [line.value.to] : [],
  );
  const named = (names: readonly string[]): string[] => [...new Set(names)].filter((name) => name !== '');
  return {
    apps: named([...apps, ...given]),
    named: named(realClients(ensemble).map(({ name }) => name)),
    runsApps: ensemble.spec.runsApps,
  };
}

/** Checks the line's names. `others` are lines that may add the servers that this line names. */
function checkedLine(ensemble: Ensemble, parsed: Scenario, others: readonly ScriptLine[]): ScriptLine | null {
  checkScript(ensemble, parsed, others);
  return parsed.lines[0] ?? null;
}

function checkScript(ensemble: Ensemble, parsed: Scenario, others: readonly ScriptLine[]): void {
  const measured = parsed.lines.find(
    (line) =>
      line.measure !== undefined ||
      (line.verb === 'check' && line.value.some((text) => parseLimit(text, parsed) !== null)),
  );

  if (measured !== undefined) {
    throw new InputError(
      measured.place,
      "measurements only work in a scenario's own script, not in lines that are added to a run",
    );
  }

  const clients = ensemble.clients.map(({ name }) => name);
  const outside = ensemble.outside === null ? [] : [ensemble.outside.name];
  const there = ensemble.servers.map(({ name }) => name);
  const isKnown = [...there, ...addedServerNames(parsed.lines)];
  const joiners = [...ensemble.spec.joiners, ...addedServerNames(others)].filter((name) => !isKnown.includes(name));
  validateScenarioNames(
    parsed,
    {
      servers: [...there, ...joiners],
      clients,
      programs: listProgramNames(ensemble.spec.clients),
      groups: groupNames(ensemble.spec.clients),
      outside,
      realClients: realClientNames(ensemble, parsed.lines),
      sites: siteNames(ensemble.spec.network),
      mutations: [],
      properties: [],
      pathNames: [...listKnownPathNames(ensemble), ...pathNamesIn(others)],
    },
    false,
  );
}

/** Returns a function that parses a link's manual actions into the inputs of a new run. */
export function readClicks(clicks: readonly ManualAction[]): NonNullable<RunOptions['entries']> {
  return (ensemble) => {
    const pathNames = listKnownPathNames(ensemble);
    const read = clicks.map(({ line }) => {
      const parsed = readLine(ensemble, line, 'link', pathNames);
      pathNames.push(...pathNamesIn(parsed.lines));
      return parsed;
    });

    const lines = read.flatMap((parsed) => parsed.lines);
    return clicks.map(({ at, after, line }, i): RunInput => {
      const parsed = read[i];
      assert(parsed !== undefined, 'a line for each click');
      return { at, after, what: checkedLine(ensemble, parsed, lines), written: line };
    });
  };
}

/** Parses a line to perform in the current state. Throws InputError, also if the line has no target now. */
export function parseLiveLine(ensemble: Ensemble, text: string, file: string): ScriptLine {
  const line = parseScriptLine(ensemble, text, file);
  const lacksPath = line !== null && findUnresolvedRef(ensemble, line, [])?.names === 'path-pattern';
  if (line !== null && !lacksPath && actionsForLine(ensemble, line, [], 0).length > 0) return line;
  throw noTargetError(ensemble, { line, text, file }, []);
}

/** Error for a line that has nothing to act on. `line` is null if it's disabled. */
export function noTargetError(
  ensemble: Ensemble,
  { line, text, file }: { readonly line: ScriptLine | null; readonly text: string; readonly file: string },
  bindings: NameBindings,
): InputError {
  const why = describeNoTarget(ensemble, line, bindings);
  return new InputError(
    { file, line: 0, column: 0 },
    `can't run ${line !== null && text.startsWith('{"') ? line.text : text} right now, because ${why}`,
  );
}

function describeNoTarget(ensemble: Ensemble, line: ScriptLine | null, bindings: NameBindings): string {
  const unmatched = line && findUnresolvedRef(ensemble, line, bindings);
  if (unmatched?.names === 'any-client') {
    return `there is no client named ${unmatched.text} (${describeKnownClients(ensemble)})`;
  }

  if (unmatched?.names === 'path-pattern') return describeUnnamedPath(unmatched.text);

  const idle = line === null || unmatched !== null ? null : findAppWithoutSession(ensemble, line);
  if (idle !== null) return `${idle} has no session`;

  return describeNobody(
    ensemble,
    unmatched !== null && isOwnerRef(unmatched.text) ? unmatched.text : 'matching server or client',
  );
}

/** Returns the application that the line names, if it has no session. */
export function findAppWithoutSession(ensemble: Ensemble, line: ScriptLine): string | null {
  const clients = refsInLine(line).flatMap(({ names, text }) =>
    names === 'client' || names === 'any-client' ? [text] : [],
  );
  const hasNone = (name: string): boolean =>
    resolveSessionRefs(ensemble, name).every((each) => !('session' in each || 'node' in each));
  return clients.find((name) => resolveClientRef(ensemble, name) !== null && hasNone(name)) ?? null;
}
