/** Ends a violation's story with the cataloged bugs that caused it, and their fixes. */
import type { ReactElement } from 'react';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { VIOLATION_TEXT } from '../../text/violation.ts';
import { listBugEndings } from './bug-endings.ts';

export function BugEnding({ bugs }: { readonly bugs: readonly string[] }): ReactElement {
  const text = useStore(({ scenario }) => scenario.text);
  const clicks = useStore((state) => state.clicks);
  return (
    <section className="violation-bugs" aria-label={VIOLATION_TEXT.ending}>
      {listBugEndings(bugs, text, clicks).map(({ id, title, symptom, fix }) => (
        <p key={id}>
          {symptom ?? (
            <a className="link" href={addressOf('bug', id)}>
              {title}.
            </a>
          )}{' '}
          <b>{fix}</b>
        </p>
      ))}
    </section>
  );
}
