/**
 * A scenario as its author wrote it. Its `lines` are numbered differently, because they unroll `repeat` and leave out
 * what's `off`.
 */

import { isControlVerb } from '../../actions/catalog.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { readScenarioYaml } from '../../scenario/variables.ts';

export function readWrittenFields({ source, file }: Scenario): Readonly<Record<string, unknown>> {
  return fieldsOf(readScenarioYaml(source, file).plain);
}

/** Splits the written script before the entry that `lines[index]` comes from. */
export function splitWrittenScript(scenario: Scenario, index: number): [before: unknown[], rest: unknown[]] {
  const script = listOf(readWrittenFields(scenario)['script']);
  const at = Number(scenario.lines[index]?.path[1] ?? script.length);
  return [script.slice(0, at), script.slice(at)];
}

export const isFaultLine = ({ verb }: ScriptLine): boolean => verb !== 'operation' && !isControlVerb(verb);

export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export function fieldsOf(plain: unknown): Readonly<Record<string, unknown>> {
  return typeof plain === 'object' && plain !== null ? Object.fromEntries(Object.entries(plain)) : {};
}
