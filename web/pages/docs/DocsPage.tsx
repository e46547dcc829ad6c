/** The Docs page: a sidebar with search, beside one page of the manual. */
import { useEffect, useMemo, useRef, type ReactElement } from 'react';
import { Icon } from '../../browser/icons.tsx';
import { replaceOpenRun } from '../../run/open-run.ts';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { DOCS_TEXT } from '../../text/docs.ts';
import { Legend } from '../help/Legend.tsx';
import { Shortcuts } from '../help/Shortcuts.tsx';
import { findRow, revealPlace } from '../search/found-place.ts';
import { splitRowTarget } from '../search/places.ts';
import { addressOfResult, describeSource } from '../search/results.ts';
import { searchSite } from '../search/search.ts';
import { DocText } from './DocText.tsx';
import { docChapters, registerDocImages, findPage, type DocImage, type DocPage } from './pages.ts';
import { currentAddress } from './renamed-pages.ts';
import { splitIntoPassages } from './passages.ts';
import { useQuery } from './use-query.ts';
import { QueryNotes } from '../search/QueryNotes.tsx';
import { openPastedLink, readPastedLink } from '../search/pasted-link.ts';
import { PALETTE_TEXT } from '../../text/palette.ts';
import './bundled-pages.ts';
import './docs.css';

registerDocImages(
  import.meta.glob<DocImage>('../../../docs/images/*', { query: '?picture', import: 'default', eager: true }),
);

async function openScenario(scenario: string, page: string): Promise<void> {
  const text = /\bprogram:/.test(scenario)
    ? (await import('./example-programs.ts')).withExamplePrograms(scenario, page)
    : scenario;
  await replaceOpenRun({ id: null, text, seed: null, event: null, clicks: [], plays: true });
}

export function DocsPage(): ReactElement {
  const { section, row } = splitRowTarget(useStore((state) => state.route.id) || 'tutorial');
  const target = currentAddress(section);
  const [id = ''] = target.split('#');
  const { query, setQuery, leaveResults } = useQuery();
  const isSearching = query.trim() !== '';
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    const [, anchor] = target.split('#');
    const heading = [...(article.current?.querySelectorAll('[id]') ?? [])].find(
      (each) => !isSearching && each.id === anchor,
    );
    const found = row === null || article.current === null ? undefined : findRow(article.current, heading, row);
    if (found !== undefined) return revealPlace(found);

    if (heading === undefined) article.current?.closest('main')?.scrollTo(0, 0);
    else heading.scrollIntoView();
    return undefined;
  }, [target, row, isSearching]);

  return (
    <div className="site-page docs">
      <div className="docs-side">
        <label className="text-field">
          <Icon name="find" />
          <input
            type="search"
            aria-label={DOCS_TEXT.search}
            placeholder={DOCS_TEXT.search}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
            onKeyDown={({ key }) => key === 'Enter' && openPastedLink(query) && setQuery('')}
          />
        </label>
        <TableOfContents key={id} current={id} onFollow={leaveResults} />
      </div>
      <article className="docs-text" ref={article}>
        {isSearching ? <SearchResults query={query} onFollow={leaveResults} /> : <Page id={id} />}
      </article>
    </div>
  );
}

function TableOfContents({
  current,
  onFollow,
}: {
  readonly current: string;
  readonly onFollow: () => void;
}): ReactElement {
  const isNarrow = useStore((state) => state.isNarrow);
  return (
    <details open={!isNarrow}>
      <summary>{DOCS_TEXT.contents}</summary>
      <nav aria-label={DOCS_TEXT.contents}>
        {docChapters().map(({ title, pages }) => (
          <ul key={title} aria-label={title}>
            <li className="docs-chapter">{title}</li>
            {pages.map((page) => (
              <li key={page.id}>
                <a
                  href={addressOf('docs', page.id)}
                  aria-current={page.id === current ? 'page' : undefined}
                  onClick={onFollow}
                >
                  {page.title}
                </a>
                {page.id === current && <Sections page={page} onFollow={onFollow} />}
              </li>
            ))}
          </ul>
        ))}
      </nav>
    </details>
  );
}

function Sections({ page, onFollow }: { readonly page: DocPage; readonly onFollow: () => void }): ReactElement | null {
  const sections = splitIntoPassages(page).filter(({ level }) => level === 2);
  if (sections.length === 0) return null;
  return (
    <ul className="docs-sections">
      {sections.map(({ target, heading }) => (
        <li key={target}>
          <a href={addressOf('docs', target)} onClick={onFollow}>
            {heading}
          </a>
        </li>
      ))}
    </ul>
  );
}

function Page({ id }: { readonly id: string }): ReactElement {
  const page = findPage(id);
  if (page === undefined) {
    return (
      <>
        <h1>{DOCS_TEXT.missing}</h1>
        <p>{DOCS_TEXT.missingText(id)}</p>
      </>
    );
  }
  const parts = page.text.split(/^<!-- The web UI shows its (shortcuts|legend) here\. -->$/m).map((text, i) => {
    if (text === 'shortcuts') return <Shortcuts key={text} />;
    if (text === 'legend') return <Legend key={text} />;
    return (
      <DocText
        key={`${id} ${i}`}
        page={{ ...page, text }}
        onOpen={(scenario) => void openScenario(scenario, page.text)}
      />
    );
  });
  return <>{parts}</>;
}

function SearchResults({ query, onFollow }: { readonly query: string; readonly onFollow: () => void }): ReactElement {
  const link = readPastedLink(query);
  const hits = useMemo(() => (link === null ? searchSite(query) : []), [query, link]);
  if (link !== null) {
    return (
      <a className="docs-hit" href={link} onClick={onFollow}>
        <b>{PALETTE_TEXT.openLink}</b> <span>{PALETTE_TEXT.openLinkHint}</span>
      </a>
    );
  }
  return (
    <>
      <h1>{hits.length === 0 ? DOCS_TEXT.nothing(query) : DOCS_TEXT.results(query)}</h1>
      <QueryNotes query={query} />
      {hits.map((hit, rank) => (
        <a key={rank} className="docs-hit" href={addressOfResult(hit)} onClick={onFollow}>
          <b>{hit.title === hit.page ? hit.title : `${describeSource(hit)} › ${hit.title}`}</b> <span>{hit.text}</span>
        </a>
      ))}
    </>
  );
}
