// Reads the code blocks of the manual.

import { readdirSync, readFileSync } from 'node:fs';

const listPages = (folder: string): string[] =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.md') ? [`${folder}/${name}`] : []));

export const PAGES = ['README.md', ...listPages('docs'), ...listPages('docs/reference')];

export interface Block {
  readonly language: string;
  readonly code: string;
  /** The name in a first line such as `# lock.yaml` or `// lock.test.js`. */
  readonly file: string | null;
}

export function blocksOf(page: string): Block[] {
  return [...readFileSync(page, 'utf8').matchAll(/^```(\w*)\n([^]*?)^```/gm)].map(([, language = '', code = '']) => ({
    language,
    code,
    file: /^(?:#|\/\/) ([\w/.-]+\.\w+)\n/.exec(code)?.[1] ?? null,
  }));
}

/** The packages that a page's `sh` blocks tell the reader to install from npm, without their versions. */
export function listInstalledPackages(page: string): string[] {
  return blocksOf(page)
    .filter(({ language }) => language === 'sh')
    .flatMap(({ code }) =>
      [...code.matchAll(/^npm install (?:--save-dev )?([\w-]+)(?:@[\d.]+)?$/gm)].map(([, name = '']) => name),
    );
}

/** Splits a `console` block into its commands and the output that it shows for each. */
export function commandsOf(code: string): { command: string; shown: string }[] {
  return code
    .split(/^\$ /m)
    .slice(1)
    .map((part) => {
      const [, command = '', shown = ''] = /^((?:.*\\\n)*.*)\n([^]*)$/.exec(part) ?? [];
      return { command, shown: shown.trimEnd() };
    });
}

/**
 * Whether the output is what the manual shows. A line with only `…` stands for any lines, and `…` within a line for any
 * text.
 */
export function isAsShown(shown: string, output: string): boolean {
  const escape = (text: string): string => RegExp.escape(text);
  const lineOf = (line: string): string =>
    line.trim() === '…' ? '(?:.*\n)*?' : `${line.trimEnd().split('…').map(escape).join('.*')} *\n`;
  return new RegExp(`^\n*${shown.split('\n').map(lineOf).join('')}\n*$`).test(`${output.trimEnd()}\n`);
}
