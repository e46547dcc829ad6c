/** Story's account of the run's leading violation: the verdict, and the numbered steps that lead to it. */
import { lazy, type ReactElement } from 'react';
import type { Explanation, ExplanationStep } from '../../../src/explain/steps/explanation.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { goTo } from '../../run/controller.ts';
import { hasBugsEnabled } from '../../run/bug-toggle.ts';
import { withLibrary } from '../../run/load-library.ts';
import { play } from '../../run/play.ts';
import { useQuery } from '../../run/use-query.ts';
import { replayFromFirstStep } from '../../run/violation.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { useStore } from '../../store/store.ts';
import { END_TEXT } from '../../text/story.ts';
import { VIOLATION_TEXT } from '../../text/violation.ts';
import { BrokenRuleCard } from '../protocol/BrokenRuleCard.tsx';
import { findRuleStep } from '../protocol/rule-step.ts';
import { compareWithFix } from './compare-with-fix.ts';
import { BrokenInvariant } from './BrokenInvariant.tsx';
import { BugVersusFix } from './BugVersusFix.tsx';
import { StepItem } from './StepItem.tsx';
import { RESULT_TEXT } from '../../text/fault-result.ts';
import { canCarryRunOn, saveAsTest } from '../result/actions.ts';
import { FoldedReplays } from '../result/Replays.tsx';
import './violation.css';

const BugEnding = lazy(async () => ({ default: (await withLibrary(import('./BugEnding.tsx'))).BugEnding }));

export function ViolationVerdict({
  explanation: { headline, invariant, blame },
}: {
  readonly explanation: Explanation;
}): ReactElement {
  // I-APP's statement lists every kind of rule, and the headline already names the broken one.
  const isApplications = invariant.id === 'I-APP' && blame !== '';
  return (
    <>
      <h3 className="story-title">{headline}</h3>
      <p>
        {isApplications ? (
          <>
            <span className="tag bad">{invariant.id}</span> {blame}
          </>
        ) : (
          <BrokenInvariant invariant={invariant} />
        )}
      </p>
      {blame !== '' && !isApplications && <p>{blame}</p>}
    </>
  );
}

/**
 * The steps that the cursor has reached last are open. Several can share an event. A closed step still shows the faults
 * that follow it, because the next heading makes no sense without them.
 */
export function ViolationSteps({ explanation }: { readonly explanation: Explanation }): ReactElement {
  const { steps, brokenRule, replays, knownBugs } = explanation;
  const last = steps.at(-1);

  // What became of a call is often the whole point, so those steps never hide their text.
  const isAboutCode = steps.some(({ place }) => place !== null);
  const reached = useStore(({ cursor }) => steps.findLast(({ event }) => event <= cursor.event)?.event ?? -1);
  const isPast = useStore(({ cursor }) => cursor.event > (last?.event ?? 0));
  const canContinue = useStore((state) => state.cursor.nextAt !== null && !isRunPlaying(state));
  const ruleStep = findRuleStep(explanation);

  return (
    <ol className="violation-steps" aria-label={VIOLATION_TEXT.steps}>
      {steps.map((step) => {
        const { number, kind, event, at, title, mistake, sequel } = step;
        const isOpen = event === reached;
        return (
          <StepItem
            key={number}
            {...{ number, at, title }}
            isCurrent={isOpen && !isPast}
            isBug={mistake !== undefined}
            isBad={kind === 'violation'}
            onSelect={() => goTo(event)}
          >
            {(isOpen || (isAboutCode && step.text !== '')) && <StepText step={step} />}
            {!isOpen && step === ruleStep && brokenRule !== null && (
              <p>{VIOLATION_TEXT.breaksRule(brokenRule.firing.server)}</p>
            )}
            {!isOpen && sequel !== '' && <p>{sequel}</p>}
            {isOpen && step === ruleStep && brokenRule !== null && (
              <BrokenRuleCard brokenRule={brokenRule} target={() => goTo(brokenRule.event)} />
            )}
            {isOpen && step === last && <Anomalies />}
            {isOpen && step === last && knownBugs.length > 0 && (
              <LiveSuspense>
                <BugEnding bugs={knownBugs} />
              </LiveSuspense>
            )}
            {isOpen && step === last && replays !== null && <FoldedReplays report={replays} />}
            {isOpen && step === last && !isPast && (
              <div className="violation-end">
                <b>{END_TEXT.title}</b>
                <Button icon="play" isDisabled={!canContinue} onPress={play}>
                  {END_TEXT.keepRunning}
                </Button>
              </div>
            )}
          </StepItem>
        );
      })}
    </ol>
  );
}

function StepText({ step: { text, contrast, sequel, studentCode } }: { readonly step: ExplanationStep }): ReactElement {
  if (contrast === null) return <p>{`${text} ${sequel}`}</p>;
  return (
    <>
      <p>{text}</p>
      <BugVersusFix contrast={contrast} studentCode={studentCode} />
      <p>{sequel}</p>
    </>
  );
}

export function ViolationActions(): ReactElement {
  const event = useStore(({ explanation }) => explanation?.event);
  const hasFix = useStore(hasBugsEnabled);
  const compare = useStore(({ run }) =>
    run?.studentCode === undefined ? VIOLATION_TEXT.compare : VIOLATION_TEXT.compareStudents,
  );

  // Playback stops here before the user's fault has a card.
  const canSave = useStore((state) => state.clicks.length > 0 && canCarryRunOn(state));
  return (
    <footer className="story-buttons">
      <Button icon="again" onPress={replayFromFirstStep}>
        {VIOLATION_TEXT.replay}
      </Button>
      {hasFix && <Button onPress={() => void compareWithFix()}>{compare}</Button>}
      {canSave && event !== undefined && <Button onPress={() => void saveAsTest(event)}>{RESULT_TEXT.save}</Button>}
    </footer>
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
