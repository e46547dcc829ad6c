// The `$` variables of a scenario with `vary`, and the errors of `vary` and `seeds`.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readScenarioYaml, withValues } from '../../src/scenario/variables.ts';

const HEAD = 'name: x\nclients: [alice]\n';

function linesOf(text: string): string[] {
  return parseScenario(HEAD + text, 'x.yaml').lines.map((line) => line.text);
}

test('a dollar sign is literal in a file without vary', () => {
  expect(linesOf('seeds: 1..3\nscript:\n  - alice: set /a $x$$')).toEqual(['alice: set /a $x$$']);
});

test('a scenario with vary opens with the first values and the first seed', () => {
  const text =
    'vary: { fault: [pause, kill], n1: [5, 6] }\nseeds: 7..9\nscript:\n  - $fault: leader # $comment\n  - say: ${n1}s $$n1 $5 $client $n';
  expect(linesOf(text)).toEqual(['pause: leader', 'say: 5s $n1 $5 $client $n']);
  expect(parseScenario(HEAD + text, 'x.yaml').document.seed).toBe('7');
});

test.for([
  [
    'vary: { a: [1] }\nscript:\n  - say: $a $other',
    '5:13: $other isn\'t defined under "vary". Add it there, or write $$other',
  ],
  [
    'vary: { size: [1] }\nscript:\n  - say: $sizeKB',
    '5:10: $sizeKB isn\'t defined under "vary". Did you mean "${size}KB"?',
  ],
  ['vary:\n  a: [1]\n  b: [2]\nabout: $b\nscript:\n  - say: $a # $b', '5:3: "b" is varied but never used'],
  ['vary: { it: [1] }', '3:9: $it is built in'],
  ['vary: { a: [] }', '3:9: "a" needs at least one value'],
  ['vary: { a: [1, 1] }', '3:16: a value of "a" appears twice'],
  ['vary: { a: [[get /a, get /b]] }', '3:13: a value of "a" must be text, a number, a script line, or a list'],
  ['vary: { a: [$b], b: [1] }', '3:13: a value of "a" can\'t use another variable'],
  ['vary: [a]', '3:7: "vary" must give each variable a list'],
  ['vary: { a: [1] }\nseed: $a', '4:7: "seed" can\'t be a variable'],
  ['vary: { a: [kill] }\nscript:\n  - { kill: s1, $a: s2 }', '5:17: "kill" appears twice'],
  ['vary: { a: [kill] }\nscript:\n  - $a: { nope: 1 }', '5:'],
  [
    'seeds: 20',
    '3:8: "seeds" must be a range, but got "20". Write `seeds: 1..20` for that many seeds, or `seed: 20` for just that one',
  ],
  ['seeds: 9..1', '3:8: "seeds" must be a range from low to high'],
])('%j is an error at its line', ([text, message]) => {
  expect(() => linesOf(text!)).toThrow(`x.yaml:${message}`);
});

test('selecting values keeps any text intact, and every other line at its number', async () => {
  const layouts = [
    'name: x\nvary:\n  a: [1, 2] # note\n  b:\n    - 3\n    - 4\nscript:\n  - say: $a\n  - say: $b\n',
    '\ufeffname: x\r\nvary: { a: [1,\r\n  2], b: 3 }\r\nscript:\r\n  - say: $a\r\n  - say: $b\r\n',
    '{\n  "name": "x",\n  "vary": {\n    "a": [1, 2],\n    "b": [3]\n  },\n  "script": [{ "say": "$a" },\n    { "say": "$b" }]\n}',
    '  name: x\n  script:\n    - say: $a\n    - say: $b\n  vary:\n    a: [1]\n    b: [2]',
  ];
  const value = fc.string({ unit: fc.constantFrom(...'a1 ,:#"\'[]{}\\-\n&*!é'.split('')), minLength: 1 });
  await fc.assert(
    fc.property(fc.constantFrom(...layouts), value, value, (text, a, b) => {
      const variables = Object.entries({ a, b }).map(([name, each]) => ({ name, values: [each] }));
      const selected = readScenarioYaml(withValues(text, variables), 'x');
      expect(selected.plain).toEqual({ name: 'x', script: [{ say: a }, { say: b }] });
      expect(selected.placeOf(['script', 1])).toEqual(readScenarioYaml(text, 'x').placeOf(['script', 1]));
    }),
  );
});
