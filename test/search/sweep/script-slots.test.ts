import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatInsertion, listScriptSlots, planLastLine } from '../../../src/search/sweep/script-slots.ts';

const ITEMS = ['a: 1', '{ a: 1, b: [2, 3] }', 'heal', '&x { a: "-, #" }'];
const BLOCK_ITEMS = [...ITEMS, 'a: 1 # why', 'a: 1\n  b: 2', 'say: >\n    two\n    lines', 'calm:', 'a: 1\n# note'];
const SCRIPTS = [
  ...ITEMS.flatMap((item) => [`[${item}, ${item}]`, `[\n  ${item}, # why\n  ${item},\n ]`]),
  ...BLOCK_ITEMS.flatMap((item) =>
    ['', '  '].map((indent) => `\n- ${item}\n- ${item}`.replaceAll('\n', `\n${indent}`)),
  ),
];

test('a line can be added anywhere in a script of any layout, and nothing else changes', () => {
  for (const text of SCRIPTS.flatMap((script) =>
    ['', '\n', '\n\n# end\nexpect: []\n'].map((end) => `script: ${script}${end}`),
  )) {
    const own = parse(text) as { script: unknown[] };
    const insertions = listScriptSlots(text).map((slot) => ({
      offset: slot.offset,
      added: formatInsertion(slot, ['wait: 1s']),
    }));
    const changed = [...insertions, planLastLine(text, 'wait: 1s')!].map(({ offset, added }): unknown =>
      parse(text.slice(0, offset) + added + text.slice(offset)),
    );
    expect(changed, text).toEqual(
      [0, 1, 2].map((i) => ({ ...own, script: own.script.toSpliced(i, 0, { wait: '1s' }) })),
    );
  }
});
