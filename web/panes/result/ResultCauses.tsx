/** The result card's answer to "Why?": what happened from the fault to the recovery. */
import { useEffect, useState, type ReactElement } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { goTo, sendQuery } from '../../run/controller.ts';
import type { QueryResult } from '../../worker/queries.ts';
import { RESULT_TEXT } from '../../text/fault-result.ts';

export function ResultCauses({ result: { event } }: { readonly result: FaultResult }): ReactElement {
  const [causes, setCauses] = useState<QueryResult<'resultCauses'>>();
  useEffect(() => void sendQuery('resultCauses', { event }).then(setCauses), [event]);
  if (causes === undefined) return <output className="muted">{RESULT_TEXT.tracing}</output>;
  return (
    <ol className="result-causes" aria-label={RESULT_TEXT.causes}>
      {causes.map((cause) => (
        <li key={cause.event}>
          <button type="button" onClick={() => goTo(cause.event)}>
            <time>{shortTimeText(cause.at)}</time>
            <span>
              <b>{cause.subject}</b> {cause.text} {cause.reason !== '' && <em>{cause.reason}</em>}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
