/** Course labs: the task, an editor for the student's program, and its grade. */
import { useMemo, type ReactElement, type ReactNode } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { scenarioFiles } from '../../../src/lab/directory/define.ts';
import { adaptHandout } from '../../../src/lab/directory/handout.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { withoutRepeatedErrors, type GradedItem } from '../../../src/lab/grade.ts';
import { submissionFileName, isBugFindingLab, isProgramLab, type ProgramLab } from '../../../src/lab/lab.ts';
import { makeManualPlan, type LogRunPlan } from '../../../src/lab/replicated-log/plan.ts';
import { LOG_LAB_STEPS } from '../../../src/lab/replicated-log/steps.ts';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { loadProgram } from '../../store/saved-program.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { showPage } from '../../run/navigate.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { downloadBlob } from '../../panes/editor/download.ts';
import { ProgramVersions } from '../../panes/editor/ProgramVersions.tsx';
import { toggleReset, useCanUndoReset } from '../../panes/editor/stored-program.ts';
import './labs.css';
import { gradeText, LABS_TEXT, labTaskText, practiceRunsText, stepText } from '../../text/labs.ts';
import { gradeProgram, runBugScript, runPublicScenario, chooseStep, showFailure, runLive, stopGrading, useGrading } from './grading.ts';
import { Handout } from './Handout.tsx';
import { useLab } from './selected-lab.ts';
import { SITE_LABS } from './site-labs.ts';
import { mountProgramEditor, programOf } from './program.ts';

export function LabsPage(): ReactElement | null {
  const lab = useLab();
  if (lab === undefined) return null;
  const handout = `${adaptHandout(lab, submissionFileName(lab))}\n${lab.files['protocol.md'] ?? ''}`
    .replace(/^# .*\s+/, '')
    .replace(/^## In a terminal\r?\n[^]*?(?=^#{1,2} |(?![^]))/gm, '');
  return (
    <div className="site-page labs-page">
      <header>
        <h1 className="display">{LABS_TEXT.title}</h1>
        <p className="lede">{LABS_TEXT.lede}</p>
      </header>
      <nav className="labs-list" aria-label={LABS_TEXT.which}>
        {SITE_LABS.labs.map(({ name, number, title }) => (
          <Button key={name} isOn={name === lab.name} onPress={() => (stopGrading(), showPage('labs', name))}>
            <span className="muted num">{number}</span> {title}
          </Button>
        ))}
      </nav>
      {SITE_LABS.problems.map((problem) => (
        <p key={problem} className="error">
          {problem}
        </p>
      ))}
      <div className="labs-columns">
        <div>
          <h2>{lab.title}</h2>
          <p className="muted">{lab.about || labTaskText(lab.id)}</p>
          <Handout key={lab.name} text={handout} hints={lab.hints} />
        </div>
        <div className="lab-program">
          <Program key={lab.name} lab={lab} />
          <Scenarios lab={lab} />
        </div>
        <Verdict lab={lab} />
      </div>
    </div>
  );
}

function Scenarios({ lab }: { readonly lab: LoadedLab }): ReactElement | null {
  const runs = [
    ...(isProgramLab(lab) ? [] : scenarioFiles(lab.files, 'public')).map(
      (scenario) => [scenario.file.replace(/\.yaml$/, ''), () => runPublicScenario(lab, scenario)] as const,
    ),
    ...(isBugFindingLab(lab) ? lab.hiddenBugs.map((bug) => [bug, () => runBugScript(lab, bug)] as const) : []),
  ];
  if (runs.length === 0) return null;
  return (
    <p className="actions">
      <span className="muted">{LABS_TEXT.scenarios}</span>
      {runs.map(([name, run]) => (
        <button key={name} type="button" className="link" onClick={run}>
          {name}
        </button>
      ))}
    </p>
  );
}

function Program({ lab }: { readonly lab: LoadedLab }): ReactElement {
  const canUndoReset = useCanUndoReset(programOf(lab));
  const { runs, runsMax: most } = useGrading();
  const mount = useMemo(() => mountProgramEditor(lab, () => void gradeProgram(lab)), [lab]);
  return (
    <>
      <div className="actions">
        <code>{submissionFileName(lab)}</code>
        <output className="gap muted num">{runs === null ? '' : practiceRunsText(Math.min(runs, most), most)}</output>
        <Button onPress={() => toggleReset(programOf(lab))}>{canUndoReset ? LABS_TEXT.undoReset : LABS_TEXT.reset}</Button>
        <Button onPress={() => downloadBlob(new Blob([loadProgram(programOf(lab))], { type: 'text/plain' }), submissionFileName(lab))}>
          {LABS_TEXT.save}
        </Button>
        {isProgramLab(lab) && <LogButtons lab={lab} />}
        <Button variant="primary" onPress={() => (runs === null ? void gradeProgram(lab) : stopGrading())}>
          {runs === null ? LABS_TEXT.grade : LABS_TEXT.stop}
        </Button>
      </div>
      <ProgramVersions program={programOf(lab)} />
      <EditorContainer mount={mount} />
    </>
  );
}

function LogButtons({ lab }: { readonly lab: LoadedLab & ProgramLab }): ReactElement {
  const wanted = useGrading().step;
  const steps = [0, ...lab.steps.map(({ step }) => step)];
  const chosen = steps.includes(wanted) ? wanted : 0;
  return (
    <>
      <Button icon="play" onPress={() => void runLive(lab, makeManualPlan(3))}>
        {LABS_TEXT.run}
      </Button>
      <MenuTrigger>
        <Button hasMenu>{stepText(chosen)}</Button>
        <Menu title={LABS_TEXT.steps}>
          {steps.map((step) => (
            <MenuItem
              key={step}
              label={stepText(step)}
              hint={LOG_LAB_STEPS[step - 1]?.title}
              isChecked={step === chosen}
              onAction={() => chooseStep(step)}
            />
          ))}
        </Menu>
      </MenuTrigger>
    </>
  );
}

/** In a short window, the results would otherwise appear off screen. */
const scrollToHeading = (heading: HTMLElement | null): void => heading?.scrollIntoView({ block: 'nearest' });

function Verdict({ lab }: { readonly lab: LoadedLab }): ReactElement {
  const { runs, grade, problem } = useGrading();
  return (
    <section className="lab-marks" aria-label={LABS_TEXT.verdict}>
      {problem !== '' && (
        <p className="error" ref={scrollToHeading}>
          {problem}
        </p>
      )}
      {grade !== null && grade.name === lab.name && (
        <>
          <h3 ref={scrollToHeading}>{gradeText(grade.marks, runs === null)}</h3>
          <ul>
            {withoutRepeatedErrors(grade.marks).map((mark, i) => (
              <GradeItem
                key={mark.title}
                mark={mark}
                whole={grade.marks[i] ?? mark}
                onOpen={(plan) => void runLive(lab, plan, grade.source)}
              />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

interface GradeItemProps {
  readonly mark: GradedItem;
  /** The item with its error spelled out, because the workbench doesn't show the items above it. */
  readonly whole: GradedItem;
  readonly onOpen: (plan: LogRunPlan) => void;
}

function GradeItem({ mark, whole, onOpen }: GradeItemProps): ReactElement {
  const { title, points, of, why, scenario, story, plan, output = [] } = mark;
  // In lab 7, the program's own error output follows the first two lines.
  const [reasons, quoted] = plan === undefined ? [why, []] : [why.slice(0, 2), why.slice(2)];
  return (
    <li>
      <p>
        <span className={points === of ? 'tag' : 'tag bad'}>
          {points === of ? '✓' : '✕'} {points}/{of}
        </span>{' '}
        <b>{renderInlineCode(title)}</b>
      </p>
      {reasons.map((each) => (
        <p key={each}>{renderInlineCode(each)}</p>
      ))}
      {quoted.length > 0 && <pre>{quoted.join('\n')}</pre>}
      {output.length > 0 && <pre>{[LABS_TEXT.output, ...output].join('\n')}</pre>}
      {scenario !== null && <Button onPress={() => void showFailure(scenario, whole)}>{LABS_TEXT.show}</Button>}
      {plan !== undefined && <Button onPress={() => onOpen(plan)}>{LABS_TEXT.show}</Button>}
      {story !== undefined && (
        <details>
          <summary>{LABS_TEXT.narration}</summary>
          <pre>{story}</pre>
        </details>
      )}
    </li>
  );
}

/** The grader puts names between backticks. The rest may be a student's text, so it isn't Markdown. */
function renderInlineCode(text: string): ReactNode[] {
  let at = 0;
  return text.split('`').map((part, i) => {
    at += part.length + 1;
    return i % 2 === 1 ? <code key={at}>{part}</code> : part;
  });
}
