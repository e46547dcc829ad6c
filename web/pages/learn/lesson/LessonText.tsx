/** Text in which each glossary term is a button. Its definition appears below the paragraph. */
import type { ReactElement, ReactNode } from 'react';
import { splitHeading } from '../../../../src/scenario/lesson/beats.ts';
import { splitAtGlossaryTerms } from '../../../../src/text/glossary.ts';
import { isCommandName, WithLiterals } from './Literals.tsx';
import { useGlossaryTerms } from './use-terms.ts';
import './lesson.css';

interface Props {
  readonly text: string;
  readonly className: string;
  /** The element that the first sentence becomes; none by default. */
  readonly heading?: 'h1' | 'h2';
}

/** A longer heading is set in smaller type. */
const HEADLINE_MAX = 48;

export function LessonText({ text, className, heading: Heading }: Props): ReactElement {
  const { open, id, around, button } = useGlossaryTerms();
  const withTerms = (sentences: string): ReactNode =>
    splitAtGlossaryTerms(sentences).map(({ text: part, term, end }, i) =>
      term === null ? (
        <WithLiterals key={i} text={part} />
      ) : (
        <span key={term.word} className="glossary-term">
          <button {...button(term)} translate={isCommandName(part) ? 'no' : 'yes'}>
            {part}
          </button>
          {end}
        </span>
      ),
    );
  const [first, rest] = Heading === undefined ? ['', text] : splitHeading(text);
  return (
    <div {...around}>
      {Heading !== undefined && (
        <Heading
          tabIndex={-1}
          data-holds-focus
          className={first.length > HEADLINE_MAX ? 'lesson-headline is-long' : 'lesson-headline'}
        >
          <WithLiterals text={first} />
        </Heading>
      )}
      {rest !== '' && <p className={className}>{withTerms(rest)}</p>}
      {open !== null && (
        <p className="glossary-definition" id={id}>
          <b>{open.word}</b>: {open.is}
        </p>
      )}
    </div>
  );
}
