/** Reads the argument of `sim.fault`. */

import { InputError } from '../scenario/input-error.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { isRecord, readYaml } from '../scenario/yaml-text.ts';
import { withOwnForLine } from '../simulation/parse-line.ts';

/** Returns the line as YAML. */
export function faultText(line: unknown): string {
  if (typeof line === 'string') return line;
  if (isRecord(line)) return JSON.stringify(line);
  throw new TypeError(`fault: expected one script line, such as { kill: 'leader' }, but got ${JSON.stringify(line)}`);
}

/** Throws an InputError for a line that waits or checks, and names the call that does its job. */
export function refuseWait(line: ScriptLine): void {
  const call = equivalentCall(line);
  if (call !== null) {
    throw new InputError({ file: 'fault', line: 0, column: 0 }, `"${line.text}" isn't a fault. Use ${call} instead`);
  }
}

/** Normalizes a script line for files and links, without `async` and `as`, which clicks can't have. */
export function normalizeScriptLine(line: string): string {
  const {
    async: _,
    as: __,
    ...said
  } = Object.fromEntries(Object.entries(readYaml(withOwnForLine(line), 'fault').plain ?? {}));
  return JSON.stringify(said);
}

function equivalentCall(line: ScriptLine): string | null {
  if (line.verb === 'wait') return `await sim.advance(${line.value / 1000})`;
  if (line.verb === 'until') return `await sim.until(${JSON.stringify(line.value)})`;
  return line.verb === 'check'
    ? line.value.map((text) => `await sim.until(${JSON.stringify(text)}, 0)`).join('; ')
    : null;
}
