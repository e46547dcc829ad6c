// What the trace page derives from a saved run of lab 7.

import { expect, test } from 'vitest';
import { messageName, formatJsonValue } from '../../src/lab/trace/payloads.ts';
import { readTrace } from '../../src/lab/trace/read.ts';
import type { TraceEventInput } from '../../src/lab/trace/schema.ts';
import { serverStatesAfter } from '../../src/lab/trace/server-state.ts';
import { spaceTimeWindow } from '../../src/view/space-time/window.ts';
import { buildDiagramData } from '../../web/pages/lab-trace/diagram-data.ts';
import { drawSpaceTime } from '../../web/panes/messages/draw.ts';
import { placeNodeLines } from '../../web/panes/messages/geometry.ts';
import { filterEvents } from '../../web/run/lab-trace/filter.ts';
import { indexTrace } from '../../web/run/lab-trace/indexed-trace.ts';

const VOTE = { term: 3, type: 'vote' };
const EVENTS: TraceEventInput[] = [
  { at: 0, type: 'start', node: 's1', disk: [], actions: [{ do: 'timer', name: 'election', after: [1, 2] }] },
  { at: 0, type: 'start', node: 's2', disk: [] },
  {
    at: 1000,
    type: 'timer',
    node: 's1',
    name: 'election',
    cause: 1,
    actions: [
      { do: 'persist', values: [['term', 3]] },
      { do: 'send', to: 's2', message: VOTE },
      { do: 'send', to: 's2', message: 'gone' },
    ],
  },
  { at: 2000, type: 'receive', node: 's2', cause: 3, action: 1, actions: [{ do: 'log', text: 'granted' }] },
  { at: 3000, type: 'receive', node: 's2', cause: 3, action: 1, actions: [{ do: 'apply', index: 1, entry: null }] },
  { at: 4000, type: 'network', text: 'a partition separates s1 from the rest', isolated: ['s1'] },
  { at: 5000, type: 'crash', node: 's1' },
  { at: 19_000, type: 'start', node: 's1', disk: [], actions: [{ do: 'send', to: 's2', message: 'late' }] },
];
const HEAD = {
  format: 'zablab trace',
  formatVersion: 1,
  title: '',
  summary: '',
  servers: ['s1', 's2'],
  clients: [],
  latency: 2000,
};
const text = JSON.stringify({ ...HEAD, violation: { rule: 'liveness', text: '', steps: [3, 8] }, events: EVENTS });
const run = indexTrace(readTrace(text, 'run'), 'run');

test('the diagram has duplicated, lost, and in-flight messages, marks, partitions, and numbered steps', () => {
  const { diagram, head, annotations } = buildDiagramData(run);
  const viewModel = spaceTimeWindow(diagram, { axis: 'order', from: 0, to: 9, step: 0 }, head);
  expect([[...viewModel.arrows.received], [...viewModel.lost]]).toEqual([
    [4, 5, 0, 0],
    [0, 0, 1, 0],
  ]);

  expect(viewModel.marks.flatMap(({ kind, event }) => (kind === 'role' ? [] : [`${event} ${kind}`])).join()).toBe(
    '1 start,2 start,3 timeout,3 persist,4 output,5 committed,7 crash,8 start',
  );

  expect(annotations.partitions).toMatchObject([{ node: 0, from: { event: 6 }, to: { event: 8 } }]);
  const bold: string[] = [];
  const pen = { lines() {}, box() {}, shape() {} };
  const scene = {
    viewModel,
    ...placeNodeLines(2, [], 200),
    scale: 30,
    width: 300,
    showsPings: true,
    cone: null,
    annotations,
  };

  drawSpaceTime({ ...pen, words: (word, _x, _y, { isBold }) => void (isBold === true && bold.push(word)) }, scene);
  expect(bold).toEqual(['liveness', ...run.story.steps.map((_, i) => String(i + 1))]);
});

test("a server's timers and disk follow its actions, and a restart shows what really survived", () => {
  expect([...serverStatesAfter(run, 2)[0]!.timers]).toEqual([['election', 1]]);
  expect(serverStatesAfter(run, 7)).toMatchObject([
    { isUp: false, isIsolated: true, disk: new Map([['term', { value: 3 }]]) },
    { applied: 1 },
  ]);
  expect(serverStatesAfter(run, 5)[0]).toMatchObject({ timers: new Map(), timerEnded: 3 });
  expect(serverStatesAfter(run, 8)[0]!.disk.size).toBe(0);
});

test('events can be found by payload, output, and server', () => {
  const all = { mode: 'all', search: '', only: null } as const;
  for (const search of ['term:3', '"term": 3']) expect(filterEvents(run, { ...all, search })).toEqual([3, 4, 5]);
  expect(filterEvents(run, { ...all, mode: 'output' })).toEqual([4]);
  expect(filterEvents(run, { ...all, search: 'vote', only: 's1' })).toEqual([3]);
});

test.for<[unknown, string]>([
  [{ from: 's1', Type: 'AppendEntries' }, 'AppendEntries'],
  [['prepare', 7], 'prepare'],
  [{ RequestVote: { term: 1 } }, 'RequestVote'],
  ['ping', 'ping'],
  [{ a: 1, b: 2 }, 'message'],
  [null, 'message'],
])('%j is named %s', ([message, name]) => {
  expect(messageName(message)).toBe(name);
});

test("formatting a value doesn't change its strings, and reveals control characters", () => {
  expect(formatJsonValue({ a: 'x,"y":\u202e', 'b c': [1, 2] })).toBe('{a: "x,\\"y\\":\\u202e", "b c": [1, 2]}');
});
