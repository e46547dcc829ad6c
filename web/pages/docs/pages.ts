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
  /** Markdown. It's empty for the pages that a component draws. */
  readonly text: string;
}

let pages: readonly DocPage[] = [];
let images: ReadonlyMap<string, string> = new Map();

const toRepositoryPath = (path: string): string => path.replace(/^(\.\.\/)+/, '');

/** `texts` maps paths to Markdown, and `imageUrls` maps paths to URLs. */
export function registerDocPages(texts: Readonly<Record<string, string>>, imageUrls: Readonly<Record<string, string>>): void {
  const written = Object.entries(texts).map(([key, text]) => {
    const path = toRepositoryPath(key);
    const id = path.replace(/^docs\/|\.md$/g, '').toLowerCase();
    return { id, path, title: /^# (.+)$/m.exec(text)?.[1]?.replaceAll('`', '') ?? id, text };
  });
  pages = [...written, ...(['shortcuts', 'legend'] as const).map((id) => ({ id, path: '', title: DOCS_TEXT[id], text: '' }))];
  images = new Map(Object.entries(imageUrls).map(([path, url]) => [toRepositoryPath(path), url]));
}

export const docPages = (): readonly DocPage[] => pages;
export const findPage = (id: string): DocPage | undefined => pages.find((page) => page.id === id);

const CHAPTERS = [
  ['start', ['installation', 'tutorial', 'concepts', 'specification', 'workbench', 'troubleshooting']],
  ['test', ['applications', 'library', 'virtual-time', 'testing-applications', 'real-clients', 'secure-clients', 'found-bugs']],
  ['explore', ['scenarios', 'experiments', 'hunting', 'counterexamples', 'distributed-hunts']],
  ['operate', ['known-bugs', 'server-logs', 'data-folders', 'operating', 'real-servers']],
  ['teach', ['teaching', 'labs', 'grading', 'own-labs', 'lecture', 'lessons']],
  ['reference', ['reference', 'scenario-format', 'rules', 'api', 'json', 'bug-evidence', 'limits', 'glossary', 'shortcuts', 'legend']],
  ['project', ['fidelity', 'model', 'comparison', 'benchmarks', 'architecture', 'contributing', 'changelog']],
] as const;

/** The pages grouped into chapters, as the sidebar lists them. */
export function docChapters(): readonly { readonly title: string; readonly pages: readonly DocPage[] }[] {
  return CHAPTERS.map(([name, ids]) => ({ title: DOCS_TEXT.chapters[name], pages: ids.flatMap((id) => findPage(id) ?? []) }));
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

export const resolveImage = (from: DocPage, src: string): string | undefined => images.get(resolve(from, src)?.path ?? '');
