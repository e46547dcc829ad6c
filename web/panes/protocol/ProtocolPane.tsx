/** The rules of Zab by phase, and the steps that fired last at the cursor. */
import { useState, type ReactElement } from 'react';
import { brokenCondition } from '../../../src/spec/firing.ts';
import { outOfScopeText } from '../../../src/spec/scope-limits.ts';
import { RULES_BY_PHASE } from '../../../src/spec/phases.ts';
import { RULES, type RuleName } from '../../../src/spec/step.ts';
import { sendQuery } from '../../run/connection.ts';
import { goTo, pause } from '../../run/controller.ts';
import { useQuery } from '../../run/use-query.ts';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { PROTOCOL_TEXT } from '../../text/protocol.ts';
import type { ProtocolViewModel } from '../../worker/protocol/steps.ts';
import { FiringCard } from './FiringCard.tsx';
import './protocol.css';

export function ProtocolPane(): ReactElement {
  const latest = useQuery('protocol', null, { isPartial: ({ isDone }) => !isDone });
  const viewModel = latest?.isDone === true ? latest : null;
  const [missing, setMissing] = useState<{
    readonly rule: RuleName;
    readonly phase: string;
    readonly cursor: number;
  } | null>(null);

  const isMissingHere = useStore(({ cursor }) => cursor.event === missing?.cursor);

  async function jumpTo(rule: RuleName, phase: string): Promise<void> {
    pause();
    let found = await sendQuery('nextFiring', { rule, phase });
    while (found?.isDone === false) found = await sendQuery('nextFiring', { rule, phase });
    if (found === undefined) return;

    setMissing(found.event === null ? { rule, phase, cursor: found.cursor } : null);
    if (found.event !== null) goTo(found.event);
  }

  const stateOf = (rule: RuleName, phase: string): 'fired' | 'broken' | undefined => {
    const firing =
      viewModel?.end?.type === 'out-of-scope'
        ? undefined
        : viewModel?.firings.find((each) => each.rule === rule && each.phase === phase);
    return firing && (brokenCondition(firing) === undefined ? 'fired' : 'broken');
  };

  const isSealed = viewModel?.isSealed === true;
  return (
    <div className="protocol">
      <div>
        <div className="protocol-latest">
          <output>{isMissingHere && missing !== null && PROTOCOL_TEXT.noLater(missing.rule, missing.phase)}</output>
          {viewModel === null ? (
            <p className="muted">{PROTOCOL_TEXT.working}</p>
          ) : (
            <LatestSteps viewModel={viewModel} />
          )}
          <a className="link small" href={addressOf('zab')}>
            {PROTOCOL_TEXT.page}
          </a>
        </div>
        <dl className="protocol-rules" aria-label={PROTOCOL_TEXT.rules}>
          {RULES_BY_PHASE.map(({ name, rules }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>
                {rules.map(({ rule, paper }) => (
                  <button
                    key={rule}
                    type="button"
                    title={PROTOCOL_TEXT.jump(RULES[rule].title)}
                    data-rule={stateOf(rule, name)}
                    disabled={isSealed}
                    aria-current={stateOf(rule, name) !== undefined}
                    onClick={() => void jumpTo(rule, name)}
                  >
                    {rule}
                    {paper.length > 0 && <small> {paper.join(', ')}</small>}
                  </button>
                ))}
              </dd>
            </div>
          ))}
        </dl>
      </div>
    </div>
  );
}

function LatestSteps({
  viewModel: { event, firings, end, isSealed },
}: {
  readonly viewModel: ProtocolViewModel;
}): ReactElement {
  if (isSealed === true) return <p>{PROTOCOL_TEXT.sealed}</p>;
  if (end?.type === 'out-of-scope') return <p>{PROTOCOL_TEXT.outOfScope(outOfScopeText(end))}</p>;
  if (firings.length === 0) return <p className="muted">{PROTOCOL_TEXT.nothingYet}</p>;
  return (
    <>
      <p className={end === null ? 'muted small' : 'error small'}>
        {end === null ? PROTOCOL_TEXT.atEvent(event) : PROTOCOL_TEXT.stopped(event)}
      </p>
      {(end === null ? firings : [end.firing]).map((firing) => (
        <FiringCard key={firing.rule} firing={firing} />
      ))}
    </>
  );
}
