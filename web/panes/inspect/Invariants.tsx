/** The state of every invariant at the cursor, violated ones first. */
import type { ReactElement } from 'react';
import { byFirstViolation, type PropertyViewModel } from '../../../src/view/invariants/view-model.ts';
import { Icon, type IconName } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Loading } from '../../browser/ui/Loading.tsx';
import { goTo } from '../../run/controller.ts';
import { useQuery } from '../../run/use-query.ts';
import { showViolation } from '../../run/violation.ts';
import { useStore } from '../../store/store.ts';
import { INVARIANTS_TEXT } from '../../text/violation.ts';
import './invariants.css';

const GROUPS = [
  ['violated', 'bad'],
  ['unknown', 'help'],
  ['held', 'check'],
  ['not-exercised', 'minus'],
] as const;

export function Invariants(): ReactElement {
  const viewModel = useQuery('properties', null);
  const mark = useStore(({ run, cursor }) =>
    run === null || run.mark === null || cursor.event < run.mark.event ? null : run.mark,
  );
  if (viewModel === undefined) return <Loading />;

  const { properties, first } = viewModel;
  const reported: PropertyViewModel[] = [];
  if (mark !== null) {
    const violation = { event: mark.event, at: 0, text: INVARIANTS_TEXT.reported };
    reported.push({
      id: INVARIANTS_TEXT.ofProgram,
      title: mark.says,
      statement: '',
      exercisedBy: '',
      reason: '',
      status: 'violated',
      violation,
    });
  }

  return (
    <div className="invariants">
      <p className="muted">{INVARIANTS_TEXT.about}</p>
      {GROUPS.map(([status, icon]) => {
        const group = [...reported, ...properties].filter((each) => each.status === status).sort(byFirstViolation);
        return group.length === 0 ? null : (
          <section key={status} className={`invariants-${status}`}>
            <h3>
              {INVARIANTS_TEXT.groups[status]} <span className="num">{group.length}</span>
            </h3>
            {group.map((each) => (
              <Invariant key={each.id} invariant={each} icon={icon} hasSteps={each.id === first?.id} />
            ))}
          </section>
        );
      })}
    </div>
  );
}

interface Props {
  readonly invariant: PropertyViewModel;
  readonly icon: IconName;
  readonly hasSteps: boolean;
}

function Invariant({
  invariant: { id, title, statement, exercisedBy, status, reason, violation },
  icon,
  hasSteps,
}: Props): ReactElement {
  return (
    <details open={violation !== null || reason !== ''}>
      <summary>
        <Icon name={icon} />
        <span>{title}</span>
        <span className={violation === null ? 'tag' : 'tag bad'}>{id}</span>
      </summary>
      <p className="muted">
        {statement} {status === 'not-exercised' && INVARIANTS_TEXT.exercisedBy(exercisedBy)}
      </p>
      {reason !== '' && <p>{reason}</p>}
      {violation !== null && (
        <>
          <p className="error">{violation.text}.</p>
          <Button onPress={() => (hasSteps ? void showViolation() : goTo(violation.event))}>
            {hasSteps ? INVARIANTS_TEXT.explain : INVARIANTS_TEXT.jump(violation.event)}
          </Button>
        </>
      )}
    </details>
  );
}
