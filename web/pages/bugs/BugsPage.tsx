/** The index of bugs, with filters and a search. */
import { useDeferredValue, useMemo, type ReactElement } from 'react';
import { isInReleases, releasesSince } from '../../../src/mutations/releases.ts';
import { evidenceText } from '../../../src/text/bugs/evidence.ts';
import { BUG_CATEGORIES, BUG_CATEGORY_TEXT, type BugCategory } from '../../../src/text/bugs/releases.ts';
import { createStore } from '../../browser/create-store.ts';
import { Icon } from '../../browser/icons.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { addressOf } from '../../store/route.ts';
import { BUGS_PAGE_TEXT, FEATURED_BUGS } from '../../text/bugs.ts';
import { allBugs, findBug, searchBugs, type CatalogBug } from './catalog.ts';
import { ReleaseBar, ReleaseBarHeading } from './Releases.tsx';
import { StepDiagram } from './StepDiagram.tsx';
import { PREVIEWS } from './previews.ts';
import { QueryNotes } from '../search/QueryNotes.tsx';
import './bugs.css';

interface Filter {
  readonly category: BugCategory | 'all';
  /** Empty for any release. */
  readonly release: string;
  readonly isUnfixed: boolean;
  readonly query: string;
}

const NO_FILTER: Filter = { category: 'all', release: '', isUnfixed: false, query: '' };
/** The filter outlives the page, so that it's still set after a visit to a bug. */
const filterStore = createStore(NO_FILTER);

export function BugsPage(): ReactElement {
  const filter = filterStore.use();
  const query = useDeferredValue(filter.query);
  const matches = useMemo(() => searchBugs(query), [query]).filter(
    ({ versions, isInMaster }) =>
      (filter.release === '' || isInReleases(versions, filter.release)) && (!filter.isUnfixed || isInMaster),
  );

  const shown = matches.filter(({ category }) => filter.category === 'all' || category === filter.category);
  const unexpected = shown.filter(({ isExpectedInProduction }) => !isExpectedInProduction).length;
  const all = allBugs();
  return (
    <div className="site-page bugs-page">
      <header>
        <div>
          <h1 className="display">{BUGS_PAGE_TEXT.title}</h1>
          <p className="lede">
            {BUGS_PAGE_TEXT.lede(all.length, all.filter(({ evidence }) => evidence.tickets.length > 0).length)}
          </p>
        </div>
        <a href={addressOf('incident')}>{BUGS_PAGE_TEXT.outage}</a>
      </header>
      <FeaturedBugs />
      <Filters filter={filter} matches={matches} />
      <QueryNotes query={query} />
      {filter.release !== '' && unexpected > 0 && (
        <p className="query-notes muted">{BUGS_PAGE_TEXT.notInProduction(unexpected)}</p>
      )}
      <output className="hidden">{BUGS_PAGE_TEXT.count(shown.length)}</output>
      {shown.length > 0 ? (
        <BugTable bugs={shown} />
      ) : (
        <p className="bugs-none">
          {BUGS_PAGE_TEXT.none}{' '}
          <button type="button" onClick={() => filterStore.set(NO_FILTER)}>
            {BUGS_PAGE_TEXT.clear}
          </button>
        </p>
      )}
    </div>
  );
}

function FeaturedBugs(): ReactElement {
  const bugs = Object.keys(FEATURED_BUGS).flatMap((id) => findBug(id) ?? []);
  return (
    <ul className="bugs-featured" aria-label={BUGS_PAGE_TEXT.featured}>
      {bugs.map((bug) => (
        <li key={bug.id} className="bug-card">
          <StepDiagram run={PREVIEWS[bug.id] ?? null} index={-1} />
          <div className="bug-card-text">
            <span className="bug-label">{bug.evidence.tickets[0] ?? BUGS_PAGE_TEXT.origin(bug)}</span>
            <h2 className="serif">
              <a href={addressOf('bug', bug.id)}>{FEATURED_BUGS[bug.id]?.title}</a>
            </h2>
            <p className="muted">{FEATURED_BUGS[bug.id]?.text}</p>
          </div>
        </li>
      ))}
    </ul>
  );
}

function Filters({
  filter,
  matches,
}: {
  readonly filter: Filter;
  readonly matches: readonly CatalogBug[];
}): ReactElement {
  const options = (['all', ...BUG_CATEGORIES] as const).map((id) => ({
    id,
    label: (
      <>
        {id === 'all' ? BUGS_PAGE_TEXT.all : BUG_CATEGORY_TEXT[id].name}{' '}
        <span className="bugs-count">{matches.filter(({ category }) => id === 'all' || category === id).length}</span>
      </>
    ),
  }));
  return (
    <search className="bugs-filters">
      <SegmentedControl
        label={BUGS_PAGE_TEXT.harm}
        options={options}
        value={filter.category}
        onChange={(category) => filterStore.set({ category })}
      />
      <select
        aria-label={BUGS_PAGE_TEXT.release}
        value={filter.release}
        onChange={({ target }) => filterStore.set({ release: target.value })}
      >
        <option value="">{BUGS_PAGE_TEXT.anyRelease}</option>
        {releasesSince('3.3.0').map((release) => (
          <option key={release} value={release}>
            {BUGS_PAGE_TEXT.affects(release)}
          </option>
        ))}
      </select>
      <label className="check">
        <input
          type="checkbox"
          checked={filter.isUnfixed}
          onChange={({ target }) => filterStore.set({ isUnfixed: target.checked })}
        />
        {BUGS_PAGE_TEXT.unfixed}
      </label>
      <label className="text-field">
        <Icon name="find" />
        <input
          type="search"
          aria-label={BUGS_PAGE_TEXT.search}
          placeholder={BUGS_PAGE_TEXT.searchHint}
          value={filter.query}
          onChange={({ target }) => filterStore.set({ query: target.value })}
        />
      </label>
    </search>
  );
}

function BugTable({ bugs }: { readonly bugs: readonly CatalogBug[] }): ReactElement {
  return (
    <table className="bugs-table" aria-label={BUGS_PAGE_TEXT.title}>
      <thead>
        <tr>
          <th className="bugs-ticket">{BUGS_PAGE_TEXT.columns.ticket}</th>
          <th>{BUGS_PAGE_TEXT.columns.what}</th>
          <th className="bugs-evidence">{BUGS_PAGE_TEXT.columns.evidence}</th>
          <th className="bugs-releases">
            <ReleaseBarHeading />
          </th>
          <th className="bugs-fixed">{BUGS_PAGE_TEXT.columns.fixed}</th>
        </tr>
      </thead>
      <tbody>
        {bugs.map((bug) => (
          <tr key={bug.id}>
            <td className="bugs-ticket muted">{bug.evidence.tickets[0] ?? BUGS_PAGE_TEXT.origin(bug)}</td>
            <td>
              <a href={addressOf('bug', bug.id)}>{bug.title}</a>
            </td>
            <td className={`bugs-evidence bugs-${bug.evidence.kind}`} title={evidenceText(bug.evidence)}>
              {BUGS_PAGE_TEXT.evidence[bug.evidence.kind]}
            </td>
            <td className="bugs-releases">{bug.versions !== '' && <ReleaseBar versions={bug.versions} />}</td>
            <td className="bugs-fixed">
              {bug.isInMaster ? (
                <b>{BUGS_PAGE_TEXT.unfixed}</b>
              ) : (
                bug.fixes.join(', ') || <span className="muted">{BUGS_PAGE_TEXT.unreleased}</span>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
