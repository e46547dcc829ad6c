/**
 * The steps to a violation, each below a picture of the ensemble. A bug's page and a hunt's counterexample both have
 * them.
 */
import type { ReactElement } from 'react';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { BrokenRuleCard } from '../../panes/protocol/BrokenRuleCard.tsx';
import { findRuleStep } from '../../panes/protocol/rule-step.ts';
import { BrokenInvariant } from '../../panes/violation/BrokenInvariant.tsx';
import { BugVersusFix } from '../../panes/violation/BugVersusFix.tsx';
import { StepTitle } from '../../panes/violation/StepTitle.tsx';
import { BUG_PAGE_TEXT } from '../../text/bugs.ts';
import type { ExplainedRun } from '../../worker/jobs/explain-file.ts';
import { StepDiagram } from './StepDiagram.tsx';
import './bugs.css';

interface Props {
  readonly run: ExplainedRun;
  /** A card has its own heading, and room for only two pictures in a row. */
  readonly inside: 'page' | 'card';
  /** Returns the address of an event in the workbench, or a function that opens it. */
  readonly targetOf: (event: number) => string | (() => void);
}

export function StepStrip({ run, inside, targetOf }: Props): ReactElement {
  const { steps, invariant, brokenRule } = run.explanation;
  const Heading = inside === 'page' ? 'h2' : 'h3';
  const ruleStep = findRuleStep(run.explanation);

  return (
    <ol className="bug-steps" aria-label={BUG_PAGE_TEXT.steps} data-steps={steps.length} data-inside={inside}>
      {steps.map(({ number, kind, event, title, text, contrast, sequel, mistake, studentCode }, i) => (
        <li key={number} className={kind === 'violation' ? 'bug-card bug-violation' : 'bug-card'}>
          <StepDiagram run={run} index={i} />
          <div className="bug-card-text">
            <Heading>
              <StepBadge step={number} isBad={kind === 'violation'} />
              <StepLink target={targetOf(event)}>
                <StepTitle title={title} isBug={mistake !== undefined} />
              </StepLink>
            </Heading>
            <p className="muted">{contrast === null ? `${text} ${sequel}` : text}</p>
            {contrast !== null && <BugVersusFix contrast={contrast} studentCode={studentCode} />}
            {contrast !== null && sequel !== '' && <p className="muted">{sequel}</p>}
            {brokenRule !== null && number === ruleStep?.number && (
              <BrokenRuleCard brokenRule={brokenRule} target={targetOf(brokenRule.event)} />
            )}
            {kind === 'violation' && (
              <p className="muted">
                <BrokenInvariant invariant={invariant} />
              </p>
            )}
          </div>
        </li>
      ))}
    </ol>
  );
}

function StepLink({
  target,
  children,
}: {
  readonly target: ReturnType<Props['targetOf']>;
  readonly children: ReactElement;
}): ReactElement {
  if (typeof target === 'string') {
    return (
      <a className="bug-step-link" href={target}>
        {children}
      </a>
    );
  }

  return (
    <button type="button" className="bug-step-link" onClick={target}>
      {children}
    </button>
  );
}
