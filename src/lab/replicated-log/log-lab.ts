/** Lab 7: a replicated log. The student writes the server program, in any language. */

import { assert } from '../../base/assert.ts';
import type { ProgramFiles } from '../../programs/program.ts';
import type { Grade, GradedItem } from '../grade.ts';
import type { ProgramLab } from '../lab.ts';
import { listStorySteps } from '../listed-steps.ts';
import { briefRows, formatRows } from '../trace/story/lines.ts';
import { tellRun, type ToldRun } from '../trace/write.ts';
import type { ProgramVerdict } from './check-program.ts';
import { drawRunDiagram } from './diagram.ts';
import { runHeading, listRawEvents } from './narration.ts';
import type { RunOutcome } from './state.ts';
import { LOG_LAB_STEPS } from './steps.ts';

export const LOG_LAB: ProgramLab = {
  id: 'log',
  number: 7,
  title: 'Build Raft, Zab, or Paxos',
  folder: '07-a-log-of-your-own',
  languages: ['.py', '.ts', '.js', '.java', '.go'],
  steps: LOG_LAB_STEPS.map(({ points }, i) => ({ step: i + 1, points })),
  schedules: [],
};

/** A run that passes has no steps, and its main events can be hundreds. */
const PASSING_ROWS_MAX = 45;

function renderRun(
  run: RunOutcome,
  told: ToldRun,
  isMinimized: boolean,
  isFull: boolean,
): Pick<GradedItem, 'story' | 'storySteps' | 'history' | 'diagram' | 'trace'> {
  const heading = runHeading(run.plan, isMinimized);
  if (isFull) return { story: [heading, ...listRawEvents(run)].join('\n'), trace: told.text };

  const all = briefRows(told.story);
  const rows = run.violation === null ? all.slice(-PASSING_ROWS_MAX) : all;
  const omitted = rows.length < all.length ? [`... ${all.length - rows.length} events omitted`] : [];
  const story = [heading, ...omitted, ...formatRows(told.trace, told.story, rows)].join('\n');
  return {
    story,
    storySteps: listStorySteps(told.trace, told.story, rows),
    ...(run.violation?.history !== undefined && { history: run.violation.history }),
    trace: told.text,
    diagram: drawRunDiagram(run, told),
  };
}

export function totalLogLabGrade(marks: readonly GradedItem[]): Grade {
  const sum = (of: (mark: GradedItem) => number): number => marks.reduce((total, mark) => total + of(mark), 0);
  return {
    lab: LOG_LAB.id,
    points: sum(({ points }) => points),
    of: sum(({ of }) => of),
    marks,
    hidden: null,
    words: [],
  };
}

/** Grade of a file that cannot be run. */
export function unrunnableGrade({ steps }: ProgramLab, why: string): Grade {
  const of = steps.reduce((sum, { points }) => sum + points, 0);
  return {
    ...totalLogLabGrade([{ title: 'the file loads', points: 0, of, why: why.split('\n'), scenario: null }]),
    isUnrunnable: true,
  };
}

/** Returns a graded item for each step. A step earns all its points if it passed, and none otherwise. */
export function gradeLogSteps(
  { steps, failed, shown, isFull, remembers }: ProgramVerdict,
  files: ProgramFiles = {},
): GradedItem[] {
  const marks = steps.map(({ step, points: of }, i): GradedItem => {
    const title = LOG_LAB_STEPS[step - 1]?.title ?? '';
    const outcome = failed[i] ?? null;
    const run = shown[i] ?? null;
    const told = run && tellRun(run, files);
    const trace =
      run === null || told === null ? {} : renderRun(run, told, outcome !== null && run !== outcome, isFull);
    const mark = { title: `${step}. ${title}`, of, scenario: null, ...trace };
    if (outcome === null || outcome.violation === null) return { ...mark, points: of, why: [] };

    const origin = failed.indexOf(outcome);
    const first = steps[origin]?.step;
    if (origin < i && outcome.violation.rule === 'determinism') {
      return {
        ...mark,
        points: 0,
        why: [`No other violation, but this step counts only once the program is deterministic.`],
      };
    }

    if (origin < i) return { ...mark, points: 0, why: [`Not run. Fix step ${first} first.`] };

    const { story, text } = told ?? tellRun(outcome, files);
    assert(story.verdict !== null, 'a failed run has a verdict');
    const { rule, text: said, output } = story.verdict;
    const { script, seed } = outcome.plan;
    const why = [
      `${rule === null ? 'Exception' : `Violation: ${rule}`} (seed ${seed})`,
      script === null ? said : `This run tests what happens when ${script.about}. ${said}`,
      ...output,
    ];

    return {
      ...mark,
      points: 0,
      why,
      trace: text,
      ...(isFull && run === outcome ? {} : { rerun: { step: outcome.plan.step, seed: outcome.plan.seed } }),
    };
  });
  if (!remembers) return marks;
  const title =
    'Note: your program keeps state across restarts (in a global variable?), so each start needs a new process and grading is slower';
  return [...marks, { title, points: 0, of: 0, why: [], scenario: null }];
}
