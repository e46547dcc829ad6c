/** The Violation tab: the numbered steps that lead to the run's leading violation. */
import type { ReactElement } from 'react';
import type { ExplanationStep } from '../../../src/explain/steps/explanation.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { goTo } from '../../run/controller.ts';
import { hasBugsEnabled } from '../../run/bug-toggle.ts';
import { useQuery } from '../../run/use-query.ts';
import { replayFromFirstStep } from '../../run/violation.ts';
import { useStore } from '../../store/store.ts';
import { VIOLATION_TEXT } from '../../text/violation.ts';
import { BrokenRuleCard } from '../protocol/BrokenRuleCard.tsx';
import { compareWithFix } from './compare-with-fix.ts';
import { BugVersusFix } from './BugVersusFix.tsx';
import { StepItem } from './StepItem.tsx';
import { RESULT_TEXT } from '../../text/fault-result.ts';
import { canCarryRunOn, saveAsTest } from '../result/actions.ts';
import { Replays } from '../result/Replays.tsx';
import './violation.css';

export function ViolationPane(): ReactElement {
  const explanation = useStore((state) => state.explanation);
  const reached = useStore(({ cursor }) => explanation?.steps.findLast(({ event }) => event <= cursor.event)?.number ?? 0);
  const hasFix = useStore(hasBugsEnabled);
  // Playback stops here before the user's fault has a card.
  const canSave = useStore((state) => state.clicks.length > 0 && canCarryRunOn(state));
  if (explanation === null) return <output className="empty">{VIOLATION_TEXT.working}</output>;
  const { headline, invariant, blame, brokenRule, steps, replays } = explanation;
  // I-APP's statement lists every kind of rule, and the headline already names the broken one.
  const isApplications = invariant.id === 'I-APP' && blame !== '';
  return (
    <div className="violation-tab">
      <div className="violation-scroll">
        <header>
          <h3 className="serif">{headline}</h3>
          <p className="muted">
            <span className="tag bad">{invariant.id}</span> {isApplications ? blame : invariant.statement}
          </p>
          {blame !== '' && !isApplications && <p>{blame}</p>}
          {brokenRule !== null && <BrokenRuleCard brokenRule={brokenRule} target={() => goTo(brokenRule.event)} />}
          {reached === steps.length && <Anomalies />}
        </header>
        <ol className="violation-steps" aria-label={VIOLATION_TEXT.steps}>
          {steps.map((step) => (
            <ExplainedStep key={step.number} step={step} isCurrent={step.number === reached} />
          ))}
        </ol>
        {replays !== null && <Replays report={replays} />}
      </div>
      <footer>
        <Button variant="primary" icon="play" onPress={() => void replayFromFirstStep()}>
          {VIOLATION_TEXT.replay}
        </Button>
        {hasFix && <Button onPress={() => void compareWithFix()}>{VIOLATION_TEXT.compare}</Button>}
        {canSave && <Button onPress={() => void saveAsTest(explanation.event)}>{RESULT_TEXT.save}</Button>}
      </footer>
    </div>
  );
}

function ExplainedStep({ step, isCurrent }: { readonly step: ExplanationStep; readonly isCurrent: boolean }): ReactElement {
  const { number, kind, event, at, title, text, contrast, sequel } = step;
  return (
    <StepItem {...{ number, at, title, isCurrent }} isBad={kind === 'violation'} onSelect={() => goTo(event)}>
      {contrast === null ? (
        <p>{`${text} ${sequel}`}</p>
      ) : (
        <>
          <p>{text}</p>
          <BugVersusFix contrast={contrast} />
          <p>{sequel}</p>
        </>
      )}
    </StepItem>
  );
}

/** Actions such as dropping a single message from a connection. They can violate invariants in a correct ZooKeeper. */
function Anomalies(): ReactElement | null {
  const anomalies = useQuery('properties', null)?.anomalies ?? [];
  if (anomalies.length === 0) return null;
  return (
    <div className="violation-anomalies">
      <p>{VIOLATION_TEXT.anomalies}</p>
      {anomalies.map(({ event, text }) => (
        <button key={event} type="button" onClick={() => goTo(event)}>
          {text}
        </button>
      ))}
    </div>
  );
}
