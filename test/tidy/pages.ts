// Rules for the manual: every link has a target, and the README or the reference links to every page.

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

const anchorsByPage = new Map<string, string[]>();

function hasAnchor(path: string, anchor: string): boolean {
  if (!anchorsByPage.has(path)) {
    const headings = [...readFileSync(path, 'utf8').matchAll(/^#+ (.*)$/gm)];
    anchorsByPage.set(
      path,
      headings.map(([, heading = '']) => anchorOf(heading)),
    );
  }
  return anchorsByPage.get(path)!.includes(anchor);
}

/** Returns links of a page to files or headings that do not exist. */
export function deadLinks(path: string, text: string): string[] {
  const prose = text.replace(/^```[^]*?^```/gm, '').replace(/`[^`\n]*`/g, '');
  return [...prose.matchAll(/\]\((?!\w+:)([^)#\s]*)#?([^)\s]*)\)/g)]
    .filter(([, target = '', anchor = '']) => {
      const file =
        target === '' ? path : target.startsWith('/') ? target.slice(1) : posix.join(posix.dirname(path), target);
      return !existsSync(file) || (anchor !== '' && file.endsWith('.md') && !hasAnchor(file, anchor));
    })
    .map(([link]) => `${path}: ${link.slice(1)}`);
}

/** Returns the paths of source files and folders that a page names but that don't exist. */
export function missingPaths(path: string, text: string): string[] {
  const named = [...text.matchAll(/`((?:src|web|test|scripts|scenarios)\/[\w./-]+)`/g)].map(([, each = '']) => each);
  return named.filter((each) => !existsSync(each)).map((each) => `${path}: ${each}`);
}

/** Returns pages that neither the README nor docs/reference.md links to. */
export function unnamedPages(readme: string, reference: string, pages: readonly string[]): string[] {
  return pages.filter(
    (page) => !readme.includes(`](${page})`) && !reference.includes(`](${posix.relative('docs', page)})`),
  );
}
