/** Renders a lab's handout and its hints. HTML in the Markdown stays text. */
import Markdown from 'markdown-to-jsx/react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { createElement } from '../../browser/translation/jsx-runtime.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { LABS_TEXT, nextHintText } from '../../text/labs.ts';

/** The page has the lab's title, so the handout's headings start at the second level. */
const overrides = { h1: Heading, h2: Heading, h3: Subheading, a: Link, img: Image };
const OPTIONS = { disableParsingRawHTML: true, forceBlock: true, wrapper: null, overrides, createElement };

export function Handout({ text, hints }: { readonly text: string; readonly hints: readonly string[] }): ReactElement {
  const [shown, setShown] = useState(0);
  return (
    <section className="handout" aria-label={LABS_TEXT.handout}>
      <Markdown options={OPTIONS}>{text}</Markdown>
      {hints.length > 0 && (
        <>
          <h2>{LABS_TEXT.hints}</h2>
          <ol aria-live="polite">
            {hints.slice(0, shown).map((hint) => (
              <li key={hint}>
                <Markdown options={OPTIONS}>{hint}</Markdown>
              </li>
            ))}
          </ol>
          {shown < hints.length && (
            <Button onPress={() => setShown(shown + 1)}>{nextHintText(shown + 1, hints.length)}</Button>
          )}
        </>
      )}
    </section>
  );
}

function Heading({ children }: { readonly children: ReactNode }): ReactElement {
  return <h2>{children}</h2>;
}

function Subheading({ children }: { readonly children: ReactNode }): ReactElement {
  return <h3>{children}</h3>;
}

/** The site doesn't include a lab's other files, so only links to scenarios, the manual, and the web work. */
function Link({ href = '', children }: { readonly href?: string; readonly children: ReactNode }): ReactElement {
  if (/^#(s|docs)=/.test(href)) {
    return (
      <a className="link" href={href}>
        {children}
      </a>
    );
  }
  if (!/^https?:/.test(href)) return <>{children}</>;
  return (
    <a className="link" href={href} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

function Image({ src = '', alt = '' }: { readonly src?: string; readonly alt?: string }): ReactElement {
  return <Link href={src}>{alt}</Link>;
}
