// The parser accepts whitespace that YAML doesn't. Whatever else reads or edits a scenario must then treat it as it
// treats ordinary whitespace.

import { expect, test } from 'vitest';
import { editAroundClicks, replaceClicksSection } from '../../src/scenario/click.ts';
import { hintAt, suggestionsAt } from '../../src/scenario/completion.ts';
import { enableReconfig } from '../../src/scenario/enable-reconfig.ts';
import { readHeaderField, scenarioKind } from '../../src/scenario/header.ts';
import { insertLineEdit } from '../../src/scenario/insert-line.ts';
import { readStepTexts } from '../../src/scenario/lesson-text.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { addSpareClients, resizeEnsemble } from '../../src/scenario/resize.ts';
import { listScriptSteps, type TextEdit } from '../../src/scenario/steps.ts';
import { readYaml } from '../../src/scenario/yaml-text.ts';
import { formatInsertion, lineAt, listScriptSlots } from '../../src/search/sweep/script-slots.ts';
import { writeSweptText } from '../../src/search/sweep/swept-scenario.ts';

const SCENARIO = `ensemble:
  servers: 3
clients:
  - name: carol
clicks:
  - { at: 2s, after: 9, kill: s2 }
script:
  - until: all serving
  - carol: create /a x
    expect: ok
  - kill: s1
    off: true
`;
const LESSON = 'name: A lesson\nabout: On two\n  lines\nbeats:\n  - say: First\n  - say: Second\n';
const CLICK = { at: 1_000_000, after: 5, line: '{"kill":"s1"}' };

const LAYOUTS: Record<string, (text: string) => string> = {
  'a byte order mark': (text) => `\ufeff${text}`,
  'a byte order mark before an indented key': (text) => `\ufeff${text.replaceAll(/^(?=.)/gm, '  ')}`,
  CRLF: (text) => text.replaceAll('\n', '\r\n'),
  'single CRs': (text) => text.replaceAll('\n', '\r'),
  'no-break spaces': (text) => text.replaceAll(/^[ -]+/gm, (start) => start.replaceAll(' ', '\u00a0')),
  'keys indented with no-break spaces': (text) => text.replaceAll(/^(?=.)/gm, '\u00a0\u00a0'),
  'no final newline': (text) => text.trimEnd(),
};

const dataOf = (text: string): unknown => readYaml(text, 'edited').plain;
const edit = (text: string, { from, to, insert }: TextEdit): unknown =>
  dataOf(text.slice(0, from) + insert + text.slice(to));

function sweepEdits(own: string): unknown[] {
  const text = writeSweptText(parseScenario(own, 'own'), {}, []);
  return listScriptSlots(text).map((slot) => [
    lineAt(text, slot.offset),
    edit(text, { from: slot.offset, to: slot.offset, insert: formatInsertion(slot, ['wait: 1s']) }),
  ]);
}

const USES: Record<string, (text: string) => unknown> = {
  resizing: (text) => dataOf(resizeEnsemble(text, ['s1', 's2', 's3'], 5, 0).text),
  'adding clients': (text) => dataOf(addSpareClients(text, ['carol'])),
  'enabling reconfig': (text) => dataOf(enableReconfig(text)!),
  'replacing the clicks': (text) => dataOf(replaceClicksSection(text, [CLICK])),
  'editing around the clicks': (text) => dataOf(editAroundClicks(text, (rest) => rest.replaceAll(/\bs\d/g, 's3'))),
  'turning steps off and on': (text) =>
    listScriptSteps(text).map((step) => [step.text, step.isOn, edit(text, step.toggle!)]),
  'inserting a line': (text) => edit(text, insertLineEdit(text, text.indexOf('until'), 'alice: ls /')),
  hinting: (text) => hintAt(text, text.indexOf('servers') + 1)!.text,
  'completing a key': (text) => suggestionsAt(text.replace('expect: ok', 'exp'), text.indexOf('expect') + 3)!.options,
  'completing a value': (text) => suggestionsAt(text, text.indexOf('s1') + 1)!.options,
  sweeping: sweepEdits,
};

test.for(Object.entries(USES))('%s gives the same result whatever the whitespace', ([, use]) => {
  const wanted = use(SCENARIO);
  expect(wanted).not.toEqual([]);
  for (const [name, layOut] of Object.entries(LAYOUTS)) expect(use(layOut(SCENARIO)), name).toEqual(wanted);
});

test.for(Object.entries(LAYOUTS))("a lesson's header and steps can be read with %s", ([, layOut]) => {
  const text = layOut(LESSON);
  expect([scenarioKind(text), readHeaderField(text, 'name'), readHeaderField(text, 'about')]).toEqual([
    'lesson',
    'A lesson',
    'On two lines',
  ]);
  expect(readStepTexts(text)).toEqual(['First', 'Second']);
});

test.for([
  'name: x\n',
  'name: x\nscript',
  'name: x\nscript:\n',
  'script: []\nname: x\n',
  'script: null\nname: x\n',
  'name: x\nscript: ~ # mine\n',
  '{ name: x, script: null }\n',
  'name: x\nscript: # mine\n',
  'script: [] # mine\nname: x\n',
  '"script": []\nname: x\n',
  '{ name: x }\n',
  '{ "name": "x", "script": [] }\n',
])('the first script line can be added to %j', (own) => {
  for (const text of [own, ...Object.values(LAYOUTS).map((layOut) => layOut(own))]) {
    expect(edit(text, insertLineEdit(text, 0, 'kill: s1')), text).toEqual({ name: 'x', script: [{ kill: 's1' }] });
  }
});

test("a huge indent doesn't make a pattern too large", () => {
  const text = `${' '.repeat(100_000)}name: x`;
  expect([readHeaderField(text, 'name'), scenarioKind(text)]).toEqual(['x', 'run']);
  expect(insertLineEdit(text, 0, 'kill: s1').from).toBe(text.length);
});
