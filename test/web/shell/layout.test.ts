import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { groupsIn, LAYOUTS, withLogsBelow } from '../../../web/store/layout.ts';
import { PANE_NAMES, regionOf } from '../../../web/store/panes.ts';
import { addressOf, routeOf } from '../../../web/store/route.ts';
import { INITIAL_STATE, type State } from '../../../web/store/state.ts';
import { runInfo } from '../../../web/worker/frame.ts';
import { sessionAt } from '../moment.ts';

// These modules read the page's address when they load.
vi.stubGlobal('location', { search: '', hash: '' });
const { parseEmbedParameter } = await import('../../../web/store/embed.ts');
const { isPaneVisible, tabGroups } = await import('../../../web/store/visible-panes.ts');
const { parseLessonProgress } = await import('../../../web/run/lesson-progress.ts');
vi.unstubAllGlobals();

const RELEASED_EMBEDS =
  'stage timeline narration events logs space-time event tree console faults properties monitor scenario until branches compare now guide violation'.split(
    ' ',
  );

const visible = (change: Partial<State>): string[] =>
  PANE_NAMES.filter((pane) => isPaneVisible({ ...INITIAL_STATE, ...change }, pane));

test.for(['wide', 'wideEmbed', 'medium', 'narrow', 'editing', 'wideEditing', 'focus', 'narrowEmbed'] as const)(
  'the %s layout has one place for every pane',
  (name) => {
    for (const layout of [
      LAYOUTS[name],
      ...(name === 'focus' || name === 'narrow' ? [withLogsBelow(LAYOUTS[name], 200)] : []),
    ]) {
      const placed = groupsIn(layout).flatMap(({ panes }) => panes);
      expect(placed.toSorted()).toEqual(
        PANE_NAMES.filter((pane) => pane !== 'editor' || /editing/i.test(name)).toSorted(),
      );
    }
  },
);

test('the side pane has Story and Inspect, and an application also has Code', () => {
  const tabsWith = (pane: string, change: Partial<State>) =>
    tabGroups({ ...INITIAL_STATE, ...change }).find((tabs) => tabs.some((tab) => tab === pane));
  expect(tabsWith('story', { isBroad: true })).toEqual(['story', 'inspect']);
  expect(tabsWith('code', { isBroad: true })).toBeUndefined();
  expect(tabsWith('code', { run: { ...runInfo(sessionAt('basics/one-write', 0)), hasPrograms: true } })).toContain(
    'story',
  );
});

test("a pane's region is named after its place in a wide window", () => {
  expect((['znodes', 'metrics', 'console', 'editor'] as const).map(regionOf)).toEqual([
    'Znodes',
    'Logs',
    'Side pane',
    'Scenario',
  ]);
});

test('panes become tabs as the window narrows', () => {
  expect(visible({ isBroad: true })).toEqual(['ensemble', 'znodes', 'logs', 'timeline', 'story']);
  expect(visible({})).toEqual(['ensemble', 'znodes', 'logs', 'timeline', 'story']);
  expect(visible({ isNarrow: true })).toEqual(['ensemble', 'timeline']);
  expect(visible({ isBroad: true })).toEqual(['ensemble', 'znodes', 'logs', 'timeline', 'story']);
});

test('beside the editor, Story keeps its column in a wide window, and is the first tab in a narrower one', () => {
  const groups = (isBroad: boolean) => tabGroups({ ...INITIAL_STATE, isEditing: true, isBroad });
  expect(groups(true)).toEqual([['editor'], ['ensemble'], ['logs', 'znodes'], ['timeline'], ['story', 'inspect']]);
  expect(groups(false)).toEqual([['editor'], ['ensemble'], ['story', 'logs', 'znodes', 'inspect'], ['timeline']]);
});

test('a demonstration leaves the room to the ensemble', () => {
  const run = runInfo(sessionAt('basics/one-write', 0));
  expect(visible({ run, isBroad: true })).toEqual(['ensemble', 'timeline', 'story']);
  expect(visible({ run, isNarrow: true })).toEqual(['ensemble', 'timeline']);
});

test('a demonstration of log repair also shows Logs', () => {
  const run = runInfo(sessionAt('sync/old-leader-trunc', 0));
  expect(visible({ run, isBroad: true })).toEqual(['ensemble', 'logs', 'timeline', 'story']);
  expect(visible({ run, isNarrow: true })).toEqual(['ensemble', 'logs', 'timeline']);
});

test('each group shows the tab that was opened last, if it still exists', () => {
  expect(visible({ isBroad: true, recentPanes: ['code', 'metrics', 'console', 'inspect'] })).toEqual([
    'ensemble',
    'znodes',
    'logs',
    'metrics',
    'timeline',
    'inspect',
  ]);
});

test('a maximized pane leaves only the timeline, Znodes also the side pane, and another page hides every pane', () => {
  expect(visible({ isBroad: true, maximized: 'logs' })).toEqual(['logs', 'timeline']);
  expect(visible({ isBroad: true, maximized: 'znodes' })).toEqual(['znodes', 'timeline', 'story']);
  expect(visible({ isBroad: true, route: { page: 'docs', id: '' } })).toEqual([]);
});

test('every released embed name is accepted, and the manual lists every pane', () => {
  const names = [...RELEASED_EMBEDS, ...PANE_NAMES];
  expect(parseEmbedParameter(`?embed=${names.join()},constructor`)?.unknown).toEqual(['constructor']);
  const manual = readFileSync('docs/reference/workbench.md', 'utf8');
  expect(PANE_NAMES.filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test.for([
  ['#lessons', 'learn'],
  ['#museum', 'bugs'],
  ['#hunts', 'hunt'],
  ['#s=basics/first-steps', undefined],
  ['#note=hello', undefined],
  ['', undefined],
] as const)('the released address "%s" leads to the page %s', ([fragment, page]) => {
  expect(routeOf(fragment)?.page).toBe(page);
});

test("a page's address can hold any ID", () => {
  const id = 'labs/a b+c&d=%#é';
  expect(routeOf(addressOf('docs', id))).toEqual({ page: 'docs', id });
});

test("a presented lesson's panes follow the run, but a presented scenario has none", () => {
  const route = { ...INITIAL_STATE.route, page: 'workbench' } as const;
  const run = { beats: [{ figure: 'logs', panes: ['console'] }] } as unknown as State['run'];
  const lessonProgress = parseLessonProgress('told-0.-1.-1.0.0');
  expect(visible({ route, isProjecting: true, run, lessonProgress }).toSorted()).toEqual(['console', 'logs']);
  expect(visible({ route, isProjecting: true })).toEqual([]);
});
