/** Renders one page of the manual. HTML in the Markdown stays text. */
import Markdown, { RuleType, type MarkdownToJSX } from 'markdown-to-jsx/react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { createElement } from '../../browser/translation/jsx-runtime.ts';
import { DOCS_TEXT } from '../../text/docs.ts';
import { CodeBlock } from './CodeBlock.tsx';
import { headingAnchor, resolveImage, resolveLink, type DocPage } from './pages.ts';

/** Links in the docs point to a local `zablab page` server, which is this site. */
const OWN_SITE = /^http:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?\/([?#].*)?$/;

interface Props {
  readonly page: DocPage;
  /** Opens the text of a scenario in the workbench. */
  readonly onOpen: (scenario: string) => void;
}

export function DocText({ page, onOpen }: Props): ReactElement {
  const overrides = {
    a: { component: Link, props: { from: page } },
    img: { component: Image, props: { from: page } },
    table: Table,
  };
  const renderRule: MarkdownToJSX.Options['renderRule'] = (next, node, _, { key }) =>
    node.type === RuleType.codeBlock ? (
      <CodeBlock key={key} language={node.lang ?? ''} code={node.text} onOpen={onOpen} />
    ) : (
      next()
    );
  return (
    <Markdown
      options={{
        disableParsingRawHTML: true,
        slugify: headingAnchor,
        wrapper: null,
        overrides,
        renderRule,
        createElement,
      }}
    >
      {page.text.replaceAll(/^<!--[^]*?-->$/gm, '')}
    </Markdown>
  );
}

function Link({
  from,
  href = '',
  children,
}: {
  readonly from: DocPage;
  readonly href?: string;
  readonly children: ReactNode;
}): ReactElement {
  const own = OWN_SITE.exec(href);
  if (own !== null) return <a href={own[1] ?? '#'}>{children}</a>;

  if (/^https?:/.test(href)) {
    return (
      <a href={href} target="_blank" rel="noreferrer">
        {children}
      </a>
    );
  }

  const address = resolveLink(from, href);
  // The site doesn't include the repository's other files, so we only name the path.
  return address === null ? <span title={href}>{children}</span> : <a href={address}>{children}</a>;
}

function Image({
  from,
  src = '',
  alt = '',
}: {
  readonly from: DocPage;
  readonly src?: string;
  readonly alt?: string;
}): ReactElement {
  const [hasFailed, setHasFailed] = useState(false);
  const image = resolveImage(from, src);
  if (hasFailed) {
    return (
      <span className="docs-no-picture">
        {alt} <small>{DOCS_TEXT.noPicture}</small>
      </span>
    );
  }

  // The size keeps a linked section in place while the pictures above it arrive.
  return (
    <img src={image?.url} width={image?.width} height={image?.height} alt={alt} onError={() => setHasFailed(true)} />
  );
}

function Table({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard users need to scroll it
    <div className="docs-table" tabIndex={0}>
      <table>{children}</table>
    </div>
  );
}
