// Compares texts for users with a golden file. `npx vitest run FILE -u` updates it when a text changes.

import { resolve } from 'node:path';
import { expect } from 'vitest';

export interface Answered {
  readonly what: string;
  /** Input that produced the answer, if `what` does not contain it. */
  readonly input?: string;
  readonly answer: string | readonly string[];
}

/** Number of names kept from a list that grows with a catalog. The golden file then survives new entries. */
const NAMES_SHOWN = 3;

/** Compares the rows with `file`, a path below test/golden. */
export async function expectAnswers(file: string, rows: readonly Answered[]): Promise<void> {
  const blocks = rows.map(({ what, input, answer }) => {
    const answers = typeof answer === 'string' ? [answer] : answer;
    return [
      `# ${what}`,
      ...(input === undefined ? [] : [visible(input)]),
      ...answers.map((each) => `=> ${shortened(each)}`),
      '',
    ].join('\n');
  });
  await expect(blocks.join('\n')).toMatchFileSnapshot(resolve('test/golden', file));
}

/** Compares answers with `file`. `texts` holds them by question. */
export async function expectTexts(
  file: string,
  texts: Readonly<Record<string, string | readonly string[]>>,
): Promise<void> {
  const rows = Object.entries(texts).map(([what, answer]) => ({ what, answer }));
  await expectAnswers(file, rows);
}

/** Returns the message of the error that `call` throws or rejects with. */
export async function refusalOf(call: () => unknown): Promise<string> {
  try {
    await call();
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  throw new Error('nothing was refused');
}

/** Replaces numbers and hashes, which change with the timing of a run. */
export function withoutFigures(text: string): string {
  return text.replaceAll(/\b(0x)?[\da-f]{13,16}\b/g, 'HEX').replaceAll(/(?<![\w.])\d+(\.\d+)*/g, 'N');
}

/** Shortens long inputs. */
function visible(input: string): string {
  const text = input.length > 400 ? `${input.slice(0, 60)}... (${input.length} characters)` : input;
  return escaped(text.trimEnd())
    .split('\n')
    .map((line) => `  ${line}`.trimEnd())
    .join('\n');
}

function escaped(text: string): string {
  return text.replaceAll(/[^\P{C}\n]/gu, (char) => `<U+${char.codePointAt(0)?.toString(16)}>`);
}

function shortened(answer: string): string {
  return escaped(answer.trimEnd()).replaceAll(
    /([Ee]xpected one of |The notes are )([^;\n]+)/g,
    (_, before: string, list: string) => {
      const names = list.split(', ');
      return `${before}${names.length > 2 * NAMES_SHOWN ? `${names.slice(0, NAMES_SHOWN).join(', ')}, ...` : list}`;
    },
  );
}
