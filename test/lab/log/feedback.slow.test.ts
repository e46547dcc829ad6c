// What lab 7 says about a failure is true, and includes the faulty event.

import { expect, test } from 'vitest';
import { checkProgram } from '../../../src/lab/replicated-log/check-program.ts';
import { gradeLogSteps, LOG_LAB } from '../../../src/lab/replicated-log/log-lab.ts';
import { listRawEvents } from '../../../src/lab/replicated-log/narration.ts';
import { generateRunPlan } from '../../../src/lab/replicated-log/plan.ts';
import type { StudentProcessProvider } from '../../../src/lab/replicated-log/protocol.ts';
import { executePlan } from '../../../src/lab/replicated-log/run.ts';
import { shrinkRun } from '../../../src/lab/replicated-log/shrink.ts';
import { readTrace } from '../../../src/lab/trace/read.ts';
import { serverStatesAfter } from '../../../src/lab/trace/server-state.ts';
import { describeTraceEvent, indexTrace } from '../../../web/run/lab-trace/indexed-trace.ts';
import { edited, RAFT, ZAB_PHASES } from './edits.ts';
import { inProcess } from './in-process.ts';
import { finish, firstSearchFailure } from './search.ts';
import { serializeTrace } from './story-text.ts';
import { ZAB_RULE_MISTAKES } from './zab-mistakes.ts';

const mistake = (name: string): string => ZAB_RULE_MISTAKES.find((each) => each.name.includes(name))!.source;

test('a run without requests needs no applied entries', () => {
  expect(
    executePlan({ ...generateRunPlan(5, 0), clients: [[], [], []], faults: [], calm: 200 }, inProcess(ZAB_PHASES))
      .violation,
  ).toBeNull();
});

test('a minimized run fails in the same way, although a smaller one violates the same rule', () => {
  // It reports only its fourth and later entries, and differently on each server.
  const programs = inProcess(
    edited(ZAB_PHASES, [['apply(this.applied, txn);', 'if (this.applied > 3) apply(this.applied, this.me);']]),
  );
  const found = executePlan(generateRunPlan(4, 1), programs);
  const { violation, calls } = finish(shrinkRun(found, programs, { runs: 25, lines: 5000 }));
  expect([violation?.text, calls.length > 0]).toEqual([expect.stringMatching(/applied "s\d" at index 4/), true]);
});

/** Reverses the messages of some responses, as iterating over a map might. */
function unordered(source: string): StudentProcessProvider {
  const programs = inProcess(source);
  let processes = 0;
  return {
    ...programs,
    take: () => {
      const [process, offset] = [programs.take(), ++processes * 0.618];
      let lines = 0;
      return {
        ask: (line) => {
          const said = process.ask(line);
          if (!('actions' in said) || (offset * ++lines) % 1 < 0.5) return said;
          const sends = said.actions.filter((action) => action['do'] === 'send');
          return { actions: said.actions.map((action) => (action['do'] === 'send' ? sends.pop()! : action)) };
        },
      };
    },
  };
}

test('a report of nondeterminism shows both responses, and hides no violation', () => {
  const marksFor = (source: string) => {
    const programs = unordered(source);
    return gradeLogSteps(
      finish(checkProgram({ used: programs, fresh: programs }, { ...LOG_LAB, steps: LOG_LAB.steps.slice(2, 4) }, 3, 1)),
    );
  };

  const both = /iterating over a map[^]*First response.*\n.*"to":"(s\d)"[^]*Second response.*\n(?!.*"to":"\1")/;
  const [election] = marksFor(edited(RAFT, [['lead(this.term)', 'lead(1)']]));
  expect(election?.why[0]).toMatch(/election safety/);
  expect(election?.why.join('\n')).toMatch(both);
  const [third, fourth] = marksFor(edited(RAFT, [['apply(this.applied, ', 'apply(this.applied, this.me ?? ']]));
  expect(third?.why.join('\n')).toMatch(both);
  expect(() => readTrace(third?.trace ?? '', 'run')).not.toThrow();
  expect(fourth?.why[0]).toContain('state machine safety');
});

test("reported state appears in the trace, and doesn't change the run", () => {
  const [reporting, silent] = [ZAB_PHASES, edited(ZAB_PHASES, [['report({ phase, leader: this.leader });', '']])].map(
    (source) => executePlan(generateRunPlan(4, 1), inProcess(source)),
  );
  expect(reporting!.entries.map(({ at }) => at)).toEqual(silent!.entries.map(({ at }) => at));
  const trace = readTrace(serializeTrace(reporting!), 'run');
  const elected = trace.events.findIndex(({ actions }) => actions.some((action) => action.do === 'lead'));
  const phases = (event: number) =>
    serverStatesAfter(trace, event).map(({ variables }) => variables.get('phase')?.value);
  expect([phases(elected).includes('broadcast'), phases(elected + 1).includes('broadcast')]).toEqual([false, true]);
});

function numbered(outcome: ReturnType<typeof executePlan>) {
  const run = indexTrace(readTrace(serializeTrace(outcome), 'run'), 'run');
  return run.steps.map((step) => ({
    event: run.events[step - 1]!,
    line: describeTraceEvent(run, run.events[step - 1]!),
  }));
}

test('a conflict numbers the write of each entry, and the votes for the leader that overwrote one', () => {
  const outcome = firstSearchFailure(mistake('by currentEpoch alone'))!;
  const steps = numbered(outcome);
  for (const [, server, entry] of outcome.violation!.text.matchAll(/(s\d) (?:had )?applied \S+?"value":("\w+ ")/g)) {
    expect(
      steps.some(
        ({ line, event }) =>
          line.startsWith(server!) &&
          event.actions.some((each) => each.do === 'persist' && JSON.stringify(each).includes(entry!)),
      ),
    ).toBe(true);
  }

  expect(outcome.violation!.rule).toBe('state machine safety');
  expect(steps.map(({ line }) => line).join('\n')).toMatch(/receives vote from[^]*receives ackepoch from/);
});

test('a stuck server has its restart numbered, and the message that it ignores', () => {
  const outcome = firstSearchFailure(mistake('ignores its leader'))!;
  const stuck = outcome.violation!.text.slice(0, 2);
  expect(
    numbered(outcome)
      .map(({ line }) => line)
      .join('\n'),
  ).toMatch(new RegExp(`${stuck} restarts[^]*${stuck} receives propose`));
});

test("a duplicate's line says so", () => {
  const outcome = executePlan({ ...generateRunPlan(4, 1), twice: 300 }, inProcess(RAFT));
  const run = indexTrace(readTrace(serializeTrace(outcome), 'run'), 'run');
  const duplicates = [...run.deliveries.values()].flatMap((arrivals) => arrivals.slice(1));
  const marked = run.events.flatMap((event, i) =>
    describeTraceEvent(run, event).includes('(a duplicate, sent') ? [i + 1] : [],
  );
  expect([marked.length > 0, marked]).toEqual([true, duplicates.sort((a, b) => a - b)]);
});

test("the full list of events names a broadcast once, and doesn't call a first request a retry", () => {
  const events = listRawEvents(executePlan({ ...generateRunPlan(4, 2), faults: [] }, inProcess(RAFT)));

  expect(events.find((text) => text.includes('sends'))?.match(/sends .*/g)).toEqual([
    expect.stringMatching(/ to s\d, s\d/),
  ]);
  expect(events.find((text) => /from c\d/.test(text.split('\n')[0]!))).not.toContain('a retry');
});
