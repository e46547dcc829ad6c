// An edit of a user's text must parse to the same data as that edit on the parsed document, however the text is laid
// out.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Document, isCollection, visit } from 'yaml';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { removeEntry, replaceEntry, setEntry, withSeed } from '../../src/scenario/edit-entry.ts';
import { readListText, withEditedList, withValue } from '../../src/scenario/edit-yaml.ts';
import { withProgram } from '../../src/scenario/programs/embed.ts';
import { withOption } from '../../src/scenario/programs/options.ts';
import { withValues } from '../../src/scenario/variables.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import { repeats } from '../support/sample.ts';

const FILES = { 'a.ts': 'export function run() {\n  return [1, 2];\n}\n' };
const NEW_FILES = { 'b.ts': '// "new", #1\nexport {};\n' };
const DATA = {
  name: 'A name, with a comma',
  studentFile: '../a.ts',
  about: 'Two\nlines\n\n',
  options: { size: '3', label: 'x' },
  vary: { n: ['1', '2'], m: ['a'] },
  clients: [
    { name: 'app', program: FILES, run: 'run' },
    { program: FILES, name: 'other' },
  ],
  program: FILES,
  clicks: [{ at: '2s', after: '9', kill: 's2' }],
  script: [{ wait: '1s' }],
};
type Data = typeof DATA & Record<string, unknown>;

const layouts = fc.record({
  keys: fc.shuffledSubarray(Object.keys(DATA), { minLength: Object.keys(DATA).length }),
  flows: fc.array(fc.boolean(), { minLength: 24, maxLength: 24 }),
  style: fc.constantFrom('plain', 'plain', 'comments', 'aliases', 'json', 'indented', 'markers'),
  lineWidth: fc.constantFrom(0, 30, 80),
  indent: fc.constantFrom(2, 4),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  hasBom: fc.boolean(),
});
type Layout = typeof layouts extends fc.Arbitrary<infer T> ? T : never;

function write({ keys, flows, style, lineWidth, indent, lineEnd, hasBom }: Layout): string {
  const data = Object.fromEntries(keys.map((key) => [key, (DATA as Data)[key]]));
  const document = new Document(data, { schema: 'failsafe', aliasDuplicateObjects: style === 'aliases' });
  let count = 0;
  visit(document, {
    Node: (key, node) => {
      if (isCollection(node)) node.flow = flows[count++] === true;
      if (style === 'comments' && key === 'value') node.comment = ' a note, {really}';
    },
  });

  const yaml = document.toString({ lineWidth, indent });
  const texts: Record<string, string> = {
    json: JSON.stringify(data, null, lineWidth === 0 ? 0 : indent),
    indented: yaml.replaceAll(/^(?=.)/gm, '  '),
    markers: `# header\n---\n${yaml}...\n`,
  };

  return (hasBom ? '\ufeff' : '') + (texts[style] ?? yaml).replaceAll('\n', lineEnd);
}

const CLICK = { at: 1_000_000, after: 5, line: '{"kill":"s1"}' };

const EDITS: readonly (readonly [
  name: string,
  onText: (text: string) => string | null,
  onData: (data: Data) => unknown,
])[] = [
  ['replacing a short entry', (text) => replaceEntry(text, ['name'], 'name: b'), (data) => (data.name = 'b')],
  ['replacing a long entry', (text) => replaceEntry(text, ['clients'], 'clients: []'), (data) => (data.clients = [])],
  [
    'removing an entry',
    (text) => removeEntry(text, ['studentFile']),
    (data) => Reflect.deleteProperty(data, 'studentFile'),
  ],
  [
    'removing a nested entry',
    (text) => removeEntry(text, ['options', 'size']),
    (data) => Reflect.deleteProperty(data.options, 'size'),
  ],
  ['adding an entry', (text) => setEntry(text, 'mode', 'fine'), (data) => (data['mode'] = 'fine')],
  ['adding a seed', (text) => withSeed(text, 'a b'), (data) => (data['seed'] = 'a b')],
  ['setting an option', (text) => withOption(text, 'label', 'y, z'), (data) => (data.options.label = 'y, z')],
  ['setting a value', (text) => withValue(text, ['options', 'size'], '4'), (data) => (data.options.size = '4')],
  [
    'varying',
    (text) => withValues(text, [{ name: 'n', values: ['7'] }]),
    (data) => Object.assign(data, { vary: { n: ['7'] } }),
  ],
  [
    'setting the program',
    (text) => withProgram(text, ['program'], NEW_FILES),
    (data) => Object.assign(data, { program: NEW_FILES }),
  ],
  [
    "setting a client's program",
    (text) => withProgram(text, ['clients', 0, 'program'], NEW_FILES),
    (data) => Object.assign(data.clients[0]!, { program: NEW_FILES }),
  ],
  [
    'replacing the clicks',
    (text) => replaceClicksSection(text, [CLICK]),
    (data) => (data.clicks = [{ at: '1s', after: '5', kill: 's1' }]),
  ],
];

test.for(EDITS)('%s changes only that data', async ([, onText, onData]) => {
  const isSame = fc.property(layouts, (layout) => {
    const text = write(layout);
    const wanted = readYaml(text, 'before').plain as Data;
    onData(wanted);
    expect(readYaml(onText(text)!, 'after').plain, text).toEqual(wanted);
  });
  await fc.assert(isSame, { numRuns: repeats(300, 12), endOnFailure: true });
});

test('an edit inside braces keeps the numbers of later lines', () => {
  const text = 'studentFile: a.ts\nclients:\n  - { program: {\n        a.ts: x }, run: run }\nscript: [] # mine\n';
  const edited = withProgram(removeEntry(text, ['studentFile']), ['clients', 0, 'program'], NEW_FILES);
  expect(edited.split('\n')[4]).toBe('script: [] # mine');
});

test.for([
  [
    'a byte order mark before an indented key',
    '\ufeff  a:\n    size: 3\n    script:\n      - wait: 1s # mine\n  b: x\n',
  ],
  ['line ends of a single CR', 'a:\r  size: 3\r  script:\r    - wait: 1s # mine\rb: x\r'],
  ['no-break spaces', 'a:\n\u00a0\u00a0size: 3\n\u00a0\u00a0script:\n\u00a0\u00a0- wait: 1s # mine\nb: x\n'],
])('a value and a list can be edited in a text with %s', ([, text]) => {
  const resized = withValue(text!, ['a', 'size'], '4')!;
  expect(readYaml(resized, 'after').plain).toEqual({ a: { size: '4', script: [{ wait: '1s' }] }, b: 'x' });

  const longer = withEditedList(text!, ['a', 'script'], '- wait: 1s\n', '- wait: 1s\n- kill: s1\n')!;
  expect(readYaml(longer, 'after').plain).toEqual({
    a: { size: '3', script: [{ wait: '1s' }, { kill: 's1' }] },
    b: 'x',
  });

  expect(longer).toContain('# mine');
  expect(readListText(text!, ['a', 'script']).trim()).toBe('- wait: 1s # mine');
});

test("a value isn't set in a text that has its key twice", () => {
  expect(withValue('a:\n  size: 3\n  size: 5\n', ['a', 'size'], '4')).toBeNull();
});
