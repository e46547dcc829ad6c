/** Read-only text with a button that copies it. */
import { useRef, useState, type ReactElement, type ReactNode } from 'react';
import { COPIED_LABEL } from '../../text/page.ts';
import { SHARE_TEXT } from '../../text/share.ts';
import { copyText } from '../clipboard.ts';
import './copyable.css';

export function CopyableText({
  title,
  text,
  hint,
  children,
}: {
  readonly title: string;
  readonly text: string;
  readonly hint: string;
  readonly children?: ReactNode;
}): ReactElement {
  const field = useRef<HTMLInputElement>(null);
  const [said, setSaid] = useState('');
  const copy = async (): Promise<void> => {
    field.current?.focus();
    setSaid((await copyText(text)) ? COPIED_LABEL : SHARE_TEXT.copyByHand);
  };
  return (
    <section className="copyable">
      <h2>{title}</h2>
      {children}
      <div className="copyable-row">
        <input ref={field} readOnly value={text} aria-label={title} onFocus={(event) => event.target.select()} />
        <button type="button" aria-label={`${SHARE_TEXT.copy}: ${title}`} onClick={() => void copy()}>
          {said === '' ? SHARE_TEXT.copy : said}
        </button>
      </div>
      {hint !== '' && <p className="muted">{hint}</p>}
      <output className="hidden">{said}</output>
    </section>
  );
}
