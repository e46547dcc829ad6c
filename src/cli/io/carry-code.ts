/** Puts the code of the user's bug files into counterexamples, so that they replay anywhere. */

import { isCustomMutation, withoutCustomMutations } from '../../mutations/custom-mutations.ts';
import { setEntry } from '../../scenario/edit-entry.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { customMutationSource } from '../workers/custom-mutations.ts';
import { attempt } from '../workers/refine-task.ts';
import { customMutationFlags, shellQuote } from './run-options.ts';
import { SCENARIO_BYTES_MAX } from './scenario-input.ts';

export interface CarriedCode {
  readonly text: string;
  /** Undefined if the run needs none of the user's own code. */
  readonly includesCode?: boolean | undefined;
}

/** Returns the scenario with the code of its `mutations`, or unchanged if that doesn't replay the same. */
export async function carryCode(
  text: string,
  mutations: readonly string[],
  options: RunOptions = {},
): Promise<CarriedCode> {
  if (!mutations.some(isCustomMutation)) return { text };
  const carrying = await withCode(text, mutations, options);
  return { text: carrying ?? text, includesCode: carrying !== null };
}

export function carriedCodeLines({ includesCode }: Pick<CarriedCode, 'includesCode'>): string[] {
  if (includesCode === undefined) return [];
  return [
    includesCode
      ? 'Your code is included in the counterexample.'
      : "Your file is needed to replay the counterexample (--bug-file), because its code is too large or doesn't run the same in the sandbox.",
  ];
}

/** Says how to replay a saved file. */
export function replayLines(
  file: string,
  mutations: readonly string[],
  code: Pick<CarriedCode, 'includesCode'>,
): string[] {
  const flags = code.includesCode === true ? '' : customMutationFlags(mutations);
  return [...carriedCodeLines(code), `To replay: zablab replay ${shellQuote(file)}${flags}`];
}

/**
 * Returns null unless the code runs in the sandbox as it does outside. It may import other files, for example, or keep
 * state.
 */
async function withCode(repro: string, mutations: readonly string[], options: RunOptions): Promise<string | null> {
  const traceHashOf = (text: string): string =>
    runToEnd(openRun(parseScenario(text, 'counterexample'), options)).traceHash;
  const { code: own = {}, traceHash = attempt(() => traceHashOf(repro)) } = parseScenario(
    repro,
    'counterexample',
  ).document;

  const added = mutations.flatMap((name) => {
    const source = customMutationSource(name);
    return source === undefined ? [] : [[name, source] as const];
  });

  const isReplaced = (key: string): boolean => added.some(([name]) => idOf(name) === idOf(key));
  const code = Object.fromEntries([...Object.entries(own).filter(([key]) => !isReplaced(key)), ...added]);
  const text = added.length === 0 ? repro : writeCode(repro, code);
  if (text === null || Buffer.byteLength(text) > SCENARIO_BYTES_MAX) return null;

  const register = await (
    await import('../../lab/sandbox/embedded-code.ts')
  ).prepareEmbeddedCode(text, 'counterexample');
  const replayed = withoutCustomMutations(() =>
    attempt(() => {
      register();
      return traceHashOf(text);
    }),
  );

  return replayed !== null && replayed === traceHash ? text : null;
}

function idOf(name: string): string {
  return name.replace(/@.*/, '');
}

/** Prefers a readable block, but the text must survive exactly, because its hash names the bug. */
function writeCode(repro: string, code: Readonly<Record<string, string>>): string | null {
  const block = formatScenarioYaml({ code })
    .replace(/^code: ?/, '')
    .trimEnd();
  const texts = [block, JSON.stringify(code)].map((value) =>
    setEntry(repro, 'code', value).replace(/^code: $/m, 'code:'),
  );
  return (
    texts.find(
      (text) =>
        attempt(() => JSON.stringify(parseScenario(text, 'counterexample').document.code)) === JSON.stringify(code),
    ) ?? null
  );
}
