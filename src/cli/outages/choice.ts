/** Reads `--set faults=` and `--set leader=`, which pick a cell or a run of a map. */

import { parseOutageMap, type OutageMap } from '../../experiment/outages/map.ts';
import { writeRunText } from '../../experiment/outages/run-text.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import type { ScenarioInput } from '../io/scenario-input.ts';

interface MapChoice {
  /** In the map's order. */
  readonly faults: readonly string[] | null;
  readonly leader: string | null;
}

const NAMES = ['faults', 'leader'];

/** Returns the scenario of the run that the flags pick. `set` is null for a command without `--set`. Throws InputError. */
export function selectMapRun(input: ScenarioInput, set: readonly string[] | null, seed?: string): ScenarioInput {
  const map = parseOutageMap(input.text, input.file);
  const { faults, leader } = readMapChoice(map, set ?? []);
  if (faults !== null && leader !== null) {
    const text = writeRunText(map, { faults, leader, seed: seed ?? String(map.seeds.first) });

    // Messages give lines of this text, which the file doesn't have.
    return { ...input, text, file: `${input.file} (one run)` };
  }

  const pick = `--set faults=${map.cells.at(-1)?.join('+')} --set leader=${map.leaders[0]?.name}`;
  throw new InputError(
    { file: input.file, line: 0, column: 0 },
    set === null
      ? `this command can't use "outages". Remove that key, or save one of the map's runs from the workbench.`
      : `this map has many runs, but this command takes only one. Pick one with ${pick}`,
  );
}

/** Throws InputError. */
export function readMapChoice(map: OutageMap, set: readonly string[]): MapChoice {
  const given = new Map<string, string>();
  for (const flag of set) {
    const [name = '', ...value] = flag.split('=');
    checkName('variable', name, NAMES);
    if (given.has(name)) throw setError(`has "${name}" twice. Join two faults with +, and name one leader.`);
    given.set(name, value.join('='));
  }

  const leader = given.get('leader') ?? null;
  const leaders = map.leaders.map(({ name }) => name);
  if (leader !== null) checkName('leader', leader, leaders);

  const named = given.get('faults')?.split('+') ?? null;
  const ids = map.faults.map(({ id }) => id);
  for (const id of named ?? []) checkName('fault', id, ids);
  return { faults: named === null ? null : ids.filter((id) => named.includes(id)), leader };
}

function checkName(what: string, name: string, known: readonly string[]): void {
  if (!known.includes(name)) throw setError(unknownNameMessage(what, name, known));
}

function setError(message: string): InputError {
  return new InputError({ file: '--set', line: 0, column: 0 }, message);
}
