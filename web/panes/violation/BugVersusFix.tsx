/** What a server does with the bug, above what it does with the fix. */
import type { ReactElement } from 'react';
import type { BugFixContrast as Sides } from '../../../src/explain/steps/explanation.ts';
import { contrastLabels } from '../../../src/text/decisive-step.ts';
import './violation.css';

interface Props {
  readonly contrast: Sides;
  readonly studentCode?: string | undefined;
}

export function BugVersusFix({ contrast: { bug, fix }, studentCode }: Props): ReactElement {
  const labels = contrastLabels(studentCode);
  // The first action that differs is the one that's out of place.
  const wrong = bug.find((action, i) => action !== fix[i]);
  return (
    <dl className="contrast">
      <dt>{labels.bug}</dt>
      <dd>
        {bug.map((action) => (
          <span key={action} className={action === wrong ? 'contrast-wrong' : undefined}>
            {action}
          </span>
        ))}
      </dd>
      <dt>{labels.fix}</dt>
      <dd>
        {fix.map((action) => (
          <span key={action}>{action}</span>
        ))}
      </dd>
    </dl>
  );
}
