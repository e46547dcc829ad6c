/** The manual's pages, and the links between them. */
import { findScenario } from '../../run/scenarios.ts';
import { addressOf } from '../../store/route.ts';
import { DOCS_TEXT } from '../../text/docs.ts';

export interface DocPage {
  /** The name in the page's address: its path below docs/, without the extension. */
  readonly id: string;
  /** Path in the repository, which relative links start from. */
  readonly path: string;
  readonly title: string;
  /** Markdown. */
  readonly text: string;
}

/** A picture, with its size in pixels. */
export interface DocImage {
  readonly url: string;
  readonly width: number;
  readonly height: number;
}

let pages: readonly DocPage[] = [];
let images: ReadonlyMap<string, DocImage> = new Map();

const GENERATED_NOTICE = /^<!--.*-->\n+/;

const toRepositoryPath = (path: string): string => path.replace(/^(\.\.\/)+/, '');

/** `texts` maps paths to Markdown. */
export function registerDocPages(texts: Readonly<Record<string, string>>): void {
  pages = Object.entries(texts).map(([key, source]) => {
    const text = source.replace(GENERATED_NOTICE, '');
    const path = toRepositoryPath(key);
    const id = path.replace(/^docs\/|\.md$/g, '').toLowerCase();
    return { id, path, title: /^# (.+)$/m.exec(text)?.[1]?.replaceAll('`', '') ?? id, text };
  });
}

export function registerDocImages(imagesByPath: Readonly<Record<string, DocImage>>): void {
  images = new Map(Object.entries(imagesByPath).map(([path, image]) => [toRepositoryPath(path), image]));
}

export const docPages = (): readonly DocPage[] => pages;
export const findPage = (id: string): DocPage | undefined => pages.find((page) => page.id === id);

const CHAPTERS = [
  ['start', ['installation', 'tutorial', 'concepts', 'troubleshooting']],
  ['learn', ['workbench']],
  ['script', ['scenarios', 'why', 'experiments', 'applications', 'library']],
  ['teach', ['teaching', 'labs', 'grading', 'own-labs', 'lessons']],
  ['hunt', ['hunting', 'lost-write', 'own-bugs', 'distributed-hunts']],
  [
    'real',
    ['testing', 'testing-applications', 'real-clients', 'found-bugs', 'real-servers', 'server-logs', 'operating'],
  ],
  [
    'reference',
    [
      'reference',
      'scenario-format',
      'reference/verbs',
      'reference/settings',
      'reference/invariants',
      'reference/workbench',
      'reference/experiments',
      'reference/programs',
      'reference/clients',
      'secure-clients',
      'reference/course',
      'reference/hunts',
      'reference/explore',
      'reference/confirm',
      'rules',
      'reference/operations',
      'api',
      'json',
      'limits',
      'glossary',
    ],
  ],
  [
    'about',
    [
      'fidelity',
      'specification',
      'bug-evidence',
      'benchmarks',
      'comparison',
      'architecture',
      'contributing',
      'changelog',
    ],
  ],
] as const;

/** The labs' handouts are in no chapter. */
export function chapterOf(id: string): (typeof CHAPTERS)[number][0] | undefined {
  return CHAPTERS.find(([, ids]) => ids.some((each) => each === id))?.[0];
}

/** The pages grouped into chapters, as the sidebar lists them. */
export function docChapters(): readonly { readonly title: string; readonly pages: readonly DocPage[] }[] {
  return CHAPTERS.map(([name, ids]) => ({
    title: DOCS_TEXT.chapters[name],
    pages: ids.flatMap((id) => findPage(id) ?? []),
  }));
}

/** A heading's anchor as GitHub writes it, because that's what the links in docs/ use. */
export function headingAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

/** The address of a built-in scenario in the workbench, or null if there's none with that name or path. */
export function scenarioAddress(name: string): string | null {
  const found = findScenario(name.replace(/^scenarios\/|\.yaml$/g, ''));
  return found === null ? null : `#s=${found.id}`;
}

function resolve(from: DocPage, href: string): { readonly path: string; readonly hash: string } | null {
  if (href === '' || /^[a-z]+:|^\//i.test(href)) return null;
  const { pathname, hash } = new URL(href, `file:///${from.path}`);
  return { path: pathname.slice(1), hash };
}

/** Turns a relative link into the address of a page or a scenario. Returns null if the site doesn't have the target. */
export function resolveLink(from: DocPage, href: string): string | null {
  const target = resolve(from, href);
  if (target === null) return null;
  const page = pages.find(({ path }) => path === target.path);
  return page === undefined ? scenarioAddress(target.path) : addressOf('docs', page.id + target.hash);
}

export const resolveImage = (from: DocPage, src: string): DocImage | undefined =>
  images.get(resolve(from, src)?.path ?? '');
