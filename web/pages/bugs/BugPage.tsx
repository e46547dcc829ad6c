/** One bug: what goes wrong, the steps of its run, the fix, the affected releases, and the evidence. */
import type { ReactElement } from 'react';
import { ticketUrl } from '../../../src/text/bugs/evidence.ts';
import { BUG_CATEGORY_TEXT } from '../../../src/text/bugs/releases.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { BackLink } from '../../site/BackLink.tsx';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { BUG_PAGE_TEXT, BUGS_PAGE_TEXT } from '../../text/bugs.ts';
import { QueryNotes } from '../search/QueryNotes.tsx';
import { allBugs, findBug, type CatalogBug } from './catalog.ts';
import { openBugComparison, openBugHunt, openBugInConsole, playBugScenario } from './open-bug.ts';
import { ReleaseGrid } from './Releases.tsx';
import { StepStrip } from './StepStrip.tsx';
import { CopyBugLink } from './CopyBugLink.tsx';
import { useBugRun } from './use-bug-run.ts';
import './bugs.css';

export function BugPage(): ReactElement {
  const id = useStore((state) => state.route.id);
  const bug = findBug(id);
  if (bug !== null) return <BugArticle key={bug.id} bug={bug} />;
  return (
    <div className="site-page bug-page">
      <h1 className="display">{BUG_PAGE_TEXT.notFound}</h1>
      <p className="lede">
        {BUG_PAGE_TEXT.unknown(id.slice(0, 80))} <a href={addressOf('bugs')}>{BUG_PAGE_TEXT.browse}</a>
      </p>
      <QueryNotes query={id} />
    </div>
  );
}

function BugArticle({ bug }: { readonly bug: CatalogBug }): ReactElement {
  const { id, title, symptom, category, breaks, evidence, scenario } = bug;
  const [ticket] = evidence.tickets;
  return (
    <article className="site-page bug-page">
      <nav className="bug-crumbs" aria-label={BUG_PAGE_TEXT.breadcrumb}>
        <BackLink href={addressOf('bugs')}>{BUGS_PAGE_TEXT.title}</BackLink> /{' '}
        <span>{BUG_CATEGORY_TEXT[category].name}</span> /{' '}
        {ticket === undefined ? <span>{id}</span> : <IssueLink id={ticket} />}
      </nav>
      <h1 className="display">{title}</h1>
      <header>
        <p className="lede">
          <TextWithCode text={symptom} />
        </p>
        <div className="bug-actions">
          <CopyBugLink id={id} />
          {breaks.length > 0 && (
            <Button isBig onPress={() => void openBugHunt(id)}>
              {BUG_PAGE_TEXT.hunt}
            </Button>
          )}
          <Button
            isBig
            variant="primary"
            icon="play"
            onPress={() => void (scenario === null ? openBugInConsole(id) : playBugScenario(scenario))}
          >
            {scenario === null ? BUG_PAGE_TEXT.try : BUG_PAGE_TEXT.watch}
          </Button>
        </div>
      </header>
      <BugSteps bug={bug} />
      <BugFacts bug={bug} />
      <Footer bug={bug} />
    </article>
  );
}

function BugSteps({ bug }: { readonly bug: CatalogBug }): ReactElement | null {
  const run = useBugRun(bug);
  if (bug.scenario === null || run === null) return null;
  if (typeof run === 'string') return <p className="bug-steps error">{BUG_PAGE_TEXT.failed(run)}</p>;
  if (run === undefined) return <output className="bug-waiting muted">{BUG_PAGE_TEXT.running}</output>;
  return <StepStrip run={run} inside="page" targetOf={(event) => `#s=${bug.scenario?.id}&e=${event}`} />;
}

function BugFacts({ bug }: { readonly bug: CatalogBug }): ReactElement {
  const { fix, scenario, evidence, versions } = bug;
  const others = evidence.tickets.slice(1);
  return (
    <div className="bug-facts">
      <div>
        {(fix !== '' || scenario !== null) && (
          <section>
            <h2 className="serif">{BUG_PAGE_TEXT.fix}</h2>
            <p>
              <TextWithCode text={fix} />
            </p>
            {scenario !== null && (
              <Button onPress={() => void openBugComparison(scenario)}>{BUG_PAGE_TEXT.compare}</Button>
            )}
          </section>
        )}
        <section>
          <h2 className="serif">{BUG_PAGE_TEXT.evidence}</h2>
          <p>{BUG_PAGE_TEXT.evidenceText(bug)}</p>
          {others.length > 0 && (
            <p className="bug-links">
              <span className="muted">{BUG_PAGE_TEXT.tickets}</span>
              {others.map((id) => (
                <IssueLink key={id} id={id} />
              ))}
            </p>
          )}
        </section>
      </div>
      <section>
        <h2 className="serif">{BUG_PAGE_TEXT.releases}</h2>
        <p>{BUG_PAGE_TEXT.releasesText(bug)}</p>
        {versions !== '' && <ReleaseGrid versions={versions} />}
      </section>
    </div>
  );
}

const RELATED_MAX = 3;

function Footer({ bug: { id, breaks, scenario } }: { readonly bug: CatalogBug }): ReactElement | null {
  if (scenario === null) return null;
  const related = allBugs().filter(
    (each) => each.id !== id && each.breaks[0] === breaks[0] && each.evidence.tickets[0] === each.id,
  );
  return (
    <footer>
      <code>{BUG_PAGE_TEXT.command(scenario.id)}</code>
      {related.length > 0 && (
        <p className="bug-links">
          <span className="muted">{BUG_PAGE_TEXT.related(breaks[0] ?? '')}</span>
          {related.slice(0, RELATED_MAX).map((each) => (
            <a key={each.id} href={addressOf('bug', each.id)} title={each.title}>
              {each.id}
            </a>
          ))}
        </p>
      )}
    </footer>
  );
}

function IssueLink({ id }: { readonly id: string }): ReactElement {
  return (
    <a className="bug-ticket" href={ticketUrl(id)} target="_blank" rel="noreferrer">
      {id} <Icon name="out" size={13} />
    </a>
  );
}

/** Shows the parts of a description between backticks as code. */
function TextWithCode({ text }: { readonly text: string }): ReactElement {
  const parts = [...text.matchAll(/`([^`]+)`|[^`]+|`/g)];
  return (
    <>{parts.map(({ 0: part, 1: code, index }) => (code === undefined ? part : <code key={index}>{code}</code>))}</>
  );
}
