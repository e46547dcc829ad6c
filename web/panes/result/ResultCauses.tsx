/** The result card's answer to "Why?": what happened from the fault to the recovery. */
import type { ReactElement } from 'react';
import { shortTimeText } from '../../../src/text/time.ts';
import { goTo } from '../../run/controller.ts';
import { RESULT_TEXT } from '../../text/fault-result.ts';
import type { ResultCause } from '../../../src/view/live/story-entries.ts';

export function CauseList({ causes }: { readonly causes: readonly ResultCause[] }): ReactElement {
  return (
    <ol className="result-causes" aria-label={RESULT_TEXT.causes}>
      {causes.map((cause) => (
        <li key={`${cause.event} ${cause.text}`}>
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
