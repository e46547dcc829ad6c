import { expect, test } from 'vitest';
import { PROPERTY_IDS } from '../../src/properties/catalog.ts';
import { findInvariant, INVARIANT_NAMES, invariantLabel } from '../../src/properties/names.ts';
import { zablab } from '../support/command-line.ts';

test.for(PROPERTY_IDS)('%s is found by its ID, its name, and its title', (id) => {
  const { name, title } = INVARIANT_NAMES[id];
  expect(name).toMatch(/^[a-z]+(-[a-z]+)*$/);
  const spellings = [id, id.toLowerCase(), name, name.replaceAll('-', ' '), title, title.replaceAll(' ', '-')];
  expect(spellings.map(findInvariant)).toEqual(spellings.map(() => id));
});

test("a check in a user's program keeps its own name", () => {
  expect(['constructor', 'one-master'].map(invariantLabel)).toEqual(['constructor', 'one-master']);
  expect(findInvariant('constructor')).toBeNull();
});

test('--invariant takes a name, text has the title, and JSON has the ID', async () => {
  const line = ['run', 'failures/stale-sync', '--invariant', 'sync-reads'];
  expect((await zablab(line)).out).toContain('I-SYNC (no stale read after sync) violated');
  expect(JSON.parse((await zablab([...line, '--json'])).out).violation.property).toBe('I-SYNC');
});

test('a misspelled name gets the nearest name', async () => {
  expect((await zablab(['hunt', '--invariant', 'livenes'])).err).toContain('did you mean liveness?');
});
