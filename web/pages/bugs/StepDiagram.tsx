/** The ensemble at one step of a bug's run. */
import type { ReactElement } from 'react';
import type { ExplanationStep, ViolationMark } from '../../../src/explain/steps/explanation.ts';
import { EnsembleScene } from '../../panes/ensemble/Scene.tsx';
import type { ExplainedRun } from '../../worker/jobs/explain-file.ts';
import { ApplicationScene } from '../../panes/ensemble/application/ApplicationScene.tsx';
import type { PicturedMoment } from '../../worker/jobs/picture-moment.ts';

/** As much of an explained run as its pictures need. */
export interface PicturedRun extends Pick<ExplainedRun, 'stages'> {
  readonly explanation: {
    readonly steps: readonly Pick<ExplanationStep, 'kind' | 'at'>[];
    readonly marks: readonly ViolationMark[];
  };
}

/** Shows an empty frame while the run is still being computed. `index` counts from the end if it's negative. */
export function StepDiagram({
  run,
  index,
}: {
  readonly run: PicturedRun | null;
  readonly index: number;
}): ReactElement {
  const stage = run?.stages.at(index);
  const step = run?.explanation.steps.at(index);
  if (run === null || stage === undefined || step === undefined) return <div className="bug-picture" />;

  const marks = step.kind === 'violation' ? run.explanation.marks : [];
  return (
    <div className="bug-picture">
      <StillScene moment={{ stage, time: step.at, marks }} />
    </div>
  );
}

/** Fills its positioned ancestor. Only held messages are drawn, because those in flight would cover the servers. */
export function StillScene({ moment }: { readonly moment: PicturedMoment }): ReactElement {
  const { stage } = moment;
  const shared = { ...moment, stage: { ...stage, messages: stage.messages.filter(({ held }) => held === 'rule') } };
  // A still picture needs no vacant seats.
  const application = stage.application && {
    ...stage.application,
    znodes: stage.application.znodes.filter((row) => row !== null),
  };
  return application === null ? (
    <EnsembleScene {...shared} />
  ) : (
    <ApplicationScene {...shared} application={application} />
  );
}
