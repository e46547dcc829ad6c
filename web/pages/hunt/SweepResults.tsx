/** A sweep's verdict, what it didn't check, and each fault that broke the scenario. */
import type { ReactElement } from 'react';
import {
  connectionErrorText,
  describeFault,
  failsSweep,
  groupByFault,
  scopeLines,
  titleText,
  verdictText,
  type FaultFindings,
} from '../../../src/search/sweep/summary.ts';
import type { SweepFinding } from '../../../src/search/sweep/sweep.ts';
import { scenarioFileName } from '../../panes/editor/download.ts';
import { HUNT_TEXT, VERDICT_TEXT } from '../../text/hunt.ts';
import { stripPosition } from '../../worker/strip-position.ts';
import { FindingActions } from './FindingActions.tsx';
import type { HuntViewState } from './hunt-store.ts';

interface Props {
  readonly hunt: HuntViewState;
  readonly sweep: NonNullable<HuntViewState['sweep']>;
}

export function SweepResults({ hunt: { phase, problem }, sweep: { name, progress } }: Props): ReactElement {
  const findings = progress?.findings ?? [];
  const errors = findings.filter((finding) => !failsSweep(finding));

  // Each line with a connection error has a card of its own, which quotes it.
  const faults = [...groupByFault(findings.filter(failsSweep)), ...errors.map((first) => ({ first, later: [] }))];
  const isRunning = phase === 'running';
  const connectionErrors = connectionErrorText(errors);
  const notes = isRunning || progress === null ? [] : scopeLines(progress, { command: HUNT_TEXT.sweepCommand });
  const verdict =
    progress === null ? (problem === '' ? VERDICT_TEXT.noRun : VERDICT_TEXT.sweepFailed) : verdictText(progress);
  return (
    <>
      <section className="hunt-card" aria-label={HUNT_TEXT.progress}>
        <h2 aria-live="polite">{isRunning ? VERDICT_TEXT.sweeping : verdict.replace(/\.$/, '')}</h2>
        {progress !== null && (
          <p>{isRunning ? VERDICT_TEXT.swept(progress.runs, progress.size) : VERDICT_TEXT.tested(`"${name}"`)}</p>
        )}
        {problem !== '' && <p className="error">{stripPosition(problem)}</p>}
        {connectionErrors !== null && <p>{connectionErrors}</p>}
        {notes.map((note) => (
          <p key={note} className="muted small">
            {note}
          </p>
        ))}
      </section>
      {faults.length > 0 && (
        <ul className="hunt-results" aria-label={HUNT_TEXT.found}>
          {faults.map((fault) => (
            <SweepFault key={titleText(fault.first)} fault={fault} name={name} />
          ))}
        </ul>
      )}
    </>
  );
}

function SweepFault({
  fault,
  name,
}: {
  readonly fault: FaultFindings<SweepFinding>;
  readonly name: string;
}): ReactElement {
  const { added, repro, kind } = fault.first;
  const { before, after } = describeFault(fault);
  return (
    <li className={failsSweep(fault.first) ? 'hunt-card counterexample' : 'hunt-card counterexample is-harmless'}>
      <div>
        <h2>{titleText(fault.first)}</h2>
        {before.map((text) => (
          <p key={text}>{text}</p>
        ))}
        {added.length > 0 && <pre>{added.map((line) => `- ${line}`).join('\n')}</pre>}
        {after.length > 0 && <p className="muted">{after.join(' ')}</p>}
        <FindingActions
          text={repro}
          file={scenarioFileName('-sweep.yaml', name)}
          opensAt={kind === 'violation' ? 'violation' : 'editor'}
        />
      </div>
    </li>
  );
}
