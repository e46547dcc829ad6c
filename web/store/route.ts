/** The site's pages and their addresses. The workbench has no fixed address, because its address describes the run. */

export type PageName =
  | 'workbench'
  | 'compare'
  | 'learn'
  | 'recap'
  | 'zab'
  | 'raft'
  | 'practice'
  | 'labs'
  | 'experiments'
  | 'experiment'
  | 'bugs'
  | 'bug'
  | 'hunt'
  | 'incident'
  | 'trace'
  | 'docs';
/** Pages with an address of their own. */
export type SitePage = Exclude<PageName, 'workbench' | 'compare'>;

export interface Route {
  readonly page: PageName;
  /** What the page shows, such as a bug or a document. Empty for the page itself. Some have several fields. */
  readonly id: string;
}

export const HOME_PAGE = '#';

export const WORKBENCH: Route = { page: 'workbench', id: '' };

/** The address of the default scenario. */
export const DEFAULT_ADDRESS = '#s=basics/live-group';

/** The word after `#`. The first entry for a page is the one that we write, and the others keep older links working. */
const PAGE_SLUGS: readonly (readonly [string, SitePage])[] = [
  ['lessons', 'learn'],
  ['recap', 'recap'],
  ['zab', 'zab'],
  ['raft', 'raft'],
  ['practice', 'practice'],
  ['labs', 'labs'],
  ['what-if', 'experiments'],
  ['experiment', 'experiment'],
  ['bugs', 'bugs'],
  ['bug', 'bug'],
  ['hunt', 'hunt'],
  ['incident', 'incident'],
  ['trace', 'trace'],
  ['docs', 'docs'],
  ['learn', 'learn'],
  ['museum', 'bugs'],
  ['hunts', 'hunt'],
];

/** These pages read the fields that follow their ID, as in `#raft=2&run=4`. */
const hasFields = (page?: SitePage): page is 'practice' | 'raft' => page === 'practice' || page === 'raft';

export function addressOf(page: SitePage, id = ''): string {
  const word = PAGE_SLUGS.find(([, each]) => each === page)?.[0] ?? page;
  if (id === '') return `#${word}`;
  return `#${word}=${hasFields(page) ? id : encodeURIComponent(id).replaceAll('%2F', '/')}`;
}

/** The file, relative to the site, that gives a link to this bug a preview and then opens its page. */
export function bugPreviewPath(id: string): string {
  return `bugs/${id.toLowerCase()}.html`;
}

/** Returns the page that a fragment names, or null for the home page and for runs. */
export function routeOf(fragment: string): Route | null {
  const [first, ...others] = new URLSearchParams(fragment.slice(1));
  const page = PAGE_SLUGS.find(([word]) => word === first?.[0])?.[1];
  if (hasFields(page)) return { page, id: fragment.slice(`#${page}=`.length) };
  return page === undefined || others.length > 0 ? null : { page, id: first?.[1] ?? '' };
}

/** Whether the page shows the open run. */
export function showsRun(page: PageName): page is 'workbench' | 'compare' {
  return page === 'workbench' || page === 'compare';
}
