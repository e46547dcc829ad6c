// The worker's table of queries, and its limits on requests.

import { expect, test } from 'vitest';
import { BRANCH_NAME_MAX, SEARCH_LENGTH_MAX, type WorkerRequest } from '../../web/protocol/protocol.ts';
import { parseLessonProgress } from '../../web/run/lesson-progress.ts';
import { checkLimits } from '../../web/worker/limits.ts';
import { QUERIES, runQuery, type QueryArgs, type QueryName } from '../../web/worker/queries.ts';
import { ALL, NOTHING, sessionAt } from './moment.ts';

const EXAMPLES: { readonly [Name in QueryName]: QueryArgs<Name> } = {
  spaceTime: { axis: 'time', from: -5, to: 900.5, step: 0 },
  historyFigure: { begun: [0], isOver: true },
  handshake: { since: 0 },
  sequenceChart: { begun: 0, zxid: 0 },
  course: 'next',
  answer: null,
  typedOutput: [{ text: 'ls /', node: 3, event: 0 }],
  codeMarks: null,
  scriptPlace: null,
  findScriptPlace: { lines: ['kill: s9'], index: 99, time: 5, elapsedUs: 5, isFinished: false },
  variedSetting: { event: 1 },
  lineExplanation: null,
  functionErrorSteps: null,
  savedTest: { event: 100 },
  variedRun: { event: 100 },
  sharedScenario: null,
  promptAnswer: { text: 'srvr', selected: 0, client: 3 },
  causalCone: { event: 7 },
  resultCauses: { event: 0 },
  unfoldedEvents: { first: 1, last: 300, isTraffic: false },
  allCauses: { event: 600 },
  causes: { event: 200 },
  loggedAt: { node: 0, zxid: 4294967297 },
  inspect: { selection: { kind: 'event' }, isFromNarration: false },
  tree: { node: -1, opened: [], closed: [], room: 20, isWide: false, selected: null, matches: [], pinned: [] },
  findZnodes: { node: -1, text: 'zoo', selected: null },
  znode: { path: '/', isWhole: false },
  znodeWrittenAt: { path: '/', zxid: 0 },
  znodeEdit: { path: '/', edit: 'set' },
  console: { node: 3 },
  completion: { node: 3, text: 'cr' },
  properties: null,
  study: null,
  protocol: null,
  nextFiring: { rule: 'commit', phase: 'Broadcast' },
  metrics: null,
  requestMetrics: { client: null, kind: null, width: 600, height: 300 },
  requestDetails: { event: 200, dueAt: 0 },
  requestsFile: { format: 'svg', client: null, kind: null },
  searchEvents: { text: 'leader', within: null },
  warnings: null,
  stopCondition: { text: 's1 is' },
  exportFile: { name: 'shiviz.log' },
  bindings: { begun: [] },
  verdict: { begun: [], isOver: false },
  compare: { branch: 0, since: null },
};

test.for(Object.entries(EXAMPLES))(
  'the %s query returns plain data and leaves the cursor alone',
  async ([name, args]) => {
    const session = sessionAt('basics/first-steps', 300);
    const { ensemble } = session.cursor;

    // The page reads undefined as "no result".
    expect(structuredClone(await runQuery(session, name, args))).toBeDefined();
    expect(session.cursor.ensemble).toBe(ensemble);
    expect(ensemble.world.events).toBe(300);
  },
);

test('a scenario without clients has no console', async () => {
  expect(await QUERIES.console(sessionAt('basics/first-steps', 3), { node: -1 })).toBeNull();
});

test.for([
  ['spaceTime', { axis: 'order', from: 0, to: Infinity, step: 1 }],
  ['spaceTime', { axis: 'order', from: NaN, to: 9, step: 1 }],
  ['spaceTime', { axis: 'time', from: 0, to: 9, step: -1 }],
  ['searchEvents', { text: 'x'.repeat(SEARCH_LENGTH_MAX + 1), within: null }],
  ['stopCondition', { text: 'x'.repeat(SEARCH_LENGTH_MAX + 1) }],
] as const)('a %s query that exceeds a limit is rejected (%#)', async ([name, args]) => {
  await expect(runQuery(sessionAt('basics/first-steps', 3), name, args)).rejects.toThrow(RangeError);
});

test.for<WorkerRequest>([
  { type: 'frame', to: { time: Infinity }, frameRequest: NOTHING },
  { type: 'frame', to: { stay: true }, frameRequest: { ...NOTHING, timeline: { view: null, cells: 4001 } } },
  { type: 'frame', to: { stay: true }, frameRequest: { ...NOTHING, list: { mode: 'all', first: 0, count: 201 } } },
  {
    type: 'frame',
    to: { stay: true },
    frameRequest: { ...NOTHING, logs: { width: 680, limit: 1001, cuts: [], pinned: [] } },
  },
  { type: 'hashes', events: Array.from({ length: 101 }, (_, event) => event) },
  { type: 'find', watch: 'x'.repeat(SEARCH_LENGTH_MAX + 1), direction: 1, frameRequest: NOTHING },
  { type: 'rename-branch', index: 0, name: 'x'.repeat(BRANCH_NAME_MAX + 1), frameRequest: NOTHING },
  { type: 'chaos', chaos: { kinds: [], everyUs: 999 }, frameRequest: NOTHING },
])('a $type request that exceeds a limit is rejected (%#)', (request) => {
  expect(() => checkLimits(request)).toThrow(RangeError);
});

test('a request for every part of a frame is within the limits', () => {
  expect(() => checkLimits({ type: 'frame', to: { time: 5 }, frameRequest: ALL })).not.toThrow();
});

test.for(['over-0.0.0.-1.5', 'over-0.0.0.0.1e300', 'over-0.0.0.0.x'])(
  'invalid lesson progress in a link never reaches the worker: %s',
  (text) => {
    expect(parseLessonProgress('over-0.0.0.0.5')).not.toBeNull();
    expect(parseLessonProgress(text)).toBeNull();
  },
);
