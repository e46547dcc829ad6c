/** Lab 7: a replicated log. The student writes the server program, in any language. */
import type { Grade, GradedItem } from '../grade.ts';
import type { ProgramLab } from '../lab.ts';
import { serializeTrace } from '../trace/write.ts';
import type { ProgramVerdict } from './check-program.ts';
import { drawRunDiagram } from './diagram.ts';
import type { RunOutcome } from './state.ts';
import { runHeading, narrateOutcome } from './narration.ts';
import { LOG_LAB_STEPS } from './steps.ts';
import type { ProgramFiles } from '../../programs/program.ts';

export const LOG_LAB: ProgramLab = {
  id: 'log',
  number: 7,
  title: 'A log of your own',
  folder: '07-a-log-of-your-own',
  languages: ['.py', '.ts', '.js', '.java', '.go'],
  steps: LOG_LAB_STEPS.map(({ points }, i) => ({ step: i + 1, points })),
  schedules: [],
};

function renderFailedRun(
  run: RunOutcome,
  isMinimized: boolean,
  isFull: boolean,
  files: ProgramFiles,
): Pick<GradedItem, 'story' | 'diagram' | 'trace'> {
  const story = [runHeading(run.plan, isMinimized), ...narrateOutcome(run, isFull)].join('\n');
  return { story, trace: serializeTrace(run, files), ...(isFull ? {} : { diagram: drawRunDiagram(run) }) };
}

export function totalLogLabGrade(marks: readonly GradedItem[]): Grade {
  const sum = (of: (mark: GradedItem) => number): number => marks.reduce((total, mark) => total + of(mark), 0);
  return { lab: LOG_LAB.id, points: sum(({ points }) => points), of: sum(({ of }) => of), marks, hidden: null, words: [] };
}

/** Grade of a file that cannot be run. */
export function unrunnableGrade({ steps }: ProgramLab, why: string): Grade {
  const of = steps.reduce((sum, { points }) => sum + points, 0);
  return { ...totalLogLabGrade([{ title: 'the file loads', points: 0, of, why: why.split('\n'), scenario: null }]), isUnrunnable: true };
}

/** Returns a graded item for each step. A step earns all its points if it passed, and none otherwise. */
export function gradeLogSteps({ steps, failed, shown, isFull, remembers }: ProgramVerdict, files: ProgramFiles = {}): GradedItem[] {
  const marks = steps.map(({ step, points: of }, i): GradedItem => {
    const title = LOG_LAB_STEPS[step - 1]?.title ?? '';
    const outcome = failed[i] ?? null;
    const run = shown[i] ?? null;
    const trace = run === null ? {} : renderFailedRun(run, outcome !== null && run !== outcome, isFull, files);
    const mark = { title: `${step}. ${title}`, of, scenario: null, ...trace };
    if (outcome === null || outcome.violation === null) return { ...mark, points: of, why: [] };
    const origin = failed.indexOf(outcome);
    const first = steps[origin]?.step;
    if (origin < i && outcome.violation.rule === 'determinism')
      return { ...mark, points: 0, why: [`No other violation, but this step counts only once the program is deterministic.`] };
    if (origin < i) return { ...mark, points: 0, why: [`Not run. Fix step ${first} first.`] };
    const { rule, text } = run?.violation ?? outcome.violation;
    const [said = '', ...quoted] = text.split('\n');
    const { script, seed } = outcome.plan;
    const why = [
      `Violation: ${rule} (seed ${seed})`,
      script === null ? said : `This run tests what happens when ${script.about}. ${said}`,
      ...quoted,
    ];
    return {
      ...mark,
      points: 0,
      why,
      trace: mark.trace ?? serializeTrace(outcome, files),
      ...(isFull && run === outcome ? {} : { rerun: { step: outcome.plan.step, seed: outcome.plan.seed } }),
    };
  });
  if (!remembers) return marks;
  const title =
    'Note: your program keeps state across restarts (in a global variable?), so each start needs a new process and grading is slower';
  return [...marks, { title, points: 0, of: 0, why: [], scenario: null }];
}
