// A live run of lab 7 depends only on its plan and its actions, and each action of the program names its line.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  advanceLiveRun,
  canContinue,
  openLiveRun,
  type LiveAction,
  type LiveCommand,
} from '../../../src/lab/replicated-log/live-run.ts';
import {
  generateRunPlan,
  makeManualPlan,
  seedsForStep,
  type LogRunPlan,
} from '../../../src/lab/replicated-log/plan.ts';
import { executePlan, outcomeSoFar } from '../../../src/lab/replicated-log/run.ts';
import { gradeInSandbox } from '../../../src/lab/sandbox/grade-task.ts';
import { readTrace } from '../../../src/lab/trace/read.ts';
import { describeMissingDelivery, indexTrace } from '../../../web/run/lab-trace/indexed-trace.ts';
import { TRACE_TEXT } from '../../../web/text/trace.ts';
import { playLiveLog } from '../../../web/worker/jobs/live-log.ts';
import { inProcess } from './in-process.ts';
import { serializeTrace } from './story-text.ts';

const RAFT = readFileSync('test/lab/log/reference.ts', 'utf8');
const raft = inProcess(RAFT);
const PLANS = [4, 5, 6].flatMap((step) => seedsForStep(step, 1, 20).map((seed) => generateRunPlan(step, seed)));

const server = fc.nat(2);
const command: fc.Arbitrary<LiveCommand> = fc.oneof(
  fc.record({ do: fc.constantFrom('crash', 'restart', 'partition'), servers: fc.tuple(server) }),
  fc.record({
    do: fc.constant('link'),
    ends: server.map((node) => [node, (node + 1) % 3] as const),
    isCut: fc.boolean(),
  }),
  fc.record({ do: fc.constant('request'), op: fc.constantFrom('get', 'append', 'put'), server }),
);

function play(plan: LogRunPlan, actions: readonly LiveAction[], until: number, programs = raft) {
  const live = openLiveRun(plan, programs);
  return { end: advanceLiveRun(live, actions, until), ...outcomeSoFar(live.run) };
}

test("without actions, a live run is the grader's", () => {
  for (const plan of PLANS) {
    expect(play(plan, [], Infinity)).toMatchObject({ end: 'passed', hash: executePlan(plan, raft).hash });
  }
});

test(
  'a run that is played bit by bit equals its replay, and a correct program answers every request once the faults end',
  { tags: ['release'] },
  async () => {
    const plans = fc.oneof(fc.constantFrom(3, 5).map(makeManualPlan), fc.constantFrom(...PLANS));
    await fc.assert(
      fc.property(
        plans,
        fc.array(fc.tuple(command, fc.integer({ min: 1, max: 500_000 })), { maxLength: 12 }),
        (plan, steps) => {
          const live = openLiveRun(plan, raft);
          const actions: LiveAction[] = [];
          const repairs: [LiveCommand, number][] = [
            [{ do: 'heal' }, 1],
            [{ do: 'restart', servers: [...live.run.names.keys()] }, 4e6],
          ];

          advanceLiveRun(live, actions, 1000 * (steps.length + 1) ** 2);
          for (const [each, us] of [...steps, ...repairs]) {
            actions.push({ ...each, at: live.reached + 1 });
            expect(canContinue(live, actions)).toBe(true);
            advanceLiveRun(live, actions, live.reached + us);
          }

          expect(canContinue(live, actions.slice(1))).toBe(false);
          const replay = play(plan, actions, live.reached);
          expect(replay).toMatchObject({ end: null, hash: outcomeSoFar(live.run).hash });
          expect(replay.calls.length).toBeGreaterThanOrEqual(actions.filter((each) => each.do === 'request').length);
          const faults = readTrace(serializeTrace(replay), 'live').events.filter(
            ({ type, at }) => type === 'crash' && at >= actions[0]!.at,
          );
          expect(faults.filter(({ at }) => !actions.some((each) => each.at === at))).toEqual([]);
        },
      ),
      { numRuns: 25 },
    );
  },
);

test('a cut link carries nothing in either direction, and a stale read ends the run', () => {
  const cuts = [1, 2].map((other): LiveAction => ({ do: 'link', ends: [0, other], isCut: true, at: other }));
  const requests: LiveAction[] = [
    { do: 'request', op: 'append', server: 1, at: 1e6 },
    { do: 'request', op: 'get', server: 0, at: 2e6 },
  ];

  const stale = RAFT.replace(
    'onRequest(r: Request): void {',
    "$& if (r.op === 'get') return answer(r, this.store[r.key]);",
  );

  const { entries, violation, end } = play(makeManualPlan(3), [...cuts, ...requests], 9e6, inProcess(stale));
  expect([end, violation?.rule]).toEqual(['violation', 'linearizability']);
  expect(
    entries.filter(({ server: to, line }) => line['event'] === 'message' && (to === 0 || line['from'] === 's1')),
  ).toEqual([]);
});

test('wherever a run is paused, only the messages to a crashed server are called undelivered', () => {
  const actions: LiveAction[] = [
    { do: 'crash', servers: [0], at: 1000 },
    ...[1, 2, 3, 4, 5, 6].map((i): LiveAction => ({ do: 'request', op: 'append', server: 1, at: 400_000 + i })),
  ];

  const live = openLiveRun(makeManualPlan(5), raft);
  const tags = { crashed: new Set(), running: new Set() };
  for (let until = 400_000; until < 500_000; until += 1000) {
    advanceLiveRun(live, actions, until);
    const run = indexTrace(readTrace(serializeTrace(outcomeSoFar(live.run)), 'live'), 'live');
    for (const event of run.events) {
      for (const action of event.actions.filter((each) => 'to' in each)) {
        tags[action.to === 's1' ? 'crashed' : 'running'].add(describeMissingDelivery(run, action, event.at));
      }
    }
  }

  expect(tags).toEqual({
    crashed: new Set([TRACE_TEXT.inFlight, TRACE_TEXT.undelivered]),
    running: new Set([TRACE_TEXT.inFlight, null]),
  });
});

test('in the sandbox, each action names the line that made it', async () => {
  const { trace } = await playLiveLog({ file: 'log.ts', source: RAFT, plan: PLANS[0]!, actions: [], until: Infinity });
  const actions = trace.events
    .flatMap((event) => event.actions)
    .filter((each) => ['send', 'persist', 'apply', 'lead'].includes(each.do));
  const lines = RAFT.split('\n');
  expect(new Set(actions.map((each) => each.do)).size).toBe(4);
  expect(actions.filter((each) => lines[each.lines![0]!.line - 1]?.includes(`${each.do}(`) !== true)).toEqual([]);
});

test('grading a step starts with the run that failed last time', async () => {
  const source = readFileSync('docs/labs/07-a-log-of-your-own/starter.ts', 'utf8');
  const task = {
    lab: 'log',
    file: 'log.ts',
    source,
    scenarios: [],
    seed: 0,
    seeds: 1,
    steps: [3],
    rerun: { suspect: 77, isBrief: true },
  };
  expect((await gradeInSandbox(task)).marks).toMatchObject([{ rerun: { step: 3, seed: 77 } }]);
});
