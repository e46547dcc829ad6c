/** One lab: the task, an editor for the student's program, and its grade. */
import { useEffect, useMemo, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { scenarioFiles } from '../../../src/lab/directory/define.ts';
import { adaptHandout } from '../../../src/lab/directory/handout.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { submissionFileName, isBugFindingLab, isProgramLab, type ProgramLab } from '../../../src/lab/lab.ts';
import { makeManualPlan } from '../../../src/lab/replicated-log/plan.ts';
import { LOG_LAB_STEPS } from '../../../src/lab/replicated-log/steps.ts';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { loadProgram } from '../../store/saved-program.ts';
import { saveSetting } from '../../store/saved-settings.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { StartStopButtons } from '../../browser/ui/StartStopButtons.tsx';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { downloadBlob } from '../../panes/editor/download.ts';
import { ProgramVersions } from '../../panes/editor/ProgramVersions.tsx';
import { toggleReset, useCanUndoReset } from '../../panes/editor/stored-program.ts';
import { LABS_TEXT, labTaskText, practiceRunsText, stepText } from '../../text/labs.ts';
import {
  enterLab,
  gradeProgram,
  runBugScript,
  runPublicScenario,
  chooseStep,
  runLive,
  stopGrading,
  useGrading,
} from './grading.ts';
import { GivenFiles } from './GivenFiles.tsx';
import { GradeReport } from './GradeReport.tsx';
import { Handout } from './Handout.tsx';
import { LabProgress } from './LabProgress.tsx';
import { nameScenario } from './test-names.ts';
import { pickProgram } from './open-program.ts';
import { mountProgramEditor, programOf } from './program.ts';

export function LabWorkspace({ lab }: { readonly lab: LoadedLab }): ReactElement {
  useEffect(() => saveSetting('lab', lab.name), [lab]);
  useEffect(() => enterLab(lab), [lab]);

  const handout = `${adaptHandout(lab, submissionFileName(lab))}\n${lab.files['protocol.md'] ?? ''}`
    .replace(/^# .*\s+/, '')
    .replace(/^## In a terminal\r?\n[^]*?(?=^#{1,2} |(?![^]))/gm, '');
  return (
    <div className="labs-columns">
      <div>
        <p className="muted">
          {lab.about || labTaskText(lab.id)} {LABS_TEXT.handIn(submissionFileName(lab))}
        </p>
        <GivenFiles lab={lab} />
        <Handout text={handout} hints={lab.hints} />
      </div>
      <div className="lab-program">
        <LabProgress lab={lab} />
        <Program lab={lab} />
      </div>
      <GradeReport lab={lab} />
    </div>
  );
}

function RunMenu({ lab }: { readonly lab: LoadedLab }): ReactElement | null {
  const scenarios = scenarioFiles(lab.files, 'public');
  const bugs = isBugFindingLab(lab) ? lab.hiddenBugs : [];
  if (scenarios.length + bugs.length === 0) return null;

  return (
    <MenuTrigger>
      <Button hasMenu>{LABS_TEXT.run}</Button>
      <Menu title={LABS_TEXT.scenarios}>
        {scenarios.map((scenario) => {
          const { name, label } = nameScenario(scenario);
          return (
            <MenuItem key={scenario.file} label={name} hint={label} onAction={() => runPublicScenario(lab, scenario)} />
          );
        })}
        {bugs.map((bug) => (
          <MenuItem key={bug} label={bug} onAction={() => runBugScript(lab, bug)} />
        ))}
      </Menu>
    </MenuTrigger>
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
        <Button onPress={() => toggleReset(programOf(lab))}>
          {canUndoReset ? LABS_TEXT.undoReset : LABS_TEXT.reset}
        </Button>
        <Button onPress={() => pickProgram(lab)}>{LABS_TEXT.open}</Button>
        <Button
          onPress={() =>
            downloadBlob(new Blob([loadProgram(programOf(lab))], { type: 'text/plain' }), submissionFileName(lab))
          }
        >
          {LABS_TEXT.save}
        </Button>
        {isProgramLab(lab) ? <LogButtons lab={lab} /> : <RunMenu lab={lab} />}
        <StartStopButtons
          isPrimary
          isRunning={runs !== null}
          onStart={() => void gradeProgram(lab)}
          onStop={stopGrading}
        >
          {LABS_TEXT.grade}
        </StartStopButtons>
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
