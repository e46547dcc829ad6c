import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellQuote } from '../../src/cli/io/run-options.ts';
import { wrapLines } from '../../src/cli/io/wrap-lines.ts';

test('a printed command stays on one line, and gives a shell the same arguments', () => {
  const words = [
    'run',
    "my file's name.yaml",
    '--seed',
    'a b\tc d e f g',
    '--preset',
    'fixed',
    '--bug',
    'ZOOKEEPER-4643',
  ];

  const commands = [20, 30, 40, 50].map((width) => wrapLines(`zablab ${words.map(shellQuote).join(' ')}`, width));
  expect(commands.filter((command) => command.includes('\n'))).toEqual([]);
  const script = `zablab() { printf '%s\\n' "$@"; }\n${commands.join('\n')}`;
  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe(
    `${words.join('\n')}\n`.repeat(commands.length),
  );
});
