/** Practice's first page, with a card for each kind of problem. */
import type { ReactElement } from 'react';
import { KIND_SUMMARIES } from '../../../src/practice/kinds.ts';
import { PROBLEM_KINDS } from '../../../src/scenario/problem-kinds.ts';
import { practiceAddress } from '../../store/practice-address.ts';
import { PRACTICE_TEXT } from '../../text/practice.ts';
import { smartQuotes } from '../learn/lesson/step.ts';

export function KindList({ error }: { readonly error: string | null }): ReactElement {
  return (
    <div className="site-page practice-kinds">
      <h1 className="display">{PRACTICE_TEXT.title}</h1>
      <p className="lede">{PRACTICE_TEXT.lede}</p>
      {error !== null && <p role="alert">{error}</p>}
      <ul>
        {PROBLEM_KINDS.map((kind) => (
          <li key={kind}>
            <a href={practiceAddress(kind)}>
              <b>{smartQuotes(KIND_SUMMARIES[kind].title)}</b>{' '}
              <span className="muted">{smartQuotes(KIND_SUMMARIES[kind].about)}</span>
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
