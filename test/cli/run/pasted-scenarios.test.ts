import { expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';

test.for([
  ['a Markdown fence', '```yaml\nname: A note\nscript:\n  - wait: 1s\n```\n', /:1:1: .*Markdown code fence/],
  [
    'a power loss for a client',
    'name: A note\nclients: [alice]\nscript:\n  - power-loss: alice\n',
    /"kill: alice" or "cut-off: alice"/,
  ],
] as const)('the error for %s says what to do', async ([, stdin, advice]) => {
  expect(await zablab(['run', '-'], { stdin })).toMatchObject({ code: 2, err: expect.stringMatching(advice) });
});
