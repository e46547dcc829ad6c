import { expect, test } from 'vitest';
import { addValue, listFixedValues, readScript, varyValue, withSeeds } from '../../src/experiment/edit.ts';
import { readScenarioYaml } from '../../src/scenario/variables.ts';
import { SHIPPED_EXPERIMENTS } from '../support/shipped-scenarios.ts';

const TEXTS = [
  ...SHIPPED_EXPERIMENTS.map(([, text]) => text),
  'ensemble:\r\n  servers: "3" # 3 is enough\r\nseeds: 4..5 # few\r\nscript:\r\n- wait: 1s\r\n- wait: 1s',
];
const read = (text: string) => readScenarioYaml(text, 'test');

test('making a variable of any listed value leaves the first setting as it was', () => {
  for (const text of TEXTS) {
    const before = read(text);
    expect(listFixedValues(text).length).toBeGreaterThan(0);
    for (const fixed of listFixedValues(text)) {
      const after = read(varyValue(text, fixed));
      expect(after.plain).toEqual(before.plain);
      expect(after.variables.slice(before.variables.length)).toMatchObject([{ values: [fixed.value] }]);
    }
  }
});

test('setting the seeds changes nothing else', () => {
  for (const text of TEXTS) {
    const { seeds, written } = read(withSeeds(text, { first: 2, last: 9 }));
    expect(seeds).toEqual({ first: 2, last: 9 });
    expect(written.plain).toEqual({ ...(read(text).written.plain as object), seeds: '2..9' });
  }
});

test('the script is shown without its key and indentation', () => {
  expect(readScript('script:\n  - wait: 1s\n  - until: all serving\n    within: 2s\nseeds: 1..2\n')).toBe(
    '- wait: 1s\n- until: all serving\n  within: 2s',
  );
});

test('an added value is sorted among amounts of its kind, and appended to anything else', () => {
  expect(addValue(['6s', '30s', '2min'], '12s')).toEqual(['6s', '12s', '30s', '2min']);
  expect(addValue(['3', '11'], '5')).toEqual(['3', '5', '11']);
  expect(addValue(['1MB'], '2kB')).toEqual(['2kB', '1MB']);
  expect(addValue(['pause', '3'], 'kill')).toEqual(['pause', '3', 'kill']);
});
