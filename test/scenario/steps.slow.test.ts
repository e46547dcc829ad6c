// The switches for a scenario's steps. A switch changes only its own part of the text, and can be reversed.

import { describe, expect, test } from 'vitest';
import { insertLineEdit, insertLines } from '../../src/scenario/insert-line.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { listScriptSteps, type TextEdit } from '../../src/scenario/steps.ts';
import { everyNth } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const edited = (text: string, edit: TextEdit | null): string =>
  edit === null ? text : text.slice(0, edit.from) + edit.insert + text.slice(edit.to);

test('every line of the script and every click is a step', () => {
  const text = `name: x
clients: [alice]
script:
  - until: all serving
  - kill: leader # the first
    at: 3s
  - alice: create /a hello
    off: true
clicks:
  - { at: 5s, after: 7, power-loss: { server: s1, torn: true } }
`;
  expect(listScriptSteps(text)).toMatchObject([
    { section: 'script', index: 0, text: 'until: all serving', isOn: true },
    { section: 'script', index: 1, text: 'kill: leader', isOn: true },
    { section: 'script', index: 2, text: 'alice: create /a hello', isOn: false },
    { section: 'clicks', index: 0, text: 'power-loss: { server: s1, torn: true }', isOn: true },
  ]);
});

test.for([
  ['a line of one word', '- kill: s1\n', '- kill: s1\n  off: true\n'],
  ['a line with a comment', '- kill: s1 # boom\n- heal: all\n', '- kill: s1 # boom\n  off: true\n- heal: all\n'],
  ['the last line of the file', '- kill: s1', '- kill: s1\n  off: true'],
  ['a line over several lines', '- kill: s1\n  at: 3s\n\n- heal:\n', '- kill: s1\n  at: 3s\n  off: true\n\n- heal:\n'],
  ['a line in braces', '- { kill: s1, at: 3s }\n', '- { kill: s1, at: 3s, off: true }\n'],
  [
    'a map in a map',
    '- drop:\n    type: ACK\n    from: s1\n- heal:\n',
    '- drop:\n    type: ACK\n    from: s1\n  off: true\n- heal:\n',
  ],
  ['a map in braces', '- drop: { type: ACK }\n', '- drop: { type: ACK }\n  off: true\n'],
  [
    'a text over several lines',
    '- say: |\n    one\n    two\n- heal:\n',
    '- say: |\n    one\n    two\n  off: true\n- heal:\n',
  ],
  ['nothing behind the colon', '- heal:\n- kill: s1\n', '- heal:\n  off: true\n- kill: s1\n'],
])('toggling a step off and on restores the original text: %s', ([, line, off]) => {
  const head = 'name: x\nscript:\n';
  const text = head + line!;
  const turned = edited(text, listScriptSteps(text)[0]!.toggle);
  expect(turned).toBe(head + off!);
  expect(listScriptSteps(turned)[0]).toMatchObject({ isOn: false });
  expect(edited(turned, listScriptSteps(turned)[0]!.toggle)).toBe(text);
});

test.for([
  ['- off: true\n  kill: s1\n', '- kill: s1\n'],
  ['- { off: true, kill: s1 }\n', '- { kill: s1 }\n'],
  ['- kill: s1\n  off: true\n  at: 3s\n', '- kill: s1\n  at: 3s\n'],
])('enabling a step removes `off: true` wherever it appears: %s', ([line, on]) => {
  const text = `script:\n${line}`;
  expect(edited(text, listScriptSteps(text)[0]!.toggle)).toBe(`script:\n${on}`);
});

test('disabling a step changes an existing `off: false` in place', () => {
  const text = 'script:\n- kill: s1\n  off: false\n';
  expect(edited(text, listScriptSteps(text)[0]!.toggle)).toBe('script:\n- kill: s1\n  off: true\n');
});

describe.for(everyNth(SHIPPED, 15))('%s', ([file, text]) => {
  test('toggling each step off and on leaves the file unchanged', () => {
    // A `repeat` around one line is one step, however often it runs.
    const countWritten = (source: string): number =>
      new Set(parseScenario(source, file).lines.map(({ place }) => `${place.line}:${place.column}`)).size;
    const written = countWritten(text);
    const all = listScriptSteps(text);
    expect(all.filter(({ section }) => section === 'script')).toHaveLength(written);
    for (const [i, { toggle }] of all.entries()) {
      const turned = edited(text, toggle);
      const step = listScriptSteps(turned)[i]!;
      expect(step.isOn).toBe(false);
      expect(countWritten(turned)).toBe(written - 1);
      expect(edited(turned, step.toggle)).toBe(text);
    }
  });
});

test.for([
  ['name: x|\n', 'name: x\nscript:\n  - alice: ls /\n'],
  ['script:|\nseed: 1\n', 'script:\n  - alice: ls /\nseed: 1\n'],
  ['clients: [bob]|\nscript:\n- wait: 1s\nseed: 1', 'clients: [bob]\nscript:\n- wait: 1s\n- bob: ls /\nseed: 1'],
  [
    'script:\n  - kill: s1|\n    at: 1s # x\n  - heal: all',
    'script:\n  - kill: s1\n    at: 1s # x\n  - alice: ls /\n  - heal: all',
  ],
  ['|script: [wait: 1s]', 'script: [wait: 1s, { alice: ls / }]'],
] as const)('a line inserted into %j joins the script', ([marked, wanted]) => {
  const text = marked.replace('|', '');
  expect(edited(text, insertLineEdit(text, marked.indexOf('|'), 'alice: ls /'))).toBe(wanted);
});

test.for([
  [
    'script:\n  # mine\n  - kill: s1 # too\n',
    ['script', 0],
    'script:\n  # mine\n  - A: 1\n  - B: 2\n  - kill: s1 # too\n  - C: x, y\n',
  ],
  ['script: [kill: s1]', ['script', 0], 'script: [{ A: 1 }, { B: 2 }, kill: s1, { C: "x, y" }]'],
  [
    'script:\n- repeat: 2\n  do:\n    - wait: 1s\n    - kill: s1\n      for: 1s\n- heal: all\n',
    ['script', 0, 'do', 1],
    'script:\n- repeat: 2\n  do:\n    - wait: 1s\n    - A: 1\n    - B: 2\n    - kill: s1\n      for: 1s\n    - C: x, y\n- heal: all\n',
  ],
  [
    'script:\n  - repeat: 2\n    do:\n      kill: s1\n',
    ['script', 0, 'do'],
    'script:\n  - repeat: 2\n    do:\n      - A: 1\n      - B: 2\n      - kill: s1\n      - C: x, y\n',
  ],
] as const)('lines are inserted around the one in %j', ([text, path, wanted]) => {
  const before = ['A: 1', 'B: 2'].map((line) => ({ text: line, position: 'before', path }) as const);
  expect(insertLines(text, [...before, { text: 'C: x, y', position: 'after', path }])).toBe(wanted);
});
