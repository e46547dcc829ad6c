import { expect, test } from 'vitest';
import { listFixedValues, readScript, varyValue, withSeeds } from '../../src/experiment/edit.ts';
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
