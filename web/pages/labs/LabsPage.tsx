/** Course labs: the task, an editor for the student's program, and its grade. */
import { useMemo, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { scenarioFiles } from '../../../src/lab/directory/define.ts';
import { adaptHandout } from '../../../src/lab/directory/handout.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { submissionFileName, isBugFindingLab, isProgramLab, type ProgramLab } from '../../../src/lab/lab.ts';
import { makeManualPlan } from '../../../src/lab/replicated-log/plan.ts';
import { LOG_LAB_STEPS } from '../../../src/lab/replicated-log/steps.ts';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { loadProgram } from '../../store/saved-program.ts';
import { isLabFinished } from '../../store/lab-scores.ts';
import { workStore } from '../../store/saved-work.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { showPage } from '../../run/navigate.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { downloadBlob } from '../../panes/editor/download.ts';
import { ProgramVersions } from '../../panes/editor/ProgramVersions.tsx';
import { toggleReset, useCanUndoReset } from '../../panes/editor/stored-program.ts';
import './labs.css';
import { LABS_TEXT, labTaskText, practiceRunsText, stepText } from '../../text/labs.ts';
import { gradeProgram, runBugScript, runPublicScenario, chooseStep, runLive, stopGrading, useGrading } from './grading.ts';
import { GivenFiles } from './GivenFiles.tsx';
import { GradeReport } from './GradeReport.tsx';
import { Handout } from './Handout.tsx';
import { LabProgress } from './LabProgress.tsx';
import { useLab } from './selected-lab.ts';
import { listLabs, SITE_LABS } from './site-labs.ts';
import { mountProgramEditor, programOf } from './program.ts';

export function LabsPage(): ReactElement {
  const lab = useLab();
  if (lab === undefined) {
    return (
      <div className="site-page labs-page">
        <header>
          <h1 className="display">{LABS_TEXT.title}</h1>
          <p className="lede">{LABS_TEXT.none}</p>
        </header>
      </div>
    );
  }

  const handout = `${adaptHandout(lab, submissionFileName(lab))}\n${lab.files['protocol.md'] ?? ''}`
    .replace(/^# .*\s+/, '')
    .replace(/^## In a terminal\r?\n[^]*?(?=^#{1,2} |(?![^]))/gm, '');
  return (
    <div className="site-page labs-page">
      <header>
        <h1 className="display">{LABS_TEXT.title}</h1>
        <p className="lede">{LABS_TEXT.lede}</p>
      </header>
      <LabList lab={lab} />
      {SITE_LABS.problems.map((problem) => (
        <p key={problem} className="error">
          {problem}
        </p>
      ))}
      <div className="labs-columns">
        <div>
          <h2>{lab.title}</h2>
          <p className="muted">{lab.about || labTaskText(lab.id)}</p>
          <GivenFiles lab={lab} />
          <Handout key={lab.name} text={handout} hints={lab.hints} />
        </div>
        <div className="lab-program">
          <LabProgress lab={lab} />
          <Program key={lab.name} lab={lab} />
          <Scenarios lab={lab} />
        </div>
        <GradeReport lab={lab} />
      </div>
    </div>
  );
}

function LabList({ lab }: { readonly lab: LoadedLab }): ReactElement {
  workStore.use();
  return (
    <nav className="labs-list" aria-label={LABS_TEXT.which}>
      {listLabs().map(({ name, number, title }) => (
        <Button key={name} isOn={name === lab.name} onPress={() => (stopGrading(), showPage('labs', name))}>
          <span className="muted num">{number}</span> {title}
          {isLabFinished(name) && ' ✓'}
        </Button>
      ))}
    </nav>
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
        <span className="gap muted num">{runs === null ? '' : practiceRunsText(Math.min(runs, most), most)}</span>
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
