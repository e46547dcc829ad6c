/**
 * The possible answers to a question. Once the reader has answered, an icon and a label mark the correct one and the
 * reader's.
 */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { GUIDE_TEXT } from '../../../text/guide.ts';

interface Props {
  /** In the order in which they're shown. */
  readonly choices: readonly { readonly index: number; readonly text: string | undefined }[];
  readonly chosen: number;
  /** Null until it's revealed. */
  readonly right: number | null;
  /** Null once the question is closed. */
  readonly onChoose: ((index: number) => void) | null;
}

export function ChoiceList({ choices, chosen, right, onChoose }: Props): ReactElement {
  // An answer may take the place of Next, so the second click of a double click doesn't count.
  return (
    <ul className="lesson-choices">
      {choices.map(({ index, text }) => {
        const mark = right === null ? 'open' : index === right ? 'right' : 'wrong';
        return (
          <li key={text}>
            <button
              type="button"
              disabled={onChoose === null}
              data-mark={mark}
              onClick={({ detail }) => detail < 2 && onChoose?.(index)}
            >
              {mark !== 'open' && <Icon name={mark === 'right' ? 'check' : 'x'} />}
              <span className="gap">{text}</span>
              {mark === 'right' && <span className="hidden">{GUIDE_TEXT.correct}</span>}
              {index === chosen && <span className="tag">{GUIDE_TEXT.yourAnswer}</span>}
            </button>
          </li>
        );
      })}
    </ul>
  );
}
