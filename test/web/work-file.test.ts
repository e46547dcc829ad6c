// A student takes their work to another browser in one file, and opening it loses nothing that's there.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseWorkFile } from '../../src/lab/work-file.ts';
import { WORK_FILE_TEXT } from '../../web/text/work-file.ts';
import { simulateBrowser, type SimulatedTab } from './simulated-tabs.ts';

const KEPT = readFileSync('test/kept/work-file-0.17.0.json', 'utf8');

function open(tab: SimulatedTab, text: string) {
  const parsed = parseWorkFile(text);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed));
  return tab.mergeWorkFile(parsed.work);
}

test('a kept file opens whole, and a second time adds nothing', () => {
  const tab = simulateBrowser().openTab();
  expect(open(tab, KEPT)).toMatchObject({ hasWarmUp: true, lessons: 1, scores: 1, programs: 1, drafts: 1 });
  expect(JSON.parse(tab.formatWorkFile())).toEqual(JSON.parse(KEPT));
  expect(tab.readProgress().finished).toEqual(['lessons/01-the-machine-in-both-pairs']);
  expect(Object.values(open(tab, KEPT)).filter(Boolean)).toEqual([]);
});

test("a lesson's step counts as something added", () => {
  const [from, to] = [simulateBrowser().openTab(), simulateBrowser().openTab()];
  from.saveStep({ id: 'lessons/05-two-crowns', step: 2, steps: 9 }, []);
  expect(WORK_FILE_TEXT.added(open(to, from.formatWorkFile()))).toMatch(/^It added 1 lesson step,/);
});

test('whatever two browsers have, a merge keeps every text, opens the latest, and keeps the best score', async () => {
  const edit = fc.record({
    id: fc.constantFrom('a', 'b'),
    text: fc.constantFrom('x', 'y', 'z'),
    points: fc.integer({ min: 1, max: 9 }),
  });
  const edits = fc.array(fc.tuple(fc.constantFrom(0, 1), edit), { minLength: 1, maxLength: 6 });
  const property = fc.property(edits, (drawn) => {
    const browsers = [simulateBrowser(), simulateBrowser()];
    const tabs = browsers.map((browser) => browser.openTab());
    for (const [i, [where, { id, text, points }]] of drawn.entries()) {
      tabs[where]!.saveWork({ id, text, program: 'vote' }, i + 1);
      tabs[where]!.saveScore('vote', { points, of: 10, source: text });
    }

    const textsOf = (tab: SimulatedTab): string[] => tab.listWork('vote').map(({ text }) => text);
    const graded = (tab: SimulatedTab): string[] => [tab.readBestScore('vote')?.source ?? []].flat();
    const allOf = (tab: SimulatedTab): string[] => [...textsOf(tab), ...graded(tab)];
    const all = new Set(tabs.flatMap(allOf));
    open(tabs[0]!, tabs[1]!.formatWorkFile());

    const merged = browsers[0]!.openTab();
    expect(new Set(allOf(merged))).toEqual(all);
    expect(merged.readProgram('vote')).toBe(drawn.at(-1)![1].text);
    expect(merged.readBestScore('vote')?.points).toBe(Math.max(...drawn.map(([, { points }]) => points)));
  });
  await fc.assert(property, { numRuns: 40 });
});

test("the reader's place in the course stays where it is", () => {
  const tab = simulateBrowser().openTab();
  tab.saveStep({ id: 'lessons/05-two-crowns', step: 2, steps: 9 }, []);
  open(tab, KEPT);
  expect(tab.readProgress().next?.id).toBe('lessons/05-two-crowns');
  expect(tab.readProgress().bookmarks.map(({ id }) => id)).toEqual([
    'lessons/02-one-two-done',
    'lessons/05-two-crowns',
  ]);
});

test.for([
  [KEPT.slice(0, 200), { problem: 'not-json' }],
  [KEPT.replace('"formatVersion": 1', '"formatVersion": 2'), { problem: 'newer' }],
  [KEPT.replace('"points": 7', '"points": "7"'), { problem: 'damaged', field: 'scores.0.points' }],
] as const)("a file that can't be opened whole is refused with the reason (%#)", ([text, refusal]) => {
  expect(parseWorkFile(text)).toEqual(refusal);
});
