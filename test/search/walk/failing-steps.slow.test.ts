import { expect, test } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import type { World } from '../../../src/kernel/world.ts';
import { huntedProperties, runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { runWalkBatch } from '../../../src/search/walk/batch.ts';

const properties = huntedProperties('all sessions');
const { walks } = runWalkBatch(33, BUG_FREE_DECISIONS, { kind: 'failing', ensemble: null, properties });
const actions = walks.flatMap(({ acts }) => acts.map(({ action }) => action));

test('steps fail with I/O errors, torn writes, and broken connections, and fixed survives them', () => {
  const failedOperations = new Set(
    actions.flatMap((action) => (action.type === 'disk' ? [action.faults.failing?.op] : [])),
  );
  const brokenPorts = new Set(actions.flatMap((action) => (action.type === 'break' ? [action.port] : [])));

  expect([...failedOperations]).toEqual(expect.arrayContaining(['create', 'append', 'fsync', 'rename']));
  expect([...brokenPorts]).toEqual(expect.arrayContaining(['election', 'quorum', 'client']));
  expect(actions).toContainEqual(expect.objectContaining({ type: 'power-loss', torn: true }));
  expect(walks.flatMap(({ violations }) => violations)).toEqual([]);
});

test('an I/O error hits the step that was picked, right after it is armed', () => {
  const delaysUs: number[] = [];
  for (const { plan } of walks.filter((_, i) => i % 4 === 0)) {
    let armed: { node: number; at: number; op: string } | null = null;
    const onEvent = ({ record, now }: World): void => {
      const action = notesOf(record).find((note) => note.type === 'acted')?.action;
      if (action?.type === 'disk') armed = { node: action.node, at: now, op: action.faults.failing!.op };
      if (armed?.node !== record.node || record.effect?.type !== armed.op) return;

      delaysUs.push(now - armed.at);
      armed = null;
    };
    runHuntPlan(plan, BUG_FREE_DECISIONS, { properties: [], onEvent });
  }
  expect(delaysUs.length).toBeGreaterThan(3);
  expect(Math.max(...delaysUs)).toBeLessThanOrEqual(1);
});
