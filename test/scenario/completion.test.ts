// Editor assistance: completions at the cursor, and descriptions of existing text.

import { describe, expect, test } from 'vitest';
import { VERB_NAMES } from '../../src/actions/catalog.ts';
import { hintAt, suggestionsAt } from '../../src/scenario/completion.ts';

/** Returns the completions at the cursor, which `|` marks in the text. */
function suggested(marked: string): string[] {
  const offset = marked.indexOf('|');
  const found = suggestionsAt(marked.slice(0, offset) + marked.slice(offset + 1), offset);
  return found?.options.map(({ label }) => label) ?? [];
}

describe('suggestions', () => {
  test('offer top-level keys, except those already present', () => {
    const keys = suggested('name: x\nens|\n');
    expect(keys).toContain('ensemble');
    expect(keys).not.toContain('name');
    expect(suggested('|')).toContain('name');
    expect(suggested('na|: x\n')).toContain('name');
  });

  test('add a colon after a key unless it already has one', () => {
    expect(suggestionsAt('en', 2)).toMatchObject({ from: 0, to: 2 });
    expect(suggestionsAt('en', 2)?.options.find(({ label }) => label === 'ensemble')?.apply).toBe('ensemble: ');
    expect(suggestionsAt('en: 3', 2)?.options.find(({ label }) => label === 'ensemble')?.apply).toBe('ensemble');
  });

  test('offer the keys of a nested mapping', () => {
    expect(suggested('name: x\nensemble:\n  ti|\n  servers: 3\n')).toContain('tickTime');
    expect(suggested('name: x\nensemble:\n  ti|\n  servers: 3\n')).not.toContain('servers');
    expect(suggested('name: x\nnetwork: { l| }\n')).toContain('latency');
  });

  test("offer verbs at the start of a script line, then that verb's modifiers", () => {
    const verbs = suggested('name: x\nscript:\n  - |\n');
    for (const verb of VERB_NAMES) expect(verbs).toContain(verb);
    expect(verbs).not.toContain('at');
    expect(suggested('name: x\nscript:\n  - kill: s1\n    |\n')).toEqual(['at', 'off', 'as', 'for']);
    expect(suggested('name: x\nclients: [alice]\nscript:\n  - alice: ls /\n    |\n')).toEqual(
      expect.arrayContaining(['at', 'expect', 'async']),
    );

    expect(suggested('name: x\nclicks:\n  - kill: s1\n    |\n')).toEqual(['at', 'after', 'off', 'for']);
  });

  test("offer the keys of a verb's argument", () => {
    expect(suggested('name: x\nscript:\n  - drop: { typ| }\n')).toContain('type');
    expect(suggested('name: x\nscript:\n  - power-loss:\n      k|\n')).toContain('keep');
  });

  test('offer the values listed in the schema', () => {
    expect(suggested('name: x\nmode: |\n')).toEqual(['fine', 'coarse']);
    expect(suggested('name: x\nscript:\n  - power-loss: { server: s1, torn: t| }\n')).toEqual(['true', 'false']);
    expect(suggested('name: x\nclients: [alice]\nscript:\n  - alice: cre|\n')).toContain('create /a hello');
  });

  test('offer names from the catalog and from the scenario itself', () => {
    expect(suggested('name: x\npreset: 3|\n')).toContain('3.8.0');
    expect(suggested('name: x\nensemble:\n  servers:\n    - { name: s1, preset: 3| }\n')).toContain('3.8.0');
    expect(suggested('name: x\nscript:\n  - upgrade: { server: s1, to: 3| }\n')).toContain('3.8.0');
    expect(suggested('name: x\nmutations: [ack|]\n')).toContain('ack-before-fsync');
    expect(suggested('name: x\nexpect:\n  - violates: I|\n')).toContain('I-LOSS');
    expect(suggested('name: x\nensemble: { servers: 5 }\nscript:\n  - kill: |\n')).toEqual(
      expect.arrayContaining(['s5', 'leader']),
    );

    expect(
      suggested('name: x\nensemble: { servers: [{ name: left }] }\nscript:\n  - stall: { server: l| }\n'),
    ).toContain('left');

    expect(suggested('name: x\nclients: [alice, { name: bob }]\nscript:\n  - disconnect: |\n')).toEqual([
      'alice',
      'bob',
    ]);

    expect(suggested('name: x\nscript:\n  - partition: [[s1, |]]\n')).toContain('leader');
    expect(suggested('name: x\nscript:\n  - stall: { server: s1, thread: S| }\n')).toContain('SyncThread');
    expect(suggested('name: x\nscript:\n  - drop: { type: P| }\n')).toContain('PROPOSAL');
    expect(suggested('name: x\nscript:\n  - power-loss: { server: s1, torn: t| }\n')).toEqual(['true', 'false']);
  });

  test('offer scenario names for `next`', () => {
    const text = 'name: x\nnext: [basics/watch, failures/lead]';
    const found = suggestionsAt(text, text.length - 1, ['failures/leader-crash']);
    expect(found).toEqual({
      from: text.indexOf('failures'),
      to: text.length - 1,
      options: [{ label: 'failures/leader-crash', apply: 'failures/leader-crash', info: '' }],
    });
    expect(suggestionsAt('name: x\nnext: ', 14, ['basics/watch'])?.options).toHaveLength(1);
  });

  test("offer verbs and names for a lesson's actions and clicks", () => {
    const beats = 'name: x\nclients: [alice]\nbeats:\n  - say: x\n';
    expect(suggested(`${beats}    |\n`)).toEqual(expect.arrayContaining(['hint', 'goal', 'as']));
    expect(suggested(`${beats}    do:\n      |\n`)).toEqual(expect.arrayContaining(['kill', 'partition']));
    expect(suggested(`${beats}    do: { kill: | }\n`)).toContain('s1');
    expect(suggested(`${beats}    do: [{ kill: | }]\n`)).toContain('s1');
    expect(suggested(`${beats}    answers: { a: { when: leader is s1, click: | } }\n`)).toEqual(
      expect.arrayContaining(['s1', 'alice']),
    );

    expect(suggested(`${beats}    as: { old: | }\n`)).toContain('leader');
    expect(suggested('name: x\ntry:\n  Break it: { kill: | }\n')).toContain('s1');
    expect(suggested('name: x\ntry:\n  Break it:\n    |\n')).toContain('kill');
    expect(suggested('name: x\ntry:\n  Break it: [{ power-loss: { server: s1, torn: t| } }]\n')).toEqual([
      'true',
      'false',
    ]);
  });

  test('offer nothing in comments or free text, and tolerate invalid YAML', () => {
    expect(suggested('# na|')).toEqual([]);
    expect(suggested('name: |')).toEqual([]);
    for (const text of ['{{{|', ']|', '- - - |', '&a *a |', '"|', '? |', '|', '\t|', ': |']) {
      expect(Array.isArray(suggested(text))).toBe(true);
    }
  });
});

describe('hints', () => {
  const text =
    'name: x\nensemble:\n  tickTime: 2s\nscript:\n  - kill: leader\n    at: 3s\n  - drop: { type: ACK, skip: 2 }\n';
  const hint = (word: string) => hintAt(text, text.indexOf(word) + 1);

  test('explain a key when the cursor is on its name or value', () => {
    expect(hint('kill')).toMatchObject({ title: 'kill', text: expect.any(String) });
    expect(hint('leader')).toMatchObject({
      title: 'kill',
      from: text.indexOf('leader'),
      to: text.indexOf('leader') + 6,
    });
    expect(hint('at: 3s')).toMatchObject({
      title: 'at',
      text: expect.any(String),
      form: expect.stringContaining('1.5s'),
    });
    expect(hint('skip')).toMatchObject({ title: 'skip', form: '0 to 1000000' });
  });

  test('are absent for empty text, unknown keys, and invalid YAML', () => {
    expect(hintAt('', 0)).toBeNull();
    expect(hintAt('zzz: 1', 1)).toBeNull();
    expect(hintAt('{{{', 2)).toBeNull();
  });
});
